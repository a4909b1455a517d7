import { canonicalJson } from '@/bricks/kit'
import {
  type Binding,
  expandGraph,
  type Graph,
  groupBy,
  INPUT_VALUES,
  type Instance,
  type Json,
  outermostId,
  type Parameter,
  PLACEHOLDER,
  parameterSchema,
  ROWS,
  withParameters,
} from '@/engine/core'

/** A setting that the workflow’s parameter `name` fills. */
type NamedBinding = Binding & { name: string }

// These limits bound the work on a maliciously crafted graph. A result that they truncate fails `rendersIdentically`.
const MAX_BINDINGS = 200
const MAX_TEXT = 20_000

/**
 * Splits a graph into a `phat.graph/1` graph without custom bricks, which earlier releases can read, and the parameters that fill that
 * graph. Parameters of custom bricks are rebound to the bricks inside them. If that would give other settings than the packed graph, as
 * when one URL is inserted into another, no parameters are returned, and only the packed graph has a form. A parameter that fills a
 * table is always left out, because it decides which bricks there are.
 */
export function flattenTemplate(packed: Graph): { graph: Graph; parameters: Parameter[] } {
  const expansion = expandGraph(packed)
  const { parameters: outer = [], groups } = packed.meta
  const flat = expansion.graph
  if (expansion.instances.size === 0) return { graph: flat, parameters: outer }
  const inside = groupBy(flat.nodes, ({ id }) => outermostId(expansion, id))
  const regrouped = groups?.map((group) => ({ ...group, nodes: group.nodes.flatMap((id) => inside.get(id)?.map((node) => node.id) ?? []) }))
  const graph = regrouped ? { ...flat, meta: { ...flat.meta, groups: regrouped } } : flat

  const bindingsByNode = groupBy(
    outer.flatMap(({ name, settings }) => settings.map((binding): NamedBinding => ({ ...binding, name }))),
    ({ node }) => node,
  )
  for (const [id, instance] of expansion.instances) {
    const own = bindingsByNode.get(id) ?? []
    bindingsByNode.delete(id)
    for (const [node, list] of groupBy(rebind(own, instance), (one) => one.node)) bindingsByNode.set(node, list)
  }
  const all = [...bindingsByNode.values()].flat()
  const parameters = outer
    .filter(({ settings }) => settings.every(({ path }) => path[0] !== ROWS))
    .map((parameter) => ({
      ...parameter,
      settings: all.flatMap(({ name, ...binding }) => (name === parameter.name ? [binding] : [])),
    }))
  const isValid = parameterSchema.array().safeParse(parameters).success
  return { graph, parameters: isValid && rendersIdentically(packed, graph, parameters) ? parameters : [] }
}

/**
 * Moves the bindings of a custom brick’s instance to the bricks inside it. Duplicates are dropped, so that nesting cannot multiply them.
 */
function rebind(own: readonly NamedBinding[], { inputs, parameters }: Instance): NamedBinding[] {
  const rebound = own.flatMap(({ path: [first, ...rest], ...outer }): NamedBinding[] => {
    if (first === INPUT_VALUES)
      return (inputs.get(String(rest[0])) ?? []).map(({ node, port }) => ({ ...outer, node, path: [INPUT_VALUES, port] }))
    return (parameters.find(({ name }) => name === first)?.settings ?? []).map(({ node, path, text }) =>
      text === undefined ? { ...outer, node, path: [...path, ...rest] } : { name: outer.name, node, path, text: compose(text) },
    )
  })
  return [...new Map(rebound.map((one) => [JSON.stringify([one.name, one.node, one.path]), one])).values()].slice(0, MAX_BINDINGS)

  function compose(text: string): string {
    const encode = (plain: string) => (/^https?:\/\//.test(text) ? encodeURIComponent(plain.toWellFormed()) : plain)
    let length = 0
    return text.replace(PLACEHOLDER, (placeholder, name) => {
      const inner = parameters.find((one) => one.name === name)
      if (!inner || length > MAX_TEXT) return placeholder
      const outer = own.find(({ path }) => path.length === 1 && path[0] === name)
      const part = outer
        ? (outer.text ?? `{{${outer.name}}}`).replace(/(\{\{\w+\}\})|[^{]+|\{/g, (literal, kept) => kept ?? encode(literal))
        : encode(typeof inner.default === 'string' ? inner.default : (JSON.stringify(inner.default) ?? ''))
      length += part.length
      return part
    })
  }
}

/** Fills both graphs with probe values that need escaping in a URL, and compares the results. */
function rendersIdentically(packed: Graph, graph: Graph, parameters: readonly Parameter[]): boolean {
  const probe = (one: Parameter): Parameter => {
    const at = parameters.findIndex(({ name }) => name === one.name)
    const number = 900_000 + at
    const byType: Partial<Record<Parameter['type'], Json>> = { chain: `eip155:${number}`, decimal: String(number), number }
    return at < 0 ? one : { ...one, default: byType[one.type] ?? `/${at}` }
  }
  const settingsOf = ({ nodes, meta }: Graph) => canonicalJson([nodes, meta.targets])
  const expected = expandGraph(withParameters(packed, (packed.meta.parameters ?? []).map(probe))).graph
  return settingsOf(expected) === settingsOf(withParameters(graph, parameters.map(probe)))
}
