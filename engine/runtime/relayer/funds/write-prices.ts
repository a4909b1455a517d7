import type { Store } from '../../../adapters/prisma/store'
import type { Chain, SubstrateChain } from '../../../interfaces'
import type { DeploymentTerms } from '../../../protocol/deploy/act'
import { operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import { usualUpdateOf } from '../../../protocol/settle/funding'
import { NO_SURCHARGES, type Work } from '../../../protocol/settle/surcharges'
import { costWei, groupWorksOf, repeatWork, shareOfWork, sumWork, worksOf } from '../../../protocol/settle/write-cost'
import { meteringOf } from '../metering-of'
import { surchargesOf } from '../surcharges-of'
import type { SpendingFacts } from './daily-spending'
import { updateFeeOf } from './substrate-funds'

const METERING_MAX_AGE_MS = 600_000

type PricedTerms = Pick<DeploymentTerms, 'committee' | 'chains'>

/** A feed or a call, and how often it is written while no value moves. */
export interface PlannedWrite {
  isFeed: boolean
  deliveryGas: number
  safeGas: number | undefined
  perDay: number
}

/** A chain’s present prices. On a Substrate chain, one update counts as one unit of gas. */
export interface WritePrices {
  gasPrice: bigint
  /** The fee of a usual feed update. */
  updateFee: bigint
  /** Prices a deployment’s writes to this chain. Those that share a transaction count as one. */
  price(terms: PricedTerms, writes: readonly PlannedWrite[]): Promise<Pick<SpendingFacts, 'plannedPerDay' | 'costOf' | 'rotation'>>
}

/** Returns the daily number of the most frequent write. */
export const mostPerDay = (writes: readonly PlannedWrite[]): number => Math.max(0, ...writes.map(({ perDay }) => perDay))

export async function readEvmPrices(store: Pick<Store, 'learnedTip'>, chain: Chain): Promise<WritePrices> {
  const { id } = chain.settings
  const [gasPrice, metering, surcharges] = await Promise.all([
    store.learnedTip(id).then((minTipWei) => chain.gasPriceWei(minTipWei)),
    meteringOf(chain, METERING_MAX_AGE_MS),
    surchargesOf(chain),
  ])
  // An empty relayer must be noticed even if the node refuses the calls that read a rollup’s surcharges.
  const weiOf = (work: Work) => costWei(work, gasPrice, surcharges ?? NO_SURCHARGES)
  return {
    gasPrice,
    updateFee: weiOf(usualUpdateOf(metering)),
    async price(terms, writes) {
      const { keepsAll, deliveryMultiplier, group } = terms.chains?.[id] ?? {}
      const kind = { n: quorumOfTerms(terms).n, generation: terms.chains ? 2 : 1, keepsAll } as const
      const grouped = writes.filter(({ isFeed }) => group && isFeed)
      const reports = [
        ...writes.flatMap((write) => (group && write.isFeed ? [] : { ...write, work: worksOf(metering, { ...kind, ...write }).value })),
        { perDay: mostPerDay(grouped), work: groupWorksOf(metering, { ...kind, deliveryMultiplier, feeds: grouped.length }).values },
      ]
      const day = sumWork(reports.map(({ perDay, work }) => repeatWork(perDay, work)))
      const usual = day.transactions > 0 ? shareOfWork(day.transactions, day) : usualUpdateOf(metering)
      return {
        plannedPerDay: day.transactions,
        costOf: (gas = usual.gas) => weiOf({ ...usual, gas }),
        rotation: operatorsOf(terms) ? 0n : weiOf(worksOf(metering, { ...kind, isFeed: true, deliveryGas: 0 }).signerSet),
      }
    },
  }
}

export async function readSubstratePrices(chain: SubstrateChain): Promise<WritePrices> {
  const updateFee = await updateFeeOf(chain)
  return {
    gasPrice: updateFee,
    updateFee,
    price: async (terms, writes) => priceSubstrateWrites(terms, writes, await updateFeeOf(chain, substrateUpdateOf(terms, writes))),
  }
}

/** Returns the size of the one update that a run’s writes share on a Substrate chain. */
export function substrateUpdateOf(terms: PricedTerms, writes: readonly PlannedWrite[]) {
  const feeds = writes.filter(({ isFeed }) => isFeed).length
  return { ...quorumOfTerms(terms), feeds, calls: writes.length - feeds }
}

/** Prices writes whose shared update costs `fee`. A handover needs the same approvals as an update. */
export const priceSubstrateWrites = (terms: PricedTerms, writes: readonly PlannedWrite[], fee: bigint) => ({
  plannedPerDay: mostPerDay(writes),
  costOf: () => fee,
  rotation: operatorsOf(terms) ? 0n : fee,
})
