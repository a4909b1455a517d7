import { bricks } from '@/bricks'
import { backtest, catalogueOf } from '@/engine/core'
import { toProblem } from '../../_client/api'
import { type DryRunMessage, runHere } from './run-here'
import type { ThreadJob } from './run-in-thread'
import { stressHere } from './stress-here'

const say = (message: DryRunMessage<unknown>): void => postMessage(message)

function start(job: ThreadJob, origin: string): Promise<unknown> {
  if ('stress' in job) return stressHere(job.stress, origin)
  if ('request' in job) return runHere(job.request, { origin, onStep: (news) => say({ kind: 'step', news }) })
  let shownPercent = 0
  const onProgress = (share: number) => {
    if (Math.floor(100 * share) === shownPercent) return
    shownPercent = Math.floor(100 * share)
    say({ kind: 'progress', share })
  }
  return backtest({ ...job.backtest, catalogue: catalogueOf(bricks), onProgress })
}

addEventListener('message', ({ data }: MessageEvent<ThreadJob & { origin: string }>) => {
  start(data, data.origin)
    .then((result) => say({ kind: 'done', result }))
    .catch((error: unknown) => say({ kind: 'failed', problem: toProblem(error) }))
})
