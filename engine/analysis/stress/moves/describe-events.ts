import { formatDuration } from '../../../../bricks/kit'
import { groupBy } from '../../../protocol/agree/group-by'
import type { EventResult, TrueEvent } from '../result'

/** The outcome of the true events in one sentence. */
export function summarizeEvents(events: readonly EventResult[]): string {
  const counts = Object.entries({ missed: 'missed', held: 'held for release', late: 'written late' }).flatMap(([outcome, words]) => {
    const { length } = events.filter((event) => event.outcome === outcome)
    return length === 0 ? [] : `${length} ${length === 1 ? 'is' : 'are'} ${words}`
  })
  return counts.length === 0
    ? `All ${events.length} true events reach the chain.`
    : `Of ${events.length} true events, ${counts.join(', and ')}.`
}

/** The events that one brick blocks or delays, and that have the same remedy. */
interface EventGroup {
  title: string
  remedy: string
  rows: { event: TrueEvent; effect: string; reason: string }[]
}

const TITLES = { missed: 'Blocked by', held: 'Held by', late: 'Delayed by', followed: 'Written by' }

/** Groups the events that are not followed at once. Events that differ only in their lost source share a row. */
export function groupEvents(events: readonly EventResult[]): EventGroup[] {
  const keyOf = ({ event, node, outcome, cause }: EventResult) => [event, node, outcome, cause?.node].join('\n')
  const worstFirst = Object.keys(TITLES).flatMap((outcome) => events.filter((tried) => tried.outcome === outcome))
  const rows = [...groupBy(worstFirst, keyOf).values()].flatMap((alike) => {
    const first = alike.find(({ lost }) => lost === undefined) ?? alike[0]
    if (!first?.cause) return []
    const { event, outcome, node, value, delayMs, cause } = first
    const lost = first.lost === undefined ? '' : `, with ${alike.map((each) => each.lost).join(' or ')} lost`
    const result = delayMs === undefined ? `stays at ${value}` : `takes up to ${formatDuration(delayMs)} to follow`
    const row = { event, effect: `${describeMove(first)}${lost}: ${node} ${result}.`, reason: cause.reason }
    return { title: `${TITLES[outcome]} ${cause.node}`, remedy: cause.remedy, row }
  })
  return [...groupBy(rows, ({ title, remedy }) => title + remedy).values()].flatMap((group) =>
    group.slice(0, 1).map(({ title, remedy }) => ({ title, remedy, rows: group.map(({ row }) => row) })),
  )
}

function describeMove({ event, providers, lost, value }: EventResult): string {
  // The events multiply the value, so a negative one moves the other way.
  if (value.startsWith('-'))
    return event === 'rally' ? 'A tenfold fall' : `A rise ${event === 'crash' ? 'of 85\u00a0%' : 'of 10 to 20\u00a0%'} towards zero`
  if (event !== 'depeg') return event === 'crash' ? 'A fall of 85\u00a0%' : 'A tenfold rise'
  return providers > 1 || lost ? 'A fall of 10 to 20\u00a0%, depending on the source' : 'A fall of 15\u00a0%'
}

/** Names the sources that can move a value alone. */
export const describeDecidingSources = (names: readonly string[]): string =>
  `A written value depends on one source, so a plausible wrong number from ${names.join(' or ')} cannot be detected.`
