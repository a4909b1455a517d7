import { parseType } from '../../../bricks/kit'
import type { Expansion } from '../graph/custom/expand'
import { inputValues } from '../graph/input-values'
import { ownEntryOf } from '../graph/of-node'
import type { NodeView } from './node-view'

const PARTS = ['trigger', 'head', 'frontier', 'tail'] as const

/** Adds a view for each instance of a custom brick. Its ports have the types of the ports inside, and it is in the last part that it reaches. */
export function withInstanceViews(inner: Readonly<Record<string, NodeView>>, { instances }: Expansion): Record<string, NodeView> {
  const views = { ...inner }
  // The order is reversed so that nested instances come before those that contain them.
  for (const [id, { definition, nodes, inputs, outputs }] of [...instances].reverse()) {
    const part = PARTS.findLast((one) => nodes.some((node) => ownEntryOf(views, node.id)?.part === one))
    const pays = nodes.some((node) => Object.values(ownEntryOf(views, node.id)?.inputs ?? {}).some(({ isPayment }) => isPayment))
    const values = new Map(nodes.map((node) => [node.id, inputValues(node)]))
    const input = ({ name, label, type }: (typeof definition.inputs)[number]): [string, NodeView['inputs'][string]] => {
      const ports = (inputs.get(name) ?? []).flatMap(({ node, port }) => {
        const view = ownEntryOf(ownEntryOf(views, node)?.inputs ?? {}, port)
        const typed = Object.hasOwn(values.get(node) ?? {}, port)
        return view ? [{ ...view, optional: view.optional || typed }] : []
      })
      const strictest = ports.find(({ accepts }) => !accepts.includes('any')) ?? ports[0]
      return [
        name,
        {
          accepts: [type === 'any' ? type : knownType(type)],
          ...strictest,
          ...(pays && type !== 'signal' && { isPayment: true }),
          title: label,
          optional: ports.every(({ optional }) => optional),
        },
      ]
    }
    const output = ({ name, type }: (typeof definition.outputs)[number]): [string, string] => {
      const from = outputs.get(name)
      return [name, (from && ownEntryOf(ownEntryOf(views, from.node)?.outputs ?? {}, from.port)) ?? knownType(type)]
    }
    const ends = outputs.size > 0 ? [...outputs.values()].map(({ node }) => node) : nodes.map((node) => node.id)
    views[id] = {
      ...(part ? { part } : {}),
      agreed: ends.every((node) => ownEntryOf(views, node)?.agreed),
      inputs: Object.fromEntries(definition.inputs.map(input)),
      outputs: Object.fromEntries(definition.outputs.map(output)),
    }
  }
  return views
}

/** A definition’s saved port type is text from a file, so one that does not parse is shown as JSON. */
export function knownType(type: string): string {
  try {
    parseType(type)
    return type
  } catch {
    return 'json'
  }
}
