import type { RunChange, RunRecord } from '../../interfaces'
import { answersEvent } from '../../protocol/attest/answers-event'
import { FAILED_EVENTS_FEATURE } from '../../protocol/deploy/node-features'
import type { RuntimeDeps } from '../deps'
import { isPrepared, type LoadedVersion } from './load'
import { hasQuorumWith } from './node-presence'
import { outcomeOf } from './outcome'

const SIGNED = 'The event cannot be retried, because a worker has signed its result, and signs no second one.'
const OLD_NODES =
  'The event cannot be retried, because nodes of 0.5.0 or earlier have signed its failure, and sign no second result. For later events, ask the operators to upgrade Phat Bricks.'

/**
 * Explains why the event of an ending run cannot be retried, or returns undefined if no member is known to have answered it. A signature
 * that never arrived is unknown here, but its member refuses the retry, so an event cannot get two quorums.
 */
export async function findRetryObstacle(
  deps: Pick<RuntimeDeps, 'store' | 'catalogue'>,
  run: RunRecord,
  version: LoadedVersion,
  { attestations = [] }: Partial<RunChange>,
): Promise<string | undefined> {
  const isSigned = attestations.length > 0 || (await deps.store.attestations(run.id)).length > 0
  if (!isSigned) return undefined
  const loaded = { ...version, run }
  if (!isPrepared(loaded) || answersEvent(version.bundle, await outcomeOf(deps, loaded))) return SIGNED
  return (await hasQuorumWith(deps, version.terms, FAILED_EVENTS_FEATURE)) ? undefined : OLD_NODES
}
