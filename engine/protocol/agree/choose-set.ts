import type { Observation } from '../observe/observation'
import { type AgreeInput, type AgreeResult, agreeOn } from './agree-on'
import type { Agreement } from './agreement'
import { countSkewed, isAfterDue, MAX_SKEW_MS, type RunWindow, spanOf, spansOutage } from './observation-times'

/** All observations that a coordinator holds, and what it knows about their times. Points in time are Unix ms. */
export interface ChoiceInput extends AgreeInput {
  window: RunWindow
  /** When the run was created. No member can have observed it earlier. */
  createdMs: number
  /** When the coordinator last started to request observations. */
  askedMs: number
  nowMs: number
  /** The members whose clock differed from the coordinator’s by more than `MAX_SKEW_MS` when they responded. */
  wrongClocks: ReadonlySet<string>
}

/** The agreement on the chosen set, or why there is none. */
export interface Choice {
  result: AgreeResult
  /** How long an outage interrupted the observations, in ms. It is 0 if there was none between them. */
  gapMs: number
  /** The observations from before an outage that are now older than a report may be. */
  expired: Observation[]
}

const countAbsent = (result: AgreeResult): number => (result.ok ? (result.agreement.absent?.length ?? 0) : Number.POSITIVE_INFINITY)

/**
 * Chooses the set that the coordinator proposes. A member observes a run only once, so after an outage the set combines the observations
 * from before and after it. Observations by wrong clocks never justify such a set: they are left out as in an uninterrupted run.
 */
export function chooseSet({ observations, window, createdMs, askedMs, nowMs, wrongClocks, ...input }: ChoiceInput): Choice {
  const credible = observations.filter(
    (one) => !wrongClocks.has(one.body.worker) && isAfterDue(one, window.dueMs) && one.body.observedAtMs <= nowMs + MAX_SKEW_MS,
  )
  const expired = credible.filter(({ body }) => body.observedAtMs < Math.min(askedMs - MAX_SKEW_MS, nowMs - window.validityMs))
  const current = credible.filter((one) => !expired.includes(one))
  // A run that was created within the allowed clock skew cannot have had an outage. Without this check, one dishonest member could backdate
  // its observation to fake one, and spare every member a strike.
  const gapMs = nowMs - createdMs > MAX_SKEW_MS && spansOutage(current) ? spanOf(current) : 0
  const combined = gapMs > 0 ? agreeOn({ ...input, observations: current, window }) : undefined
  const recent =
    combined && countAbsent(combined) === 0
      ? combined
      : agreeOn({ ...input, observations: observations.filter((one) => !expired.includes(one)) })
  const closest = combined?.ok && countAbsent(combined) <= countAbsent(recent) ? combined : recent
  if (!closest.ok) {
    // Up to f members can backdate their observations, so the outage is only blamed if it explains the shortfall.
    const { f, q } = input.policy
    const hasExpired = expired.length > f || closest.shortfall.got + expired.length >= q
    return { result: combined ?? closest, gapMs: countSkewed(current) > f ? gapMs : 0, expired: hasExpired ? expired : [] }
  }

  const { agreement } = closest
  const left = observations.flatMap((one): Agreement['left'] => {
    const { worker } = one.body
    if (agreement.set.includes(one)) return []
    if (expired.includes(one) || (gapMs > 0 && current.includes(one)))
      return [{ worker, reason: 'An outage separates its observation from the others.', isExcused: true }]
    return [agreement.left.find((entry) => entry.worker === worker) ?? { worker, reason: 'Its clock is wrong.' }]
  })
  return { result: { ok: true, agreement: { ...agreement, left } }, gapMs, expired }
}
