import * as z from 'zod'
import type { RunSummary } from '@/app/_schemas'

const end = z.object({ node: z.string() })

const brick = z.object({ id: z.string(), config: z.object({ url: z.string() }).optional().catch(undefined) })

/** The wires and URLs of a graph. The graph’s full schema would add to the page’s weight. */
export const wiringSchema = z
  .object({ nodes: z.array(brick).catch([]), wires: z.array(z.object({ from: end, to: end })) })
  .catch({ nodes: [], wires: [] })
type Wiring = z.output<typeof wiringSchema>

/**
 * Returns the sources whose data reaches the bricks that a run’s reason names, as in `select: Nothing matches “price”.` A brick that
 * cannot read a response does not know who sent it, so its error does not name the source.
 */
export function sourcesBehind<Source extends { node: string }>(
  reason: string,
  { wires }: Pick<Wiring, 'wires'>,
  sources: readonly Source[],
): Source[] {
  const reached = new Set([...reason.matchAll(/(?:^|workers\)\. )([\w-]+): /g)].map(([, node]) => node))
  // Iterating a Set also visits the entries that are added meanwhile.
  for (const node of reached) for (const { from, to } of wires) if (to.node === node) reached.add(from.node)
  return sources.filter(({ node }) => reached.has(node))
}

/** Matches a path segment that refers to a secret, or that may be a key which was typed into the URL. */
const SENSITIVE_SEGMENT = /secret(:|%3A)|[;=]|[^._-]{20}|^(?=.*\d).{16}/i

/** Returns the path that a source requests, without its query and with keys masked. It is empty if the source has no URL of its own. */
export function sourcePath({ node, name }: { node: string; name: string }, { nodes }: Wiring): string {
  const url = nodes.find(({ id }) => id === node)?.config?.url ?? ''
  if (!URL.canParse(url)) return ''
  const { host, pathname } = new URL(url)
  if (host !== name || pathname === '/') return ''
  return pathname.replace(/[^/]+/g, (segment) => (SENSITIVE_SEGMENT.test(segment) ? '…' : segment))
}

const FAILED: readonly RunSummary['status'][] = ['failed', 'refused', 'partly_settled']
const withoutCounts = (reason: string) => reason.replace(/ \(\d+ of \d+ workers\)/g, '')

/** Returns the newest run of a failure streak that failed for another reason than its last. `runs` are newest first. */
export function earlierFailure(runs: readonly RunSummary[], streak: { runs: number; lastRunId: string }): RunSummary | undefined {
  const failed = runs.filter(({ status }) => FAILED.includes(status))
  const index = failed.findIndex(({ id }) => id === streak.lastRunId)
  const [last, ...earlier] = index < 0 ? [] : failed.slice(index, index + streak.runs)
  return last && earlier.find(({ reason }) => withoutCounts(reason) !== withoutCounts(last.reason))
}
