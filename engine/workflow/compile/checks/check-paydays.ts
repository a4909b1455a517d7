import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'

/** Refuses a payment that is owed at each scheduled time, if the trigger is not a schedule. */
export function checkPaydays({ node, brick, config }: ResolvedNode, nodes: readonly ResolvedNode[]): Diagnostic[] {
  const trigger = nodes.find((one) => one.brick.kind === 'trigger')
  if (!config || !brick.settle?.paydayInput?.(config) || !trigger?.config) return []
  if (Object.values(trigger.brick.data?.origins?.(trigger.config) ?? {}).includes('schedule')) return []
  const message = `This payment is owed at each scheduled time, but ${trigger.brick.title} has no such times. Use a schedule, or turn the setting off and wire an id.`
  return [{ severity: 'error', code: 'payday_invalid', node: node.id, message }]
}
