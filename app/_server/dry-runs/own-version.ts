import { Fault, type Hex } from '@/bricks/kit'
import { readBundle } from '@/engine/core'
import { requireOwnerOfRuns } from '../access/owner-session'
import { database } from '../database'
import { installation } from '../installation'
import { deploymentUnknown } from '../queries/deployment-rows'

/**
 * Returns what a dry run of a deployment’s newest version needs. That includes its secrets, so the caller must be its owner.
 * @throws {Fault} `deployment_unknown`, `act_foreign`.
 */
export async function openOwnVersion(deployment: Hex, request: Request) {
  const owner = await requireOwnerOfRuns(request)
  const version = await database().deploymentVersion.findFirst({
    where: { deploymentId: deployment },
    orderBy: { n: 'desc' },
    select: { n: true, bundle: { select: { text: true } }, deployment: { select: { ownerKey: true } } },
  })
  if (!version) throw deploymentUnknown(deployment)
  if (version.deployment.ownerKey !== owner)
    throw new Fault('act_foreign', 'The deployment belongs to another owner.', { remedy: 'Sign in with the account that deployed it.' })
  const secrets = await installation().openSecrets(owner, readBundle(version.bundle.text).content.permissions.secrets ?? [])
  return { deployment, version: version.n, secrets }
}
