import type { Hex } from 'viem'
import * as z from 'zod'
import {
  type Collateral,
  type EnclaveClaim,
  type EvidenceEnclave,
  enclaveClaimSchema,
  evidenceEnclaveSchema,
} from '../../../protocol/enclave/claim'
import { hashOf } from '../../../protocol/observe/witness'
import { hex } from '../column-schemas'
import type { Sql } from '../sql'

/** A node makes a claim at every start. Beyond this limit, claims without collateral are deleted first, and then the oldest. */
export const MAX_CLAIMS_PER_OPERATOR = 100
/** The rate limit of an operator’s new claims, each of which can cost requests to Intel and evict an older one. */
export const MAX_CLAIMS_PER_HOUR = 6

const newestSchema = z.array(z.object({ address: hex, claim: enclaveClaimSchema }))
const dueSchema = z.object({ address: hex, hash: hex, claim: enclaveClaimSchema, failures: z.int() })
/** A claim whose collateral has not been fetched yet. */
export type DueClaim = z.output<typeof dueSchema>

/** Stores the quotes that nodes report, unverified, with Intel’s collateral. They outlive their operator, because evidence needs them. */
export interface EnclaveClaimStore {
  /** Returns false if the rate limit kept a new claim from being stored. */
  saveEnclaveClaim(address: Hex, claim: EnclaveClaim, atMs: number): Promise<boolean>
  /** Returns the newest claim of each address that has one, with or without collateral. */
  newestEnclaveClaims(addresses: readonly Hex[]): Promise<Record<Hex, EnclaveClaim>>
  /**
   * Returns, for each address, the newest claim from before `atMs`, or else the oldest. Claims with collateral come first. A quote is
   * undated, so any claim is valid.
   */
  enclaveClaims(addresses: readonly Hex[], atMs: number): Promise<EvidenceEnclave[]>
  /** Returns only claims of operators that some version with an enclave policy names. */
  dueEnclaveClaims(nowMs: number, limit: number): Promise<DueClaim[]>
  /** Stores a claim’s collateral, or the time of the next attempt, if there is one. Stored collateral never changes. */
  saveCollateral(claim: DueClaim, result: { collateral: Collateral } | { retryMs: number | null }): Promise<void>
}

// The deletion does not see the inserted row, so it keeps one claim fewer than the limit. It spares the last hour’s claims, which the rate
// limit counts.
const SAVE_SQL = `with added as (
    insert into enclave_claim (address, hash, claim, created_ms, fetch_ms) select $1::text, $2::text, $3::jsonb, $4::bigint, $4::bigint
    where (select count(*) from enclave_claim where address = $1 and abs(created_ms - $4) < 3600000) < ${MAX_CLAIMS_PER_HOUR}
    on conflict do nothing returning hash),
  evicted as (
    delete from enclave_claim where address = $1 and exists (select from added) and hash in (
      select hash from enclave_claim where address = $1
      order by abs(created_ms - $4) >= 3600000, collateral is null, created_ms desc offset ${MAX_CLAIMS_PER_OPERATOR - 1}))
  select hash from added union all select hash from enclave_claim where address = $1 and hash = $2`

const CLAIMS_SQL = `select a.operator, c.claim, c.collateral from unnest($1::text[]) as a(operator) left join lateral (
    select claim, collateral from enclave_claim where address = a.operator
    order by collateral is null, created_ms > $2::bigint, abs(created_ms - $2::bigint), hash limit 1) c on true
  order by a.operator`

const NEWEST_SQL = `select distinct on (address) address, claim from enclave_claim where address = any($1::text[])
  order by address, created_ms desc, hash`

// The `exists` is evaluated once, so that the versions are not scanned while nothing is due.
const DUE_SQL = `select address, hash, claim, failures from enclave_claim where fetch_ms <= $1 and address in (
    select jsonb_path_query(signed_act, '$.act.terms.committee.operators[*].address') #>> '{}' from deployment_version
    where signed_act->'act'->'terms' ? 'enclave' and exists (select from enclave_claim where fetch_ms <= $1))
  order by fetch_ms limit $2`

const COLLATERAL_SQL = `update enclave_claim set collateral = $3::jsonb, fetch_ms = $4::bigint, failures = failures + ($4::bigint is not null)::int
  where address = $1 and hash = $2 and collateral is null`

/** Implements `EnclaveClaimStore` in Postgres. */
export const createEnclaveClaimStore = (sql: Sql): EnclaveClaimStore => ({
  async saveEnclaveClaim(address, claim, atMs) {
    const values = [address, hashOf('phat.enclave-claim/1', claim), JSON.stringify(claim), Math.round(atMs)]
    return (await sql.ask('save_enclave_claim', SAVE_SQL, values)).length > 0
  },
  async newestEnclaveClaims(addresses) {
    const rows = newestSchema.parse(await sql.ask('newest_enclave_claims', NEWEST_SQL, [[...addresses]]))
    return Object.fromEntries(rows.map(({ address, claim }) => [address, claim]))
  },
  enclaveClaims: async (addresses, atMs) =>
    z.array(evidenceEnclaveSchema).parse(await sql.ask('enclave_claims', CLAIMS_SQL, [[...addresses], Math.round(atMs)])),
  dueEnclaveClaims: async (nowMs, limit) =>
    z.array(dueSchema).parse(await sql.ask('due_enclave_claims', DUE_SQL, [Math.round(nowMs), limit])),
  async saveCollateral({ address, hash }, result) {
    const values = 'collateral' in result ? [JSON.stringify(result.collateral), null] : [null, result.retryMs && Math.round(result.retryMs)]
    await sql.ask('save_collateral', COLLATERAL_SQL, [address, hash, ...values])
  },
})
