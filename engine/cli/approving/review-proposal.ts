import { canonicalJson, Fault } from '../../../bricks/kit'
import type { ProposedConsequence } from '../../analysis/consequences'
import { withTodaysBricks } from '../../host/start/load-catalogue'
import type { Approval, Approvers, OwnerAct, SignedAct, TermsAct } from '../../protocol/deploy/act'
import { isApproval, needsApprovals } from '../../protocol/deploy/approvers/approval'
import { checkAgainstKeys } from '../../protocol/deploy/approvers/authorize'
import { compareVersions, type Difference } from '../../protocol/deploy/approvers/compare-versions'
import { formerOwnerOf, isKeyChange } from '../../protocol/deploy/approvers/key-changes'
import { verifyNewestVersion } from '../../protocol/deploy/approvers/verify-version'
import { termsActRef } from '../../protocol/deploy/transfer'
import { verifyAct } from '../../protocol/deploy/verify-act'
import { readBundle } from '../../workflow/bundle/make-bundle'
import type { ProposalContent } from './proposal-file'

/** A proposal after its verification. */
export interface Review {
  act: Exclude<OwnerAct, { action: 'deploy' }>
  /** The version that the act applies to, and the approvals that it has. */
  running: { act: TermsAct; approvals: Approval[] }
  approvers: Approvers
  /** The valid approvals so far. */
  approvals: Approval[]
  differences: Difference[]
  consequences: ProposedConsequence[]
  /** Whether the differences leave out the bricks, because a replacement follows a withheld version whose bundle nobody has. */
  lacksRunningBundle: boolean
}

/** Verifies a proposal from an untrusted source, and works out what it changes. @throws {Fault} `proposal_invalid`, `upgrade_needed`. */
export const reviewProposal = (content: ProposalContent): Promise<Review> =>
  review(content).catch((cause: unknown) => {
    if (!(cause instanceof Fault) || cause.code === 'proposal_invalid' || cause.code === 'upgrade_needed') throw cause
    throw invalidFault(cause.message, cause)
  })

const invalidFault = (reason: string, cause?: unknown): Fault =>
  new Fault('proposal_invalid', `The proposal does not verify. ${reason}`, {
    remedy: 'Do not approve it. Tell the owner and the other approvers, because the installation or the file may have been tampered with.',
    cause,
  })

async function review({ signed, bundle, running }: ProposalContent): Promise<Review> {
  const { act } = signed
  const { signedAct, keyChanges } = running
  if (act.action === 'deploy' || !needsApprovals(act)) throw invalidFault(`The action ${act.action} needs no approvals.`)
  await verifyAct(signed)
  const runningAct = await verifyNewestVersion(signedAct, { id: act.deployment, owner: signedAct.act.owner, keyChanges })
  const { approvers } = runningAct.terms
  if (!approvers) throw invalidFault('The running version has no approvers.')
  const named = act.action === 'upgrade' ? act.replaces : act.action === 'transfer' ? act.termsAct : termsActRef(runningAct)
  const isOtherRelease = act.action === 'release' && act.termsNonce !== runningAct.nonce
  if (isOtherRelease || act.nonce <= runningAct.nonce || canonicalJson(named ?? null) !== canonicalJson(termsActRef(runningAct)))
    throw invalidFault('The owner signed it for another version than the one that is shown as running.')
  checkAgainstKeys(signed, { owner: act.owner, keyChanges: isKeyChange(act) ? [...keyChanges, signed] : keyChanges })
  // An approver recognises a deployment by its name. A new version may rename it, which is then listed as a difference.
  if (act.action !== 'upgrade' && act.text && act.text.name !== runningAct.text?.name)
    throw invalidFault('Its text has another name than the deployment.')

  const { deployment } = act
  const versionOf = (termsAct: TermsAct, text = '') => ({ act: termsAct, bundle: readBundle(text, termsAct.terms.bundleId) })
  const lacksRunningBundle = formerOwnerOf(act) !== undefined && running.bundle === undefined
  async function compareWith(upgrade: TermsAct) {
    const next = versionOf(upgrade, bundle ?? running.bundle)
    const replaced = lacksRunningBundle ? { ...next, act: runningAct } : versionOf(runningAct, running.bundle)
    const differences = compareVersions(replaced, next)
    const { listProposedConsequences, listReplacementConsequences } = await import('../../analysis/consequences')
    const was = { terms: runningAct.terms, content: (await withTodaysBricks(replaced.bundle)).content }
    const now = { terms: upgrade.terms, content: (await withTodaysBricks(next.bundle)).content }
    return {
      differences,
      consequences: [...listReplacementConsequences(upgrade, was.terms), ...listProposedConsequences(deployment, { was, now })],
    }
  }
  const earlierApprovers = keyChanges.findLast((change) => change.act.nonce < runningAct.nonce)?.act
  const earlierKeys = earlierApprovers && 'terms' in earlierApprovers ? earlierApprovers.terms.approvers?.keys : undefined
  return {
    act,
    running: { act: runningAct, approvals: await validApprovals(signedAct, earlierKeys ?? []) },
    approvers,
    approvals: await validApprovals(signed, approvers.keys),
    ...(act.action === 'upgrade' ? await compareWith(act) : { differences: [], consequences: [] }),
    lacksRunningBundle,
  }
}

/** Returns the approvals that `countApprovals` counts. */
async function validApprovals({ act, approvals = [] }: SignedAct, keys: Approvers['keys']): Promise<Approval[]> {
  const valid = []
  for (const key of keys) {
    const approval = approvals.find((one) => one.key === key)
    if (approval && (await isApproval(act, approval))) valid.push(approval)
  }
  return valid
}
