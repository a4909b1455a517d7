import { canonicalJson, type HttpRequest, truncate } from '../../../../bricks/kit'
import { agreeOn } from '../../../protocol/agree/agree-on'
import { evaluateSigned } from '../../../protocol/attest/evaluate-signed'
import type { TailResult } from '../../../protocol/attest/evaluate-tail'
import { quorumOf } from '../../../protocol/committee/committee'
import { termsNonceOf } from '../../../protocol/deploy/terms'
import type { StepTrace } from '../../../protocol/evaluate/trace'
import { openRecording } from '../../../protocol/observe/exchanges'
import { observe } from '../../../protocol/observe/observe'
import { isOnBasis } from '../../../protocol/offences/judge-agreement'
import {
  ALREADY_ANSWERED,
  ALREADY_PAID,
  type Evidence,
  isSecondGeneration,
  WRITTEN_BEFORE_RESTORE,
} from '../../../protocol/record/evidence'
import { labelIn, operatorsIn } from '../../../protocol/record/evidence-members'
import { batchOf, isKeyed } from '../../../protocol/settle/safe-batch/batch'
import type { Catalogue } from '../../../workflow/compile/catalogue'
import { underRulesOf } from './past-rules'
import { assertEqual, basisOf, KIND_OF_END, type Replay, throwDifference } from './replay'
import { keepWarnings } from './step-warnings'

/** Checks that the observations produce the recorded agreement. */
export function checkAgreement(replay: Replay): string {
  const { evidence, bundle, catalogue } = replay
  const policy = quorumOf(evidence.committee.members.length)
  const claimed = evidence.agreement
  const all = evidence.observations.map(({ observation }) => observation)
  const set = claimed ? all.filter(({ body }) => (claimed.members as string[]).includes(body.worker)) : all
  const { end } = evidence.run
  const { act } = evidence.deployment.signedAct
  // The observations of a recorded agreement may span an outage, so the run’s time window is applied. Without a recorded agreement it is
  // not, because evidence cannot show whose clock was wrong.
  const window = claimed && 'terms' in act ? { window: { dueMs: evidence.run.dueMs, validityMs: act.terms.validityMs } } : {}
  const result = agreeOn({ bundle, catalogue, run: evidence.run.id, observations: set, policy, basis: basisOf(evidence), ...window })
  if (result.ok && end === 'refused') throwDifference('The file states that the run is refused, but its observations agree.')
  if (!claimed) {
    if (end !== null && KIND_OF_END[end]) throwDifference(`The file states that the run is ${end}, but it contains no agreement.`)
    return result.ok ? 'no agreement was recorded' : result.shortfall.message
  }
  if (!result.ok) return throwDifference(`The observations do not agree: ${result.shortfall.message}`)
  const { setHash, nowMs, values, settled } = result.agreement
  assertEqual('agreement.setHash', claimed.setHash, setHash)
  assertEqual(
    'agreement.members',
    claimed.members,
    result.agreement.set.map(({ body }) => body.worker),
  )
  assertEqual('agreement.nowMs', claimed.nowMs, nowMs)
  assertEqual('agreement.values', claimed.values, values)
  assertEqual('agreement.settled', claimed.settled, settled)
  replay.agreement = { ...result.agreement, ...('dueRows' in evidence.run && { dueRows: evidence.run.dueRows }) }
  return setHash
}

/**
 * Replays each member’s recorded exchanges. Members may run different releases, so each may match the rules of any. An inlier whose signed
 * values match none is faulty, and up to f such members are tolerated.
 */
export async function checkReplay(replay: Replay): Promise<string> {
  const { evidence, agreement } = replay
  const inliers = new Set(
    Object.values(agreement?.judgements ?? {}).flatMap((all) => all.filter(({ inlier }) => inlier).map(({ worker }) => worker)),
  )
  const { f } = quorumOf(evidence.committee.members.length)
  let equal = 0
  const equalByRelease = new Map<string, number>()
  const inlierTraces: Record<string, StepTrace>[] = []
  const divergentInliers: string[] = []
  const divergentOutliers: string[] = []
  const misses: HttpRequest[] = []
  let unconfirmedInliers = 0
  for (const recorded of evidence.observations) {
    const { body } = recorded.observation
    const { values, traces, release, miss } = await replayMember(replay, recorded)
    if (inliers.has(body.worker)) inlierTraces.push(traces)
    if (miss) misses.push(miss)
    // Simulated workers share one runtime, so the replays of the others show whether the request should have been recorded.
    if (!miss || !operatorsIn(evidence)) replay.again.set(body.worker, values)
    if (release) {
      replay.needed.add(release)
      equalByRelease.set(release, (equalByRelease.get(release) ?? 0) + 1)
    }
    const label = labelIn(evidence, body.worker)
    if (canonicalJson(values) === canonicalJson(body.values)) equal++
    else if (inliers.has(body.worker) && ++unconfirmedInliers > f) {
      if (misses[0]) throwDifference(`The ${describeMiss(misses[0])}. ${NOT_VERIFIED}`)
      assertEqual(`The values of ${label}`, body.values, values)
    } else if (!miss) (inliers.has(body.worker) ? divergentInliers : divergentOutliers).push(label)
  }
  if (misses[0] && misses.length > f) throwDifference(`The ${describeMiss(misses[0])}. ${NOT_VERIFIED}`)
  keepWarnings(replay, inlierTraces, f)
  const describeDivergent = (who: string[], what: string) =>
    who.length === 0 ? [] : [`${who.join(', ')} reported values that differ from their recordings, ${what}`]
  return [
    `${equal} equal`,
    ...[...equalByRelease].map(([release, count]) => `${count} of them ${underRulesOf(release)}`),
    ...describeDivergent(divergentOutliers, 'and did not count'),
    ...describeDivergent(divergentInliers, 'but within tolerance'),
    ...misses.slice(0, 1).map((miss) => `${misses.length} could not be reproduced, because the ${describeMiss(miss)}`),
  ].join('; ')
}

/**
 * Returns the values that a member’s recording gives today, or under the first past rules that give the signed ones.
 * If the values differ, `miss` is a request that the recording lacks. The replay itself may then be wrong, so it proves nothing.
 */
async function replayMember(
  { evidence, bundle, catalogue, pastRules }: Replay,
  { observation: { body }, exchanges }: Evidence['observations'][number],
) {
  const observeWith = async (bricks: Catalogue) => {
    const recording = openRecording(exchanges)
    const again = await observe({
      bundle,
      catalogue: bricks,
      run: evidence.run.id,
      worker: body.worker,
      trigger: evidence.run.input,
      state: { version: evidence.state.version, values: evidence.state.values },
      settled: body.settled,
      nowMs: body.observedAtMs,
      http: recording,
    })
    return { values: again.body.values, traces: again.traces, miss: recording.misses[0] }
  }
  const signed = canonicalJson(body.values)
  const today = await observeWith(catalogue)
  if (canonicalJson(today.values) === signed) return { ...today, release: undefined, miss: undefined }
  let { miss } = today
  // A bundle with an older host’s domain makes its requests only under that host’s rules.
  const isForbiddenToday = Object.values(today.traces).some(({ fault }) => fault?.code === 'host_not_permitted')
  for (const { release, catalogue: bricks } of pastRules) {
    const past = await observeWith(bricks)
    if (canonicalJson(past.values) === signed) return { ...past, release, miss: undefined }
    if (isForbiddenToday) miss ??= past.miss
  }
  // A member that began with another input or state made other requests, and one that abstained stated nothing.
  const isStatement = Object.keys(body.values).length > 0 && isOnBasis(body, { ...basisOf(evidence), bundle: bundle.digest })
  return { ...today, release: undefined, miss: isStatement ? miss : undefined }
}

const describeMiss = ({ method, url, body }: HttpRequest): string =>
  `replay made a request that was not recorded: ${method} ${truncate(url, 500)}${body ? ` with the body ${truncate(body, 200)}` : ''}`

const NOT_VERIFIED =
  'The run cannot be verified, and this does not show that any member is at fault. Try the release and the version of Node.js that made the run.'

/** Checks that the agreement produces exactly the recorded reports. */
export async function checkReports(replay: Replay): Promise<string> {
  const { evidence, bundle, catalogue, agreement } = replay
  if (!agreement) {
    if (evidence.reports.length > 0) throwDifference('There are reports without an agreement.')
    return 'none, as nothing was agreed'
  }
  const { act } = evidence.deployment.signedAct
  if (!('terms' in act)) return throwDifference('The deployment’s signed action sets no terms.')
  const [first] = evidence.reports
  const input = {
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
    releases: 'releases' in evidence.run ? evidence.run.releases : undefined,
    // A queued run’s reports may be dated earlier than its agreement, which its signatures cover.
    notAfterMs: replay.isQueued && first ? Number(first.report.observedAt) : undefined,
  }
  const tail = await evaluateSigned(input, () => evidence.attestations, quorumOf(evidence.committee.members.length).q)
  replay.tail = tail
  for (const [index, recomputed] of tail.reports.entries()) {
    const found = evidence.reports[index]
    if (!found) return throwDifference(`The report of slot ${recomputed.slot} is missing.`)
    const { report, ...rest } = recomputed
    assertEqual(`reports.${index}.payload`, found.payload, rest.payload)
    assertEqual(`reports.${index}.report`, found.report, {
      ...report,
      setVersion: String(report.setVersion),
      observedAt: String(report.observedAt),
      validUntil: String(report.validUntil),
    })
    assertEqual(`reports.${index}.digest`, found.digest, rest.digest)
    assertEqual(`reports.${index}`, [found.slot, found.node, found.chain, found.anchor], [rest.slot, rest.node, rest.chain, rest.anchor])
  }
  const { end } = evidence.run
  const isAllPaid = tail.reports.length > 0 && tail.reports.every((report) => isAlreadyPaid(evidence, report))
  const kind = end === null || (end === 'skipped' && isAllPaid) ? undefined : KIND_OF_END[end]
  if (kind && kind !== tail.kind) throwDifference(`The file states that the run is ${end}, but its observations give: ${tail.reason}.`)
  checkSettlements(replay, tail)
  if (evidence.reports.length !== tail.reports.length)
    throwDifference(`The file has ${evidence.reports.length} reports, but the observations give ${tail.reports.length}.`)
  keepWarnings(replay, [tail.traces], 0)
  return tail.reports.length === 0 ? tail.reason : tail.reports.map(({ digest }) => digest).join(', ')
}

/** Whether the file states that a report was not needed, which is only possible for a batch whose items have ids. */
const isAlreadyPaid = ({ settlements }: Evidence, report: TailResult['reports'][number]): boolean =>
  isKeyed(batchOf(report)) && settlements.some(({ slot, status }) => slot === report.slot && status === ALREADY_PAID)

/**
 * A replay does not read the chain, so this only checks that the settlements belong to the run’s reports, and that their number fits how
 * the run ended.
 */
function checkSettlements({ evidence, bundle }: Replay, { reports }: TailResult): void {
  const { settlements, run } = evidence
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
  const needed = run.end === 'settled' ? reports.length : run.end === 'partly_settled' ? Math.min(reports.length, 1) : 0
  if (settledSlots.size < needed)
    throwDifference(`The file states that the run is ${run.end}, but ${settledSlots.size} of ${reports.length} settlements are final.`)
}
