import type { RoundsReview } from '@/app/_schemas'
import { allowedAddresses, withSecrets } from '@/engine/server'
import { installation } from '../installation'
import type { JobHttp, JobNamed } from '../jobs/protocol'

/** Lists a deployment’s rounds, and dry-runs the one that the values name. It runs in a job process. */
export async function performRounds({ deployment, version, values, secrets }: JobNamed<'rounds'>, http: JobHttp): Promise<RoundsReview> {
  const signedIn = withSecrets(http, secrets, Date.now)
  const jobs = await installation().reviewRounds({
    deployment,
    version,
    values,
    allowedHosts: allowedAddresses(),
    httpOf: () => signedIn,
    tick: () => performance.now(),
  })
  return { jobs }
}
