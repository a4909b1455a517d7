import { formatDuration } from '../../../../bricks/kit'
import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'
import { shortestRunIntervalMs } from './check-heartbeats'

/** Warns if a run starts before the previous run’s write is visible at the block that a brick reads. Code: `faster_than_finality`. */
export function checkFinalityLag(nodes: readonly ResolvedNode[]): Diagnostic[] {
  const trigger = nodes.find(({ brick }) => brick.kind === 'trigger')
  if (!trigger?.config) return []
  return nodes.flatMap(({ node: { id: node }, brick, config }): Diagnostic[] => {
    const lag = config && brick.source?.finalityLag?.(config)
    const apartMs = lag && shortestRunIntervalMs(trigger.brick, trigger.config, 0)
    if (!lag || apartMs === undefined || apartMs >= lag.lagMs) return []
    const { fix, path, tag, lagMs } = lag
    return [
      {
        severity: 'warning',
        code: 'faster_than_finality',
        node,
        path,
        message: `Runs are ${formatDuration(apartMs)} apart, but ${brick.title} reads a ${tag} block, which is about ${formatDuration(lagMs)} old or more. Several runs can read the same state and repeat the same action. Run less often, or read a newer block.`,
        ...(fix && 'value' in fix ? { fix: { kind: 'set-config', node, ...fix } } : {}),
      },
    ]
  })
}
