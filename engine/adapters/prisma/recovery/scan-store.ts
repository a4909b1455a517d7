import type { Hex } from 'viem'
import * as z from 'zod'
import { type Database, Prisma } from '../client'
import { hex } from '../column-schemas'

/** A version that starts to call a chain also searches the restores of this long before it, because it may replace a lost version. */
const LOST_VERSION_MS = 7 * 86_400_000

const scanSchema = z.object({
  deploymentId: hex,
  chain: z.string(),
  version: z.int(),
  block: z.bigint().nullable(),
  timeMs: z.coerce.number(),
  searchedMs: z.coerce.number(),
  unsearchableMs: z.coerce.number().nullable(),
  stateLostMs: z.coerce.number().nullable(),
})
/** How far a chain has been searched for a deployment’s calls. The model `CallScan` explains its fields. */
export type CallScan = z.output<typeof scanSchema>

type Logged = { deployment: Hex; run: Hex; slot: number; hash: string; delivered: boolean }

/** Stores the cursors of the search for unknown calls. */
export interface ScanStore {
  /** Returns the deployments that are not closed, and have a target that is not their own feed. */
  callingDeployments(): Promise<{ id: Hex; version: number }[]>
  callScans(deployments: readonly Hex[]): Promise<CallScan[]>
  /** Creates the cursors that a version lacks, and assigns the others to it. */
  openCallScans(deployment: Hex, version: number, chains: readonly string[]): Promise<void>
  moveCallScans(deployments: readonly Hex[], chain: string, to: { number: bigint; timeMs: number }): Promise<void>
  /** Leaves out the calls that the relayer has sent, that are stored as unknown, or whose run retention has pruned or deleted. */
  withoutRecordedCalls<Call extends Logged>(chain: string, calls: readonly Call[]): Promise<Call[]>
}

/** Implements `ScanStore` in Postgres. */
export const createScanStore = (db: Database): ScanStore => ({
  callingDeployments: async () =>
    z.array(z.object({ id: hex, version: z.int() })).parse(
      await db.$queryRaw`select d.id, d.version from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version
        where d.status <> 'closed' and jsonb_path_exists(v.signed_act, '$.act.terms.targets.*[*] ? (@.contract != "feed")')`,
    ),
  callScans: async (deployments) =>
    z.array(scanSchema).parse(await db.callScan.findMany({ where: { deploymentId: { in: [...deployments] } } })),
  async openCallScans(deployment, version, chains) {
    // A cursor skips versions that it has not followed for days, because retention may have deleted their runs.
    const isKept = Prisma.sql`excluded.version <= s.version + 1 or excluded.time_ms - s.time_ms < 7 * 86400000`
    await db.$executeRaw`insert into call_scan as s (deployment_id, chain, version, time_ms, searched_ms)
      select d.id, chain, v.n, greatest(d.calls_known_ms, v.created_ms), greatest(d.calls_known_ms, d.created_ms, v.created_ms - ${LOST_VERSION_MS})
      from deployment d join deployment_version v on v.deployment_id = d.id, unnest(${chains}::text[]) chain
      where d.id = ${deployment} and v.n = ${version}
      on conflict (deployment_id, chain) do update set version = greatest(s.version, excluded.version),
        block = case when ${isKept} then s.block end,
        time_ms = case when ${isKept} then s.time_ms else excluded.time_ms end`
  },
  async moveCallScans(deployments, chain, { number, timeMs }) {
    // Rows are locked in id order, because several engines move the same cursors.
    await db.$executeRaw`update call_scan set block = ${number}, time_ms = ${timeMs} where chain = ${chain} and deployment_id = any(array(
      select deployment_id from call_scan where chain = ${chain} and deployment_id = any(${deployments}::text[])
        and (block is null or block < ${number}) order by deployment_id collate "C" for update))`
  },
  async withoutRecordedCalls(chain, calls) {
    if (calls.length === 0) return []
    const list = JSON.stringify(
      calls.map(({ deployment, run, slot, hash, delivered }, at) => ({ deployment, run, slot, hash, delivered, at })),
    )
    const rows = await db.$queryRaw`select at
      from jsonb_to_recordset(${list}::jsonb) c(deployment text, run text, slot int, hash text, delivered boolean, at int)
      where not exists (select from tx where hash = c.hash)
        and not exists (select from settlement where run_id = c.run and slot = c.slot and tx_hash = c.hash)
        and not exists (select from run where id = c.run and cleared_ms is not null) and not exists (select from deleted_run where id = c.run)
        and not exists (select from unknown_call u where (u.deployment_id, u.run_id, u.slot, u.chain) = (c.deployment, c.run, c.slot, ${chain})
          and u.delivered >= c.delivered)
      order by at`
    return z
      .array(z.object({ at: z.int() }))
      .parse(rows)
      .flatMap(({ at }) => calls[at] ?? [])
  },
})
