import { type SourceTrial, trySources } from '@/engine/core'
import type { Engine } from '@/engine/server'
import { catalogue } from '../catalogue'
import { installation } from '../installation'
import type { JobNamed } from '../jobs/protocol'

type LoadedRecording = Awaited<ReturnType<Engine['getRecordedRun']>>
type Recording = Exclude<LoadedRecording, string | null | undefined>['observations'][number]

const countAnswered = ({ exchanges }: Recording): number => exchanges.filter(({ reply }) => reply && reply.status < 400).length

/** Returns the recording in which most sources answered. They are loaded one at a time, because each can hold large responses. */
export async function findFullestRecording<Worker>(workers: readonly Worker[], load: (worker: Worker) => Promise<Recording | undefined>) {
  let fullest: Recording | undefined
  for (const worker of workers) {
    const recording = await load(worker)
    if (recording && (!fullest || countAnswered(recording) > countAnswered(fullest))) fullest = recording
  }
  return fullest
}

/** Tries the sources of a recorded run; runs in a job process. Returns null if the run has no usable recording. */
export async function performSourceTrial({ run }: JobNamed<'sourceTrial'>): Promise<SourceTrial | null> {
  const recorded = await installation().getRecordedRun(run, [])
  if (!recorded || typeof recorded === 'string') return null
  const { bundle, targets, releases, input, agreement } = recorded
  const fullest = await findFullestRecording(agreement?.set.map(({ body }) => body.worker) ?? [], async (worker) => {
    const own = await installation().getRecordedRun(run, [worker])
    return typeof own === 'string' ? undefined : own?.observations[0]
  })
  if (!fullest) return null
  return trySources({ bundle, catalogue, targets, releases, run, trigger: input, nowMs: fullest.body.observedAtMs }, fullest.exchanges)
}
