import { connectOrExplain } from '../open-connection'

/** A deployment that names operators. */
export interface DeploymentOnNodes {
  id: string
  name: string
  owner: string
}

// A restore runs this query before any migration, so it must work on the schema of every release.
const SQL = `select d.id, d.name, d.owner_key as owner from deployment d
  join deployment_version v on v.deployment_id = d.id and v.n = d.version
  where d.status <> 'closed' and v.signed_act #> '{act,terms,committee,operators}' is not null order by d.owner_key, d.name`

/** Lists the deployments that are not closed and whose newest version names operators, sorted by owner. */
export async function listDeploymentsOnNodes(databaseUrl: string): Promise<DeploymentOnNodes[]> {
  const client = await connectOrExplain(databaseUrl)
  return (await client.query(SQL).finally(() => client.end())).rows
}
