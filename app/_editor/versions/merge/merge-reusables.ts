import {
  type Binding,
  type BrickDefinition,
  definitionsUsed,
  expandGraph,
  type Graph,
  type GraphNode,
  type Parameter,
  syncParameters,
  updateParameters,
  valueAt,
  withParameters,
} from '@/engine/core'
import { definitionKey, same } from '../same'
import { map } from './merge-bricks'
import type { ConflictCollector } from './merge-conflict'
import { inOrder, pick, type ThreeWay } from './three-way'

const byName = ({ meta }: Graph) => new Map((meta.parameters ?? []).map((parameter) => [parameter.name, parameter]))

/**
 * Merges the default of each parameter that both sides have, and writes it into all three graphs. The settings that share a parameter then
 * cause a single conflict, and cannot end up with different values.
 */
export function mergeDefaults(graphs: ThreeWay<Graph>, collector: ConflictCollector): ThreeWay<Graph> {
  const all = map(graphs, byName)
  const defaults = new Map<string, Parameter['default']>()
  for (const [name, { label }] of all.mine) {
    const threeWay = map(all, (parameters) => parameters.get(name)?.default)
    if (!all.theirs.has(name) || same(threeWay.mine, threeWay.theirs)) continue
    const path = [label, 'default']
    defaults.set(
      name,
      pick(threeWay, () => collector.decide({ key: `parameter ${name} default`, kind: 'parameter', path, ...threeWay })),
    )
  }
  return map(graphs, (graph) => {
    const { parameters = [] } = graph.meta
    const next = parameters.map((parameter): Parameter => {
      const { default: old, ...rest } = parameter
      const value = defaults.has(rest.name) ? defaults.get(rest.name) : old
      return same(value, old) ? parameter : { ...rest, ...(value === undefined ? {} : { default: value }) }
    })
    return same(next, parameters) ? graph : updateParameters(graph, next)
  })
}

/** A setting, and the parameters that fill it. Only a text can have several. */
interface Slot {
  setting: Pick<Binding, 'node' | 'path'>
  fillers: { name: string; text?: string }[]
}

function slotsOf({ meta }: Graph): Map<string, Slot> {
  const slots = new Map<string, Slot>()
  for (const { name, settings } of meta.parameters ?? [])
    for (const { node, path, ...text } of settings) {
      const key = `${node} ${JSON.stringify(path)}`
      const fillers = [...(slots.get(key)?.fillers ?? []), { name, ...text }].toSorted((a, b) => (a.name < b.name ? -1 : 1))
      slots.set(key, { setting: { node, path }, fillers })
    }
  return slots
}

/** After a list has changed length, a position can mean another item on each side. Returns the only side that has the merged item there. */
function sideWithItem(graphs: ThreeWay<Graph>, merged: readonly GraphNode[], { node, path }: Slot['setting']) {
  const at = path.slice(0, -1).findIndex((key) => typeof key === 'number')
  if (at < 0) return undefined
  const read = (nodes: readonly GraphNode[], depth: number) => valueAt(nodes.find(({ id }) => id === node)?.config, path.slice(0, depth))
  const lists = [graphs.base, graphs.mine, graphs.theirs].map(({ nodes }) => read(nodes, at))
  if (new Set(lists.flatMap((list) => (Array.isArray(list) ? list.length : []))).size < 2) return undefined
  const { mine, theirs } = map(graphs, ({ nodes }) => same(read(nodes, at + 1), read(merged, at + 1)))
  if (mine === theirs) return undefined
  return mine ? 'mine' : 'theirs'
}

/** Merges parameters setting by setting. A parameter exists as long as it fills a setting of one of the merged `nodes`. */
export function mergeParameters(graphs: ThreeWay<Graph>, nodes: readonly GraphNode[], collector: ConflictCollector): Parameter[] {
  const slots = map(graphs, slotsOf)
  const ids = map(graphs, (graph) => new Set(graph.nodes.map(({ id }) => id)))
  const bindings = new Map<string, Binding[]>()
  for (const key of inOrder(map(slots, (all) => [...all.keys()]))) {
    const setting = (slots.mine.get(key) ?? slots.theirs.get(key))?.setting
    if (!setting || !nodes.some(({ id }) => id === setting.node)) continue
    // A brick that one side removed and the merge kept also keeps its parameters.
    const fillersOf = (side: keyof typeof slots) => slots[ids[side].has(setting.node) ? side : 'base'].get(key)?.fillers ?? []
    const threeWay = { base: fillersOf('base'), mine: fillersOf('mine'), theirs: fillersOf('theirs') }
    const decide = () => collector.decide({ key: `binding ${key}`, kind: 'binding', id: setting.node, path: setting.path, ...threeWay })
    const side = sideWithItem(graphs, nodes, setting)
    for (const { name, ...text } of side ? threeWay[side] : pick(threeWay, decide))
      bindings.set(name, [...(bindings.get(name) ?? []), { ...setting, ...text }])
  }
  const all = map(graphs, byName)
  return inOrder(map(all, (parameters) => [...parameters.keys()])).flatMap((name) => {
    const [base, mine, theirs, settings] = [all.base.get(name), all.mine.get(name), all.theirs.get(name), bindings.get(name)]
    const kept = mine ?? theirs
    if (!kept || !settings) return []
    if (!mine || !theirs) return [{ ...kept, settings }]
    const field = <T>(key: string, read: (parameter: Parameter) => T): T => {
      const threeWay = { base: base && read(base), mine: read(mine), theirs: read(theirs) }
      const decide = () => collector.decide({ key: `parameter ${name} ${key}`, kind: 'parameter', path: [mine.label, key], ...threeWay })
      return pick(threeWay, decide) === threeWay.mine ? threeWay.mine : threeWay.theirs
    }
    const help = field('help', (one) => one.help)
    return {
      name,
      label: field('label', (one) => one.label),
      ...(help === undefined ? {} : { help }),
      ...field('type', ({ type, choices }) => ({ type, ...(choices ? { choices } : {}) })),
      ...(mine.default === undefined ? {} : { default: mine.default }),
      settings,
    }
  })
}

/**
 * Returns the custom brick definitions that the merged `nodes` use. A definition that one side lacks does not count as a deletion, because
 * a definition is dropped automatically with its last instance.
 */
export function mergeDefinitions(graphs: ThreeWay<Graph>, nodes: readonly GraphNode[], collector: ConflictCollector): BrickDefinition[] {
  const all = map(graphs, ({ meta }) => new Map((meta.definitions ?? []).map((definition) => [definitionKey(definition), definition])))
  const keys = new Set([...inOrder(map(all, (definitions) => [...definitions.keys()])), ...all.base.keys()])
  const merged = [...keys].flatMap((key) => {
    const [base, mine, theirs] = [all.base.get(key), all.mine.get(key), all.theirs.get(key)]
    if (!mine || !theirs) return mine ?? theirs ?? base ?? []
    const threeWay = { base, mine, theirs }
    return pick(threeWay, () => collector.decide({ key: `definition ${key}`, kind: 'definition', path: [mine.name], ...threeWay })) ?? []
  })
  return definitionsUsed(nodes, merged)
}

/**
 * Treats a setting that one side edited while the other made it a parameter as an edit of that parameter. If a side’s settings already
 * differed from its parameters, the graph is left alone, and the compiler goes on warning of it.
 */
export function syncParametersWithSettings(merged: Graph, { mine, theirs }: ThreeWay<Graph>): Graph {
  const { parameters } = merged.meta
  const synced = parameters ? syncParameters(withParameters(merged, parameters), merged) : merged
  const hasMismatch = (graph: Graph) => expandGraph(graph).diagnostics.some(({ code }) => code === 'parameter_mismatch')
  return synced === merged || hasMismatch(mine) || hasMismatch(theirs) ? merged : synced
}
