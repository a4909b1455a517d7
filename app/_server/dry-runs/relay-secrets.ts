import { outsideReplySchema } from '@/app/_schemas'
import { withSecrets } from '@/engine/server'
import type { JobHttp, JobNamed } from '../jobs/protocol'
import { runJob } from '../jobs/run-job'

type Secrets = JobNamed<'maskReply'>['secrets']

/** Searching a reply for every encoding of a secret takes up to 100 ms per megabyte. */
const MAX_INLINE_LENGTH = 100_000

/** Like `withSecrets`, except that a job process masks the secrets in a large reply. */
export const withRelayedSecrets = (http: JobHttp, stored: Secrets, nowMs: () => number, signal: AbortSignal) =>
  withSecrets(http, stored, nowMs, (reply, request, secrets) => {
    if (secrets.length === 0 || reply.body.length + (reply.bytes?.length ?? 0) <= MAX_INLINE_LENGTH) return undefined
    const job = runJob({ name: 'maskReply', request, reply, secrets }, { lane: 'dryRun', signal })
    return job.then(async (masked) => outsideReplySchema.parse(await masked.json()))
  })
