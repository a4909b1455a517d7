import type { Diagnostic, Fix } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'
import { nodesBefore } from './nodes-before'

/**
 * Warns if a run is stopped by a comparison with the previous run’s number. A stopped run stores its state, so such a guard lets a wrong
 * value through when it is repeated, and then stops the right one. Nodes are in run order. Code: `stopped_value_stored`.
 */
export function checkStoppedReference(nodes: readonly ResolvedNode[]): Diagnostic[] {
  const beforeStops = nodes.filter(({ brick }) => brick.flow?.stopsRun).flatMap((stop) => nodesBefore(stop, nodes))
  return nodes.flatMap((memory): Diagnostic[] => {
    const { node, brick, inputTypes } = memory
    if (!brick.state?.delaysValue || (inputTypes.value?.kind !== 'decimal' && inputTypes.value?.kind !== 'price')) return []
    const isCompared = beforeStops.some(({ from }) => Object.values(from).some((ref) => ref.node === node.id && ref.port === 'value'))
    if (!isCompared) return []
    const fix = insertJumpLimit(memory, nodes)
    return [
      {
        severity: 'warning',
        code: 'stopped_value_stored',
        node: node.id,
        message: `${brick.title} also stores the value of a stopped run, so a stopped value becomes the next reference: a wrong value passes when it is repeated, and the right one after it is stopped. To limit jumps, replace this guard with a Jump limit.`,
        ...(fix && { fix }),
      },
    ]
  })
}

/** Returns the fix that puts a Jump limit where the remembered value first goes towards a write that has none. */
function insertJumpLimit(memory: ResolvedNode, nodes: readonly ResolvedNode[]): Fix | undefined {
  const paths = nodes.filter(({ brick }) => brick.kind === 'settle').map((write) => nodesBefore(write, nodes))
  const unguarded = paths.filter((path) => !path.some(({ brick }) => brick.flow?.hold)).flat()
  const source = memory.from.value
  const reader = nodes.find(
    (one) => one !== memory && unguarded.includes(one) && one.from.value?.node === source?.node && one.from.value?.port === source?.port,
  )
  const on = reader && { to: { node: reader.node.id, port: 'value' } }
  return on && { kind: 'insert', title: `Add a Jump limit before ${reader.brick.title}`, brick: 'jump-limit', on }
}
