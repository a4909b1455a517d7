import { canonicalJson, type Host } from '../../../bricks/kit'
import { type AgreeResult, agreeOn } from '../../protocol/agree/agree-on'
import type { Agreement } from '../../protocol/agree/agreement'
import { evaluateTail, type TailResult } from '../../protocol/attest/evaluate-tail'
import { operatorsOf, quorumOfTerms } from '../../protocol/deploy/terms'
import type { Observation, ObservationBody } from '../../protocol/observe/observation'
import { type Observed, observe } from '../../protocol/observe/observe'
import { inputHash, stateHash } from '../../protocol/observe/witness'
import type { Bundle } from '../../workflow/bundle/bundle'
import type { Catalogue } from '../../workflow/compile/resolve'
import { KIND_OF_END } from '../dry-run/verify/replay'
import type { RecordedObservation, RecordedRun } from './recorded-run'
import { type ServedExchange, serveRecording } from './responses'
import { CannotTell } from './result'

/** What a version computes in one run. `agreement` and `tail` are absent if the run is refused. */
export interface Execution {
  bundle: Bundle
  /** Each member’s traces of the head, in the order of the members. */
  heads: Observed['traces'][]
  agreement?: Agreement
  tail?: TailResult
  reason: string
}

/** A member whose observation counted in the recorded run, and what the old version computes from its recording. */
export interface ReplayedMember {
  observation: RecordedObservation
  replayed: Observed
  served: ServedExchange[]
  /** True if the member reported other values than its recording gives. */
  isFaulty: boolean
}

/** The recorded run, computed again by the version that made it. */
export interface Reproduction extends Execution {
  members: ReplayedMember[]
}

/** Runs a version’s head as one member of a recorded run, at that member’s time. */
export function observeAs(run: RecordedRun, body: ObservationBody, bundle: Bundle, catalogue: Catalogue, http: Host['http']) {
  const { worker, settled, observedAtMs: nowMs } = body
  return observe({ bundle, catalogue, run: run.id, worker, trigger: run.input, state: run.state, settled, nowMs, http })
}

/** Judges observations by a version’s Agree bricks, with the recorded run’s committee. */
export function agreeAs(run: RecordedRun, observations: readonly Observation[], bundle: Bundle, catalogue: Catalogue): AgreeResult {
  const basis = { inputHash: inputHash(run.input), stateHash: stateHash(run.state.version, run.state.values) }
  // The run’s time window applies only if an agreement was recorded, whose observations may span an outage. `checkAgreement` does the same
  // for evidence.
  const window = run.agreement ? { window: { dueMs: run.dueMs, validityMs: run.terms.validityMs } } : {}
  return agreeOn({ bundle, catalogue, run: run.id, observations, policy: quorumOfTerms(run.terms), basis, ...window })
}

const notReproduced = (why: string) => new CannotTell('not_reproduced', `The version that made the run cannot be reproduced: ${why}`)

/** Replays a run with its own version, and checks that it ends as it really did. @throws {CannotTell} */
export async function reproduce(run: RecordedRun, catalogue: Catalogue): Promise<Reproduction> {
  const { bundle, agreement: recorded } = run
  if (!recorded && run.end !== 'refused')
    throw new CannotTell('no_recording', 'The run ended before its workers had agreed or disagreed, so there is no result to compare.')
  const countedWorkers = recorded && new Set(recorded.set.map(({ body }) => body.worker))
  const members: ReplayedMember[] = []
  for (const observation of run.observations)
    if (!countedWorkers || countedWorkers.has(observation.body.worker)) members.push(await replayMember(run, observation, catalogue))
  // With another state, every version would be refused, and a run that really was refused would look the same.
  if (members.length > 0 && members.every(({ observation, replayed }) => observation.body.stateHash !== replayed.body.stateHash))
    throw notReproduced('the stored state is not the one that the run started from.')
  const observations = members.map(({ observation }) => observation)
  const result = agreeAs(run, observations, bundle, catalogue)
  const heads = members.map(({ replayed }) => replayed.traces)
  checkFaultyMembers(run, members, result)
  if (!recorded && !result.ok) return { bundle, members, heads, reason: run.reason }
  if (!result.ok || result.agreement.setHash !== recorded?.setHash || !isEqual(result.agreement.values, recorded.values))
    throw notReproduced('its observations give another agreement.')

  const { agreement } = result
  const { deployment, targets, state, termsNonce, notAfterMs, terms } = run
  const input = { bundle, catalogue, deployment, run: run.id, targets, agreement, trigger: run.input, state, termsNonce, notAfterMs }
  const evaluate = (dueRows?: typeof recorded.dueRows) =>
    evaluateTail({
      ...input,
      agreement: { ...agreement, ...(dueRows && { dueRows }) },
      releases: run.releases,
      validityMs: terms.validityMs,
    })
  const signed = await evaluate(recorded.dueRows)
  // The rows that another version would have found due are unknown, so versions are compared by their whole lists.
  const tail = recorded.dueRows ? await evaluate() : signed
  const digests = new Set([signed.outcomeDigest, ...signed.reports.map(({ digest }) => digest)])
  const isSigned = run.attestations.length > 0 ? run.attestations.every(({ digest }) => digests.has(digest)) : !KIND_OF_END[run.end]
  if (!isSigned) throw notReproduced('its workers signed another result.')
  return { bundle, members, heads, agreement, tail, reason: tail.reason }
}

/** Whether two values have the same canonical JSON. */
export const isEqual = (a: unknown, b: unknown): boolean => canonicalJson(a ?? null) === canonicalJson(b ?? null)

async function replayMember(run: RecordedRun, observation: RecordedObservation, catalogue: Catalogue): Promise<ReplayedMember> {
  const { body, exchanges } = observation
  const { http, misses, served } = serveRecording(exchanges)
  const replayed = await observeAs(run, body, run.bundle, catalogue, http)
  if (misses.length === 0) return { observation, replayed, served, isFaulty: !isEqual(replayed.body.values, body.values) }
  const operator = operatorsOf(run.terms)?.find(({ address }) => address === body.worker)
  if (operator) throw new CannotTell('not_revealed', `The operator ${operator.name} did not reveal all responses that its node received.`)
  throw notReproduced('a response is missing from the recording.')
}

/** If all members differ from their recordings, or more than the tolerated f of those that counted, the replay itself may be wrong. */
function checkFaultyMembers(run: RecordedRun, members: readonly ReplayedMember[], result: AgreeResult): void {
  const { f, q } = quorumOfTerms(run.terms)
  const judgements = result.ok ? Object.values(result.agreement.judgements).flat() : []
  const faulty = members.filter(({ isFaulty }) => isFaulty).map(({ observation }) => observation.body.worker)
  const countedWorkers = faulty.filter((address) => judgements.some(({ worker, inlier }) => inlier && worker === address))
  const areAllFaulty = faulty.length >= q && faulty.length === members.length
  if (areAllFaulty || countedWorkers.length > f) throw notReproduced('the recorded responses give other values than the workers reported.')
}
