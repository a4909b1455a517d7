import { type Hex, parseUnits } from 'viem'
import { mayShareId, readRowCost, shortfallOfItem, splitShortfall } from '@/engine/server'
import { database } from '../database'

/** With more open items than this, the total counts as unknown. */
const MAX_ITEMS = 1_000

/** One asset of a Safe. `isOnlyAsset` means that the workflow spends no other. */
export interface Fund {
  chain: string
  safe: string
  asset: Hex
  decimals: number
  isOnlyAsset: boolean
}

/** Reads what a deployment has left unpaid, on all pages. Returns undefined if a run may owe payments that no open item accounts for. */
export async function readDebts(deploymentId: string) {
  const db = database()
  const items = await db.openItem.findMany({
    where: { deploymentId, closedMs: null },
    select: {
      runId: true,
      runNumber: true,
      key: true,
      chain: true,
      rowCause: true,
      reason: true,
      remedy: true,
      run: { select: { kind: true } },
    },
    take: MAX_ITEMS + 1,
  })
  if (items.length === 0 || items.length > MAX_ITEMS) return undefined
  const number = { gte: Math.min(...items.map(({ runNumber }) => runNumber)) }
  // A list’s due rows have no item before their report has failed, and their funds are still in the Safe.
  const withReport = items.flatMap(({ runId, chain }) => (chain === null ? [] : runId))
  const doubtful = await db.run.count({
    where: { deploymentId, status: { notIn: ['settled', 'skipped'] }, OR: [{ endedMs: null }, { number, id: { notIn: withReport } }] },
  })
  if (doubtful > 0) return undefined
  const { _max: paid } = await db.run.aggregate({ where: { deploymentId, status: 'settled', number }, _max: { endedMs: true } })
  return { items, lastPaidMs: paid.endedMs }
}

/** The open items of a deployment, and when it last paid. */
export type Debts = NonNullable<Awaited<ReturnType<typeof readDebts>>>

/** Returns the balance that covers all open items, in base units. Returns undefined unless each one needs a known amount of just this fund. */
export function totalOwed({ items }: Debts, fund: Fund): bigint | undefined {
  if (mayShareId(items.flatMap(({ key }) => key ?? []))) return undefined
  let total = 0n
  const listTotals: bigint[] = []
  for (const item of items) {
    const { chain, safe, isPolled } = shortfallOfItem(item, item.run.kind) ?? {}
    const { needed } = splitShortfall(item.remedy)
    if (chain !== fund.chain || safe !== fund.safe || needed?.asset !== fund.asset) return undefined
    // A row names only the first asset that it lacks.
    const amount = item.chain !== null ? needed.amount : item.rowCause !== null && fund.isOnlyAsset && readRowCost(item.reason)
    if (!amount) return undefined
    total += parseUnits(amount, fund.decimals)
    if (isPolled) listTotals.push(parseUnits(needed.amount, fund.decimals))
  }
  // Each run stores the total of the rows that it holds. Other rows, such as those of a removed step, keep items that no run will pay.
  return listTotals.every((listed) => listed === total) ? total : undefined
}
