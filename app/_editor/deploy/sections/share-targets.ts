import { expandGraph, type Graph, instanceName, instancesAround, type SettlementPoint } from '@/engine/core'
import type { DeployForm } from '../deploy-form'

/** The settle bricks whose targets are chosen together. `id` is that of their custom brick, or of the only one. */
export interface TargetChoice {
  id: string
  /** The custom brick’s name. Undefined if there is only one settle brick. */
  name: string | undefined
  points: [SettlementPoint, ...SettlementPoint[]]
}

/** Gives the new feeds of one custom brick a single choice of chains, as long as their chains are the same. */
export function shareTargets(graph: Graph, settlements: readonly SettlementPoint[], targets: DeployForm['targets']): TargetChoice[] {
  const expansion = expandGraph(graph)
  const choices = new Map<string, TargetChoice>()
  for (const point of settlements) {
    const drafts = targets[point.node] ?? []
    const [outer] = point.feed && drafts.every(({ contract }) => contract === 'feed') ? instancesAround(expansion, point.node) : []
    const key = outer ? JSON.stringify([outer.node.id, drafts.map(({ chain }) => chain)]) : point.node
    const shared = choices.get(key)
    choices.set(
      key,
      shared && outer
        ? { id: outer.node.id, name: instanceName(expansion, outer), points: [...shared.points, point] }
        : { id: point.node, name: undefined, points: [point] },
    )
  }
  return [...choices.values()]
}
