import { autoWirePorts, type InputPort } from '../../../bricks/kit'
import type { Diagnostic } from '../graph/diagnostic'
import type { PortRef } from '../graph/graph'
import { explainPortMismatch, type ResolvedNode, typeOf } from './resolve'

const FEED_VALUE: InputPort = { title: 'Value', accepts: ['decimal', 'price'] }

/** Reports a workflow that neither writes nor sends anything. If it ends in one number, the fix writes that to a feed. Code: `no_settle`. */
export function checkMissingOutput(nodes: readonly ResolvedNode[], deploying: boolean): Diagnostic[] {
  if (nodes.some(({ brick }) => brick.kind === 'settle' || brick.kind === 'effect')) return []
  const inputs = wireLastValue(nodes, 'value', FEED_VALUE)
  return [
    {
      severity: deploying ? 'error' : 'warning',
      code: 'no_settle',
      message:
        'This workflow writes nothing to a chain and sends no message. Add a Feed write, a Contract write or a Notify before deploying.',
      ...(inputs && { fix: { kind: 'add-node', title: 'Add a Feed write', brick: 'feed-write', inputs } }),
    },
  ]
}

/**
 * Returns the wires, by input, that give a new brick the value in which a workflow ends. A brick such as Deviation also gets to decide
 * whether the new brick runs. The result is undefined if several unused values fit, because a fix must not guess.
 */
export function wireLastValue(nodes: readonly ResolvedNode[], name: string, input: InputPort): Record<string, PortRef> | undefined {
  const used = new Set(nodes.flatMap(({ from }) => Object.values(from).map(({ node }) => node)))
  const [only, ...others] = nodes.flatMap(({ node: { id: node }, brick, outputs }) => {
    if (brick.kind === 'trigger' || used.has(node)) return []
    const { values, gate } = autoWirePorts(brick, outputs)
    const [port = ''] = values
    const type = outputs[port]
    if (type === undefined || explainPortMismatch(typeOf(type), input) !== undefined) return []
    const decides = gate !== undefined && brick.editor?.autoWireHints?.always
    return [{ ...(decides && { run: { node, port: gate } }), [name]: { node, port } }]
  })
  return others.length === 0 ? only : undefined
}
