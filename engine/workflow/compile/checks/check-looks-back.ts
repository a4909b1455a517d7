import { formatDuration } from '../../../../bricks/kit'
import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'
import { shortestRunIntervalMs } from './check-heartbeats'

/** Warns if a brick’s look-back period is shorter than the time between runs, so that it misses events. Code: `events_missed`. */
export function checkLooksBack(nodes: readonly ResolvedNode[]): Diagnostic[] {
  const trigger = nodes.find(({ brick }) => brick.kind === 'trigger')
  if (!trigger?.config) return []
  return nodes.flatMap(({ node, brick, config }): Diagnostic[] => {
    const lookBackPeriod = config && brick.source?.lookbackWindow?.(config)
    const intervalMs = lookBackPeriod && shortestRunIntervalMs(trigger.brick, trigger.config, lookBackPeriod.forMs + 1)
    if (!lookBackPeriod || intervalMs === undefined) return []
    return [
      {
        severity: 'warning',
        code: 'events_missed',
        node: node.id,
        path: lookBackPeriod.path,
        message: `Events are missed: runs are ${formatDuration(intervalMs)} apart, and each looks back for about ${formatDuration(lookBackPeriod.forMs)}. Search more blocks if your node’s plan allows it, or run more often.`,
      },
    ]
  })
}
