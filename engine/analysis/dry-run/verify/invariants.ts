// What holds for a run of any release, whichever bricks have been corrected since. A complete replay implies all of it, so it is checked
// only before a file is called “signed, not replayed”.

import { canonicalJson } from '../../../../bricks/kit'
import { isRecord } from '../../../../bricks/kit/json/is-record'
import { lowerMedian, spansOutage, timesOf } from '../../../protocol/agree/observation-times'
import { OUTCOME_SLOT } from '../../../protocol/attest/attestation'
import { effectsHash, outcomeDigestOf } from '../../../protocol/attest/evaluate-tail'
import { decodeGroupWrite } from '../../../protocol/attest/group-call'
import { isRetry } from '../../../protocol/attest/retry'
import { quorumOf } from '../../../protocol/committee/committee'
import { termsNonceOf } from '../../../protocol/deploy/terms'
import { stateHash } from '../../../protocol/observe/witness'
import { paysPayday } from '../../../protocol/paydays/late-run'
import type { Evidence } from '../../../protocol/record/evidence'
import { agreedObservationsIn } from '../../../protocol/record/evidence-members'
import { type DeliveryGate, triggerOf } from '../../../protocol/schedule/due'
import { isQueuedTrigger } from '../../../protocol/schedule/queue'
import type { BundleContent, BundleStep } from '../../../workflow/bundle/bundle'
import { findBrick } from '../../../workflow/compile/catalogue'
import { ownEntryOf } from '../../../workflow/graph/of-node'
import { isAlreadyPaid } from './attestations'
import { assertEqual, KIND_OF_END, type Replay, termsIn, throwDifference } from './replay'
import { replayAgreement, replayTail } from './replayed'

/** The checks, each with the id under which it fails. */
export const INVARIANT_STEPS = [
  ['trigger', checkDueTime],
  ['agreement', checkAgreedFacts],
  ['agreement', checkAgreedValues],
  ['reports', checkReportNodes],
  ['reports', checkEnd],
] as const

/** No signature covers the due time, but the signed input repeats it, or has a message that was sent shortly before it. */
function checkDueTime({ evidence: { run, deployment }, bundle, catalogue }: Replay): void {
  const trigger = triggerOf(bundle.content, catalogue, deployment.id)
  if (!trigger || isRetry(run) || (run.act && paysPayday(run.act.act))) return
  const sentMs = trigger.delivery?.sentMs(run.input)
  if (trigger.delivery && sentMs !== undefined && accepts(trigger.delivery, run.input, sentMs))
    trigger.delivery.verify(run.input, run.dueMs)
  const expected = isQueuedTrigger(trigger) ? undefined : trigger.input(run.dueMs)
  const signed = isRecord(run.input) ? run.input : {}
  for (const [field, value] of Object.entries(isRecord(expected) ? expected : {}))
    if (value === run.dueMs && Object.hasOwn(signed, field)) assertEqual('run.dueMs', run.dueMs, signed[field])
}

function accepts(delivery: DeliveryGate, input: Evidence['run']['input'], atMs: number): boolean {
  try {
    delivery.verify(input, atMs)
    return true
  } catch {
    return false
  }
}

/** Checks the agreement’s time and settled values, which no brick computes. */
function checkAgreedFacts({ evidence }: Replay): void {
  const { agreement, run, reports, committee } = evidence
  if (!agreement) return
  if (run.end === 'refused') throwDifference('The file states that the run is refused, but it contains an agreement.')
  const set = agreedObservationsIn(evidence).map(({ observation }) => observation)
  // After an outage, the agree bricks decide which members’ times count.
  const times = spansOutage(set) ? timesOf(set) : [lowerMedian(timesOf(set))]
  if (!times.includes(agreement.nowMs)) throwDifference('agreement.nowMs is not the time of the observations.')
  for (const { report } of reports)
    assertEqual('agreement.nowMs', agreement.nowMs, Number(report.validUntil) - termsIn(evidence).validityMs)
  const witnesses = set.filter(({ body }) => canonicalJson(body.settled) === canonicalJson(agreement.settled))
  if (witnesses.length < quorumOf(committee.members.length).q) throwDifference('agreement.settled is not what a quorum has observed.')
}

/** Checks the agreed values, except those of an agree brick whose version or input types have changed since the run. */
function checkAgreedValues(replay: Replay): void {
  const { evidence, bundle } = replay
  const result = replayAgreement(replay)
  if (!evidence.agreement || !result.ok) return
  const [claimed, { values }] = [evidence.agreement.values, result.agreement]
  const signed = bundle.migration?.signed ?? bundle.content
  for (const id of Object.keys({ ...claimed, ...values })) {
    const isChanged = definitionOf(signed, id) !== definitionOf(bundle.content, id)
    if (!isChanged) assertEqual(`agreement.values.${id}`, ownEntryOf(claimed, id) ?? null, ownEntryOf(values, id) ?? null)
  }
}

function definitionOf({ plan, types }: BundleContent, id: string): string {
  const step = plan.steps.find((one) => one.id === id)
  return [step?.version, ...Object.values(step?.inputs ?? {}).map(({ node, port }) => types[`${node}.${port}`])].join()
}

/** No signature covers a report’s `node`. It follows from the slot, or for a group from the first feed that the payload writes. */
function checkReportNodes({ evidence, bundle }: Replay): void {
  for (const [index, { node, slot, payload, report }] of evidence.reports.entries()) {
    const target = ownEntryOf(evidence.targets, node)?.find(({ group }) => group === report.receiver)
    const isOwn = target
      ? decodeGroupWrite(payload)?.entries[0]?.feed === target.receiver
      : bundle.content.settlements.some((point) => point.node === node && point.slot === Math.floor(slot / 256))
    if (!isOwn) throwDifference(`reports.${index} is not a report of brick ${node}.`)
  }
}

/** Checks that the run’s end fits its reports and the signed outcome. */
async function checkEnd(replay: Replay): Promise<void> {
  const { evidence, bundle } = replay
  const { run, reports } = evidence
  if (run.end === 'skipped' && !reports.every((report) => isAlreadyPaid(evidence, report)))
    throwDifference('The file states that the run is skipped, but a quorum has signed its reports.')
  const signedKind = await findSignedKind(replay)
  // A Safe’s reports are not sent if all is paid, and are left out of the file if today’s bricks no longer compute them.
  const mayHaveLostBatch = bundle.content.settlements.some(({ account }) => account)
  const mayBeAllPaid = run.end === 'skipped' && (reports.length > 0 || mayHaveLostBatch)
  const kind = run.end === null || mayBeAllPaid ? undefined : KIND_OF_END[run.end]
  if (kind && signedKind && kind !== signedKind)
    throwDifference(`The file states that the run is ${run.end}, but its members have signed another outcome.`)
}

/** Finds the kind of outcome that members signed. Its digest covers the new state, so it is unknown if today’s bricks compute another one. */
async function findSignedKind(replay: Replay) {
  const { evidence, bundle, catalogue, agreement } = replay
  const digest = evidence.attestations.find(({ slot }) => slot === OUTCOME_SLOT)?.digest
  if (!digest || !evidence.agreement) return undefined
  if (evidence.reports.some((report) => report.digest === digest)) throwDifference('The outcome has the signatures of a report.')
  const termsNonce = termsNonceOf(evidence.deployment.signedAct.act)
  const subject = { deployment: evidence.deployment.id, run: evidence.run.id, ...(termsNonce !== undefined && { termsNonce }) }
  const isStateful = ({ brick, version }: BundleStep) => findBrick(catalogue, brick, version)?.stateful
  const hasState = bundle.content.plan.steps.some(isStateful)
  const tail = hasState && agreement ? await replayTail(replay, agreement) : undefined
  const state = { stateVersion: tail?.stateVersion ?? 0, stateHash: tail?.stateHash ?? stateHash(0, {}) }
  const effects = [{}, { effects: effectsHash(bundle.digest, evidence.agreement.setHash) }]
  const kinds = ['settle', 'skip', 'fail'] as const
  const found = kinds.find((kind) => effects.some((part) => outcomeDigestOf({ ...subject, kind, ...state, ...part }) === digest))
  if (!found && !hasState) throwDifference('The signed outcome is not one of this run.')
  return found
}
