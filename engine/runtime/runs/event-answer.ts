import type { RunChange, RunRecord } from '../../interfaces'
import { answersEvent } from '../../protocol/attest/answers-event'
import type { RuntimeDeps } from '../deps'
import { isPrepared, type LoadedVersion } from './load'
import { outcomeOf } from './outcome'

const SIGNED = 'The event cannot be retried, because a worker has signed its result, and signs no second one.'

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
  return !isPrepared(loaded) || answersEvent(version.bundle, await outcomeOf(deps, loaded)) ? SIGNED : undefined
}
