import { canonicalJson, type HttpRequest, truncate } from '../../../../bricks/kit'
import { type AgreeResult, agreeOn } from '../../../protocol/agree/agree-on'
import type { Agreement } from '../../../protocol/agree/agreement'
import { OUTCOME_SLOT } from '../../../protocol/attest/attestation'
import { evaluateTail, type TailResult } from '../../../protocol/attest/evaluate-tail'
import { quorumOf } from '../../../protocol/committee/committee'
import { termsNonceOf } from '../../../protocol/deploy/terms'
import type { StepTrace } from '../../../protocol/evaluate/trace'
import { openRecording } from '../../../protocol/observe/exchanges'
import { observe } from '../../../protocol/observe/observe'
import { OWN_RELEASE, releaseOf } from '../../../protocol/observe/release-mark'
import { isOnBasis } from '../../../protocol/offences/judge-agreement'
import { type Evidence, writeReport } from '../../../protocol/record/evidence'
import { agreedObservationsIn, labelIn, operatorsIn } from '../../../protocol/record/evidence-members'
import { isAlreadyPaid } from './attestations'
import { assertEqual, basisOf, KIND_OF_END, OtherReleaseDifference, type Replay, throwDifference } from './replay'
import { keepWarnings } from './step-warnings'

/** Runs today’s agree bricks on the signed observations. */
export function replayAgreement({ evidence, bundle, catalogue }: Replay): AgreeResult {
  const policy = quorumOf(evidence.committee.members.length)
  const set = agreedObservationsIn(evidence).map(({ observation }) => observation)
  const { act } = evidence.deployment.signedAct
  // The observations of a recorded agreement may span an outage, so the run’s time window is applied. Without a recorded agreement it is
  // not, because evidence cannot show whose clock was wrong.
  const window = evidence.agreement && 'terms' in act ? { window: { dueMs: evidence.run.dueMs, validityMs: act.terms.validityMs } } : {}
  return agreeOn({ bundle, catalogue, run: evidence.run.id, observations: set, policy, basis: basisOf(evidence), ...window })
}

/** Checks that the observations produce the recorded agreement. */
export function checkAgreement(replay: Replay): string {
  const { evidence } = replay
  const claimed = evidence.agreement
  const { end } = evidence.run
  const result = replayAgreement(replay)
  if (result.ok && end === 'refused') throwDifference('The file states that the run is refused, but its observations agree.')
  if (!claimed) return result.ok ? 'no agreement was recorded' : result.shortfall.message
  if (!result.ok && result.shortfall.node) replay.differing.add(result.shortfall.node)
  if (!result.ok) return throwDifference(`The observations do not agree: ${result.shortfall.message}`)
  const { setHash, nowMs, values, settled } = result.agreement
  for (const id of differingKeys(claimed.values, values)) replay.differing.add(id)
  assertEqual('agreement.setHash', claimed.setHash, setHash)
  assertEqual('agreement.nowMs', claimed.nowMs, nowMs)
  assertEqual('agreement.values', claimed.values, values)
  assertEqual('agreement.settled', claimed.settled, settled)
  replay.agreement = { ...result.agreement, ...(evidence.run.dueRows && { dueRows: evidence.run.dueRows }) }
  return setHash
}

const differingKeys = (signed: Record<string, unknown>, replayed: Record<string, unknown>): string[] =>
  Object.keys({ ...signed, ...replayed }).filter((id) => canonicalJson(signed[id] ?? null) !== canonicalJson(replayed[id] ?? null))

/** Replays each member’s recorded exchanges. Up to f inliers whose signed values do not follow from them are tolerated. */
export async function checkReplay(replay: Replay): Promise<string> {
  const { evidence, agreement } = replay
  const inliers = new Set(
    Object.values(agreement?.judgements ?? {}).flatMap((all) => all.filter(({ inlier }) => inlier).map(({ worker }) => worker)),
  )
  const { f } = quorumOf(evidence.committee.members.length)
  const members: (Awaited<ReturnType<typeof replayMember>> & { isInlier: boolean })[] = []
  for (const recorded of evidence.observations) {
    const member = await replayMember(replay, recorded)
    members.push({ ...member, isInlier: inliers.has(member.body.worker) })
    // Simulated workers share one runtime, so the replays of the others show whether the request should have been recorded.
    if (!member.miss || !operatorsIn(evidence)) replay.again.set(member.body.worker, member.values)
  }
  const divergent = members.filter(({ isEqual }) => !isEqual)
  const exceedsFaults = (some: typeof members) =>
    some.filter(({ isInlier }) => isInlier).length > f || some.filter(({ miss }) => miss).length > f
  const own = divergent.filter(({ release }) => release === OWN_RELEASE)
  const misses = divergent.flatMap(({ miss }) => miss ?? [])
  if (exceedsFaults(divergent)) {
    for (const { body, values, traces } of divergent) {
      const faulted = faultedSteps(traces)
      for (const id of faulted.length > 0 ? faulted : differingKeys(body.values, values)) replay.differing.add(id)
    }
    if (!exceedsFaults(own)) throw new OtherReleaseDifference('Members of other releases signed values that this release does not compute.')
    if (misses[0]) throwDifference(`The ${describeMiss(misses[0])}. ${NOT_VERIFIED}`)
    for (const { label, body, values } of own.filter(({ isInlier }) => isInlier)) assertEqual(`The values of ${label}`, body.values, values)
  }
  keepWarnings(
    replay,
    members.flatMap(({ isInlier, traces }) => (isInlier ? [traces] : [])),
    f,
  )
  const describe = (some: typeof members, what: string) =>
    some.length === 0 ? [] : [`${some.map(({ label }) => label).join(', ')} ${what}`]
  const misreporting = own.filter(({ miss }) => !miss)
  const MISREPORTED = 'reported values that differ from their recordings'
  return [
    `${members.length - divergent.length} equal`,
    ...describe(
      misreporting.filter(({ isInlier }) => !isInlier),
      `${MISREPORTED}, and did not count`,
    ),
    ...describe(
      misreporting.filter(({ isInlier }) => isInlier),
      `${MISREPORTED}, but within tolerance`,
    ),
    ...describe(
      divergent.filter((one) => !one.miss && !own.includes(one)),
      'ran another release, whose values this one cannot confirm',
    ),
    ...misses.slice(0, 1).map((miss) => `${misses.length} could not be reproduced, because the ${describeMiss(miss)}`),
  ].join('; ')
}

/**
 * Returns the values that a member’s recording gives. If they differ from the signed ones, `miss` is a request that the recording lacks.
 * The replay itself may then be wrong, so it proves nothing.
 */
async function replayMember({ evidence, bundle, catalogue }: Replay, recorded: Evidence['observations'][number]) {
  const { body } = recorded.observation
  const recording = openRecording(recorded.exchanges)
  const { body: again, traces } = await observe({
    bundle,
    catalogue,
    run: evidence.run.id,
    worker: body.worker,
    trigger: evidence.run.input,
    state: { version: evidence.state.version, values: evidence.state.values },
    settled: body.settled,
    nowMs: body.observedAtMs,
    http: recording,
  })
  const isEqual = canonicalJson(again.values) === canonicalJson(body.values)
  // A member that began with another input or state made other requests, and one that abstained stated nothing.
  const isStatement = Object.keys(body.values).length > 0 && isOnBasis(body, { ...basisOf(evidence), bundle: bundle.digest })
  const miss = !isEqual && isStatement ? recording.misses[0] : undefined
  return { body, label: labelIn(evidence, body.worker), release: releaseOf(recorded), values: again.values, traces, isEqual, miss }
}

const describeMiss = ({ method, url, body }: HttpRequest): string =>
  `replay made a request that was not recorded: ${method} ${truncate(url, 500)}${body ? ` with the body ${truncate(body, 200)}` : ''}`

const NOT_VERIFIED = 'The run cannot be verified, and this does not show that any member is at fault.'

/** Evaluates the steps after an agreement with today’s bricks. */
export function replayTail(replay: Replay, agreement: Agreement): Promise<TailResult> {
  const { evidence, bundle, catalogue } = replay
  const { act } = evidence.deployment.signedAct
  if (!('terms' in act)) return throwDifference('The deployment’s signed action sets no terms.')
  const [first] = evidence.reports
  return evaluateTail({
    bundle,
    catalogue,
    deployment: evidence.deployment.id,
    run: evidence.run.id,
    validityMs: act.terms.validityMs,
    targets: evidence.targets,
    agreement,
    trigger: evidence.run.input,
    state: { version: evidence.state.version, values: evidence.state.values },
    termsNonce: termsNonceOf(act),
    releases: evidence.run.releases,
    // A queued run’s reports may be dated earlier than its agreement, which its signatures cover.
    notAfterMs: replay.isQueued && first ? Number(first.report.observedAt) : undefined,
  })
}

/** Checks that the agreement produces exactly the recorded reports, and the outcome that was signed. */
export async function checkReports(replay: Replay): Promise<string> {
  const { evidence, agreement } = replay
  if (!agreement) return 'none, as nothing was agreed'
  const tail = await replayTail(replay, agreement)
  const changed = evidence.reports.filter(({ digest }) => !tail.reports.some((one) => one.digest === digest))
  const faulted = faultedSteps(tail.traces)
  for (const id of faulted.length > 0 ? faulted : changed.map(({ node }) => node)) replay.differing.add(id)
  for (const [index, recomputed] of tail.reports.entries()) {
    const found = evidence.reports[index]
    if (!found) return throwDifference(`The report of slot ${recomputed.slot} is missing.`)
    const { report, ...rest } = recomputed
    assertEqual(`reports.${index}.payload`, found.payload, rest.payload)
    assertEqual(`reports.${index}.report`, found.report, writeReport(report))
    assertEqual(`reports.${index}.digest`, found.digest, rest.digest)
    assertEqual(`reports.${index}`, [found.slot, found.node, found.chain, found.anchor], [rest.slot, rest.node, rest.chain, rest.anchor])
  }
  const { end } = evidence.run
  const isAllPaid = evidence.reports.length > 0 && evidence.reports.every((report) => isAlreadyPaid(evidence, report))
  const kind = end === null || (end === 'skipped' && isAllPaid) ? undefined : KIND_OF_END[end]
  if (kind && kind !== tail.kind) throwDifference(`The file states that the run is ${end}, but its observations give: ${tail.reason}.`)
  if (evidence.reports.length !== tail.reports.length)
    throwDifference(`The file has ${evidence.reports.length} reports, but the observations give ${tail.reports.length}.`)
  const outcome = evidence.attestations.find(({ slot }) => slot === OUTCOME_SLOT)
  if (outcome) assertEqual('The digest of the signed outcome', outcome.digest, tail.outcomeDigest)
  replay.tail = tail
  keepWarnings(replay, [tail.traces], 0)
  return tail.reports.length === 0 ? tail.reason : tail.reports.map(({ digest }) => digest).join(', ')
}

/** Returns the steps that failed by themselves. */
const faultedSteps = (traces: Record<string, StepTrace>): string[] => Object.keys(traces).filter((id) => traces[id]?.state === 'fault')
