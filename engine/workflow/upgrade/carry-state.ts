import { describeNearest, Fault } from '../../../bricks/kit'
import type { BundleStep } from '../bundle/bundle'
import { allNodeIds, expandGraph, instancesAround } from '../graph/custom/expand'
import { unpackBrick } from '../graph/custom/unpack'
import type { Graph } from '../graph/graph'

/** A brick’s id in the new version, and its id in the running one. Both are ids in the bundle, so custom bricks are expanded. */
export interface BrickRename {
  id: string
  formerId: string
}

const unfit = (message: string, remedy: string) => new Fault('carry_unfit', message, { remedy })

/**
 * Gives a renamed brick its former id, under which its state is stored. Custom bricks around it are unpacked, because they determine the
 * ids of the bricks inside them.
 * @throws {Fault} `carry_unfit`.
 * @example carryState(graph, { id: 'once', formerId: 'dedupe' })
 */
export function carryState(graph: Graph, { id, formerId }: BrickRename): Graph {
  const expansion = expandGraph(graph)
  const ids = expansion.graph.nodes.map((node) => node.id)
  if (!ids.includes(id))
    throw unfit(`The workflow has no built-in brick “${id}”.${describeNearest(id, ids)}`, 'Name the brick by its id in the new version.')
  let unpacked = graph
  for (const { node } of instancesAround(expansion, id)) {
    const result = unpackBrick(unpacked, node.id)
    if (!result.ok)
      throw unfit(`The custom brick “${node.id}” cannot be unpacked. ${result.diagnostics[0]?.message}`, 'Give it its former id instead.')
    unpacked = result.graph
  }
  if (allNodeIds(unpacked).has(formerId))
    throw unfit(`The workflow already has a brick “${formerId}”.`, `Give that brick another id, so that “${id}” can take this one.`)
  return renameNode(unpacked, id, formerId)
}

/**
 * Checks that the running version has the same brick under the former id, because a brick cannot read another brick’s state.
 * @throws {Fault} `carry_unfit`.
 */
export function checkCarriedState(running: readonly BundleStep[], next: readonly BundleStep[], { id, formerId }: BrickRename): void {
  const [old, now] = [running, next].map((steps) => steps.find((step) => step.id === formerId))
  const remedy = 'State can be carried over only from the same brick of the running version. Check both ids.'
  if (!old) throw unfit(`The running version has no brick “${formerId}”.`, remedy)
  if (!now) throw unfit(`The brick “${id}” is not part of the new version’s bundle.`, 'Enable it, and wire it to a write.')
  if (old.brick !== now.brick) throw unfit(`“${id}” is a ${now.brick} brick, but “${formerId}” is a ${old.brick} brick.`, remedy)
}

function renameNode({ nodes, wires, meta, ...graph }: Graph, from: string, to: string): Graph {
  const rename = (id: string) => (id === from ? to : id)
  const renameRef = <Ref extends { node: string }>(ref: Ref): Ref => ({ ...ref, node: rename(ref.node) })
  const renameKeys = <T>(record: Record<string, T>) => Object.fromEntries(Object.entries(record).map(([id, value]) => [rename(id), value]))
  const { targets, pins, samples, groups, parameters } = meta
  return {
    ...graph,
    nodes: nodes.map((node) => ({ ...node, id: rename(node.id) })),
    wires: wires.map((wire) => ({ from: renameRef(wire.from), to: renameRef(wire.to) })),
    meta: {
      ...meta,
      targets: renameKeys(targets),
      ...(pins && { pins: renameKeys(pins) }),
      ...(samples && { samples: renameKeys(samples) }),
      ...(groups && { groups: groups.map((group) => ({ ...group, nodes: group.nodes.map(rename) })) }),
      ...(parameters && { parameters: parameters.map((one) => ({ ...one, settings: one.settings.map(renameRef) })) }),
    },
  }
}
