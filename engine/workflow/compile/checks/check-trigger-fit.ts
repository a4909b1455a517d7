import { formatDuration } from '../../../../bricks/kit'
import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'
import { shortestRunIntervalMs } from './check-heartbeats'

/** Reports bricks that cannot work with the workflow’s trigger. Codes: `nobody_to_answer`, `window_short`. */
export function checkTriggerFit(nodes: readonly ResolvedNode[]): Diagnostic[] {
  const trigger = nodes.find(({ brick }) => brick.kind === 'trigger')
  if (!trigger?.config) return []
  return nodes.flatMap(({ node: { id: node }, brick, config }): Diagnostic[] => {
    if (brick.effect?.answer && !trigger.brick.trigger?.delivery)
      return [
        {
          severity: 'warning',
          code: 'nobody_to_answer',
          node,
          message: 'No caller is waiting for this response. Use a Webhook as the trigger.',
        },
      ]
    const window = config && brick.state?.comparisonWindow?.(config)
    const intervalMs = window && shortestRunIntervalMs(trigger.brick, trigger.config, window.withinMs + 1)
    if (!window || !intervalMs) return []
    const message = `Runs are ${formatDuration(intervalMs)} apart, so no two fall within ${formatDuration(window.withinMs)}. Run more often, or widen the window.`
    return [{ severity: 'warning', code: 'window_short', node, path: window.path, message }]
  })
}
