import type { BundleStep } from '../../workflow/bundle/bundle'
import type { Catalogue } from '../../workflow/compile/catalogue'

/** Caches a function of a plan’s steps and the catalogue, which are the same in every run. Callers share the result, and must not change it. */
export function cachePerPlan<Result>(compute: (steps: readonly BundleStep[], catalogue: Catalogue) => Result): typeof compute {
  const cache = new WeakMap<readonly BundleStep[], { catalogue: Catalogue; result: Result }>()
  return (steps, catalogue) => {
    const known = cache.get(steps)
    if (known?.catalogue === catalogue) return known.result
    const result = compute(steps, catalogue)
    cache.set(steps, { catalogue, result })
    return result
  }
}

/** Indexes a plan’s steps by id. Of several steps with one id, which the compiler never makes, the first counts. */
export const stepsById = cachePerPlan(
  (steps): ReadonlyMap<string, BundleStep> => new Map(steps.toReversed().map((step) => [step.id, step])),
)
