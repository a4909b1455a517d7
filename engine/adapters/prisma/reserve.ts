import { toStorableJson } from '../../observe/storable'
import type { SignedTransaction } from '../../world/chain'
import type { Reservation, TxRecord } from '../../world/relay-store'
import type { RunChange } from '../../world/run-store'
import { createPace } from './pace'
import { reportToJson } from './shapes'
import { type Sql, wasRefused } from './sql'

interface Waiting {
  reservation: Reservation
  resolve(tx: TxRecord | null): void
  reject(error: unknown): void
}

interface Said {
  done?: true
  /** The nonce that is next; null where there is no such account. */
  next?: number | null
  /** The place of a call that has a nonce already. */
  taken?: number
}

const most = 32

/**
 * Gives nonces to calls. Those that wait for one account are signed for the nonces that are next, and then stored with them in one statement,
 * which alone holds the account’s lock: signing takes a while, and other engines want nonces too. What is sent is always stored before.
 */
export function createReserve(sql: Sql): (reservation: Reservation) => Promise<TxRecord | null> {
  const accounts = new Map<string, (waiting: Waiting) => void>()
  return (reservation) => {
    const { chain, address } = reservation
    const key = `${chain}/${address}`
    const join = accounts.get(key) ?? openAccount(sql, chain, address)
    accounts.set(key, join)
    return new Promise((resolve, reject) => join({ reservation, resolve, reject }))
  }
}

const orderOf = ({ reservation: { settlement, ref } }: Waiting): string => settlement?.run ?? ref

function openAccount(sql: Sql, chain: string, address: Reservation['address']): (one: Waiting) => void {
  let waiting: Waiting[] = []
  let isBusy = false
  let next: number | undefined
  const pace = createPace()

  async function work() {
    while (waiting.length > 0) {
      // In one order everywhere, like all changes of several runs.
      const batch = waiting.slice(0, most).sort((a, b) => (orderOf(a) < orderOf(b) ? -1 : 1))
      waiting = waiting.slice(most)
      await reserveTogether(batch)
    }
    isBusy = false
  }

  async function reserveTogether(batch: Waiting[]): Promise<void> {
    const all = [...batch]
    try {
      await reserveAll(batch)
    } catch (error) {
      // Another engine may have taken some of these nonces, or the answer was lost.
      next = undefined
      // One that Postgres refuses fails alone.
      if (all.length > 1 && wasRefused(error)) for (const one of all) await reserveTogether([one])
      else for (const { reject } of all) reject(error)
    }
  }

  async function reserveAll(batch: Waiting[]) {
    while (batch.length > 0) {
      const first = next ?? (await readNext())
      const signed = await Promise.all(batch.map(({ reservation }, place) => reservation.sign(first + place)))
      const calls = batch.map(({ reservation }, place) => toCall(reservation, signed[place]))
      const [row] = await sql.ask<{ said: Said }>('reserve_nonces', 'select reserve_nonces($1, $2, $3, $4::jsonb) as said', [
        chain,
        address,
        first,
        toStorableJson(calls),
      ])
      const { done, taken, next: upcoming } = row?.said ?? {}
      if (taken !== undefined) {
        for (const { resolve } of batch.splice(taken, 1)) resolve(null)
        continue
      }
      next = upcoming ?? undefined
      if (!done) continue
      batch.forEach(({ resolve, reservation: { signedAtBlock } }, place) => {
        const tx = signed[place]
        resolve(tx ? { ...tx, chain, address: address, signedAtBlock } : null)
      })
      return
    }
  }

  async function readNext(): Promise<number> {
    const [row] = await sql.ask<{ next: number }>(
      'next_nonce',
      'select next_nonce as next from account where chain = $1 and address = $2',
      [chain, address],
    )
    if (!row) throw new Error(`There is no account ${address} on ${chain}.`)
    return row.next
  }

  return (one) => {
    waiting.push(one)
    pace.count()
    if (isBusy) return
    isBusy = true
    const waitMs = pace.waitMs()
    if (waitMs > 0) setTimeout(() => void work(), waitMs)
    else setImmediate(() => void work())
  }
}

/** A signed call as `reserve_nonces` takes it. */
function toCall(
  { purpose, ref, to, data, atMs, signedAtBlock, settlement, events, change }: Reservation,
  tx: SignedTransaction | undefined,
) {
  if (!tx) throw new Error(`The call for ${ref} was not signed.`)
  const call = {
    ...{ purpose, ref, to, data, atMs, hash: tx.hash, raw: tx.raw },
    signedAtBlock: String(signedAtBlock),
    gas: String(tx.gas),
    maxFeePerGasWei: String(tx.maxFeePerGasWei),
    maxPriorityFeePerGasWei: String(tx.maxPriorityFeePerGasWei),
  }
  if (!settlement) return call
  const { run, report, ...slot } = settlement
  return {
    ...call,
    settlement: { ...slot, run, report: reportToJson(report) },
    change: { from: ['settling'], ...change, run, atMs, events: [...(change?.events ?? []), ...(events?.(tx) ?? [])] } satisfies RunChange,
  }
}
