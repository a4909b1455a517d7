import * as z from 'zod'
import type { InputTypes, Judgement, PortValues, QuorumPolicy, Vote } from '../../../bricks/kit'
import { canonicalJson } from '../../../bricks/kit'
import { describeIdle } from '../../../bricks/kit/hours/describe'
import type { Bundle, BundleStep } from '../../workflow/bundle/bundle'
import { optionalValuesOf } from '../../workflow/compile/optional-values'
import { type Catalogue, findBrick, typeOf } from '../../workflow/compile/resolve'
import { intermittentValuesOf } from '../evaluate/availability'
import { outputsOf } from '../evaluate/outputs-of'
import { missingBrick } from '../evaluate/run-step'
import { type Observation, observationBodySchema, type SettledRead } from '../observe/observation'
import { checkVoteSize, explainInvalidVote, maxVoteBytesOf } from '../observe/vote'
import { type Hex, hashOf, observationHash } from '../observe/witness'
import type { Absence, Agreement, IdleValue, Shortfall } from './agreement'
import { conditionsOf } from './conditions-of'
import { disagreementRemedy } from './disagreement-remedy'
import { idleVotersOf, isAgreedIdle } from './idle-votes'
import { fitsWindow, inlierTime, lowerMedian, MAX_SKEW_MS, type RunWindow, spansOutage, timesOf } from './observation-times'

/**
 * The loose shape of a signed observation, which may come from a faulty member. Its values are validated later, for each brick, against the
 * port types.
 */
const looseObservationSchema = observationBodySchema.extend({ values: z.record(z.string(), z.record(z.string(), z.unknown())) })

/** The input of the agreement stage, on the coordinator or a worker: the verified observations of one run. */
export interface AgreeInput {
  bundle: Bundle
  catalogue: Catalogue
  run: Hex
  /** At most one per member. The caller has already verified their signatures. */
  observations: readonly Observation[]
  policy: QuorumPolicy
  /**
   * The trigger input and state that the run started from. Only observations with these hashes count. If absent, any hashes that a quorum
   * shares are accepted.
   */
  basis?: { inputHash: string; stateHash: string }
  /** If given, observations from before and after an outage form one set, provided that their times fit this window. */
  window?: RunWindow
}

const NO_VALUE_REMEDY = 'The run’s page shows why each worker had no value. Add a fallback source, or use a larger committee.'

export type AgreeResult = { ok: true; agreement: Agreement } | { ok: false; shortfall: Shortfall }

/** Hash of a set: the observation hashes of its members in ascending order of address. */
export const setHashOf = (set: readonly Observation[]): Hex =>
  hashOf(
    'phat.set/1',
    set.map(({ body }) => observationHash(body)),
  )

/**
 * Runs every agree brick of the plan on one set of observations; all must reach the quorum over the same set, except optional ones while
 * any other does. The set is every observation within 30 s of the median time, in ascending order of address; see `window` for the
 * exception.
 */
export function agreeOn({ bundle, catalogue, run, observations, policy, basis, window }: AgreeInput): AgreeResult {
  const sorted = observations.toSorted((a, b) => (a.body.worker < b.body.worker ? -1 : 1))
  const left: Agreement['left'] = []
  const wellFormed = sorted.filter(({ body }) => {
    const { success } = looseObservationSchema.safeParse(body)
    if (!success) left.push({ worker: body.worker, reason: 'Its observation is malformed.' })
    return success
  })
  const isResumed = window !== undefined && spansOutage(wellFormed) && fitsWindow(wellFormed, window)
  const set = isResumed ? wellFormed : withoutSkewed(wellFormed, left)
  const judgements: Record<string, Judgement[]> = {}
  const shortfallResult = (message: string, got: number, at?: { node: string; remedy: string }): AgreeResult => ({
    ok: false,
    shortfall: { code: 'agreement_shortfall', message, need: policy.q, got, judgements, left, ...at },
  })
  if (set.length < policy.q) {
    const skewed = wellFormed.length - set.length
    const clocks = skewed > 0 ? ` ${skewed} more did not count, because their clocks are over ${MAX_SKEW_MS / 1000} s from the others.` : ''
    return shortfallResult(`${set.length} of ${policy.n} workers answered; ${policy.q} must.${clocks}`, set.length)
  }

  const sharedBasis = findSharedBasis(set, policy.q, basis)
  if (!sharedBasis.ok)
    return shortfallResult(
      `Only ${sharedBasis.got} workers started from the same input, state and last settled values; ${policy.q} must.`,
      sharedBasis.got,
    )

  // A Functions consumer waits for an error if there is no result, so a quorum without a value agrees that there is none.
  const mayLackValues = bundle.content.settlements.some(({ answer }) => answer?.protocol === 'functions')
  const values: Record<string, PortValues> = {}
  const { steps } = bundle.content.plan
  const frontier = steps.filter(({ part }) => part === 'frontier')
  const optional = optionalValuesOf(steps, catalogue)
  const deferred: { id: string; message: string; got: number; voters: number; remedy: string }[] = []
  const idle: IdleValue[] = []
  const unverified: string[] = []
  for (const step of frontier) {
    const brick = findBrick(catalogue, step.brick, step.version)
    if (!brick?.agree) throw missingBrick(step)
    const intermittent = intermittentValuesOf(steps, catalogue).get(step.id)
    const idleVoters = intermittent ? idleVotersOf(set, step.id) : []
    const others = set.filter((one) => !idleVoters.includes(one))
    const allVotes: Vote[] = others.flatMap(({ body }) => {
      const inputs = Object.hasOwn(body.values, step.id) ? body.values[step.id] : undefined
      return inputs ? [{ worker: body.worker, inputs }] : []
    })
    if (mayLackValues && set.length - allVotes.length >= policy.q) {
      values[step.id] = {}
      judgements[step.id] = []
      continue
    }
    const types = inputTypesOf(step, bundle)
    const votes = allVotes.filter(({ inputs }) => isValidVote(inputs, types, maxVoteBytesOf(steps, catalogue)))
    const invalidVotes = allVotes.filter((vote) => !votes.includes(vote))
    const verdict = brick.agree(votes, step.config, policy, types, run)
    const remedy = disagreementRemedy(brick)
    judgements[step.id] = [...verdict.judgements, ...invalidVotes.map(({ worker }) => ({ worker, inlier: false, offPercent: null }))]
    if (verdict.ok && brick.agreement?.isUnverified) unverified.push(step.id)
    if (verdict.ok) values[step.id] = verdict.outputs
    else if (intermittent && isAgreedIdle(idleVoters, verdict.got, intermittent, policy)) {
      values[step.id] = {}
      judgements[step.id] = idleVoters.map(({ body }) => ({ worker: body.worker, inlier: true, offPercent: null }))
      const blocks = outputsOf(steps).filter((output) => intermittent.skipped.has(output))
      idle.push({ node: step.id, got: verdict.got, blocks, message: describeIdle(intermittent, lowerMedian(timesOf(idleVoters))) })
    } else if (optional.has(step.id) || conditionsOf(step.id, steps, catalogue))
      deferred.push({ id: step.id, voters: votes.length, remedy, ...verdict })
    else return shortfallResult(verdict.message, verdict.got, { node: step.id, remedy })
  }
  const absent: Absence[] = []
  for (const { id, message, got, voters, remedy: ifDifferent } of deferred) {
    const skipped = optional.get(id)
    // A value that is only used once a condition is met may be missing until then, as the score of a match that has not begun is.
    const mayBeMissing = skipped
      ? deferred.length < frontier.length
      : conditionsOf(id, steps, catalogue)?.every(({ node, port }) => values[node]?.[port] === null)
    if (!mayBeMissing) return shortfallResult(message, got, { node: id, remedy: ifDifferent })
    values[id] = {}
    judgements[id] = []
    const remedy = voters >= policy.q ? ifDifferent : NO_VALUE_REMEDY
    if (skipped) absent.push({ node: id, got, blocks: outputsOf(steps).filter((output) => skipped.has(output)), message, remedy })
  }
  return {
    ok: true,
    agreement: {
      run,
      set,
      setHash: setHashOf(set),
      nowMs: isResumed ? inlierTime(set, judgements, policy.q) : lowerMedian(timesOf(set)),
      values,
      ...(unverified.length > 0 && { unverified }),
      ...(absent.length > 0 && { absent }),
      ...(idle.length > 0 && { idle }),
      settled: sharedBasis.settled,
      judgements,
      left,
    },
  }
}

/**
 * Repeatedly removes observations that are too far from the median time, so that anyone who judges the remaining set gets the same set. Up
 * to f liars cannot move the median outside the honest times, so no honest observation is removed.
 */
function withoutSkewed(observations: readonly Observation[], left: Agreement['left']): Observation[] {
  const median = lowerMedian(timesOf(observations))
  const withinSkew = observations.filter(({ body }) => {
    const skew = Math.abs(body.observedAtMs - median)
    if (skew > MAX_SKEW_MS) left.push({ worker: body.worker, reason: `Its clock is ${Math.round(skew / 1000)} s away from the others.` })
    return skew <= MAX_SKEW_MS
  })
  return withinSkew.length === observations.length ? withinSkew : withoutSkewed(withinSkew, left)
}

/** The types of the wires that enter a step. */
const inputTypesOf = (step: BundleStep, { content }: Bundle): InputTypes =>
  Object.fromEntries(Object.entries(step.inputs).map(([port, ref]) => [port, typeOf(content.types[`${ref.node}.${ref.port}`] ?? 'json')]))

/** Whether there is one value of the right type for each wire, within the size limit. Anything else counts as an abstention. */
function isValidVote(inputs: PortValues, types: InputTypes, maxBytes: number): boolean {
  const ports = Object.entries(types)
  return (
    Object.keys(inputs).length === ports.length &&
    ports.every(([port, type]) => explainInvalidVote(type, Object.hasOwn(inputs, port) ? inputs[port] : undefined) === undefined) &&
    checkVoteSize(inputs, maxBytes) === undefined
  )
}

/** Finds the observations whose basis (input, state, settled values) at least `q` of the set share. */
function findSharedBasis(
  set: readonly Observation[],
  q: number,
  basis: AgreeInput['basis'],
): { ok: true; settled: Record<string, SettledRead> } | { ok: false; got: number } {
  const counts = new Map<string, { count: number; settled: Record<string, SettledRead> }>()
  for (const { body } of set) {
    if (basis && (body.inputHash !== basis.inputHash || body.stateHash !== basis.stateHash)) continue
    const key = canonicalJson({ input: body.inputHash, state: body.stateHash, settled: body.settled })
    const entry = counts.get(key)
    if (entry) entry.count++
    else counts.set(key, { count: 1, settled: body.settled })
  }
  const best = [...counts.values()].reduce((a, b) => (b.count > a.count ? b : a), { count: 0, settled: {} })
  return best.count >= q ? { ok: true, settled: best.settled } : { ok: false, got: best.count }
}
