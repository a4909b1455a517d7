import { zeroAddress } from 'viem'
import type { TemplateSummary } from '@/app/_schemas'
import { type BundleContent, MIN_FEEDS_TO_GROUP } from '@/engine/core'
import { NO_SURCHARGES } from '@/engine/server'
import { catalogue } from '../catalogue'
import { costOn } from '../estimates/costs'
import { scheduleOf } from '../estimates/estimate'

/** Round figures for a rollup. The local chain is free, and live prices would need an internet connection. */
const COST_BASIS = { workers: 7, gasPriceWei: '10000000', coinUsd: '3000' } as const

const { workers, ...prices } = COST_BASIS
const chain = { id: 'assumed', name: 'A rollup', symbol: 'ETH', local: false, relayer: null, deliveryMultiplier: 1, ...prices }

/**
 * Estimates a bundle’s cost as the deploy sheet would: on one chain at the prices of `COST_BASIS`, in the second generation with full
 * history, and with a group if that saves gas.
 */
export function templateCost(content: BundleContent): NonNullable<TemplateSummary['cost']> {
  const group = content.settlements.filter(({ feed }) => feed).length >= MIN_FEEDS_TO_GROUP
  const { writesPerRun, weiPerWrite, weiPerMonthAtLeast, weiPerMonthAtMost } = costOn(chain, {
    content,
    targets: content.settlements.map(({ node, feed }) => ({
      node,
      chain: chain.id,
      feed: feed ? { ...feed, now: { state: 'absent' }, writeGapMs: null } : null,
    })),
    chains: { [chain.id]: { controller: zeroAddress, keepsAll: true, ...(group && { group }) } },
    n: workers,
    runsPerDay: scheduleOf(content, catalogue, Date.now()).runsPerDay,
    isUpgrade: false,
    surcharges: new Map([[chain.id, NO_SURCHARGES]]),
  })
  const month = writesPerRun === 0 ? { weiPerMonthAtLeast: '0', weiPerMonthAtMost: '0' } : { weiPerMonthAtLeast, weiPerMonthAtMost }
  return { basis: COST_BASIS, writesPerRun, weiPerWrite, ...month }
}
