import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { formatRoughly } from './timing'
import { chainFinalityMs, type PaceOf } from './waits'

/** Warns about each response that follows a write, and times out before that write can be final. Code: `response_before_finality`. */
export function responseWarnings(
  steps: readonly BundleStep[],
  targets: Readonly<Record<string, readonly { chain: string }[]>>,
  catalogue: Catalogue,
  paceOf: PaceOf,
) {
  return steps.flatMap(({ id, brick: brickId, version, config, after }) => {
    const brick = findBrick(catalogue, brickId, version)
    const withinMs = brick?.effect?.answer?.withinMs(config)
    if (!brick || withinMs === undefined || after === undefined) return []
    const paces = (ownEntryOf(targets, after) ?? []).map(({ chain }) => paceOf(chain))
    const slow = paces.find((pace) => !pace.local && !(pace.blockMs + chainFinalityMs(pace) < withinMs))
    if (!slow) return []
    const finalMs = slow.blockMs + chainFinalityMs(slow)
    const duration = Number.isNaN(finalMs) ? 'may take longer' : `takes about ${formatRoughly(finalMs)}`
    return {
      code: 'response_before_finality',
      message: `${brick.title} (${id}) waits up to ${formatRoughly(withinMs)}, but a final result of ${after} on ${slow.name} ${duration}. The caller then gets the run’s id and the write’s progress instead.`,
      remedy: 'Have the caller repeat the same message until it gets the response, or send the result with HTTP send.',
    }
  })
}
