import { autoWirePorts } from '../../../../bricks/kit'
import type { Diagnostic, Fix } from '../../graph/diagnostic'
import type { PortRef } from '../../graph/graph'
import { portLabel } from '../../graph/port-label'
import type { ResolvedNode } from '../resolve'

/**
 * Reports outputs that nothing uses: a computed value while another one is written, or a decision that no brick depends on. It applies only
 * once the workflow has a final brick. Codes: `unused_result`, `unused_decision`.
 */
export function checkUnused(nodes: readonly ResolvedNode[]): Diagnostic[] {
  if (!nodes.some(({ brick }) => isSinkKind(brick.kind))) return []
  // A brick with invalid settings has no known inputs, so the outputs that are wired to it would seem unused.
  if (nodes.some(({ config }) => config === undefined)) return []
  const uses = new Map<string, { port: string; by: ResolvedNode }[]>()
  for (const by of nodes) for (const { node, port } of Object.values(by.from)) uses.set(node, [...(uses.get(node) ?? []), { port, by }])
  return nodes.flatMap((one): Diagnostic[] => {
    const { node, brick, outputs, from } = one
    const used = uses.get(node.id) ?? []
    // An unwired brick already has its own diagnostic.
    if (brick.kind === 'trigger' || isSinkKind(brick.kind) || (Object.keys(from).length === 0 && !isConstant(one))) return []
    const { values, gate } = autoWirePorts(brick, outputs)
    const [valuePort = gate] = values
    if (used.length === 0)
      return valuePort === undefined
        ? []
        : [
            {
              severity: 'warning',
              code: 'unused_result',
              node: node.id,
              message: `The output of ${brick.title} is not used. Connect “${portLabel(valuePort)}” to another brick, or remove this one.`,
              fix: { kind: 'remove-node', title: `Remove ${brick.title}`, node: node.id },
            },
          ]
    if (gate === undefined || !brick.editor?.autoWireHints?.always || used.some(({ port }) => port !== valuePort)) return []
    return [
      {
        severity: 'warning',
        code: 'unused_decision',
        node: node.id,
        message: `${brick.title} has no effect, because “${portLabel(gate)}” is not connected. Connect it to the “Run” input of the brick that it should control.`,
        ...waitFix(
          { node: node.id, port: gate },
          used.map(({ by }) => by),
        ),
      },
    ]
  })
}

/** Whether a brick has no inputs, so that its result is the same in every run and it needs no wire. */
export const isConstant = ({ brick, config, inputs }: ResolvedNode): boolean =>
  brick.kind === 'transform' && config !== undefined && Object.keys(inputs).every((port) => port === 'run')

const isSinkKind = (kind: string): boolean => kind === 'settle' || kind === 'effect'

/** Returns a fix that makes the only downstream brick wait for the decision. */
function waitFix(from: PortRef, users: readonly ResolvedNode[]): { fix?: Fix } {
  const [only, ...more] = new Set(users)
  if (!only || more.length > 0 || only.from.run || only.brick.kind === 'agree') return {}
  return {
    fix: { kind: 'add-wire', title: `Run ${only.brick.title} on “${portLabel(from.port)}”`, from, to: { node: only.node.id, port: 'run' } },
  }
}
