import { renameSync, writeFileSync } from 'node:fs'
import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import { keyChangesSchema, signedActSchema } from '../../protocol/deploy/act'
import { parseKnown } from '../../workflow/bundle/unknown-parts'
import { readPlain } from '../read-graph'

const FORMAT = 'phat.proposal/1'

/** A proposed act, with all that an approver needs to verify it. `phat node tell` finds the signed acts in it. */
export const proposalContentSchema = z.object({
  signed: signedActSchema,
  /** The text of the proposed bundle. Absent if the act keeps the running one. */
  bundle: z.string().optional(),
  /** The version that the act applies to. Only an upgrade needs its bundle, which a replacement of the owner may lack. */
  running: z.object({ signedAct: signedActSchema, bundle: z.string().optional(), keyChanges: keyChangesSchema }),
})
export type ProposalContent = z.output<typeof proposalContentSchema>

const fileSchema = proposalContentSchema.extend({ format: z.literal(FORMAT) })

/** @throws {Fault} `proposal_invalid`, `upgrade_needed`, and those of `readPlain`. */
export async function readProposalFile(file: string): Promise<ProposalContent> {
  const { data } = parseKnown(fileSchema, await readPlain(file), 'the proposal')
  if (data) return data
  throw new Fault('proposal_invalid', `${file} is not a proposal in the format ${FORMAT}.`, {
    remedy: 'Give a proposal’s link, or the file that “phat deployments replace-owner --out” wrote.',
  })
}

/** Writes a proposal. An existing file holds approvals, so it is only replaced on request, and then atomically. @throws {Fault} `no_file`. */
export function writeProposalFile(file: string, content: ProposalContent, { mayReplace }: { mayReplace: boolean }): void {
  const written = mayReplace ? `${file}.${process.pid}.tmp` : file
  try {
    writeFileSync(written, `${JSON.stringify({ format: FORMAT, ...content }, null, 2)}\n`, { flag: 'wx' })
    if (mayReplace) renameSync(written, file)
  } catch (cause) {
    throw new Fault('no_file', `${file} cannot be written: ${cause instanceof Error ? cause.message : String(cause)}`, {
      remedy: mayReplace
        ? 'Copy the file to a folder that you may write to.'
        : 'Name a file that does not exist yet, in a writable folder.',
      cause,
    })
  }
}
