import type { ChainWatch, SightedBlock, Sighting } from '../../../bricks/kit'
import type { WatchCursor } from '../../chain-watch/place'
import { nameOf, type PlannedWatch, SLACK_MS, sightingKey } from '../../chain-watch/sighting'
import type { ChainCursor, Following, NewRun, Sighted } from '../../world'
import { requireTrigger } from '../runs/bundle-start'
import { versionStart } from '../use-cases/version-start'
import type { RuntimeWorld } from '../world'

/** What following chains reaches. */
export type FollowWorld = Pick<RuntimeWorld, 'store' | 'clock' | 'catalogue' | 'log' | 'chains'>

/** A deployment about to be taken further on its chain. */
export interface Step<Watch extends ChainWatch = ChainWatch> {
  cursor: ChainCursor
  watch: PlannedWatch & Watch
  /** The newest block that counts for it. */
  final: SightedBlock
  place: WatchCursor
  /** Tells of the blocks that were left out to get to `place`. */
  gap?: NewRun | undefined
}

/** How far it got, and what it found on the way. */
export interface Stepped {
  step: Step
  place: WatchCursor
  sighted: Sighted[]
}

/** What a version waits for, and whether its runs must follow one another to their end. @throws {Fault} `brick_unknown`. */
export async function watchOf(
  world: FollowWorld,
  { deployment, version }: Following,
): Promise<{ watch: PlannedWatch; exclusive: boolean }> {
  const { trigger, exclusive } = await versionStart(world, deployment, version)
  const { watch } = requireTrigger(trigger)
  if (!watch) throw new Error(`No chain wakes version ${version} of ${deployment}.`)
  return { watch, exclusive }
}

/** Part of what members allow is left for the run itself. */
const WAIT_MS = (3 * SLACK_MS) / 4

/** A sighting as it is queued. */
export const toSighted = ({ watch, final }: Step, sighting: Sighting, nowMs: number, position: readonly number[] = []): Sighted => ({
  key: sightingKey(watch, sighting),
  name: nameOf(watch, sighting),
  sighting,
  position,
  untilMs: nowMs + watch.backfillMs + WAIT_MS - (final.timeMs - sighting.block.timeMs),
})
