import { isClean } from '../diagnostic'
import { type Graph, MAX_PARAMETERS, type Parameter, withReusables } from '../graph'
import { diagnosticOf } from '../parameters/apply-parameters'
import { freeName, renamePlaceholders } from '../parameters/edit-parameters'
import type { ParsedGraph } from '../parse-graph'
import { pruneDefinitions } from './definitions'
import { expandGraph } from './expand'
import { type Instance, inline } from './inline'

/**
 * Replaces an instance with the bricks inside it, one level deep, without changing the bundle id. Its settings become parameters of the
 * workflow. An instance with a wire or a value that fits nothing inside is refused, because that would be lost.
 */
export function unpackBrick(graph: Graph, id: string): { ok: true; graph: Graph; nodes: string[] } | Extract<ParsedGraph, { ok: false }> {
  const expansion = expandGraph(graph)
  if (!expansion.instances.has(id) && !isClean(expansion.diagnostics)) return { ok: false, diagnostics: expansion.diagnostics }
  try {
    const { graph: inlined, instances, diagnostics } = inline(graph, (node) => node.id === id)
    const [instance] = instances
    if (diagnostics.length > 0) return { ok: false, diagnostics }
    if (!instance) return { ok: true, graph, nodes: [] }
    const nodes = instance.nodes.map((node) => node.id)
    const groups = graph.meta.groups?.map((group) => ({ ...group, nodes: group.nodes.flatMap((node) => (node === id ? nodes : [node])) }))
    const grouped = groups ? { ...inlined, meta: { ...inlined.meta, groups } } : inlined
    return { ok: true, graph: pruneDefinitions(withReusables(grouped, { parameters: liftParameters(graph, instance) })), nodes }
  } catch (error) {
    return { ok: false, diagnostics: [diagnosticOf(error)] }
  }
}

/** An inner parameter joins the workflow’s parameter that filled it. Any other is added under a free name. */
function liftParameters({ meta: { parameters = [] } }: Graph, { node, parameters: inner }: Instance): Parameter[] {
  const taken = parameters.map(({ name }) => name)
  const names = new Map<string, string>()
  for (const { name } of inner) {
    const outer = parameters.find(({ settings }) =>
      settings.some(({ node: id, path, text }) => id === node.id && path.length === 1 && path[0] === name && text === undefined),
    )
    const lifted = outer?.name ?? (taken.includes(name) ? freeName(name, taken) : name)
    names.set(name, lifted)
    taken.push(lifted)
  }
  const lifted = inner.map((parameter) => ({ ...renamePlaceholders(parameter, names), name: names.get(parameter.name) ?? parameter.name }))
  const outer = parameters.map((parameter) => ({
    ...parameter,
    settings: [
      ...parameter.settings.filter((binding) => binding.node !== node.id),
      ...lifted.flatMap(({ name, settings }) => (name === parameter.name ? settings : [])),
    ].slice(0, 100),
  }))
  return [...outer, ...lifted.filter(({ name }) => !parameters.some((parameter) => parameter.name === name))]
    .filter(({ settings }) => settings.length > 0)
    .slice(0, MAX_PARAMETERS)
}
