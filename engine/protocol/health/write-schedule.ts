import type { BundleContent } from '../../workflow/bundle/bundle'
import type { Catalogue } from '../../workflow/compile/resolve'
import { landingTimesOf, writeSkipsOf } from '../schedule/write-skip'

/**
 * Returns how long a scheduled workflow may skip its write, in ms: a brick’s heartbeat, or 0 if every run writes. Returns null if the
 * workflow writes nothing, or only when a condition holds. With several writes, the most frequent one counts.
 * @example maxSkipMsOf(bundle.content, catalogue) // 3_600_000 behind a Deviation brick with “At least every 1 h”
 */
export function maxSkipMsOf(content: BundleContent, catalogue: Catalogue): number | null {
  const skips = [...writeSkipsOf(content, catalogue).values()]
  return skips.length === 0 ? null : Math.min(...skips)
}

/** Whether the heartbeat that `maxSkipMsOf` returns is an upper limit, so that its write comes before it expires. */
export function isMaxSkipUpperLimit(content: BundleContent, catalogue: Catalogue): boolean {
  const [skips, maxSkipMs] = [writeSkipsOf(content, catalogue), maxSkipMsOf(content, catalogue)]
  return [...landingTimesOf(content, catalogue).keys()].some((node) => skips.get(node) === maxSkipMs)
}
