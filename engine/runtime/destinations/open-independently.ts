import { Fault } from '../../../bricks/kit'
import { createLruCachePerDeps } from '../async/lru-cache'
import { waitAtMost } from '../async/wait-at-most'
import type { RuntimeDeps } from '../deps'

/** How long a run waits for its other chains once one is open. Later runs do not wait for a chain that has missed this, until it opens. */
const GRACE_MS = 2_000
/** The faults that concern the whole run, whichever chain reveals them. */
const RUN_FAULTS = new Set(['run_overtaken', 'original_runs', 'epoch_over'])

const lateChains = createLruCachePerDeps<true>(5_000)

interface Opening<Result> {
  /** Names the deployment and the chain. */
  key: string
  open(): Promise<Result>
  /** Returns the fallback for a late or failed `open`, or undefined if the run must wait for it. */
  predict(): Promise<Result | undefined>
}

/**
 * Opens a run’s chains so that a slow or failing one does not hold up the others. Such a chain gets its prediction, and the delivery of its
 * reports meets and shows the fault. If no chain opens, this throws the first one’s fault.
 */
export async function openIndependently<Result>(deps: Pick<RuntimeDeps, 'clock'>, openings: readonly Opening<Result>[]): Promise<Result[]> {
  if (openings.length <= 1) return Promise.all(openings.map(({ open }) => open()))
  const late = lateChains(deps)
  const started = openings.map(({ key, open, predict }) => {
    const opening = open().then((result) => {
      late.delete(key)
      return result
    })
    return { key, opening, predict }
  })
  const all = started.map(({ opening }) => opening)
  await Promise.any(all).catch(() => Promise.all(all))
  return Promise.all(
    started.map(async ({ key, opening, predict }) => {
      const result = await waitAtMost(deps.clock, late.get(key) ? 0 : GRACE_MS, opening).catch((error: unknown) => {
        if (!RUN_FAULTS.has(Fault.from(error).code)) return undefined
        throw error
      })
      if (result !== undefined) return result
      late.set(key, true)
      return (await predict()) ?? opening
    }),
  )
}
