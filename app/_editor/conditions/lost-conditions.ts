import { type Catalogue, expandGraph, findBrick, type Graph, type GraphNode } from '@/engine/core'
import { decisionsOf } from './brick-decisions'
import { allOf, type Clause, canHold, type Decision, isMetBy, type Requirement } from './requirement'
import { type ConditionedBrick, drawnConditionsOf, isWrite, type RunConditions, runConditionsOf } from './run-conditions'

/** A condition that no longer holds a write back: a brick’s decision, or a Stop brick, which has no branch. */
export type LostCondition = Pick<Decision, 'node'> & Partial<Pick<Decision, 'branch'>>

/** A write or message that an edit lets happen in runs in which it did not happen before. Ids may be of bricks inside custom bricks. */
export interface WeakenedWrite {
  write: string
  lost: LostCondition[]
}

/**
 * Compares two graphs, and returns the writes of both that have lost a condition. It compares which decisions a write depends on, and not
 * what they compare: another threshold is no lost condition.
 */
export function findWeakenedWrites(before: Graph, after: Graph, catalogue: Catalogue): WeakenedWrite[] {
  const [expandedBefore, expandedAfter] = [expandGraph(before).graph, expandGraph(after).graph]
  const old = writesOf(withValidSettings(expandedBefore, expandedAfter, catalogue), catalogue)
  if (old.size === 0) return []
  const now = writesOf(withValidSettings(expandedAfter, expandedBefore, catalogue), catalogue)
  return [...now].flatMap(([write, current]) => {
    const previous = old.get(write)
    const lost = previous ? lostConditions(previous, current) : []
    return lost.length > 0 ? [{ write, lost }] : []
  })
}

/** Gives each brick whose settings are half typed those that it has in the other graph, so that its ports stay the same. */
function withValidSettings(graph: Graph, other: Graph, catalogue: Catalogue): Graph {
  const others = new Map(other.nodes.map((node) => [node.id, node]))
  const settled = (node: GraphNode): GraphNode => {
    const twin = others.get(node.id)
    const brick = findBrick(catalogue, node.brick, node.version)
    if (!brick || twin?.brick !== node.brick || twin.version !== node.version) return node
    const isValid = ({ config }: GraphNode) => decisionsOf(brick, config).hasValidSettings
    return !isValid(node) && isValid(twin) ? { ...node, config: twin.config } : node
  }
  return { ...graph, nodes: graph.nodes.map(settled) }
}

/** A write, with the conditions of its graph and the Stop bricks, any of which prevents every write of a run. */
interface GuardedWrite {
  requirement: Requirement
  conditions: RunConditions
  stops: readonly ConditionedBrick[]
}

/**
 * A disabled write has the conditions that are drawn. So disabling it together with its conditions loses nothing, and enabling it without
 * them does.
 */
function writesOf(graph: Graph, catalogue: Catalogue): Map<string, GuardedWrite> {
  const drawn = graph.nodes.some(({ disabled }) => disabled) ? [drawnConditionsOf(graph, catalogue)] : []
  const writes = new Map<string, GuardedWrite>()
  for (const conditions of [...drawn, runConditionsOf(graph, catalogue)]) {
    const all = [...conditions.bricks.values()]
    const stops = all.filter(({ brick, wiredInputs }) => brick.flow?.stopsRun && wiredInputs.length > 0)
    for (const { node, brick, requirement } of all) if (isWrite(brick)) writes.set(node.id, { requirement, conditions, stops })
  }
  return writes
}

function lostConditions(before: GuardedWrite, after: GuardedWrite): LostCondition[] {
  const writesNow = (clause: Clause) => canHold(clause) && !after.stops.some(({ requirement }) => isMetBy(requirement, clause))
  const decisions = after.requirement.filter(writesNow).flatMap((clause) => {
    const unchanged = new Map([...clause].filter(([, { node }]) => !isLoosened(node, before.conditions, after.conditions)))
    return fewestMissing(before.requirement, unchanged)
  })
  const stops = before.stops.filter(({ requirement }) => allOf([requirement, after.requirement]).some(writesNow))
  const lost = [...decisions.map(({ node, branch }) => ({ node, branch })), ...stops.map(({ node }) => ({ node: node.id }))]
  return [...new Map(lost.map((condition) => [condition.node, condition])).values()]
}

/** Returns the decisions that `clause` lacks to meet a requirement in the easiest way. */
function fewestMissing(requirement: Requirement, clause: Clause): Decision[] {
  const missing = requirement.map((own) => [...own].flatMap(([key, decision]) => (clause.has(key) ? [] : [decision])))
  return missing.toSorted((a, b) => a.length - b.length)[0] ?? []
}

/** Whether a brick that still decides on a write no longer decides the same thing. */
function isLoosened(id: string, before: RunConditions, after: RunConditions): boolean {
  const [old, now] = [before.bricks.get(id), after.bricks.get(id)]
  if (!old || !now) return false
  return hasLostOperand(old, now) || (isRearmed(now) && !isRearmed(old))
}

/** Whether a brick such as Only once lets a write through again after its condition was false. */
const isRearmed = ({ brick, node }: ConditionedBrick): boolean => brick.state?.rearmedState?.(node.config) !== undefined

/** Whether a brick has lost the wire of an input that falls back to a setting. It then still runs, and compares with something else. */
function hasLostOperand(old: ConditionedBrick, now: ConditionedBrick): boolean {
  const { inputs } = decisionsOf(now.brick, now.node.config)
  return old.wiredInputs.some((port) => inputs[port]?.setting !== undefined && !now.wiredInputs.includes(port))
}
