import type { Brick } from '../../../bricks/kit'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import { isReadAtTrigger } from '../attest/report-time'
import { isValueOf } from '../attest/settled-feeds'
import { writeTrackersOf } from '../attest/write-trackers'
import { stateKindOf } from './state-kind'

/** The parts of a bundle that its delivery policy depends on. */
export type PlannedWrites = Pick<BundleContent, 'settlements'> & { plan: Pick<BundleContent['plan'], 'steps'> }

type Step = BundleStep & { definition: Brick | undefined }

/** Collects what the delivery policy must know about a plan. The sets hold step ids. `isFeed` says whether a write goes only to feeds. */
export function planTraitsOf({ plan }: PlannedWrites, catalogue: Catalogue, isFeed: (node: string) => boolean) {
  const steps = plan.steps.map((step): Step => ({ ...step, definition: findBrick(catalogue, step.brick, step.version) }))
  const trigger = steps.find(({ part }) => part === 'trigger')?.definition?.trigger
  const trackers = writeTrackersOf(plan.steps, catalogue)
  const reads = steps.filter(({ part }) => part === 'head')
  const chainsOf = (some: readonly Step[]) => some.flatMap(({ config, definition }) => definition?.permissions?.(config).chainsRead ?? [])
  return {
    state: stateKindOf(plan.steps, catalogue),
    hasQueuedTrigger: Boolean(trigger?.delivery ?? trigger?.watch),
    chainsRead: chainsOf(reads),
    chainsReadAtHead: chainsOf(reads.filter((step) => !isReadAtTrigger(step, plan.steps, catalogue))),
    trackers,
    // A brick that only holds outliers passes every other value, so each call behind it still does work of its own.
    gated: withDependents(steps, ({ definition }) => definition?.stateful && !definition.flow?.hold),
    counted: countedSteps(steps, isFeed),
  }
}

export type PlanTraits = ReturnType<typeof planTraitsOf>

function withDependents(steps: readonly Step[], isRoot: (step: Step) => boolean | undefined): Set<string> {
  const found = new Set<string>()
  for (const step of steps) if (isRoot(step) || Object.values(step.inputs).some(({ node }) => found.has(node))) found.add(step.id)
  return found
}

/**
 * Returns the steps that depend on state such as that of Counter or Rate limit. Once that state is stored, no run would repeat a lost write
 * among them. A brick that compares with the feed itself notices the loss, and an average’s next value replaces it.
 */
function countedSteps(steps: readonly Step[], isFeed: (node: string) => boolean): Set<string> {
  const inputs = new Map(steps.map(({ id, inputs }) => [id, inputs.value]))
  const comparesWithFeeds = (step: Step) =>
    step.definition?.flow?.gate?.comparesWithFeeds(step.config) &&
    step.guards?.every((node) => isFeed(node) && isValueOf(step, inputs.get(node)))
  const counted = withDependents(steps, (step) => {
    const { stateful, state, flow } = step.definition ?? {}
    return stateful && !state?.averages && !flow?.hold && !comparesWithFeeds(step)
  })
  const canStop = steps.some(({ id, definition }) => counted.has(id) && definition?.flow?.stopsRun)
  return canStop ? new Set(steps.map(({ id }) => id)) : counted
}
