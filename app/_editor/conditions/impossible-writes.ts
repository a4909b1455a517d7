import { type Catalogue, expandGraph, type Graph, outermostId } from '@/engine/core'
import type { Problem } from '../state/problems'
import { conditionTexts as texts } from '../texts/conditions'
import { describeCondition } from './describe-conditions'
import type { Clause, Decision } from './requirement'
import { isWrite, runConditionsOf } from './run-conditions'

/** Warns of each write or message that needs two branches of one Condition or Switch, such as its value from one and its signal from another. */
export function findImpossibleWrites(graph: Graph, catalogue: Catalogue): Problem[] {
  const { bricks } = runConditionsOf(graph, catalogue)
  function conflictIn(clause: Clause): [Decision, Decision] | undefined {
    const decisions = [...clause.values()].filter(({ node }) => bricks.get(node)?.brick.flow?.condition)
    for (const one of decisions) {
      const other = decisions.find(({ node, branch }) => node === one.node && branch !== one.branch)
      if (other) return [one, other]
    }
    return undefined
  }
  return [...bricks].flatMap(([id, { brick, requirement }]): Problem[] => {
    const conflicts = isWrite(brick) ? requirement.map(conflictIn) : []
    const [first] = conflicts
    if (!first || conflicts.includes(undefined)) return []
    const message = texts.neverRuns(describeCondition(graph, catalogue, first[0]), describeCondition(graph, catalogue, first[1]))
    return [{ kind: 'warning', severity: 'warning', code: 'never_runs', node: outermostId(expandGraph(graph), id), message }]
  })
}
