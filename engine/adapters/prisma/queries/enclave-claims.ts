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

/** A node makes a claim at every start. Its older claims are deleted, and evidence then has the oldest that is left. */
export const MAX_CLAIMS_PER_OPERATOR = 100

const dueSchema = z.object({ address: hex, hash: hex, claim: enclaveClaimSchema, failures: z.int() })
/** A claim whose collateral has not been fetched yet. */
export type DueClaim = z.output<typeof dueSchema>

/** Stores the quotes that nodes report, unverified, with Intel’s collateral. They outlive their operator, because evidence needs them. */
export interface EnclaveClaimStore {
  saveEnclaveClaim(address: Hex, claim: EnclaveClaim, atMs: number): Promise<void>
  /** Returns, for each address, the newest claim from before `atMs`, or else the oldest. A quote is undated, so any claim is valid. */
  enclaveClaims(addresses: readonly Hex[], atMs: number): Promise<EvidenceEnclave[]>
  dueEnclaveClaims(nowMs: number, limit: number): Promise<DueClaim[]>
  /** Stores a claim’s collateral, or the time of the next attempt. Stored collateral never changes, so that evidence does not. */
  saveCollateral(claim: DueClaim, result: { collateral: Collateral } | { retryMs: number }): Promise<void>
}

// The deletion does not see the inserted row, so it keeps one claim fewer than the limit.
const SAVE_SQL = `with added as (
    insert into enclave_claim (address, hash, claim, created_ms, fetch_ms) values ($1, $2, $3::jsonb, $4, $4) on conflict do nothing returning 1)
  delete from enclave_claim where address = $1 and exists (select from added) and hash in (
    select hash from enclave_claim where address = $1 order by created_ms desc offset ${MAX_CLAIMS_PER_OPERATOR - 1})`

const CLAIMS_SQL = `select a.operator, c.claim, c.collateral from unnest($1::text[]) as a(operator) left join lateral (
    select claim, collateral from enclave_claim where address = a.operator
    order by created_ms > $2::bigint, abs(created_ms - $2::bigint), hash limit 1) c on true
  order by a.operator`

const DUE_SQL = 'select address, hash, claim, failures from enclave_claim where fetch_ms <= $1 order by fetch_ms limit $2'

const COLLATERAL_SQL = `update enclave_claim set collateral = $3::jsonb, fetch_ms = $4::bigint, failures = failures + ($4::bigint is not null)::int
  where address = $1 and hash = $2 and collateral is null`

/** Implements `EnclaveClaimStore` in Postgres. */
export const createEnclaveClaimStore = (sql: Sql): EnclaveClaimStore => ({
  async saveEnclaveClaim(address, claim, atMs) {
    await sql.ask('save_enclave_claim', SAVE_SQL, [address, hashOf('phat.enclave-claim/1', claim), JSON.stringify(claim), Math.round(atMs)])
  },
  enclaveClaims: async (addresses, atMs) =>
    z.array(evidenceEnclaveSchema).parse(await sql.ask('enclave_claims', CLAIMS_SQL, [[...addresses], Math.round(atMs)])),
  dueEnclaveClaims: async (nowMs, limit) =>
    z.array(dueSchema).parse(await sql.ask('due_enclave_claims', DUE_SQL, [Math.round(nowMs), limit])),
  async saveCollateral({ address, hash }, result) {
    const values = 'collateral' in result ? [JSON.stringify(result.collateral), null] : [null, Math.round(result.retryMs)]
    await sql.ask('save_collateral', COLLATERAL_SQL, [address, hash, ...values])
  },
})
