import * as z from 'zod'
import type { ChainInfo, SubstrateChainInfo } from '@/app/_schemas'
import { type BundleContent, type DeploymentTerms, operatorsOf, quorumOfTerms, readBundle } from '@/engine/core'
import { catalogue } from '../../catalogue'
import { listChains } from '../../chains/chains'
import { readSubstrateChainInfo } from '../../chains/substrate-status'
import { database } from '../../database'
import { findDeployment, newestVersionOf } from '../../deployments/deployments'
import { currentDay, DAY_MS, WINDOW_DAYS } from '../../deployments/gas-spent'
import { installation } from '../../installation'
import { readChainPrices } from '../chain-prices'
import { costOn } from '../costs'
import { scheduleOf } from '../estimate'
import { quoteSubstrate } from '../substrate/quote-substrate'
import { type DailySpending, type Runway, runwayOf } from './runway-of'

/** A chain’s relayer, and how long its balance lasts. */
export interface GasRunway extends Runway {
  /** Null until an engine has started with this chain. */
  address: string | null
  balance: bigint | null
  token: { symbol: string; decimals: number }
}

type Version = { content: BundleContent; terms: DeploymentTerms; runsPerDay: number | null }
type Estimate = (version: Version) => Promise<Omit<DailySpending, 'measured'>>

const MONTH_DAYS = 30n
const writersSchema = z.array(z.object({ id: z.string(), measured: z.string().nullable() }))
const amountOf = (text: string | null | undefined) => (text ? BigInt(text) : null)

/**
 * Returns how long the relayer of an EVM or Substrate chain can pay for all running deployments, and for the paused one `including`.
 * Returns null if the installation does not have the chain.
 */
export async function readGasRunway(chain: string, including?: string): Promise<GasRunway | null> {
  const account = await readAccount(chain)
  if (!account) return null
  const { estimate, ...relayer } = account
  const spending: DailySpending[] = []
  for (const { id, measured } of await findWriters(chain, including)) {
    const { text, act } = newestVersionOf(await findDeployment(database(), id))
    const { content } = readBundle(text)
    const { runsPerDay } = scheduleOf(content, catalogue, Date.now())
    spending.push({ measured: amountOf(measured), ...(await estimate({ content, terms: act.terms, runsPerDay })) })
  }
  return { ...relayer, ...runwayOf(relayer.balance, spending) }
}

async function readAccount(id: string) {
  const substrate = installation().substrateChains.get(id)
  if (substrate) {
    const info = await readSubstrateChainInfo(substrate)
    const { relayer, token } = info
    return { address: relayer?.address ?? null, balance: amountOf(relayer?.balancePlanck), token, estimate: substrateEstimate(info) }
  }
  const info = (await listChains()).chains.find((chain) => chain.id === id)
  if (!info) return null
  const { relayer, symbol } = info
  const token = { symbol, decimals: 18 }
  return { address: relayer?.address ?? null, balance: amountOf(relayer?.balanceWei), token, estimate: await evmEstimate(info) }
}

async function evmEstimate(chain: ChainInfo): Promise<Estimate> {
  const prices = await readChainPrices([chain.id])
  return async ({ content, terms, runsPerDay }) => {
    const { weiPerMonthAtLeast, weiPerMonthAtMost } = costOn(chain, {
      ...{ content, runsPerDay, ...prices, chains: terms.chains, isUpgrade: true },
      n: quorumOfTerms(terms).n,
      hasOperators: operatorsOf(terms) !== undefined,
      targets: content.settlements.flatMap(({ node, feed }) =>
        (terms.targets[node] ?? [])
          .filter((target) => target.chain === chain.id)
          .map(() => ({ node, chain: chain.id, feed: feed ? { ...feed, now: { state: 'empty' as const }, writeGapMs: null } : null })),
      ),
    })
    const atMost = weiPerMonthAtMost === null ? null : BigInt(weiPerMonthAtMost) / MONTH_DAYS
    return { atLeast: BigInt(weiPerMonthAtLeast ?? 0) / MONTH_DAYS, atMost }
  }
}

function substrateEstimate(chain: SubstrateChainInfo): Estimate {
  return async (version) => {
    const { substrateCosts } = await quoteSubstrate({ ...version, deployment: undefined, calls: {} }, [chain])
    return { atLeast: 0n, atMost: amountOf(substrateCosts[0]?.fees?.perDayAtMostPlanck) }
  }
}

/**
 * Finds the deployments that write to a chain. `measured` is the most of today’s spending, yesterday’s, and the average of the current
 * version’s whole days. Its first day is left out, because that pays for new contracts.
 */
async function findWriters(chain: string, including = '') {
  const today = currentDay()
  return writersSchema.parse(
    await database().$queryRaw`select d.id,
        (select greatest(max(wei) filter (where day >= ${today - 1}::int), ceil(sum(wei) filter (where day < ${today}::int) / nullif(${today}::int - since, 0)))::text
          from spent_day where chain = ${chain} and deployment_id = d.id and day between since and ${today}::int and since < ${today}::int) as measured
      from deployment d join deployment_version v on v.deployment_id = d.id and v.n = d.version,
        greatest((v.created_ms / ${DAY_MS}::bigint)::int + 1, ${today - WINDOW_DAYS}::int) as since
      where (d.status = 'running' or d.id = ${including})
        and jsonb_path_exists(v.signed_act, '$.act.terms.targets.*[*].chain ? (@ == $chain)', jsonb_build_object('chain', ${chain}::text))`,
  )
}
