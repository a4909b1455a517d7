import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import { rehearsalSchema } from '../../analysis/rehearse/result'
import type { Approval } from '../../protocol/deploy/act'
import { HARMS } from '../../protocol/deploy/harm'
import { createClient } from '../../sdk/client'
import { parseKnown } from '../../workflow/bundle/unknown-parts'
import { rehearsalLines } from '../deploying/rehearse-plan'
import type { AskNodes } from './check-nodes'
import { type ProposalContent, proposalContentSchema, readProposalFile, writeProposalFile } from './proposal-file'
import { isLink, readProposalLink } from './proposal-link'
import type { Proposal } from './propose'
import type { Review } from './review-proposal'

/** What an installation or a file says has become of a proposal. */
export type ProposalState = Pick<Proposal, 'status' | 'problem' | 'result'>

/** What only the installation knows. It can add to the consequences that this machine computes, but cannot remove one. */
const reportedSchema = z.object({
  consequences: z
    .array(
      z.object({
        harm: z.enum(HARMS),
        result: z.string(),
        cause: z.string(),
        needsAcceptance: z.boolean(),
        isFromInstallation: z.boolean(),
      }),
    )
    .catch([])
    .transform((all) => all.filter(({ isFromInstallation }) => isFromInstallation)),
  currentValues: z.record(z.string(), z.string().regex(/^-?[\d.]{1,200}$/)).catch({}),
  retry: z
    .object({ readsAgain: z.boolean(), calls: z.array(z.object({ id: z.string().nullable(), summary: z.string() })) })
    .optional()
    .catch(undefined),
  unapprovedActions: z.array(z.object({ atMs: z.int().min(0).max(8_640_000_000_000_000), text: z.string() })).catch([]),
})

/** A proposal, wherever it is stored. Nothing in it is verified yet. */
export interface ProposalSource {
  content: ProposalContent
  /** Undefined for a file. */
  state?: ProposalState
  rehearsal?: string[] | undefined
  /** The quotes of the proposed operators, by address. */
  claims?: Record<string, unknown> | undefined
  reported?: z.output<typeof reportedSchema>
  askNodes?: AskNodes
  /** Stores an approval with the verified ones of the other approvers. */
  add(approval: Approval, review: Review): Promise<ProposalState>
}

/** Applying an act checks chains and asks nodes. */
const APPLY_OPTIONS = { timeoutMs: 120_000 }

/** @throws {UsageError} @throws {Fault} `proposal_invalid`, `proposal_ended`, and those of reading a file. */
export const openProposal = (linkOrFile: string): Promise<ProposalSource> =>
  isLink(linkOrFile) ? openLink(linkOrFile) : openFile(linkOrFile)

async function openLink(link: string): Promise<ProposalSource> {
  const { url, id } = readProposalLink(link)
  // The link may come from anyone, so no API token is sent to it.
  const client = createClient({ url })
  const reply = await client.getProposal({ params: { id } })
  // A withdrawn proposal no longer has its bundles.
  if (reply.status === 'withdrawn')
    throw new Fault('proposal_ended', 'The proposal has been withdrawn.', {
      remedy: 'If the change is still wanted, ask the owner to propose it again.',
    })
  const { signed, signedAct, keyChanges, comparison, noRehearsal } = reply
  const running = { signedAct, keyChanges, bundle: comparison?.before.bundle }
  const { data: content } = parseKnown(proposalContentSchema, { signed, bundle: comparison?.after.bundle, running }, 'the proposal')
  if (!content)
    throw new Fault('proposal_invalid', 'The installation’s reply lacks something that is needed to verify the proposal.', {
      remedy: 'Use the same version of phat-bricks as the installation. If you do, do not approve it.',
    })
  const rehearsal = rehearsalSchema.safeParse(reply.rehearsal).data
  return {
    content,
    state: reply,
    claims: reply.enclaves,
    rehearsal: rehearsal ? rehearsalLines(rehearsal, url) : noRehearsal ? [`There is none. ${noRehearsal.reason}`] : undefined,
    reported: reportedSchema.parse({
      consequences: reply.consequences,
      unapprovedActions: reply.unapprovedActions,
      currentValues: reply.currentValues,
      retry: reply.retry,
    }),
    askNodes: (challenge) => client.getProposalStatements({ params: { id }, query: { challenge } }, APPLY_OPTIONS),
    add: (approval) => client.approveProposal({ params: { id }, body: approval }, APPLY_OPTIONS),
  }
}

async function openFile(file: string): Promise<ProposalSource> {
  const content = await readProposalFile(file)
  return {
    content,
    async add(approval, { approvals: earlier, approvers }) {
      const approvals = [...earlier.filter(({ key }) => key !== approval.key), approval]
      writeProposalFile(file, { ...content, signed: { ...content.signed, approvals } }, { mayReplace: true })
      return { status: approvals.length < approvers.threshold ? 'pending' : 'approved', problem: null, result: null }
    },
  }
}
