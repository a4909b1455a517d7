import type { Call } from '../http/use-case'
import { runDryRunJob } from './limits'
import { openOwnVersion } from './own-version'

/** Shows a deployment’s owner the earlier rounds, and the rows of the next. @throws {Fault} `deployment_unknown`, `act_foreign`. */
export async function reviewRounds({ params: { id }, body }: Call<'reviewRounds'>, request: Request): Promise<Response> {
  return runDryRunJob({ name: 'rounds', values: body.values, ...(await openOwnVersion(id, request)) }, request.signal)
}
