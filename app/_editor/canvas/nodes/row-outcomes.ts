import { type Catalogue, expandGraph, findBrick } from '@/engine/core'
import { traceOf } from '../../dry-run/view'
import type { CompletedDryRun } from '../../state/dry-run'
import { stepIdsOf } from './brick-outcome'

/** How one row of a custom brick’s table did in a dry run. */
export interface RowOutcome {
  key: string
  state: 'ok' | 'skipped' | 'fault'
  /** The step that failed or was skipped first, or else the row’s last one. */
  step: string
  /** Why the row failed or was skipped. */
  reason: string | undefined
  /** The row’s first agreed value. */
  agreed: { node: string; port: string; value: unknown } | undefined
}

/** Returns how each row of an instance did, at one worker or as the committee saw it. Undefined if the instance has no table. */
export function rowOutcomesOf(
  { graph, result }: CompletedDryRun,
  catalogue: Catalogue,
  id: string,
  seenBy: string | undefined,
): RowOutcome[] | undefined {
  const expansion = expandGraph(graph)
  const rows = expansion.instances.get(id)?.rows
  if (!rows) return undefined
  const agreeSteps = new Set(
    expansion.graph.nodes.flatMap((node) => (findBrick(catalogue, node.brick, node.version)?.kind === 'agree' ? node.id : [])),
  )
  const written = new Set(result.report?.slots.map(({ node }) => node))
  return [...rows].map(([row, { key }]) => {
    const steps = stepIdsOf(graph, row).map((step) => ({ step, trace: traceOf(result, step, seenBy) }))
    const skipped = steps.find(({ step, trace }) => trace?.state !== 'ok' && !written.has(step))
    // An agree brick that was reached, and has no value, lacked its quorum.
    const isUnagreed = skipped !== undefined && agreeSteps.has(skipped.step) && result.stoppedAt === undefined
    const failed = steps.find(({ trace }) => trace?.state === 'fault') ?? (isUnagreed ? skipped : undefined)
    const { step = row, trace } = failed ?? skipped ?? steps.at(-1) ?? {}
    const [agreed] = steps.flatMap(({ step: node }) =>
      Object.entries(result.agreed[node] ?? {}).map(([port, value]) => ({ node, port, value })),
    )
    const state = failed ? 'fault' : skipped ? 'skipped' : 'ok'
    return {
      key,
      state,
      step,
      reason: state === 'ok' ? undefined : (trace?.fault?.message ?? trace?.reason ?? (failed && result.reason?.message)),
      agreed,
    }
  })
}
