import { DEFAULT_SPREAD_LIMIT, PRICE_SPREAD_LIMIT } from '../../../bricks/kit/sources/limits'
import type { BundleStep } from '../../workflow/bundle/bundle'
import { brickOf } from './version'

/** Whether a step compares its sources by the price rule. */
export const comparesPrices = (step: BundleStep): boolean => brickOf(step)?.source?.followsPriceRule?.(step.config) === true

/** Fills in the minimum and the spread limit that apply while they are unset, because they depend on the step’s other settings. */
export function withImpliedLimits(step: BundleStep): BundleStep {
  const brick = brickOf(step)
  if (!brick?.source?.followsPriceRule) return step
  const spreadLimit = comparesPrices(step) ? PRICE_SPREAD_LIMIT : DEFAULT_SPREAD_LIMIT
  const implied = { ...brick.source.redundancy?.(step.config), ...('spreadLimit' in brick.config.shape && { spreadLimit }) }
  return { ...step, config: { ...implied, ...step.config } }
}
