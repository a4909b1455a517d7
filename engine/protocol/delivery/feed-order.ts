import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import { isReadAtTrigger } from '../attest/report-time'
import type { PlannedWrites } from './plan-traits'

export type FeedOrder = 'sent' | 'arrival' | 'mixed'

/**
 * Returns the order in which a workflow’s triggers count for its feeds, or null if no feed’s value comes from the trigger. It is `arrival`
 * if a value passes through a brick such as Counter, whose newest result includes all earlier runs, and `mixed` if there are
 * feeds of both kinds.
 */
export function feedOrderOf({ plan, settlements }: PlannedWrites, catalogue: Catalogue): FeedOrder | null {
  const fromTrigger = new Set<string>()
  const accumulated = new Set<string>()
  const bricks = new Map(plan.steps.map(({ id, brick, version }) => [id, findBrick(catalogue, brick, version)]))
  const isAccumulating = ({ node, port }: { node: string; port: string }) =>
    accumulated.has(node) || (bricks.get(node)?.stateful && (bricks.get(node)?.state?.accumulatingOutputs?.includes(port) ?? true))
  for (const step of plan.steps) {
    const sources = Object.entries(step.inputs).flatMap(([port, source]) => (port === 'run' ? [] : source))
    const isOfTrigger = step.part === 'trigger' || isReadAtTrigger(step, plan.steps, catalogue)
    if (isOfTrigger || sources.some(({ node }) => fromTrigger.has(node))) fromTrigger.add(step.id)
    if (sources.some(isAccumulating)) accumulated.add(step.id)
  }
  const feeds = settlements.flatMap(({ node, feed }) => (feed ? node : []))
  if (!feeds.some((node) => fromTrigger.has(node))) return null
  if (!feeds.some((node) => accumulated.has(node))) return 'sent'
  return feeds.some((node) => fromTrigger.has(node) && !accumulated.has(node)) ? 'mixed' : 'arrival'
}
