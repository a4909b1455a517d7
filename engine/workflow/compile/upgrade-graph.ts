import { type Expansion, expandGraph } from '../graph/custom/expand'
import { unpackAround } from '../graph/custom/unpack-around'
import { type BrickDefinition, type Graph, type GraphNode, type Parameter, withReusables } from '../graph/graph'
import { INPUT_VALUES } from '../graph/input-values'
import { explainMisfit, sameJson } from '../graph/parameters/write-parameters'
import { applyUpgrades } from '../graph/upgrade'
import type { Catalogue } from './catalogue'
import { changedBindings, listMigrations, valueIn } from './migrate-graph'
import type { NodeMigration } from './migrate-nodes'

const UNPACK_REMEDY = 'Correct the custom brick’s errors, and upgrade the brick again.'

/**
 * Upgrades the bricks with these ids in the bundle, or all, and so confirms their changes. A brick inside a custom brick is upgraded in the
 * definition, for every instance and row. If they need different settings, they are unpacked.
 * @throws {Fault} `act_unfit` if such an instance cannot be unpacked.
 */
export function upgradeGraph(graph: Graph, catalogue: Catalogue, ids?: readonly string[]): Graph {
  const all = listMigrations(graph, catalogue)
  const pending = new Map(all.flatMap((migration) => ((ids?.includes(migration.node) ?? true) ? [[migration.node, migration]] : [])))
  let upgraded = graph
  for (const [id, migration] of pending) {
    const expansion = expandGraph(upgraded)
    const place = placeOf(expansion, id)
    if (!place) continue
    const copies = all.filter(({ node }) => isSamePlace(placeOf(expansion, node), place))
    const edited = withUpgradedDefinition(upgraded, place, migration)
    const isExact = copies.every((copy) => sameJson(settingsOf(expandGraph(edited), copy.node), copy.config))
    upgraded = isExact ? edited : copies.reduce((packed, { node }) => unpackAround(packed, node, UNPACK_REMEDY), upgraded)
    for (const copy of copies) {
      if (isExact) pending.delete(copy.node)
      else pending.set(copy.node, copy)
    }
  }
  return pending.size === 0 ? upgraded : withFollowingParameters(upgraded, applyUpgrades(upgraded, [...pending.values()]))
}

/** Where a brick of the expanded graph is defined. */
interface Place {
  definition: BrickDefinition
  index: number
}

function placeOf({ parents }: Expansion, id: string): Place | undefined {
  const instance = parents.get(id)
  return instance && { definition: instance.definition, index: instance.nodes.findIndex((node) => node.id === id) }
}

const isSamePlace = (a: Place | undefined, b: Place): boolean => a?.definition === b.definition && a.index === b.index

function settingsOf({ graph }: Expansion, id: string): GraphNode['config'] {
  const { [INPUT_VALUES]: _, ...settings } = graph.nodes.find((node) => node.id === id)?.config ?? {}
  return settings
}

/** Writes what the migration changes in one instance into the definition. The other settings may hold that instance’s values, so they stay. */
function withUpgradedDefinition(graph: Graph, { definition, index }: Place, { node, version, config: migrated }: NodeMigration): Graph {
  const stored = settingsOf(expandGraph(graph), node)
  const inner = definition.nodes[index]
  if (!inner) return graph
  const isChanged = (name: string) => !sameJson(stored[name], migrated[name])
  const config = Object.fromEntries([
    ...Object.entries(inner.config).filter(([name]) => !isChanged(name)),
    ...Object.entries(migrated).filter(([name]) => isChanged(name)),
  ])
  const edited = { ...definition, nodes: definition.nodes.with(index, { ...inner, version, config }) }
  return withReusables(graph, { definitions: (graph.meta.definitions ?? []).map((one) => (one === definition ? edited : one)) })
}

/** A parameter takes the new value of its settings if they all have the same. Otherwise it no longer fills those that changed. */
function withFollowingParameters(before: Graph, after: Graph): Graph {
  const parameters = before.meta.parameters?.flatMap((parameter): Parameter[] => {
    const changed = changedBindings(parameter, before, after)
    const [first] = changed
    if (!first) return [parameter]
    const value = valueIn(after, first)
    const isShared = parameter.settings.every((binding) => binding.text === undefined && sameJson(valueIn(after, binding), value))
    if (isShared && value !== undefined && !explainMisfit(parameter, value)) return [{ ...parameter, default: value }]
    const settings = parameter.settings.filter((binding) => !changed.includes(binding))
    return settings.length > 0 ? [{ ...parameter, settings }] : []
  })
  return parameters ? withReusables(after, { parameters }) : after
}
