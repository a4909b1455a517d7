import type { Quote } from '@/app/_schemas'
import { type BundleContent, type CommitteePolicy, findBrick } from '@/engine/core'
import { type Engine, reachOf } from '@/engine/server'
import { catalogue } from '../catalogue'

/** Says how far the workers that may be drawn stand from what a bundle reads. */
export function viewReach(
  { plan }: Pick<BundleContent, 'plan'>,
  { minConfidence }: Pick<CommitteePolicy, 'minConfidence'>,
  roster: Awaited<ReturnType<Engine['roster']>>,
): Quote['reach'] {
  // Whom one worker tells afterwards keeps no other waiting.
  const hosts = plan.steps.flatMap(({ kind, brick, version, config }) =>
    kind === 'effect' ? [] : (findBrick(catalogue, brick, version)?.permissions?.(config).hosts ?? []),
  )
  const workers = roster.filter(({ confidence }) => confidence <= minConfidence)
  return reachOf(workers, [...new Set(hosts)])
}
