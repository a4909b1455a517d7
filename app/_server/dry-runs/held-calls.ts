import type { Call } from '../http/use-case'
import { runDryRunJob } from './limits'
import { openOwnVersion } from './own-version'

/** Shows a deployment’s owner what holds its calls, and the next call. @throws {Fault} `deployment_unknown`, `act_foreign`. */
export async function reviewHeldCalls({ params: { id } }: Call<'reviewHeldCalls'>, request: Request): Promise<Response> {
  return runDryRunJob({ name: 'heldCalls', ...(await openOwnVersion(id, request)) }, request.signal)
}
