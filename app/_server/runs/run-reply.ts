import { Fault, type Hex } from '@/bricks/kit'
import { database } from '../database'
import type { Call } from '../http/use-case'
import { JOB_TIMEOUT_MS, runJob } from '../jobs/run-job'
import { hasUnmadePayments } from '../queries/results/find-results'
import { isLargeReply } from './run-size'
import { readRun } from './runs'

const REPLAY_TIMEOUT_MS = 15_000

/** Answers `GET runs/{id}`. A job process builds a reply that is large or needs a replay, and redacts it for the same caller. @throws {Fault} `run_unknown`. */
export async function getRun({ params: { id }, query }: Call<'getRun'>, request: Request) {
  const withTraces = query.traces === 'true'
  if (await isLargeReply(database(), id, withTraces)) return buildInJob(id, withTraces, request)
  if (!(await hasUnmadePayments(database(), id))) return readRun(id, { withTraces })
  return buildInJob(id, withTraces, request, REPLAY_TIMEOUT_MS).catch((error: unknown) => {
    if (canSkipReplay(error)) return readRun(id, { withTraces })
    throw error
  })
}

/** The replay only adds the unsent payments, so a run is still shown if no job process is free. */
export const canSkipReplay = (error: unknown): boolean => error instanceof Fault && error.code !== 'client_left'

const buildInJob = (run: Hex, withTraces: boolean, { headers, signal }: Request, timeoutMs = JOB_TIMEOUT_MS): Promise<Response> =>
  runJob(
    { name: 'run', run, withTraces, callerHeaders: [...headers] },
    { lane: withTraces ? 'download' : 'interactive', signal, timeoutMs },
  )
