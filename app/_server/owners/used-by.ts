import { hex32, type SecretInfo, type UsedBy } from '@/app/_schemas'
import { type OwnerKey, operatorsOf } from '@/engine/core'
import { heldSecretOf } from '@/engine/server'
import { visibleDeploymentsFilter } from '../access/hidden'
import { type BundleFacts, bundleFacts } from '../bundles/bundles'
import { database } from '../database'
import { newestVersions, type VersionTerms } from '../queries/deployment-rows'

/** The deployments that use each secret and each host, by name, and those whose operators hold a secret. */
export type Usage = Record<'secrets' | 'hosts', Map<string, UsedBy>> & { held: Map<string, SecretInfo['heldByOperators']> }

/** Finds which of an owner’s running and paused deployments use which secrets and hosts. It leaves out those that the caller may not see. */
export async function findUsage(owner: OwnerKey, request: Request): Promise<Usage> {
  const db = database()
  const rows = await db.deployment.findMany({
    where: { AND: await visibleDeploymentsFilter(request), ownerKey: owner, status: { not: 'closed' } },
    select: { id: true, name: true, status: true },
    orderBy: { name: 'asc' },
  })
  const versions = await newestVersions(
    db,
    rows.map(({ id }) => id),
  )
  const facts = await bundleFacts(
    db,
    [...versions.values()].map(({ bundleId }) => bundleId),
  )
  return usageOf(owner, rows, versions, facts)
}

/** Groups deployments by the secrets and hosts of their newest versions. */
export function usageOf(
  owner: OwnerKey,
  rows: readonly { id: string; name: string; status: string }[],
  versions: ReadonlyMap<string, VersionTerms>,
  facts: ReadonlyMap<string, BundleFacts>,
): Usage {
  const usage: Usage = { secrets: new Map(), hosts: new Map(), held: new Map() }
  for (const { id, name, status } of rows) {
    const version = versions.get(id)
    const bundle = facts.get(version?.bundleId ?? '')
    if (!version || !bundle) continue
    const { terms } = version.act
    const secrets = operatorsOf(terms) ? bundle.secretsOn.installation.map((need) => need.name) : bundle.secrets
    const deployment = { id: hex32.parse(id), name, isPaused: status === 'paused' }
    for (const kind of ['secrets', 'hosts'] as const)
      for (const key of kind === 'secrets' ? secrets : bundle.hosts) usage[kind].set(key, [...(usage[kind].get(key) ?? []), deployment])
    for (const need of bundle.secretsOn.nodes) {
      const held = heldSecretOf(need, { id, owner, terms })
      if (held) usage.held.set(need.name, [...(usage.held.get(need.name) ?? []), { ...deployment, ...held }])
    }
  }
  return usage
}
