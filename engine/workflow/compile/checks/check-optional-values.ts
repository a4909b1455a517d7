import type { Diagnostic } from '../../graph/diagnostic'
import { traceOptionalValues } from '../optional-values'
import type { ResolvedNode } from '../resolve'

/**
 * Refuses an optional value whose absence would do more than skip the bricks after it. `loops`: brick → the loop in which it runs.
 * Code: `optional_value_unsafe`.
 */
export function checkOptionalValues(nodes: readonly ResolvedNode[], loops: ReadonlyMap<string, string>): Diagnostic[] {
  const steps = nodes.flatMap(({ node: { id }, brick, config, from }) =>
    config ? { id, brick, config, inputs: from, loop: loops.get(id) } : [],
  )
  return traceOptionalValues(steps).flatMap(({ node, affected }): Diagnostic[] => {
    if (!affected) return []
    const { flow, stateful } = affected.brick ?? {}
    const consequence = flow?.stopsRun ? 'could not stop the run' : stateful ? 'would still run and store its state' : 'would still run'
    return [
      {
        severity: 'error',
        code: 'optional_value_unsafe',
        node,
        path: 'optional',
        message: `Without this value, ${affected.id} ${consequence}, so whoever selects the workers’ observations could change the result. Turn off “Skip if not agreed”, or separate ${affected.id} from the bricks that use this value.`,
      },
    ]
  })
}
