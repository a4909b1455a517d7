import * as z from 'zod'
import { lowerHex } from '@/bricks/kit/safe/payload'
import { readHolding, shortfallOfItem, splitShortfall, takesOverItem } from '@/engine/server'
import { bundleFacts } from '../bundles/bundles'
import { database } from '../database'
import { installation } from '../installation'
import { createRecentReads } from '../queries/recent-read'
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

const runsSchema = z.array(z.object({ id: z.string(), number: z.int(), isMined: z.boolean() }))

/** Returns a deployment’s runs that have signed calls and have not ended, unless a call has failed and none was delivered. */
async function findPayingRuns(deploymentId: string) {
  return runsSchema.parse(
    await database().$queryRaw`select r.id, r.number, r.mined_seq is not distinct from r.last_seq or (
        select coalesce(bool_and(s.delivered is not null), false) from settlement s where s.run_id = r.id) as "isMined"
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

async function findHolding({ deploymentId, remedy, run }: StoredItem, { chain: id, safe }: { chain: string; safe: string }) {
  const { needed } = splitShortfall(remedy)
  const chain = needed && installation().chains.get(id)
  if (!chain) return undefined
  const db = database()
  const version = await db.deploymentVersion.findFirst({ where: { deploymentId, n: run.version }, select: { bundleCid: true } })
  const accounts = (version && (await bundleFacts(db, [version.bundleCid])).get(version.bundleCid)?.accounts) ?? []
  const allowance = accounts.flatMap((one) => (one.chain === id ? one.allowances : [])).find(({ asset }) => asset === needed.asset)
  if (!allowance) return undefined
  const read = () => readHolding(chain, lowerHex(safe), needed.asset)
  const balance = await balances(`${id} ${safe} ${needed.asset}`, read, () => BALANCE_AGE_MS)
  return balance === undefined ? undefined : { balance, decimals: allowance.decimals }
}

/** Returns the current shortfall and remedy of each of a deployment’s items, or undefined for one that never waited for a Safe’s funds. */
export async function findShortfalls(items: readonly StoredItem[]) {
  const shortfalls = items.map((item) => shortfallOfItem(item, item.run.kind))
  const runs = items[0] && shortfalls.some(Boolean) ? await findPayingRuns(items[0].deploymentId) : []
  const hasFailedReport = items.some(({ chain }, at) => chain !== null && shortfalls[at])
  const sent = hasFailedReport && runs.length > 0 ? await findSentReports(runs) : []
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
      // A row lacks what is missing after its list’s due rows, whose funds are in the Safe until they are mined.
      const isBalanceSettled = !isTaken && !isPaying && (!isRow || runs.every(({ isMined }) => isMined))
      const holding = isBalanceSettled ? await findHolding(item, shortfall) : undefined
      return updateShortfall({ shortfall, remedy: item.remedy }, { isTaken, isPaying, holding })
    }),
  )
}
