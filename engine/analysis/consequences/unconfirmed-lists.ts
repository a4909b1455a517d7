import { findOutdated } from '../../../bricks/kit/pay-list/reads'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { brickOf } from './version'

/** Returns the steps that pay a list which is not confirmed with their settings. That includes versions without a confirmation. */
export const listUnconfirmedLists = ({ plan }: Pick<BundleContent, 'plan'>): string[] =>
  plan.steps.flatMap((step) => {
    const brick = brickOf(step)
    if (!brick?.settle?.account || step.config.forEach !== true) return []
    const list = brick.data?.payList?.(brick.config.parse(step.config))
    return list?.confirmed && !findOutdated(list) ? [] : step.id
  })
