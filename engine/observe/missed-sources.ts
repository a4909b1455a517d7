import { type FaultData, hostOf } from '../../bricks/kit'
import { chainAsked } from './chain-reads'
import type { Exchange } from './observation'

/** What one worker asked, and the faults of its steps. */
export interface Looking {
  exchanges: readonly Exchange[]
  trace: Readonly<Record<string, { fault?: FaultData }>>
}

/** What helps against a source that many workers miss. */
export const missedRemedy = 'Use more sources than must answer, so that one may fail. Run less often where one limits requests.'

/** Names the sources from which more than `f` workers that failed had nothing, so that one of them at least means it; empty when there is none. */
export function missedSources(workers: readonly Looking[], f: number): string {
  const missed = new Map<string, string[]>()
  for (const worker of workers)
    for (const [source, why] of missedBy(worker)) {
      const reasons = missed.get(source)
      if (reasons) reasons.push(why)
      else missed.set(source, [why])
    }
  return [...missed]
    .filter(([, reasons]) => reasons.length > f)
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([source, reasons]) => `${source} gave nothing to ${reasons.length} of ${workers.length} workers: ${reasons[0]}`)
    .join(' ')
}

/** The sources that a worker’s faults name, or else those that refused it, with what was said. */
function missedBy({ exchanges, trace }: Looking): Map<string, string> {
  const faults = Object.values(trace).flatMap(({ fault }) => fault ?? [])
  const named = faults.flatMap(({ sources = [] }) => sources)
  if (faults.length === 0 || named.length > 0) return new Map(named.map(({ title, message }) => [title, message]))
  return new Map(
    exchanges.flatMap(({ request: { url }, reply, fault }): [string, string][] => {
      const source = chainAsked(url) ?? hostOf(url)
      if (fault) return [[source, fault.message]]
      return reply && reply.status >= 400 ? [[source, `It answered ${reply.status}.`]] : []
    }),
  )
}
