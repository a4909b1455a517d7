import { Fault } from '@/bricks/kit'
import { type Graph, MAX_NODES, MAX_PARAMETERS, withReusables } from '@/engine/core'
import { mergeUnanswered } from '../../frequency/unanswered'
import { mergeSamples } from '../../source/samples'
import { same } from '../same'
import { map, mergeBricks, mergePins, mergeTargets, mergeWires } from './merge-bricks'
import { type Choices, ConflictCollector, type MergeConflict } from './merge-conflict'
import { mergeGroups, mergeNotes } from './merge-parts'
import { mergeDefaults, mergeDefinitions, mergeParameters, syncParametersWithSettings } from './merge-reusables'
import { renameCollisions } from './rename-collisions'
import { resolveRemovals } from './resolve-removals'
import { mergeSet, pick, type ThreeWay } from './three-way'

/** The merged graph and its conflicts. Each conflict’s `chosen` says how it was resolved. */
export interface MergeResult {
  graph: Graph
  conflicts: MergeConflict[]
}

const LIMITS = { wires: 4 * MAX_NODES, notes: 200, groups: 200, tags: 20, definitions: 200, bindings: 100 } as const

/**
 * A three-way merge of graphs: brick by brick, setting by setting, and wires by their input. A change on only one side is taken. Different
 * changes on both sides are a conflict, which `choices` resolves, or else its fallback. Without a base, the whole graph is one conflict.
 * The result always parses, and the merge leaves no wire dangling.
 */
export function mergeGraphs(base: Graph | undefined, mine: Graph, theirs: Graph, choices: Choices = new Map()): MergeResult {
  if (same(mine, theirs)) return { graph: mine, conflicts: [] }
  if (base === undefined) return chooseWholeGraph(mine, theirs, choices)
  if (same(base, theirs)) return { graph: mine, conflicts: [] }
  if (same(base, mine)) return { graph: theirs, conflicts: [] }
  const collector = new ConflictCollector(choices)
  try {
    const graph = mergeEdits({ base, mine: renameCollisions(base, mine, theirs), theirs }, collector)
    if (isWithinLimits(graph)) return { graph, conflicts: collector.conflicts }
  } catch (error) {
    // Writing the merged parameters can exceed the size limit.
    if (!(error instanceof Fault)) throw error
  }
  return chooseWholeGraph(mine, theirs, choices, base)
}

function mergeEdits(edits: ThreeWay<Graph>, collector: ConflictCollector): Graph {
  const withDefaults = mergeDefaults(edits, collector)
  const graphs = resolveRemovals(withDefaults, collector)
  const text = (key: 'name' | 'summary', threeWay: ThreeWay<string>) =>
    pick(threeWay, () => collector.decide({ key, kind: key, ...threeWay }))
  const pins = mergePins(graphs, collector)
  const unanswered = mergeUnanswered(graphs)
  const notes = mergeNotes(graphs, collector)
  const groups = mergeGroups(graphs, collector)
  const graph: Graph = {
    ...edits.mine,
    name: text(
      'name',
      map(graphs, ({ name }) => name),
    ),
    nodes: mergeBricks(graphs, collector),
    wires: mergeWires(graphs, collector),
    meta: {
      summary: text(
        'summary',
        map(graphs, ({ meta }) => meta.summary),
      ),
      tags: mergeTags(
        map(graphs, ({ meta }) => meta.tags),
        collector,
      ),
      targets: mergeTargets(graphs, collector),
      ...(notes === undefined ? {} : { notes }),
      ...(groups === undefined ? {} : { groups }),
      ...(pins === undefined ? {} : { pins }),
      ...(unanswered.length > 0 && { unanswered }),
    },
  }
  const parameters = mergeParameters(withDefaults, graph.nodes, collector)
  const definitions = mergeDefinitions(edits, graph.nodes, collector)
  return mergeSamples(syncParametersWithSettings(withReusables(graph, { parameters, definitions }), edits), [edits.mine, edits.theirs])
}

const isWithinLimits = ({ nodes, wires, meta: { notes = [], groups = [], parameters = [], definitions = [] } }: Graph): boolean =>
  nodes.length <= MAX_NODES &&
  wires.length <= LIMITS.wires &&
  notes.length <= LIMITS.notes &&
  groups.length <= LIMITS.groups &&
  definitions.length <= LIMITS.definitions &&
  parameters.length <= MAX_PARAMETERS &&
  parameters.every(({ settings }) => settings.length <= LIMITS.bindings)

function mergeTags(tags: ThreeWay<string[]>, collector: ConflictCollector): string[] {
  const merged = mergeSet(tags)
  return merged.length <= LIMITS.tags ? merged : pick(tags, () => collector.decide({ key: 'tags', kind: 'tags', ...tags }))
}

/** Takes one side’s whole graph, for when the two cannot be merged. */
function chooseWholeGraph(mine: Graph, theirs: Graph, choices: Choices, base?: Graph): MergeResult {
  const collector = new ConflictCollector(choices)
  const side = collector.decide({ key: 'whole', kind: 'whole', base, mine, theirs })
  return { graph: side === 'mine' ? mine : theirs, conflicts: collector.conflicts }
}
