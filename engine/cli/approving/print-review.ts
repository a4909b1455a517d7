import { approvalMessage } from '../../protocol/deploy/approvers/approval'
import { visible } from '../../protocol/deploy/approvers/compare-versions'
import { HARM_TITLES } from '../../protocol/deploy/harm'
import { addressOf } from '../../protocol/deploy/owner-key'
import { operatorsOf } from '../../protocol/deploy/terms'
import { actHash } from '../../protocol/deploy/transfer'
import { NO_QUOTES, type ProposedQuotes } from './check-proposed-quotes'
import { formatDifference } from './format-difference'
import type { Review } from './review-proposal'

const indent = (line: string): string => `  ${line}`

/** Returns the hash that `--yes` takes. It has 128 bits, because an installation could search for two acts with the same shorter one. */
export const reviewHash = ({ act }: Review): string => actHash(act).slice(2, 34)

/** Returns the lines that show a verified proposal. `rehearsal` has the installation’s lines, if it stored one. */
export function reviewLines(
  review: Review,
  rehearsal: readonly string[] | undefined,
  quotes: ProposedQuotes = NO_QUOTES,
  checks: readonly string[] = [],
): string[] {
  const { act, running, approvers, approvals, differences } = review
  const signers = running.approvals.map(({ key }) => addressOf(key))
  const lines = [
    `${addressOf(act.owner)} proposes ${describeAction(act)}.`,
    `Deployment: ${JSON.stringify(running.act.text?.name ?? '')}, ${act.deployment}`,
    ...(review.consequences.length > 0 ? ['', 'Before you approve:', ...review.consequences.map(describeConsequence).map(indent), ''] : []),
    `Running version: action ${running.act.nonce}, signed by ${signers.length > 0 ? `its owner and ${signers.join(', ')}` : 'its owner alone'}`,
    `Running bundle: ${running.act.terms.bundleId}`,
    ...checks,
    '',
    ...(review.lacksRunningBundle ? replacementLines(act) : []),
    ...(act.action === 'upgrade'
      ? [
          'What changes, computed on this machine from the signed versions:',
          ...(differences.length > 0 ? differences.flatMap(formatDifference) : ['Nothing.']).map(indent),
          '',
        ]
      : []),
    ...(rehearsal ? ['The installation’s rehearsal, which this command cannot verify:', ...rehearsal.map(indent), ''] : []),
    ...(quotes.notes.length > 0 ? ['The proposed operators’ quotes, verified on this machine:', ...quotes.notes.map(indent), ''] : []),
    'The text that an approver signs:',
    ...approvalMessage(act).split('\n').map(indent),
    '',
    `Hash of this proposal, for --yes: ${reviewHash(review)}`,
    `Approvals: ${approvals.length} of the ${approvers.threshold} that it needs`,
    ...approvers.keys.map((key) => `  ${approvals.some((one) => one.key === key) ? 'approved' : 'not yet '}  ${addressOf(key)}`),
    ...[...listWarnings(review), ...quotes.warnings].map((warning) => `WARNING: ${warning}`),
  ]
  return lines.map(visible)
}

export const describeConsequence = ({ harm, result, cause, isFromInstallation }: Review['consequences'][number]): string =>
  visible(`${HARM_TITLES[harm]}${isFromInstallation ? ', says the installation' : ''}: ${result} ${cause}`.trim())

/** A replacement that follows a withheld version cannot be compared with it, so its main terms are shown. */
function replacementLines(act: Review['act']): string[] {
  if (act.action !== 'upgrade' || !act.keyChange?.formerOwner) return []
  const { approvers, bundleId } = act.terms
  const operators = operatorsOf(act.terms)?.map(({ name, address }) => `${address} (${JSON.stringify(name)})`)
  return [
    'This replacement comes without the running bundle, and sets ALL terms. Approve it only if you expect these:',
    `  Operators: ${operators?.join(', ') ?? 'simulated workers'}`,
    `  Approvers: ${approvers ? `${approvers.threshold} of ${approvers.keys.map((key) => addressOf(key)).join(', ')}` : 'none'}`,
    `  Bundle: ${bundleId}`,
    '',
  ]
}

/** Says what an act does, as the object of “proposes”. */
function describeAction(act: Review['act']): string {
  switch (act.action) {
    case 'upgrade':
      return act.keyChange?.formerOwner ? 'to become the owner' : 'a new version'
    case 'transfer':
      return `to move the deployment to the installation ${act.instance}, where it will be ${act.status}`
    case 'retry':
      if (act.paydayMs) return `to pay the missed payday of ${new Date(act.paydayMs).toISOString()}, with what the sources show now`
      if (act.slot < 0) return `to retry the chain event of the run ${act.run}, after the events that followed it`
      return `to sign the call in slot ${act.slot} of the run ${act.run} again${act.unpaid ? '. The owner declares it unpaid; if that is wrong, it is made twice' : ''}`
    case 'release':
      return 'to let the ranges in the text below through the jump limit, and to start one run if the trigger allows it'
    case 'run':
      return 'to start one run'
    default:
      return `to ${act.action} the deployment`
  }
}

/** Returns the consequences that an approver must not overlook. */
export function listWarnings({ act, differences, lacksRunningBundle }: Review): string[] {
  if (act.action === 'close') return ['Closing is permanent. The deployment’s feeds stop.']
  if (act.action === 'transfer') return ['The nodes stop serving the current installation. Check the new one’s id with the owner.']
  if (act.action !== 'upgrade') return []
  const changes = (...subjects: string[]) =>
    differences.some(({ path }) => subjects.some((one) => `${path.join('.')}.`.startsWith(`${one}.`)))
  const warnings: [applies: boolean, text: string][] = [
    [changes('owner'), 'The owner is replaced. Anyone can propose that, so confirm the new address with its holder in person.'],
    [lacksRunningBundle, 'No change of a brick is listed, because the running bundle is missing. Approve only a bundle that you know.'],
    [!act.terms.approvers, 'The approvers are removed. The owner’s key alone can then change the deployment.'],
    [act.terms.approvers !== undefined && changes('approvers', 'approvalsNeeded'), 'Who must approve later changes is changed.'],
    [changes('operators', 'committee'), 'The committee is changed. A quorum of it can write any value.'],
    [changes('terms.chains'), 'A chain’s settings are changed. Its controller can move the feeds without the approvers.'],
    [changes('terms.sealed'), 'A sealed secret is changed. You cannot see its value, so confirm its hash with the owner.'],
    [changes('terms.enclave'), 'What the nodes must prove about their hardware and program is changed.'],
    [changes('terms.carriesState'), 'The operators take over the state from the installation, which they cannot verify.'],
    [changes('terms.stateFrom'), 'The state is reset, so the workflow may repeat what it has done.'],
  ]
  return warnings.flatMap(([applies, text]) => (applies ? [text] : []))
}
