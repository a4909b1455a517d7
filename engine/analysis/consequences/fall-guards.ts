import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { listFeedFloors } from './ranges/feed-floors'
import { brickOf, stepsBefore, titleOf } from './version'

/** A positive value cannot fall by 100 %, so a wider limit holds only rises. */
function holdsFall(step: BundleStep): boolean {
  const { percent, expectedMin } = step.config
  return brickOf(step)?.flow?.hold !== undefined && (Number(expectedMin) > 0 || (percent !== '' && Number(percent) < 100))
}

/** Returns, by each feed’s step, the titles of the bricks that hold, refuse or replace a deep fall, even if every source shows it. */
export const fallGuardsOf = (content: BundleContent): Map<string, string[]> =>
  new Map(
    listFeedFloors(content).map(({ node, floors }) => {
      const steps = [...floors.map(({ step }) => step), ...stepsBefore(content, node).filter(holdsFall)]
      return [node, [...new Set(steps.map(titleOf))].sort()]
    }),
  )
