import { MAX_RECORDING_BYTES, type SourceTrial, trySources } from '@/engine/core'
import type { Engine } from '@/engine/server'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { installation } from '../installation'
import type { JobNamed } from '../jobs/protocol'
import { hasRecordingOver } from '../runs/run-size'

type RecordedRun = Exclude<Awaited<ReturnType<Engine['getRecordedRun']>>, string | null | undefined>

/** Returns the counted observation in which most sources answered. */
export function fullestObservationOf({ observations, agreement }: RecordedRun) {
  const [fullest] = observations
    .filter(({ body }) => agreement?.set.some((counted) => counted.body.worker === body.worker))
    .map((one) => ({ ...one, answered: one.exchanges.filter(({ reply }) => reply && reply.status < 400).length }))
    .sort((a, b) => b.answered - a.answered)
  return fullest
}

/** Tries the sources of a recorded run; runs in a job process. Returns null if the run has no usable recording. */
export async function performSourceTrial({ run }: JobNamed<'sourceTrial'>): Promise<SourceTrial | null> {
  if (await hasRecordingOver(database(), run, MAX_RECORDING_BYTES)) return null
  const recorded = await installation().getRecordedRun(run)
  if (!recorded || typeof recorded === 'string') return null
  const { bundle, targets, releases, input } = recorded
  const fullest = fullestObservationOf(recorded)
  if (!fullest) return null
  return trySources({ bundle, catalogue, targets, releases, run, trigger: input, nowMs: fullest.body.observedAtMs }, fullest.exchanges)
}
