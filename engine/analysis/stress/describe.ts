import { pathName } from '../../../bricks/kit/json/path-name'
import { groupBy } from '../../protocol/agree/group-by'
import { excerpt } from '../dry-run/excerpt'
import { summarizeEvents } from './moves/describe-events'
import type { Guard, ReachingCase, StressResult } from './result'

/** Findings that one guard stops, or those for which no guard was found. */
export interface FindingGroup {
  guard: Guard | undefined
  findings: ReachingCase[]
}

/** Groups findings by their guard, the largest group first and those without a guard last. */
export function groupFindings(findings: readonly ReachingCase[]): FindingGroup[] {
  const groups = [...groupBy(findings, ({ guard }) => JSON.stringify(guard ?? null)).values()]
  return groups
    .map((group) => ({ guard: group[0]?.guard, findings: group }))
    .sort((a, b) => Number(!a.guard) - Number(!b.guard) || b.findings.length - a.findings.length)
}

/** What to do about findings without a guard. */
export const NO_GUARD_ADVICE =
  'No one-click guard stops these cases. Compare the value with an independent source, or check the response in a Script.'

/** The outcome of a stress test in words. `untested` names what it did not cover. */
export function summarizeStress(result: Omit<StressResult, 'summary'>, untested: readonly string[]): string {
  const corruptions = summarizeCorruptions(result, untested)
  return result.events.some(({ cause }) => cause) ? `${corruptions} ${summarizeEvents(result.events)}` : corruptions
}

function summarizeCorruptions({ verdict, tried, reached, reason }: Omit<StressResult, 'summary'>, untested: readonly string[]): string {
  if (verdict === 'no-sources') return 'The workflow reads no source, so there is no response to corrupt.'
  if (verdict === 'inconclusive') return `No result. ${reason ?? ''}`.trim()
  const gaps = untested.length > 0 ? ` Not tested: ${[...new Set(untested)].join(', ')}.` : ''
  if (verdict === 'safe') return `None of ${tried} corrupted responses reaches the chain${gaps && ', but the test is incomplete'}.${gaps}`
  return `${reached.length} of ${tried} corrupted responses ${reached.length === 1 ? 'reaches' : 'reach'} the chain.${gaps}`
}

const MAX_VALUE_LENGTH = 60

/** Where a finding’s reply was corrupted and what came of it, such as “price: feed gets 0 instead of 3000”. */
export function describeFinding({ field, down, node, value, expected }: ReachingCase): string {
  const where = [field?.replace(/(?<=^|, )\$[^,]*/, (path) => pathName(path) || 'the response'), down && `with ${down} down`]
    .filter(Boolean)
    .join(' ')
  const effect = `${where && `${where}: `}${node} ${value === '' ? 'runs' : `gets ${excerpt(value, expected ?? value, MAX_VALUE_LENGTH)}`}`
  if (expected === null) return `${effect}, which it does not in the clean run`
  return expected === value ? `${effect} as if the data were current` : `${effect} instead of ${excerpt(expected, value, MAX_VALUE_LENGTH)}`
}

/** The reason of an inconclusive test whose workflow does nothing with today’s data. */
export const NOTHING_HAPPENS = 'The clean run writes and sends nothing, so the path to the chain was not tested.'
