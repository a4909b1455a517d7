import { Fault } from '../../../bricks/kit'
import type { MemberObservation, RunRecord } from '../../interfaces'
import { MAX_SKEW_MS } from '../../protocol/agree/observation-times'
import { isOlderVersion } from '../../protocol/deploy/node-release'
import { releaseOf } from '../../protocol/observe/release-mark'

/**
 * Refuses an observation that names another release than its node has reported. Only a verifier of the named release can disprove an
 * observation, so a node could otherwise evade that unnoticed.
 * @throws {Fault} `observation_unfit`.
 */
export function checkRelease(
  observation: Pick<MemberObservation, 'body' | 'exchanges'>,
  reported: string,
  run: Pick<RunRecord, 'status' | 'createdMs'>,
): void {
  const named = releaseOf(observation)
  if (named === reported) return
  // A node repeats its first observation of a run. It may have been upgraded since, if the run was resumed, or lost in a restore.
  const mayBeRepeated = run.status !== 'due' || observation.body.observedAtMs < run.createdMs - MAX_SKEW_MS
  if (mayBeRepeated && isOlderVersion(named, reported)) return
  throw new Fault('observation_unfit', `Its observation names release ${named}, but its node reports another.`, {
    remedy: 'No action is needed: the observation is ignored.',
  })
}
