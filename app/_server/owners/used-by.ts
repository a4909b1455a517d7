import { hex32, type UsedBy } from '@/app/_schemas'
import { visibleDeploymentsFilter } from '../access/hidden'
import { bundleFacts } from '../bundles/bundles'
import { database } from '../database'
import { newestVersions } from '../queries/deployment-rows'

/** The deployments that use each secret and each host, by name. */
export type Usage = Record<'secrets' | 'hosts', Map<string, UsedBy>>

/** Finds which of an owner’s running and paused deployments use which secrets and hosts. It leaves out those that the caller may not see. */
export async function findUsage(owner: string, request: Request): Promise<Usage> {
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
  const usage: Usage = { secrets: new Map(), hosts: new Map() }
  for (const { id, name, status } of rows) {
    const version = versions.get(id)
    const bundle = facts.get(version?.bundleId ?? '')
    // A deployment ignores a stored secret whose name it has sealed.
    const secrets = bundle?.secrets.filter((secret) => !version?.act.terms.sealed?.some((seal) => seal.name === secret))
    const deployment = { id: hex32.parse(id), name, isPaused: status === 'paused' }
    for (const kind of ['secrets', 'hosts'] as const)
      for (const key of (kind === 'secrets' ? secrets : bundle?.hosts) ?? [])
        usage[kind].set(key, [...(usage[kind].get(key) ?? []), deployment])
  }
  return usage
}
