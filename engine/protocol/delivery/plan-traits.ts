import type { Brick } from '../../../bricks/kit'
import type { BundleContent, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/catalogue'
import { isReadAtTrigger } from '../attest/report-time'
import { writeTrackersOf } from '../attest/write-trackers'
import { stateKindOf } from './state-kind'

/** The parts of a bundle that its delivery policy depends on. */
export type PlannedWrites = Pick<BundleContent, 'settlements' | 'types'> & { plan: Pick<BundleContent['plan'], 'steps'> }

type Step = BundleStep & { definition: Brick | undefined }

/** Collects what the delivery policy must know about a plan. The sets hold step ids. `isFeed` says whether a write goes only to feeds. */
export function planTraitsOf({ plan, types }: PlannedWrites, catalogue: Catalogue, isFeed: (node: string) => boolean) {
  const steps = plan.steps.map((step): Step => ({ ...step, definition: findBrick(catalogue, step.brick, step.version) }))
  const trigger = steps.find(({ part }) => part === 'trigger')?.definition?.trigger
  const trackers = writeTrackersOf(plan.steps, catalogue)
  const reads = steps.filter(({ part }) => part === 'head')
  const chainsOf = (some: readonly Step[]) => some.flatMap(({ config, definition }) => definition?.permissions?.(config).chainsRead ?? [])
  return {
    state: stateKindOf(plan.steps, catalogue),
    hasQueuedTrigger: Boolean(trigger?.delivery ?? trigger?.watch),
    readsFeeds: steps.some(({ guards }) => guards?.length),
    chainsRead: chainsOf(reads),
    chainsReadAtHead: chainsOf(reads.filter((step) => !isReadAtTrigger(step, plan.steps, catalogue))),
    trackers,
    // A brick that only holds outliers passes every other value, so each call behind it still does work of its own.
    gated: withDependents(steps, ({ definition }) => definition?.stateful && !definition.flow?.hold),
    filtered: filteredSteps(steps, types, isFeed),
  }
}

export type PlanTraits = ReturnType<typeof planTraitsOf>

function withDependents(steps: readonly Step[], isRoot: (step: Step) => boolean | undefined): Set<string> {
  const found = new Set<string>()
  for (const step of steps) if (isRoot(step) || Object.values(step.inputs).some(({ node }) => found.has(node))) found.add(step.id)
  return found
}

/**
 * Returns the steps that the workflow’s own state may skip, as Change and Rate limit do. The next run would not repeat a lost write among
 * them. A brick that compares with the feed itself notices the loss, so it does not count.
 */
function filteredSteps(steps: readonly Step[], types: BundleContent['types'], isFeed: (node: string) => boolean): Set<string> {
  const comparesWithFeed = ({ definition, config, guards }: Step) =>
    definition?.flow?.hold !== undefined || (definition?.flow?.gate?.comparesWithFeeds(config) && guards?.every(isFeed))
  const fromState = withDependents(steps, (step) => step.definition?.stateful && !comparesWithFeed(step))
  const deciders = new Map(steps.filter((step) => fromState.has(step.id) && !comparesWithFeed(step)).map((step) => [step.id, step]))
  const canStop = [...deciders.values()].some(({ definition }) => definition?.flow?.stopsRun)
  const isWithheld = ({ node, port }: BundleStep['inputs'][string]) => {
    const source = deciders.get(node)
    return source && (types[`${node}.${port}`] === 'signal' || source.definition?.flow?.withheldOutputs?.includes(port))
  }
  return withDependents(steps, ({ inputs }) => canStop || Object.values(inputs).some(isWithheld))
}
