import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { readBundle } from '../../bundle/make-bundle'
import { type Catalogue, findBrick } from '../../compile/resolve'
import { isOneAtATime, type Trigger, triggerOf } from '../../schedule/due'

/** What a bundle says about how its runs start. */
export interface BundleStart {
  /** Its runs must follow one another. */
  exclusive: boolean
  /** How long the sender of a message waits for its run’s answer, ms; 0 where none answers. */
  answerMs: number
  /** The trigger as a deployment has it; null when this installation lacks its brick. */
  triggerFor(deployment: Hex): Trigger | null
}

/** Reads how the runs of a bundle start. Of its plan only the trigger is kept. */
export function readStart(bundleText: string, bundleId: string, catalogue: Catalogue): BundleStart {
  const { content } = readBundle(bundleText, bundleId)
  const plan = { ...content.plan, steps: content.plan.steps.filter(({ part }) => part === 'trigger') }
  const waits = content.plan.steps.map(
    ({ brick, version, config }) => findBrick(catalogue, brick, version)?.effect?.answer?.withinMs(config) ?? 0,
  )
  return {
    answerMs: Math.max(0, ...waits),
    exclusive: isOneAtATime(content, catalogue),
    triggerFor: (deployment) => triggerOf({ plan }, catalogue, deployment),
  }
}

/** @throws {Fault} `brick_unknown`. */
export function requireTrigger(trigger: Trigger | null): Trigger {
  if (trigger) return trigger
  throw new Fault('brick_unknown', 'This installation lacks the trigger’s brick.', { remedy: 'Update Phat Bricks.' })
}
