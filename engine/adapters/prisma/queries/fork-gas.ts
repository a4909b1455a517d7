import type { Hex } from 'viem'
import * as z from 'zod'
import { deploymentTermsSchema } from '../../../protocol/deploy/act'
import type { PastDelivery } from '../../../protocol/settle/glamsterdam/warning'
import type { Database } from '../client'
import { hex } from '../column-schemas'

const writersSchema = z.array(z.object({ id: hex, version: z.int(), terms: deploymentTermsSchema }))
const deliveriesSchema = z.array(z.object({ slot: z.int(), gasUsed: z.coerce.number(), atMs: z.coerce.number() }))

/** Reads what decides whether deployments have enough gas for a hard fork. */
export interface ForkGasStore {
  /** Returns the running deployments that write to a chain, except those that only have second-generation feeds there. */
  fixedGasWriters(chain: string): Promise<z.output<typeof writersSchema>>
  /** Returns the deliveries of a version’s last 100 settled runs. It omits the oldest, whose gas may include creating the forwarder. */
  pastDeliveries(chain: string, deployment: Hex, version: number): Promise<PastDelivery[]>
}

/** Implements `ForkGasStore` in Postgres. */
export const createForkGasStore = (db: Database): ForkGasStore => ({
  fixedGasWriters: async (chain) =>
    writersSchema.parse(
      await db.$queryRaw`select d.id, d.version, v.signed_act #> '{act,terms}' as terms
        from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
        where d.status = 'running' and exists (select from jsonb_path_query(v.signed_act, '$.act.terms.targets.*[*]') target
          where target->>'chain' = ${chain} and (target->>'contract' <> 'feed' or v.signed_act #> '{act,terms,chains}' is null))`,
    ),
  pastDeliveries: async (chain, deployment, version) =>
    deliveriesSchema.parse(
      await db.$queryRaw`select s.slot, s.gas_used as "gasUsed", s.created_ms as "atMs"
        from (select id, version from run where deployment_id = ${deployment} and status = 'settled' order by created_ms desc limit 100) r
        join settlement s on s.run_id = r.id
        where r.version = ${version} and s.chain = ${chain} and s.delivered and s.gas_used is not null order by s.created_ms, s.nonce offset 1`,
    ),
})
