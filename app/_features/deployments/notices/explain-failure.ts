import * as z from 'zod'
import { isFailureStatus } from '@/app/_features/runs/status-labels'
import type { RunSummary } from '@/app/_schemas'

const end = z.object({ node: z.string() })

/** The wires of a graph. The graph’s full schema would add to the page’s weight. */
export const wiringSchema = z.object({ wires: z.array(z.object({ from: end, to: end })) }).catch({ wires: [] })
type Wiring = z.output<typeof wiringSchema>

/**
 * Returns the sources whose data reaches the bricks that a run’s reason names, as in `select: Nothing matches “price”.` A brick that
 * cannot read a response does not know who sent it, so its error does not name the source.
 */
export function sourcesBehind<Source extends { node: string }>(reason: string, { wires }: Wiring, sources: readonly Source[]): Source[] {
  const reached = new Set([...reason.matchAll(/(?:^|workers\)\. )([\w-]+): /g)].map(([, node]) => node))
  // Iterating a Set also visits the entries that are added meanwhile.
  for (const node of reached) for (const { from, to } of wires) if (to.node === node) reached.add(from.node)
  return sources.filter(({ node }) => reached.has(node))
}

const withoutCounts = (reason: string) => reason.replace(/ \(\d+ of \d+ workers\)/g, '')

/** Returns the newest run of a failure streak that failed for another reason than its last. `runs` are newest first. */
export function earlierFailure(runs: readonly RunSummary[], streak: { runs: number; lastRunId: string }): RunSummary | undefined {
  const failed = runs.filter(({ status }) => isFailureStatus(status))
  const index = failed.findIndex(({ id }) => id === streak.lastRunId)
  const [last, ...earlier] = index < 0 ? [] : failed.slice(index, index + streak.runs)
  return last && earlier.find(({ reason }) => withoutCounts(reason) !== withoutCounts(last.reason))
}
