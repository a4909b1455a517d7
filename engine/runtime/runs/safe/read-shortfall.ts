import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import { nameUnit } from '../../../../bricks/kit/safe/unit'
import type { BlockRef, Chain } from '../../../interfaces'
import { groupBy } from '../../../protocol/agree/group-by'
import { missingOf, ownPartOf } from '../../../protocol/payments/funding'
import { FIRST_OWN_SLOT } from '../../../protocol/payments/payment'
import { type Shortfall, shortfallOf } from '../../../protocol/payments/shortfall'
import { symbolOf } from '../../../protocol/settle/profiles/coin-symbols'
import { leaveOutAdvice } from '../../../protocol/settle/safe-batch/explain'
import type { RuntimeDeps } from '../../deps'
import { loadDebts, type SafeRef, type TrackedDebt } from './load-debts'
import { readAssetSymbol, readHolding } from './read-budgets'
import { readRecords } from './read-module'

type Deps = Pick<RuntimeDeps, 'store' | 'catalogue' | 'clock' | 'chains'>
/** The decimals of assets, as the workflow sets them. */
type Assets = ReadonlyMap<Hex, number | undefined>

/** What a Safe lacks, and the open items of one deployment that wait for it. */
export interface SafeShortfall extends Shortfall, SafeRef {
  /** False if the chain gave no current balances. */
  isRead: boolean
  items: WaitingItem[]
}

type WaitingItem = NonNullable<TrackedDebt['item']> & {
  /** Whether a later run is making the item’s payments, or has made them in a block that is not final. */
  isPaying: boolean
  /** For the report of one payment with an id: how to leave it out. A row stores that advice itself. */
  leaveOut?: string
}

export interface ShortfallOptions {
  /**
   * Whether the amount includes the payments of the owner’s other deployments. Only a reply to the owner or an admin may, because a guest
   * could subtract this deployment’s rows from it. Findings and summaries are stored, and guests see them too.
   */
  revealsOthers?: boolean
}

/** Returns the shortfall of each Safe in which a deployment’s open items wait for funds. */
export async function readShortfalls(deps: Deps, deployment: Hex, options?: ShortfallOptions): Promise<SafeShortfall[]> {
  const safes = await deps.store.awaitedSafes([deployment])
  return Promise.all(safes.map(({ chain, safe }) => readShortfall(deps, deployment, { chain, safe }, options)))
}

/**
 * Compares a Safe’s balance of each asset that a deployment owes with all that its owner’s deployments will pay from it, each id once. The
 * balances and the paid ids are read at one block, so a payment is either in the sum or gone from the balance, and never both.
 */
export async function readShortfall(deps: Deps, deployment: Hex, at: SafeRef, options?: ShortfallOptions): Promise<SafeShortfall> {
  // The debts are loaded before the head, so that a payment which is recorded in between is not missed.
  const { debts, lastDoneMs } = await loadDebts(deps, deployment, at)
  const own = debts.filter((debt) => debt.deployment === deployment)
  const assets = assetsOf(own)
  const chain = deps.chains.get(at.chain)
  const reading = chain && (await readSafe(chain, at.safe, debts, assets, lastDoneMs).catch(ignoreFault))
  const paidIds = reading?.paidIds ?? new Set()
  const unpaid = debts.filter(({ id }) => !paidIds.has(id))
  const ownUnpaid = own.filter(({ id }) => !paidIds.has(id))
  const coin = symbolOf(at.chain, chain?.settings.local ?? false)
  const funds = [...assets].map(([asset, decimals]) => {
    const balance = reading?.balances.get(asset)
    const all = missingOf(unpaid, asset, balance)
    const missing = options?.revealsOthers ? all : ownPartOf(missingOf(ownUnpaid, asset, balance), all)
    return { decimals, balance, unit: nameUnit(asset, coin, reading?.symbols ?? new Map()), missing }
  })
  const payingIds = new Set([...paidIds, ...debts.flatMap(({ id, isPaying }) => (isPaying ? id : []))])
  return { ...at, ...shortfallOf(funds), isRead: reading !== undefined, items: itemsOf(own, payingIds) }
}

/** A payment whose transfers are unknown may spend any asset of its job. */
function assetsOf(debts: readonly TrackedDebt[]): Assets {
  const assets = new Map<Hex, number | undefined>()
  for (const { transfers, account } of debts)
    for (const { asset, decimals } of transfers ?? account?.allowances ?? []) assets.set(asset, assets.get(asset) ?? decimals ?? undefined)
  return new Map([...assets].sort(([a], [b]) => a.localeCompare(b)))
}

function itemsOf(debts: readonly TrackedDebt[], payingIds: ReadonlySet<string>): WaitingItem[] {
  const byItem = groupBy(debts, ({ item }) => `${item?.runId}/${item?.slot}`)
  return [...byItem.values()].flatMap((payments) => {
    const { item, recordedAs } = payments[0] ?? {}
    if (!item) return []
    const isSingleReport = item.slot < FIRST_OWN_SLOT && payments.length === 1
    const leaveOut = isSingleReport && recordedAs && leaveOutAdvice(recordedAs, recordedAs.key)
    return { ...item, isPaying: payments.every(({ id }) => payingIds.has(id)), ...(leaveOut && { leaveOut }) }
  })
}

/** Returns undefined if the node is behind a recorded payment, because its balance would still include that amount. */
async function readSafe(chain: Chain, safe: Hex, debts: readonly TrackedDebt[], assets: Assets, lastDoneMs: number | null) {
  const head = await chain.head()
  if (head.timeMs < (lastDoneMs ?? 0)) return undefined
  const balances = new Map<Hex, bigint | undefined>()
  const symbols = new Map<Hex, string>()
  async function readAsset([asset, decimals]: [Hex, number | undefined]) {
    const [balance, symbol] = await Promise.all([
      readHolding(chain, safe, asset, head),
      decimals === undefined ? undefined : readAssetSymbol(chain, { asset, decimals }),
    ])
    balances.set(asset, balance)
    if (symbol !== undefined) symbols.set(asset, symbol)
  }
  const [paidIds] = await Promise.all([readPaidIds(chain, safe, debts, head), Promise.all([...assets].map(readAsset))])
  return { paidIds, balances, symbols }
}

/** Returns the ids of the debts that no longer need funds as of `head`. */
async function readPaidIds(chain: Chain, safe: Hex, debts: readonly TrackedDebt[], head: BlockRef): Promise<Set<string>> {
  const paid = new Set(debts.flatMap(({ id, deliveredIn }) => (deliveredIn !== undefined && deliveredIn <= head.number ? id : [])))
  const keyed = debts.flatMap(({ id, recordedAs }) => (recordedAs ? { id, ...recordedAs } : []))
  for (const [job, ofJob] of groupBy(keyed, ({ job }) => job)) {
    // Sorted keys make equal requests, which pages cache.
    const keys = [...new Set(ofJob.map(({ key }) => key))].sort()
    const used = await readRecords(chain, { safe, job }, keys, head)
    for (const { id, key } of ofJob) if (used.has(key)) paid.add(id)
  }
  return paid
}

function ignoreFault(error: unknown): undefined {
  if (!(error instanceof Fault)) throw error
}
