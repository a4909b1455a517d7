import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'

/**
 * Reports a second trigger, and says so if the first one can take over its work. No fix merges the two, because the bricks behind each
 * would then also run for the other. Code: `several_triggers`.
 */
export function checkExtraTrigger(first: ResolvedNode, { node, brick, config }: ResolvedNode): Diagnostic {
  const problem = `A workflow can have only one trigger, and this one already has ${first.node.id}.`
  const diagnostic = { severity: 'error', code: 'several_triggers', node: node.id } as const
  const remove = { kind: 'remove-node', title: `Remove ${brick.title}`, node: node.id } as const
  const advice = first.brick.id === brick.id && first.config && config && brick.trigger?.mergeAdvice?.(first.config, config)
  if (!advice) return { ...diagnostic, message: `${problem} Remove ${brick.title}, or split the workflow in two.`, fix: remove }
  return { ...diagnostic, message: `${problem} ${advice}`, fix: remove }
}
