import { keccak256 } from 'viem'
import { setHashOf } from '../../../protocol/agree/agree-on'
import { OUTCOME_SLOT } from '../../../protocol/attest/attestation'
import { digestOfReport, withBigints } from '../../../protocol/attest/families'
import { quorumOf } from '../../../protocol/committee/committee'
import {
  ALREADY_ANSWERED,
  ALREADY_PAID,
  type Evidence,
  isSecondGeneration,
  WRITTEN_BEFORE_RESTORE,
} from '../../../protocol/record/evidence'
import { agreedObservationsIn, labelIn } from '../../../protocol/record/evidence-members'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import { assertEqual, KIND_OF_END, type Replay, throwDifference, tryRecoverSigner } from './replay'

/** Checks, without any brick, that each report belongs to this run and its observations, and that a quorum signed it. */
export function checkAttestations(replay: Replay): string {
  const { evidence } = replay
  checkSet(evidence)
  for (const [index, report] of evidence.reports.entries()) checkReport(replay, report, `reports.${index}`)
  const signers = collectSigners(evidence)
  const { q } = quorumOf(evidence.committee.members.length)
  const { end } = evidence.run
  const isAttested = end !== null && KIND_OF_END[end] !== undefined
  for (const slot of isAttested ? [...evidence.reports.map(({ slot }) => slot), OUTCOME_SLOT] : []) {
    const count = signers.get(slot)?.size ?? 0
    if (count < q) throwDifference(`${slot === OUTCOME_SLOT ? 'The outcome' : `Slot ${slot}`} has ${count} signatures; ${q} are needed.`)
  }
  checkSettlements(replay)
  return (
    [...signers].map(([slot, { size }]) => `${size} over ${slot === OUTCOME_SLOT ? 'the outcome' : `slot ${slot}`}`).join(', ') || 'none'
  )
}

function checkSet(evidence: Evidence): void {
  const { agreement, reports, attestations, run } = evidence
  if (!agreement) {
    if (run.end !== null && KIND_OF_END[run.end])
      throwDifference(`The file states that the run is ${run.end}, but it contains no agreement.`)
    if (reports.length + attestations.length > 0) throwDifference('There are reports or attestations without an agreement.')
    return
  }
  const set = agreedObservationsIn(evidence)
    .map(({ observation }) => observation)
    .sort((a, b) => (a.body.worker < b.body.worker ? -1 : 1))
  assertEqual(
    'agreement.members',
    agreement.members,
    set.map(({ body }) => body.worker),
  )
  assertEqual('agreement.setHash', agreement.setHash, setHashOf(set))
  const { q } = quorumOf(evidence.committee.members.length)
  if (set.length < q) throwDifference(`The agreement has ${set.length} observations; ${q} are needed.`)
}

function checkReport({ evidence, bundle }: Replay, signed: Evidence['reports'][number], at: string): void {
  const { slot, node, chain, anchor, payload, report, digest } = signed
  if (evidence.reports.find((one) => one.slot === slot) !== signed) throwDifference(`${at} repeats slot ${slot}.`)
  assertEqual(`The hash of ${at}.payload`, keccak256(payload), report.payloadHash)
  assertEqual(`${at}.digest`, digest, digestOfReport(withBigints(report), signed))
  assertEqual(`${at}.report.deployment`, report.deployment, evidence.deployment.id)
  assertEqual(`${at}.report.bundle`, report.bundle, bundle.digest)
  assertEqual(`${at}.report.run`, report.run, evidence.run.id)
  assertEqual(`${at}.report.slot`, report.slot, slot)
  assertEqual(`${at}.report.setHash`, report.setHash, evidence.agreement?.setHash ?? null)
  const hasTarget = (ownEntryOf(evidence.targets, node) ?? []).some((target) => {
    const isSameDomain = target.chain === chain && target.anchor === anchor && String(target.setVersion) === report.setVersion
    return isSameDomain && (target.group ?? target.receiver) === report.receiver
  })
  if (!hasTarget) throwDifference(`${at} matches no target of brick ${node}.`)
}

/** Returns the signers of each slot. The outcome’s digest follows only from a replay, so here its signers must merely share one. */
function collectSigners(evidence: Evidence): Map<number, Set<string>> {
  const { committee, reports, attestations } = evidence
  const members = new Set<string>(committee.members.map(({ address }) => address))
  const signers = new Map<number, Set<string>>()
  for (const { worker, slot, digest, signature } of attestations) {
    const at = `The attestation of ${labelIn(evidence, worker)} for slot ${slot}`
    const expected = slot === OUTCOME_SLOT ? attestations.find((one) => one.slot === slot) : reports.find((one) => one.slot === slot)
    if (!members.has(worker)) throwDifference(`${at} is not from a committee member.`)
    if (expected?.digest !== digest) throwDifference(`${at} signs ${digest}, which is not the report’s digest.`)
    if (tryRecoverSigner(digest, signature) !== worker) throwDifference(`${at} has an invalid signature.`)
    signers.set(slot, (signers.get(slot) ?? new Set()).add(worker))
  }
  return signers
}

/** Whether the file states that a report was not needed, which is only possible for a batch whose items have ids. */
export const isAlreadyPaid = ({ settlements }: Evidence, report: Evidence['reports'][number]): boolean =>
  isKeyed(batchOf({ ...report, receiver: report.report.receiver })) &&
  settlements.some(({ slot, status }) => slot === report.slot && status === ALREADY_PAID)

/**
 * The verifier does not read the chain, so this only checks that the settlements belong to the run’s reports, and that their number fits how
 * the run ended.
 */
function checkSettlements({ evidence, bundle }: Replay): void {
  const { settlements, run, reports } = evidence
  const settledSlots = new Set<number>()
  for (const { slot, chain, status } of settlements) {
    const report = reports.find((one) => one.slot === slot)
    if (!report) throwDifference(`The settlement of slot ${slot} matches no report.`)
    assertEqual(`The chain of the settlement of slot ${slot}`, chain, report?.chain ?? null)
    const isPaid = report && isAlreadyPaid(evidence, report)
    const isAnswered = status === ALREADY_ANSWERED && bundle.content.settlements.some(({ node, answer }) => answer && node === report?.node)
    if (status === 'final' || isAnswered || isPaid || (status === WRITTEN_BEFORE_RESTORE && isSecondGeneration(evidence)))
      settledSlots.add(slot)
  }
  const neededIfPartly = run.end === 'partly_settled' ? Math.min(reports.length, 1) : 0
  const needed = run.end === 'settled' ? reports.length : neededIfPartly
  if (settledSlots.size < needed)
    throwDifference(`The file states that the run is ${run.end}, but ${settledSlots.size} of ${reports.length} settlements are final.`)
}
