import { type ProposeJob, runProposeJob } from './propose-job'

addEventListener('message', ({ data }: MessageEvent<ProposeJob>) => postMessage(runProposeJob(data)))
