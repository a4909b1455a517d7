import { Fault } from '../../../../bricks/kit'
import type { Confirmed } from '../../../../bricks/kit/confirmed/schema'
import { tryOpeningHours } from '../../../../bricks/kit/hours/parse'
import { isOpenAt } from '../../../../bricks/kit/hours/schedule'
import { checkGuards } from '../../../../bricks/kit/sources/check-guards'
import { ageOf, formatAge, formatTimestamp, isInFuture } from '../../../../bricks/kit/time/timestamp'
import type { Findings, OptionalQuestion } from '../choices'
import { type Guards, proposeRange } from '../propose-guards'
import { type AgeContext, agesFrom, proposeAge } from './propose-age'
import { type History, type Point, timestampOf } from './replay-history'

const STALE_AFTER_MS = 7 * 86_400_000

/**
 * Proposes the guards of a live value, and tests them on its history. Guards from the older half must pass the newer half. If they do not,
 * the source does more than its past shows, and the guards from the whole history get a wider margin.
 */
export function proposeTestedGuards(
  { confirmed, amount, time }: { confirmed: Confirmed; amount: string | undefined; time: string | null },
  { points, refusals }: History,
  { openingHours, omitsGuesses, ...given }: Omit<AgeContext, 'hours'> & Pick<Guards, 'openingHours'> & { omitsGuesses?: boolean },
  { doubts, optionalQuestions }: Findings & { optionalQuestions: OptionalQuestion[] },
): { guards: Guards; tested: string | undefined } {
  const parsed = openingHours ? tryOpeningHours(openingHours) : undefined
  const context = { ...given, hours: parsed instanceof Fault ? undefined : parsed }
  const { nowMs } = context
  const timestamp = timestampOf(time, confirmed)
  const ageFrom = (rows: readonly Point[]) =>
    timestamp &&
    proposeAge(
      timestamp,
      rows.map((row) => row.timestamp),
      context,
    )
  const age = ageFrom(points)

  function refusalOf(point: Omit<Point, 'timestamp'>, guards: Guards, atMs: number): string[] {
    try {
      const { hours } = context
      if (!hours || isOpenAt(hours, atMs)) checkGuards(point, { confirmed, guards }, atMs, hours)
      return []
    } catch (error) {
      if (error instanceof Fault) return [error.message]
      throw error
    }
  }
  /** A row is at its oldest just before the next one is published. */
  const replay = (rows: readonly Point[], guards: Guards) =>
    rows.flatMap((row, at) => refusalOf(row, guards, agesFrom((rows[at + 1] ?? row).timestamp) + (age?.delayMs ?? 0)))

  const older = points.slice(0, Math.ceil(points.length / 2))
  const lastKnown = older.at(-1)
  // One refusal may be an outage or a faulty row.
  const failsLater = (guards: Guards) => replay(points.slice(older.length - 1), guards).length > 1
  const guards: Guards = {}
  if (amount !== undefined && !omitsGuesses) {
    const isErratic = lastKnown !== undefined && failsLater({ range: proposeRange(lastKnown.amount, confirmed, { points: older }) })
    guards.range = proposeRange(amount, confirmed, { points, isErratic })
    if (amount === '0' && points.every((point) => point.amount === '0'))
      doubts.push('The response shows only the value 0, so the range is a guess. Set it to the values that you expect.')
  }
  const skipsAge = omitsGuesses && (age?.question !== undefined || (timestamp && isInFuture(timestamp, nowMs)))
  if (age && timestamp && time !== null && !skipsAge) {
    const olderMs = ageFrom(older)?.maxAgeMs ?? 0
    const shortfallMs = failsLater({ maxAgeMs: olderMs }) && age.isMeasured ? Math.max(0, age.maxAgeMs - olderMs) : 0
    guards.maxAgeMs = Math.min(age.maxAgeMs + shortfallMs, 3650 * 86_400_000)
    if (age.question) optionalQuestions.push(age.question)
    const [refusal] = context.isWaiting ? [] : refusalOf({ amount: '0', time }, { maxAgeMs: guards.maxAgeMs }, nowMs)
    const ageMs = ageOf(timestamp, nowMs)
    const gapMs = timestamp.timeMs - (points.at(-2)?.timestamp ?? timestamp).timeMs
    if (isInFuture(timestamp, nowMs) && !refusal && !context.isWaiting)
      doubts.push(
        `The date ${time} is in the future. A Max age brick refuses such a value, whereas the Sources brick can wait for its day.`,
      )
    else if (isInFuture(timestamp, nowMs))
      doubts.push(`The time ${time} is in the future, which the age guard refuses. Choose another time or its zone, or turn the guard off.`)
    else if (refusal) doubts.push(`${refusal} Check how often the source publishes, or give its opening hours.`)
    else if (ageMs > Math.max(STALE_AFTER_MS, 3 * gapMs) && confirmed.time?.format !== 'period')
      doubts.push(`The value is already ${formatAge(ageMs)} old. Check that the source still updates.`)
  }

  const [first] = points
  const count = points.length + refusals.length
  if (!first || count < 2) return { guards, tested: undefined }
  const refused = [...refusals, ...replay(points, guards).reverse()]
  if (refused.length > 0)
    doubts.push(
      `Runs would have refused ${refused.length} of the last ${count} rows. If such rows are right, change the settings. For example: ${refused[0]}`,
    )
  const isShort = guards.range && (points.at(-1) ?? first).timestamp.timeMs - first.timestamp.timeMs < 20 * 3_600_000
  const caveat = isShort ? ' They cover less than a day, so check that the range also fits other hours.' : ''
  const passed = refused.length === 0 ? 'each was' : `${count - refused.length} of them were`
  const since = formatTimestamp({ timeMs: first.timestamp.timeMs, kind: 'day' })
  return {
    guards,
    tested: `Tested on ${count} rows since ${since}: ${passed} read, and passed the proposed guards until the next row was due.${caveat}`,
  }
}
