import * as z from 'zod'
import type { Agreement, Attestation, Event, Observation } from '../../../../prisma/client/client'
import type { Transaction } from '../client'
import { decompress } from './compression'

/** These values came from jsonb columns, so they need no check. */
const json = z.custom<Event['data']>()
const text = z.string()
const eventsSchema = z.array(z.object({ seq: z.int(), type: text, data: json, at_ms: z.int() }))
const keptSchema = z.object({ events: eventsSchema })
const detailsSchema = z.object({
  observations: z.array(
    z.object({ worker: text, body: json, signature: text, hash: text, exchanges: json, trace: json, received_ms: z.int() }),
  ),
  attestations: z.array(z.object({ worker: text, slot: z.int(), digest: text, signature: text, created_ms: z.int() })),
  agreement: json,
  events: eventsSchema,
})

/** The rows that packing has removed from a run. Observations are ordered by worker. */
export interface PackedRows {
  observations: Observation[]
  attestations: Attestation[]
  /** The whole agreement. Its row keeps only the agreed values. */
  agreement: Agreement['agreement']
  events: Event[]
}

const NO_ROWS: PackedRows = { observations: [], attestations: [], agreement: null, events: [] }

/**
 * Returns the packed rows of a run, which are empty unless it is packed. Call it after reading the run’s tables: rows only ever move from
 * there to here, so a run that is packed between the two reads loses none.
 */
export async function readPacked(db: Pick<Transaction, 'packedRun'>, runId: string): Promise<PackedRows> {
  const row = await db.packedRun.findUnique({ where: { runId }, select: { details: true, kept: true } })
  if (!row) return NO_ROWS
  const kept = keptSchema.parse(JSON.parse(await decompress(row.kept)))
  const details = row.details && detailsSchema.parse(JSON.parse(await decompress(row.details)))
  return {
    observations: details?.observations.map(({ received_ms, ...one }) => ({ ...one, runId, receivedMs: BigInt(received_ms) })) ?? [],
    attestations: details?.attestations.map(({ created_ms, ...one }) => ({ ...one, runId, createdMs: BigInt(created_ms) })) ?? [],
    agreement: details?.agreement ?? null,
    events: [...(details?.events ?? []), ...kept.events].map(({ at_ms, ...one }) => ({ ...one, runId, atMs: BigInt(at_ms) })),
  }
}

const union = <Row>(rows: readonly Row[], keyOf: (row: Row) => unknown) => [...new Map(rows.map((row) => [keyOf(row), row])).values()]

/** Merges a run’s events from its table and its pack, in order. */
export const mergeEvents = (rows: readonly Event[], packed: PackedRows): Event[] =>
  union([...rows, ...packed.events], ({ seq }) => seq).sort((a, b) => a.seq - b.seq)

/** Merges a run’s attestations from its table and its pack, ordered by worker and slot. */
export const mergeAttestations = <Row extends Pick<Attestation, 'worker' | 'slot'>>(rows: readonly Row[], packed: PackedRows) =>
  union([...rows, ...packed.attestations], ({ worker, slot }) => `${worker}/${slot}`).sort((a, b) =>
    a.worker === b.worker ? a.slot - b.slot : a.worker < b.worker ? -1 : 1,
  )

/** Implements `RelayStore.restoreTransactions`. */
export async function restoreTransactions(db: Pick<Transaction, 'packedRun' | '$executeRaw'>, runId: string): Promise<void> {
  const row = await db.packedRun.findUnique({ where: { runId }, select: { kept: true } })
  if (!row) return
  await db.$executeRaw`with pack as (select ${await decompress(row.kept)}::json as kept),
      calls as (update nonce n set data = c.data from pack, json_to_recordset(kept->'calls') as c(chain text, address text, nonce int, data text)
        where (n.chain, n.address, n.nonce, n.data) = (c.chain, c.address, c.nonce, '0x') and starts_with(n.ref, ${runId})
        returning n.chain, n.address, n.nonce)
    insert into tx select t.* from pack, json_populate_recordset(null::tx, kept->'transactions') as t
      where (t.chain, t.address, t.nonce) in (select * from calls) on conflict do nothing`
}
