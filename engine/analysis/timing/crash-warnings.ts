import type { CrashStop } from '../../../bricks/kit/definition/source'
import { groupBy } from '../../protocol/agree/group-by'
import { listSome } from '../../protocol/go-live/consumers/effects'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'

/** Returns why the market prices among some steps would stop in a crash, or undefined if none of the steps gives a market price. */
export function crashStopsOf(steps: readonly BundleStep[], catalogue: Catalogue): CrashStop[] | undefined {
  const ofSteps = steps.map(({ brick, version, config }) => findBrick(catalogue, brick, version)?.source?.crashStops?.(config))
  return ofSteps.some(Boolean) ? ofSteps.flatMap((stops) => stops ?? []) : undefined
}

/** Warns of each reason for which market prices would stop in a crash. Prices with the same reason share a warning. Code: `stops_in_crash`. */
export function crashWarnings(steps: readonly BundleStep[], catalogue: Catalogue) {
  const groups = groupBy(crashStopsOf(steps, catalogue) ?? [], ({ reason, remedy }) => reason + remedy)
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (!first) return []
    const subjects = [...new Set([first, ...others].map(({ subject }) => subject))]
    const message = `A crash can stop ${listSome(subjects)}. ${subjects.length > 1 ? 'Each' : 'It'} ${first.reason}.`
    return { code: 'stops_in_crash', message, remedy: first.remedy }
  })
}
