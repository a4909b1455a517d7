import { witnessOf } from '../../../../bricks/kit'
import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'

const SAMPLE_FROM_MS = Date.UTC(2026, 0, 1)

/**
 * Warns of predictable random draws. A draw is derived from the trigger’s input and the settings, so that all workers get the same result.
 * If that input is a due time, every draw is known years ahead. Code: `known_draw`.
 */
export function checkChance(nodes: readonly ResolvedNode[]): Diagnostic[] {
  const trigger = nodes.find(({ brick }) => brick.kind === 'trigger')
  const { brick, config } = trigger ?? {}
  if (!config || !brick?.trigger || witnessOf(brick.trigger, config) !== 'derived') return []
  const draws = nodes.flatMap(({ node, brick: { randomness }, config: settings }) => {
    const path = settings && randomness?.enablingSetting?.(settings)
    return path === undefined ? [] : [{ node: node.id, path }]
  })
  if (draws.length === 0 || brick.trigger.next(config, SAMPLE_FROM_MS) === null) return []
  return draws.map(({ node, path }) => ({
    severity: 'warning',
    code: 'known_draw',
    node,
    path,
    message: `Math.random is predictable here: its seed comes from the scheduled time of ${brick.title} and from this code, so anyone can compute every draw in advance. Use the Random brick instead, whose numbers nobody knows before the run.`,
  }))
}
