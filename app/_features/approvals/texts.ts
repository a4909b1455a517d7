import type { Proposal, RetryPreview } from '@/app/_schemas'
import type { Tone } from '@/app/_ui/display/badge'
import { formatUtc } from '@/app/_ui/format'
import { formerOwnerOf, type OwnerAct } from '@/engine/core'

const approvals = (n: number) => `${n} more ${n === 1 ? 'approval' : 'approvals'}`
const AGAIN = 'It changed nothing. The owner can propose it again.'

/** Says in a sentence or two what happens once an act is approved. */
export function explainAct(act: OwnerAct, retry?: RetryPreview): string {
  switch (act.action) {
    case 'resume':
      return `The paused deployment starts runs again, with the version that it has. ${act.catchUp ? 'It also runs the chain events that it has missed, within its trigger’s backfill window.' : 'If it watches a chain, it skips the events of the pause.'}`
    case 'pause':
      return 'The deployment starts no more runs.'
    case 'close':
      return 'The deployment stops permanently, and its feeds are no longer updated. This cannot be undone.'
    case 'run':
      return `The deployment runs once, ${act.values ? 'with the values below' : 'outside its schedule'}. It is a real run, with its writes, calls and messages.`
    case 'release':
      return `Values in these ranges pass the jump limit until ${formatUtc(act.untilMs)}, and one run may start at once. Compare the ranges with a source of your own.`
    case 'retry':
      if (act.paydayMs) return `The workflow pays the missed payday of ${formatUtc(act.paydayMs)}, with what its sources show now.`
      if (act.slot < 0) return `The chain event of the run ${act.run} runs now, after the events that followed it.`
      if (retry?.readsAgain)
        return `The deployment runs once in place of the run ${act.run}. It reads its source again, and pays what that shows now.`
      return `The committee signs the call in slot ${act.slot} of the run ${act.run} again, and it is sent with that run’s old values.${act.unpaid ? ' The owner declares it unpaid. If that is wrong, it is made twice, so check the receiver in a block explorer.' : ''}`
    case 'transfer':
      return `The deployment moves to the installation ${act.instance}, where it is ${act.status}. No other installation can run it afterwards.`
    default:
      return formerOwnerOf(act)
        ? 'The account that proposed this becomes the owner. Ask the person whom you expect to hold it to confirm its full address. It gets the secrets and the alert channel that the deployment uses.'
        : 'The running version is replaced, with the changes below.'
  }
}

/** The badge of each status. */
export const STATUSES: Record<Proposal['status'], { label: string; tone: Tone }> = {
  pending: { label: 'Waiting for approvals', tone: 'run' },
  approved: { label: 'Approved, not applied', tone: 'warn' },
  applied: { label: 'Applied', tone: 'ok' },
  failed: { label: 'Failed', tone: 'bad' },
  outdated: { label: 'Outdated', tone: 'neutral' },
  expired: { label: 'Expired', tone: 'neutral' },
  withdrawn: { label: 'Withdrawn', tone: 'neutral' },
}

/** Says what has become of a proposal, and what happens next. */
export function explainStatus({ status, signed, approvers, problem }: Proposal): string {
  const reason = problem ? `${problem.message} ${problem.remedy}` : ''
  return {
    pending: `Nothing has changed yet. It needs ${approvals(approvers.threshold - (signed.approvals?.length ?? 0))}.`,
    approved: reason || 'It has its approvals. The owner must now run “Recover from nodes” again.',
    applied: 'It has its approvals, and was carried out.',
    failed: `It was refused, and changed nothing. ${reason}`,
    outdated: `The deployment has got another version or a newer action since this was proposed. ${AGAIN}`,
    expired: `Its time ran out before it was carried out. ${AGAIN}`,
    withdrawn: `It was withdrawn. ${AGAIN}`,
  }[status]
}

/** Texts of the approver’s page. */
export const approvalTexts = {
  storedCalls: { list: 'Calls to sign', id: (id: string) => `Id “${id}”` },
  title: 'Proposal',
  missing: {
    title: 'Proposal not found',
    text: 'This installation has no proposal at this link. Check that you copied all of the link. A proposal is deleted a week after it expires.',
  },
  failed: 'The proposal did not load',
  consequences: 'Consequences',
  accept: 'I accept this',
  notAccepted: 'Select “I accept this” under Consequences first.',
  unapproved: 'Done without approvers',
  unapprovedHint: 'Last 30 days',
  asked: 'What is asked',
  proposer: 'Proposed by',
  owner: 'the owner',
  notOwner: 'as the new owner',
  deployment: 'Deployment',
  proposed: 'Proposed',
  until: 'Valid until',
  changes: {
    title: 'What changes',
    hint: 'Computed from the signed terms and bundles',
    critical: 'Check these first',
    terms: 'Terms and permissions',
    bricks: 'Bricks, settings and wires',
    derived: 'Other differences between the bundles',
    none: 'Nothing. The new version has the same bundle and terms as the running one.',
    sameBundle: 'The workflow is unchanged.',
    failed: 'The changes cannot be shown, so do not approve this',
  },
  quotesNotChecked:
    'This version requires nodes in enclaves. This page has checked no quote. The command under “Check it independently” checks those of the proposed operators.',
  rehearsal: 'This installation ran the rehearsal when the change was proposed, and nobody signed its result.',
  approvers: 'Approvers',
  count: (given: number, threshold: number) => `${given} of ${threshold} approvals`,
  hasApproved: 'Approved',
  hasNot: 'Not approved',
  approve: (wallet: string) => `Approve with ${wallet}`,
  notReviewed: 'The changes must be shown first.',
  isLast: 'Yours is the last approval that is needed. It cannot be taken back.',
  isFinal: 'An approval costs no gas, and cannot be taken back.',
  approveFailed: 'Not approved',
  approved: (address: string) => `You approved this as ${address}.`,
  retry: 'Try to apply it again',
  text: 'Text to sign',
  textHelp: 'Your wallet must show exactly this text.',
  check: 'Check it independently',
  checkHelp:
    'The installation that runs the deployment also serves this page, so it could show you something other than what you sign. This command computes the changes on your own machine, and asks the nodes which version they have.',
  command: 'Command',
} as const
