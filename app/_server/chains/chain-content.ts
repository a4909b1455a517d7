import { zeroHash } from 'viem'
import * as z from 'zod'
import { hex32, type RouteCall, type RouteResult, type relayedSchema, type routes, type transactionPurposeSchema } from '@/app/_schemas'
import { loadBundle, quorumOf } from '@/engine/core'
import { type Engine, formatDaysLeft, largestOf, randomnessAddress } from '@/engine/server'
import type { Nonce, Spending } from '@/prisma/client/client'
import { bundleTexts } from '../bundles/bundles'
import { catalogue } from '../catalogue'
import { type Database, database } from '../database'
import { viewTargetsOn } from '../deployments/target-views'
import { installation } from '../installation'
import { newestVersions } from '../queries/deployment-rows'
import { findChain } from './chain-reads'
import { findRevertReasons } from './revert-reasons'

type ChainContent = RouteResult<typeof routes.getChainContent>

/** Feeds are read one by one, so only those of the newest deployments are listed. */
const MAX_DEPLOYMENTS = 30

/** The deployments whose signer sets are listed, newest first. */
const MAX_SETS = 100

/** Returns the feeds and signer sets that this installation has on a chain. */
export async function getChainContent({ params: { chain } }: RouteCall<typeof routes.getChainContent>): Promise<ChainContent> {
  findChain(chain)
  const db = database()
  const [spent, funds, feeds, signerSets] = await Promise.all([
    db.spending.findUnique({ where: { chain } }),
    installation().viewFunds(chain),
    feedsOn(db, chain),
    signerSetsOn(db, chain),
  ])
  return { ...spendingOf(spent, funds), feeds, signerSets }
}

/** Describes what the relayer has spent on a chain, and how long its funds last. */
export function spendingOf(
  spent: Spending | null,
  funds: Awaited<ReturnType<Engine['viewFunds']>>,
): Pick<ChainContent, 'spent' | 'totalSpentWei' | 'runway'> {
  const weiOf = (field: 'wei' | 'weiEver' | 'weiReturned') => BigInt(spent?.[field].toFixed() ?? 0)
  return {
    spent: { settlements: spent?.settlements ?? 0, gas: spent?.gas.toFixed() ?? '0', wei: spent?.wei.toFixed() ?? '0' },
    // The counter of all fees began at zero in an upgraded installation, so its settlements alone can be more.
    totalSpentWei: String(largestOf([weiOf('weiEver') - weiOf('weiReturned'), weiOf('wei')])),
    ...(funds?.perDay
      ? { runway: { weiPerDay: String(funds.perDay), lasts: `${formatDaysLeft(funds.daysLeft)}${funds.isKnown ? '' : ' (provisional)'}` } }
      : {}),
  }
}

async function feedsOn(db: Database, chain: string): Promise<ChainContent['feeds']> {
  const rows = await db.deployment.findMany({
    where: { status: { not: 'closed' } },
    select: { id: true, name: true },
    orderBy: [{ createdMs: 'desc' }, { id: 'desc' }],
    take: MAX_DEPLOYMENTS,
  })
  const versions = await newestVersions(
    db,
    rows.map(({ id }) => id),
  )
  const texts = await bundleTexts(
    db,
    [...versions.values()].map(({ bundleId }) => bundleId),
  )
  const feeds = await Promise.all(
    rows.map(async (row) => {
      const version = versions.get(row.id)
      const text = texts.get(version?.bundleId ?? '')
      if (!version || text === undefined) return []
      const { content } = loadBundle(text, catalogue, version.bundleId)
      const views = await viewTargetsOn(content, version.act.terms, hex32.parse(row.id), new Map([[chain, findChain(chain)]]))
      return views.flatMap(({ node, address, feed }) =>
        feed ? [{ deployment: { id: row.id, name: row.name }, node, address, description: feed.description, now: feed.now }] : [],
      )
    }),
  )
  return feeds.flat()
}

const signerSetSchema = z.object({
  id: z.string(),
  name: z.string(),
  version: z.int(),
  epoch: z.int(),
  members: z.int(),
  status: z.string(),
})

/** Returns the newest signer set of each deployment, newest deployment first. */
async function signerSetsOn(db: Database, chain: string): Promise<ChainContent['signerSets']> {
  const rows = signerSetSchema.array().parse(
    await db.$queryRaw`select d.id, d.name, newest.version, newest.epoch, jsonb_array_length(newest.members) as members, newest.status
      from deployment d cross join lateral (
        select version, epoch, members, status from signer_set
        where deployment_id = d.id and chain = ${chain} order by epoch desc, version desc limit 1
      ) as newest
      order by d.created_ms desc, d.id desc limit ${MAX_SETS}`,
  )
  return rows
    .filter(({ members }) => members > 0)
    .map(({ id, name, members, ...set }) => ({ deployment: { id, name }, ...set, members, quorum: quorumOf(members).q }))
}

const namesOf = async (db: Database, ids: readonly string[]): Promise<Map<string, string>> =>
  new Map(
    (await db.deployment.findMany({ where: { id: { in: [...new Set(ids)] } }, select: { id: true, name: true } })).map(({ id, name }) => [
      id,
      name,
    ]),
  )

/** Lists what the relayer sent to a chain, newest first. */
export async function listTransactions({
  params: { chain },
  query: { account, before, limit },
}: RouteCall<typeof routes.listTransactions>): Promise<RouteResult<typeof routes.listTransactions>> {
  const evmChain = findChain(chain)
  const db = database()
  const former = await db.account.findMany({ where: { chain, isFormer: true }, select: { address: true } })
  const address = account?.toLowerCase() ?? { notIn: former.map((one) => one.address) }
  const rows = await db.nonce.findMany({
    where: { chain, address, ...(before === undefined ? {} : { nonce: { lt: before } }) },
    orderBy: { nonce: 'desc' },
    take: limit + 1,
  })
  const page = rows.slice(0, limit)
  // Settlements are looked up by run and not by nonce, because one that reverted has been given a new nonce.
  const settlements = await db.settlement.findMany({
    where: { chain, runId: { in: page.flatMap(({ purpose, ref }) => (purpose === 'settlement' ? ref.split('/', 1) : [])) } },
    include: { run: { include: { deployment: { select: { id: true, name: true } } } } },
  })
  const names = await namesOf(
    db,
    page.flatMap(({ purpose, ref }) => (purpose === 'signer_set' || purpose === 'request_contract' ? [ref.split('/')[0] ?? ''] : [])),
  )
  const [newest, reasons] = await Promise.all([newestTransactionsByNonce(db, page), findRevertReasons(evmChain, page)])
  return {
    more: rows.length > limit,
    transactions: page.flatMap((row): z.input<typeof relayedSchema>[] => {
      const purpose = purposeOf(row, settlements, names)
      if (!purpose) return []
      return [
        {
          nonce: row.nonce,
          status: statusSchema.parse(row.status),
          hash: row.txHash,
          block: row.blockNumber === null ? null : Number(row.blockNumber),
          to: row.to,
          createdMs: Number(row.createdMs),
          newest: newest.get(row.nonce) ?? null,
          reason: reasons.get(row.nonce) ?? describeProblem(row),
          for: purpose,
        },
      ]
    }),
  }
}

/** Returns the newest signed transaction for each pending nonce. */
async function newestTransactionsByNonce(db: Database, rows: readonly Nonce[]): Promise<Map<number, string>> {
  const open = rows.filter(({ status }) => status === 'open')
  if (open.length === 0) return new Map()
  const signed = await db.tx.findMany({
    where: {
      chain: open[0]?.chain ?? '',
      address: { in: open.map(({ address }) => address) },
      nonce: { in: open.map(({ nonce }) => nonce) },
    },
    select: { nonce: true, hash: true },
    orderBy: { createdMs: 'asc' },
  })
  return new Map(signed.map(({ nonce, hash }) => [nonce, hash]))
}

const rejectionSchema = z.object({ message: z.string() })

/** Says why a pending transaction is rejected, or why one was cancelled. A call that was mined all the same has no problem. */
function describeProblem({ status, rejection, cancelledMs, cancelReason }: Nonce): string | null {
  const rejected = status === 'open' ? rejectionSchema.safeParse(rejection).data?.message : undefined
  if (cancelledMs === null || (status !== 'open' && status !== 'abandoned')) return rejected ?? null
  return `${status === 'open' ? 'It is being cancelled.' : 'It was cancelled.'} ${rejected ?? cancelReason ?? ''}`.trim()
}

const statusSchema = z.enum(['open', 'mined', 'reverted', 'abandoned'])

interface SettlementRow {
  nonce: number
  account: string
  runId: string
  slot: number
  delivered: boolean | null
  unwritten: unknown
  run: { number: number; deployment: { id: string; name: string } }
}

function purposeOf(
  { chain, purpose, ref, nonce, address, to, data }: Nonce,
  settlements: readonly SettlementRow[],
  names: ReadonlyMap<string, string>,
): z.input<typeof transactionPurposeSchema> | undefined {
  // A group is created with a salt of zero, and a feed with its brick’s key.
  if (purpose === 'feed') return { purpose, feed: ref.split('#')[0] ?? ref, ...(data.startsWith(zeroHash) && { isGroup: true }) }
  if (purpose === 'withdrawal') return { purpose, to }
  if (purpose === 'signer_set') {
    const [id = '', version] = ref.split(/[/#]/)
    const name = names.get(id)
    return { purpose, deployment: name === undefined ? null : { id, name }, version: version === undefined ? null : Number(version) }
  }
  if (purpose === 'request_contract') {
    const [id = '', created = ''] = ref.split(/[/#]/)
    const name = names.get(id)
    const contract = created === randomnessAddress(chain) ? 'randomness' : 'router'
    return { purpose, contract, address: created, deployment: name === undefined ? null : { id, name } }
  }
  const settled = settlements.find((one) => `${one.runId}/${one.slot}` === ref.split('#')[0])
  if (purpose !== 'settlement' || !settled) return undefined
  const { runId, slot, run } = settled
  const delivered = settled.nonce === nonce && settled.account === address ? settled.delivered : null
  const unwritten = delivered && Array.isArray(settled.unwritten) && { unwrittenFeeds: settled.unwritten.length }
  return { purpose, run: { id: runId, number: run.number, slot }, deployment: run.deployment, delivered, ...unwritten }
}
