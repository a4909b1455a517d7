import { Fault } from '@/bricks/kit'
import { readBundle } from '@/engine/core'
import { requireOwnerOfRuns } from '../access/owner-session'
import { database } from '../database'
import type { Call } from '../http/use-case'
import { installation } from '../installation'
import { deploymentUnknown } from '../queries/deployment-rows'
import { runDryRunJob } from './limits'

/** Shows a deployment’s owner what holds its calls, and the next call. @throws {Fault} `deployment_unknown`, `act_foreign`. */
export async function reviewHeldCalls({ params: { id } }: Call<'reviewHeldCalls'>, request: Request): Promise<Response> {
  const owner = await requireOwnerOfRuns(request)
  const version = await database().deploymentVersion.findFirst({
    where: { deploymentId: id },
    orderBy: { n: 'desc' },
    select: { n: true, bundle: { select: { text: true } }, deployment: { select: { ownerKey: true } } },
  })
  if (!version) throw deploymentUnknown(id)
  if (version.deployment.ownerKey !== owner)
    throw new Fault('act_foreign', 'The deployment belongs to another owner.', { remedy: 'Sign in with the account that deployed it.' })
  const secrets = await installation().openSecrets(owner, readBundle(version.bundle.text).content.permissions.secrets ?? [])
  return runDryRunJob({ name: 'heldCalls', deployment: id, version: version.n, secrets }, request.signal)
}
