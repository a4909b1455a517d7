import type { Call } from '../http/use-case'
import { runJob } from '../jobs/run-job'

/** Rehearses an upgrade in a job process. The job gets no HTTP client, so it cannot send a request. @throws {Fault} those of the job. */
export const rehearseUpgrade = ({ params, body }: Call<'rehearseUpgrade'>, { signal }: Request): Promise<Response> =>
  runJob({ name: 'rehearsal', deployment: params.id, body }, { lane: 'rehearsal', signal })
