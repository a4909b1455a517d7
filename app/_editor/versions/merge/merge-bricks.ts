import type { Graph, GraphNode, Wire } from '@/engine/core'
import type { Json } from '../../edit/config'
import { portKey, same } from '../same'
import type { ConflictCollector } from './merge-conflict'
import { inOrder, mergeValue, own, pick, type ThreeWay } from './three-way'
import { slotsOf } from './without'

/** Merges the bricks of three graphs. Both sides must still have every brick of the base. */
export function mergeBricks({ base, mine, theirs }: ThreeWay<Graph>, collector: ConflictCollector): GraphNode[] {
  const of = ({ nodes }: Graph) => new Map(nodes.map((node) => [node.id, node]))
  const [baseNodes, localNodes, remoteNodes] = [of(base), of(mine), of(theirs)]
  return inOrder({ base: [...baseNodes.keys()], mine: [...localNodes.keys()], theirs: [...remoteNodes.keys()] }).flatMap((id) => {
    const [before, my, their] = [baseNodes.get(id), localNodes.get(id), remoteNodes.get(id)]
    if (!my || !their || !before) return my ?? their ?? []
    return mergeBrick({ base: before, mine: my, theirs: their }, collector)
  })
}

function mergeBrick(threeWay: ThreeWay<GraphNode>, collector: ConflictCollector): GraphNode {
  const { base, mine, theirs } = threeWay
  if (same(mine, theirs) || same(base, theirs)) return mine
  if (same(base, mine)) return theirs
  const { id } = mine
  const disabled = pick(map(threeWay, (node) => node.disabled))
  const names = map(threeWay, (node) => node.name)
  const name = pick(names, () => collector.decide({ key: `brick-name ${id}`, kind: 'brick-name', id, ...names }))
  const kind = map(threeWay, ({ brick, version, config }) => ({ brick, version, config }))
  const replaced = [mine, theirs].some(({ brick, version }) => brick !== base.brick || version !== base.version)
  // Settings belong to one kind of brick, so a replaced brick and its settings are taken from the same side.
  const brickAndConfig = replaced
    ? pick(kind, () => collector.decide({ key: `brick ${id}`, kind: 'brick', id, ...kind }))
    : {
        ...kind.mine,
        config: mergeConfig(
          map(threeWay, ({ config }) => config),
          id,
          collector,
        ),
      }
  // If both sides moved a brick, the local position wins without a conflict.
  return {
    id,
    ...brickAndConfig,
    position: pick(map(threeWay, ({ position }) => position)),
    ...(name !== undefined && { name }),
    ...(disabled ? { disabled } : {}),
  }
}

function mergeConfig(threeWay: ThreeWay<GraphNode['config']>, id: string, collector: ConflictCollector): GraphNode['config'] {
  const merged = mergeValue(threeWay, (values, path) =>
    collector.decide({ key: `setting ${id} ${JSON.stringify(path)}`, kind: 'setting', id, path, ...values }),
  )
  return typeof merged === 'object' && merged !== null && !Array.isArray(merged) ? merged : threeWay.mine
}

/** Merges wires input by input: all the wires into one input are compared as one value. */
export function mergeWires(graphs: ThreeWay<Graph>, collector: ConflictCollector): Wire[] {
  const slots = map(graphs, slotsOf)
  const keys = inOrder(map(slots, (all) => [...all.keys()]))
  return keys.flatMap((key) => {
    const to = (slots.mine.get(key) ?? slots.theirs.get(key))?.to
    if (!to) return []
    // The order of the wires into one input does not matter.
    const from = map(slots, (all) => (all.get(key)?.from ?? []).toSorted((a, b) => (portKey(a) < portKey(b) ? -1 : 1)))
    const chosen = pick(from, () => collector.decide({ key: `wire ${key}`, kind: 'wire', id: to.node, path: [to.port], ...from }))
    return chosen.map((source) => ({ from: source, to }))
  })
}

/** Merges the targets, brick by brick. */
export function mergeTargets(graphs: ThreeWay<Graph>, collector: ConflictCollector): Graph['meta']['targets'] {
  const targets = map(graphs, ({ meta }) => meta.targets)
  return Object.fromEntries(
    inOrder(map(targets, (all) => Object.keys(all))).flatMap((id) => {
      const threeWay = map(targets, (all) => own(all, id))
      const merged = pick(threeWay, () => collector.decide({ key: `targets ${id}`, kind: 'targets', id, ...threeWay }))
      return merged === undefined ? [] : [[id, merged]]
    }),
  )
}

/** Merges pinned values, port by port. */
export function mergePins(graphs: ThreeWay<Graph>, collector: ConflictCollector): Graph['meta']['pins'] {
  if (graphs.mine.meta.pins === undefined && graphs.theirs.meta.pins === undefined) return undefined
  const pins = map(graphs, ({ meta }) => meta.pins ?? {})
  const merged = Object.fromEntries(
    inOrder(map(pins, (all) => Object.keys(all))).flatMap((id) => {
      const values = mergePinsOf(
        map(pins, (all) => own(all, id) ?? {}),
        id,
        collector,
      )
      return Object.keys(values).length === 0 ? [] : [[id, values]]
    }),
  )
  return Object.keys(merged).length === 0 ? undefined : merged
}

function mergePinsOf(threeWay: ThreeWay<Record<string, Json>>, id: string, collector: ConflictCollector): Record<string, Json> {
  return Object.fromEntries(
    inOrder(map(threeWay, (values) => Object.keys(values))).flatMap((port): [string, Json][] => {
      const values = map(threeWay, (all) => own(all, port))
      const merged = pick(values, () => collector.decide({ key: `pins ${id} ${port}`, kind: 'pins', id, path: [port], ...values }))
      return merged === undefined ? [] : [[port, merged]]
    }),
  )
}

/** Applies a function to the base and to both sides. */
export const map = <T, U>({ base, mine, theirs }: ThreeWay<T>, transform: (value: T) => U): ThreeWay<U> => ({
  base: transform(base),
  mine: transform(mine),
  theirs: transform(theirs),
})
