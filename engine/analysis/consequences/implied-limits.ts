import type { BundleStep } from '../../workflow/bundle/bundle'
import { brickOf } from './version'

/** Whether a step compares its sources by the price rule. */
export const comparesPrices = (step: BundleStep): boolean => brickOf(step)?.source?.followsPriceRule?.(step.config) === true

/** Fills in the limits that apply while they are unset, so that a change from or to an empty setting is judged by its real value. */
export const withImpliedLimits = (step: BundleStep): BundleStep => ({
  ...step,
  config: { ...brickOf(step)?.source?.impliedLimits?.(step.config), ...step.config },
})
