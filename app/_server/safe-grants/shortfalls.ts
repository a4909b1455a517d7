import * as z from 'zod'
import { lowerHex } from '@/bricks/kit/safe/payload'
import { readHolding, shortfallOfItem, splitShortfall, takesOverItem } from '@/engine/server'
import { bundleFacts } from '../bundles/bundles'
import { database } from '../database'
import { installation } from '../installation'
import { createRecentReads } from '../queries/recent-read'
import { type Debts, type Fund, readDebts, totalOwed } from './owed'
import { updateShortfall } from './shortfall-state'

interface StoredItem {
  deploymentId: string
  runNumber: number
  key: string | null
  /** Null for the row of a list. */
  chain: string | null
  rowCause: string | null
  remedy: string
  run: { kind: string | null; version: number }
}

const BALANCE_AGE_MS = 3_000
const balances = createRecentReads<bigint>(1_000)

const runsSchema = z.array(z.object({ id: z.string(), number: z.int() }))

/** Returns a deployment’s runs that have signed calls and have not ended, unless a call has failed and none was delivered. */
async function findPayingRuns(deploymentId: string) {
  return runsSchema.parse(
    await database().$queryRaw`select r.id, r.number
      from run r where r.deployment_id = ${deploymentId} and r.status = 'settling' and (
        exists (select from settlement s where s.run_id = r.id and s.delivered)
        or exists (select from attestation a where a.run_id = r.id and a.slot >= 0)
          and not exists (select from event e where e.run_id = r.id and e.type = 'settlement.failed'))`,
  )
}

/** Returns the reports that these runs have sent, unless they have failed. */
async function findSentReports(runs: readonly { id: string }[]) {
  const rows = await database().settlement.findMany({
    where: { runId: { in: runs.map(({ id }) => id) }, status: { notIn: ['reverted', 'abandoned'] } },
    select: { chain: true, receiver: true, payload: true, delivered: true },
  })
  return rows.flatMap(({ delivered, payload, ...target }) => (delivered === false ? [] : { ...target, payload: lowerHex(payload) }))
}

/** Finds the asset that an item lacks. A remedy that names none can only mean the workflow’s only one. */
async function findFund({ deploymentId, remedy, run }: StoredItem, { chain, safe }: Pick<Fund, 'chain' | 'safe'>) {
  const db = database()
  const version = await db.deploymentVersion.findFirst({ where: { deploymentId, n: run.version }, select: { bundleCid: true } })
  const accounts = (version && (await bundleFacts(db, [version.bundleCid])).get(version.bundleCid)?.accounts) ?? []
  const allowances = accounts.flatMap((one) => (one.chain === chain ? one.allowances : []))
  const isOnlyAsset = new Set(allowances.map(({ asset }) => asset)).size === 1
  const { needed } = splitShortfall(remedy)
  const found = allowances.find(({ asset }) => (needed ? asset === needed.asset : isOnlyAsset))
  return found && { chain, safe, asset: found.asset, decimals: found.decimals, isOnlyAsset }
}

/** Returns a function that reads the balance for an item. The items of one page share what is read and summed. */
function createHoldings() {
  let debts: Promise<Debts | undefined> | undefined
  const totals = new Map<string, bigint | undefined>()
  return async (item: StoredItem, place: Pick<Fund, 'chain' | 'safe'>) => {
    const chain = installation().chains.get(place.chain)
    const fund = chain && (await findFund(item, place))
    if (!fund) return undefined
    debts ??= readDebts(item.deploymentId)
    const known = await debts
    const key = JSON.stringify(fund)
    if (!totals.has(key)) totals.set(key, known && totalOwed(known, fund))
    const read = () => readHolding(chain, lowerHex(fund.safe), fund.asset)
    // A balance from before the last payment must not be compared with what is owed after it.
    const balance = await balances(`${key} ${known?.lastPaidMs}`, read, () => BALANCE_AGE_MS)
    return balance === undefined ? undefined : { balance, decimals: fund.decimals, owed: totals.get(key) }
  }
}

/** Returns the current shortfall and remedy of each of a deployment’s items, or undefined for one that never waited for a Safe’s funds. */
export async function findShortfalls(items: readonly StoredItem[]) {
  const shortfalls = items.map((item) => shortfallOfItem(item, item.run.kind))
  const runs = items[0] && shortfalls.some(Boolean) ? await findPayingRuns(items[0].deploymentId) : []
  const hasFailedReport = items.some(({ chain }, at) => chain !== null && shortfalls[at])
  const sent = hasFailedReport && runs.length > 0 ? await findSentReports(runs) : []
  const findHolding = createHoldings()
  return Promise.all(
    items.map(async (item, at) => {
      const shortfall = shortfalls[at]
      if (!shortfall) return undefined
      const isRow = item.chain === null
      const isTaken = isRow && item.rowCause === null
      // Each run judges the rows of its list again. A failed report is only replaced, and only once the later run has ended.
      const isPaying = isRow
        ? isTaken && runs.some(({ number }) => number > item.runNumber)
        : item.key !== null && takesOverItem(sent, item.key)
      const holding = isTaken || isPaying ? undefined : await findHolding(item, shortfall)
      return updateShortfall({ shortfall, remedy: item.remedy }, { isTaken, isPaying, holding })
    }),
  )
}
