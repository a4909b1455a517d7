import { toProblem } from '../../_client/api'
import { type DryRunMessage, runHere } from './run-here'
import type { ThreadJob } from './run-in-thread'
import { stressHere } from './stress-here'

const say = (message: DryRunMessage<unknown>): void => postMessage(message)

addEventListener('message', ({ data }: MessageEvent<ThreadJob & { origin: string }>) => {
  const { origin } = data
  const work =
    'stress' in data ? stressHere(data.stress, origin) : runHere(data.request, { origin, onStep: (news) => say({ kind: 'step', news }) })
  work.then((result) => say({ kind: 'done', result })).catch((error: unknown) => say({ kind: 'failed', problem: toProblem(error) }))
})
