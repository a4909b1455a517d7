import type { ChainCost, ChainInfo, DeploymentTarget, FeedChoices } from '@/app/_schemas'
import { DAY_MS } from '@/bricks/kit/time/day'
import type { BundleContent, ChainTerms, DeploymentTerms } from '@/engine/core'
import {
  costWei,
  deliveryGasOf,
  groupWorksOf,
  intermittentOutputsOf,
  type Metering,
  quietIntervalsOf,
  repeatWork,
  type Surcharges,
  shareOfWork,
  sumWork,
  uploadWork,
  type Work,
  type Write,
  workOf,
  worksOf,
  writeTrackersOf,
} from '@/engine/server'
import { catalogue } from '../catalogue'
import { ANSWER_WORK, CREATION_WORK } from './answer-work'
import { compareFeedChoices } from './feed-choices/compare-choices'
import { sizeOfList } from './list-size'

const MONTH_DAYS = 30

/** The facts about a deployment that its costs depend on. */
export interface CostInputs {
  content: BundleContent
  /** `callGas` is the gas that a target contract used in a simulated call. */
  targets: readonly (Pick<DeploymentTarget, 'node' | 'chain' | 'feed'> & Pick<Write, 'callGas'>)[]
  /** The committee’s size. */
  n: number
  /** The terms of each chain. Present in the second generation. */
  chains?: DeploymentTerms['chains']
  /** Named operators are registered once, and simulated workers each day. */
  hasOperators?: boolean
  /** Null without a schedule. */
  runsPerDay: number | null
  /** The most runs per day that a trigger without a schedule can start. */
  mostRunsPerDay?: number | undefined
  /** Whether the deployment has written before, so that the contracts which a first write creates already exist. */
  isUpgrade: boolean
  /** Whether the contract that receives its answers exists. Undefined if it has no answer, or if the chain did not respond. */
  hasRequestContract?: boolean | undefined
  /** What each chain charges besides gas. Null if the chain did not respond. */
  surcharges: ReadonlyMap<string, Surcharges | null>
  /** How each chain counts gas. A chain without an entry is assumed to have its usual prices. */
  meterings?: ReadonlyMap<string, Metering>
  /** The gas that each of the deployment’s groups reserves for a feed. */
  groupGas?: readonly { chain: string; gasPerFeed: number }[]
}

/** Estimates a deployment’s costs on each target chain: for its first write, for each later write, and per month. */
export function costsOf(inputs: CostInputs, chains: readonly ChainInfo[]): ChainCost[] {
  return chains.flatMap((chain) => {
    const targets = inputs.targets.filter((target) => target.chain === chain.id)
    const choices = inputs.chains && feedChoicesOn(chain, { ...inputs, targets })
    return targets.length === 0 ? [] : [{ ...costOn(chain, { ...inputs, targets }), ...(choices && { choices }) }]
  })
}

/** Lists the gas that each call or answer gives its receiver, which the relayer’s balance must cover. */
export const callLimitsOf = (inputs: Pick<CostInputs, 'content' | 'targets' | 'chains'>, chains: readonly ChainInfo[]) =>
  chains.flatMap((chain) =>
    inputs.targets
      .filter((target) => target.chain === chain.id && !target.feed)
      .map(({ node }) => ({ chain: chain.id, deliveryGas: multipliedGasOf(node, chain, inputs) })),
  )

type PricedChain = Pick<
  ChainInfo,
  'id' | 'name' | 'symbol' | 'local' | 'gasPriceWei' | 'coinUsd' | 'relayer' | 'deliveryMultiplier' | 'forkGas'
>

/** Compares the ways to write the feeds among the targets, which must all be on one chain. Returns undefined if there are none. */
export function feedChoicesOn(chain: PricedChain, inputs: CostInputs): FeedChoices | undefined {
  const { id, gasPriceWei, forkGas, deliveryMultiplier } = chain
  const nodes = inputs.targets.flatMap(({ node, feed }) => (feed ? node : []))
  if (nodes.length === 0) return undefined
  return compareFeedChoices({
    ...inputs,
    nodes,
    metering: inputs.meterings?.get(id) ?? { id },
    groupMultiplier: forkGas?.groupMultiplier ?? deliveryMultiplier,
    gasPriceWei: gasPriceWei === null ? null : BigInt(gasPriceWei),
    surcharges: inputs.surcharges.get(id),
  })
}

/** Estimates the costs on one chain. All the given targets must be on that chain. */
export function costOn(chain: PricedChain, inputs: CostInputs): ChainCost {
  const { id, name, symbol, local, gasPriceWei, coinUsd, relayer } = chain
  const { targets, n, runsPerDay, mostRunsPerDay = runsPerDay } = inputs
  const metering = inputs.meterings?.get(id) ?? { id }
  const surcharges = inputs.surcharges.get(id)
  const weiOf = (work: Work) => (gasPriceWei === null || !surcharges ? null : String(costWei(work, BigInt(gasPriceWei), surcharges)))
  const priceOf = (work: Work) => ({ gasPerWrite: work.gas, weiPerWrite: weiOf(work) })
  const terms = inputs.chains?.[id]
  const lists = targets.flatMap(({ node }) => sizeOfList(inputs.content, node) ?? [])
  const writesOf = ({ node }: Target) => lists.find((list) => list.node === node)?.writes ?? 1
  const countWrites = (list: readonly Target[]) => list.reduce((sum, target) => sum + writesOf(target), 0)
  const feeds = targets.filter(({ feed }) => feed)
  const grouped = terms?.group ? feeds : []
  const separate = terms?.group ? targets.filter(({ feed }) => !feed) : targets
  const keepsAll = feeds.some((target) => keepsAllOf(target, terms))
  // A group that is only compared would be signed with the chain’s multiplier.
  const deliveryMultiplier = terms?.group ? terms.deliveryMultiplier : (chain.forkGas?.groupMultiplier ?? chain.deliveryMultiplier)
  const gasPerFeed = inputs.groupGas?.find((one) => one.chain === id)?.gasPerFeed
  const groupWorks = (count: number, hasFullHistory = keepsAll) =>
    groupWorksOf(metering, { n, feeds: count, keepsAll: hasFullHistory, deliveryMultiplier, gasPerFeed })
  const feedWorks = (hasFullHistory: boolean) =>
    worksOf(metering, { n, generation: 2, keepsAll: hasFullHistory, isFeed: true, deliveryGas: 0 })
  const feedValue = (hasFullHistory: boolean, isGrouped = grouped.length > 0) =>
    isGrouped ? shareOfWork(feeds.length, groupWorks(feeds.length, hasFullHistory).values) : feedWorks(hasFullHistory).value
  const works = separate.map((target) => ({ target, ...worksOf(metering, writeOf(target, chain, inputs)) }))
  const { value, signerSet } = works.toSorted((a, b) => b.value.gas - a.value.gas)[0] ?? feedWorks(false)
  const write = grouped.length > 0 && (works.length === 0 || feedValue(keepsAll).gas > value.gas) ? feedValue(keepsAll) : value
  const newFeeds = grouped.filter((target) => isNewFeed(target, inputs)).length
  const first = sumWork([
    signerSet,
    ...works.flatMap(({ target, ...ofTarget }) => firstWrite(target, ofTarget, metering, inputs)),
    ...works.map((work) => repeatWork(writesOf(work.target) - 1, work.value)),
    repeatWork(newFeeds, feedWorks(keepsAll).feed),
    ...firstGroupWrite(grouped, groupWorks(grouped.length), inputs),
    ...(terms && feeds.some((target) => isNewFeed(target, inputs)) ? [uploadWork(metering, 'feed')] : []),
    ...(grouped.length > 0 ? [uploadWork(metering, 'group')] : []),
  ])
  // A write behind Only once is paid for once, however many runs there are.
  const once = writeTrackersOf(inputs.content.plan.steps, catalogue).flatMap(({ writesOnce, rearmedState, outputs }) =>
    writesOnce && rearmedState === undefined ? outputs : [],
  )
  const countRepeated = (list: readonly Target[]) => countWrites(list.filter(({ node }) => !once.includes(node)))
  const [repeated, repeatedInGroup] = [countRepeated(separate), countRepeated(grouped)]
  const paidOnce = [repeatWork(countWrites(separate) - repeated, value), groupWorks(grouped.length - repeatedInGroup).values]
  const atMost = (work: Work) => weiOf(repeated + repeatedInGroup === 0 ? first : sumWork([work, ...paidOnce]))
  // Paid rows cost nothing, so a schedule is assumed to find a whole new list at most once a day. Each message can bring one.
  const furtherListWrites = repeated - separate.filter(({ node }) => !once.includes(node)).length
  const runsWithoutNewList = (runs: number) => (runsPerDay === null ? 0 : Math.max(runs - 1, 0))
  const writesPerDay = (runs: number) => runs * repeated - runsWithoutNewList(runs) * furtherListWrites
  const fullRuns = (runs: number, round = (count: number) => count) =>
    sumWork([repeatWork(round(writesPerDay(runs)), value), repeatWork(round(runs), groupWorks(repeatedInGroup).values)])
  const month = (day: Work) =>
    repeatWork(MONTH_DAYS, sumWork([day, repeatWork(inputs.hasOperators ? 0 : Math.min(day.transactions, 1), signerSet)]))
  const openGapOf = quietIntervalsOf(inputs.content, catalogue, Date.now())
  const gapOf = (node: string) =>
    mayBeIdle(intermittentOutputsOf(inputs.content.plan.steps, catalogue).get(node)) ? null : openGapOf(node)
  const [separateRates, groupRates] = [minWritesPerDayOf(separate, gapOf), minWritesPerDayOf(grouped, gapOf)]
  // A group costs least if its feeds are due together: the runs that write a rarer feed also write all the more frequent ones.
  const quietDay = sumWork([
    repeatWork(
      separateRates.reduce((sum, rate) => sum + rate, 0),
      value,
    ),
    ...groupRates.map((rate, at) => repeatWork(rate - (groupRates[at + 1] ?? 0), groupWorks(at + 1).values)),
  ])
  return {
    chain: id,
    name,
    symbol,
    local,
    gasPriceWei,
    coinUsd,
    relayer,
    writesPerRun: countWrites(targets),
    ...(lists.length > 0 && { itemsPerWrite: Math.min(...lists.map(({ itemsPerWrite }) => itemsPerWrite)), lists }),
    ...priceOf(write),
    gasPerFirstWrite: first.gas,
    weiPerFirstWrite: weiOf(first),
    ...(!inputs.hasOperators && { rotation: { gas: signerSet.gas, wei: weiOf(signerSet) } }),
    weiPerDayAtMost: mostRunsPerDay === null ? null : atMost(fullRuns(mostRunsPerDay, Math.ceil)),
    weiPerMonthAtLeast: quietDay.transactions === 0 ? null : weiOf(month(quietDay)),
    weiPerMonthAtMost: runsPerDay === null ? null : atMost(month(fullRuns(runsPerDay))),
    ...(inputs.chains && { history: { last16: priceOf(feedValue(false)), full: priceOf(feedValue(true)) } }),
    ...(inputs.chains &&
      feeds.length > 0 && {
        grouping: {
          separateGas: feedValue(keepsAll, false).gas,
          groupedGas: feedValue(keepsAll, true).gas,
          transactions: groupWorks(feeds.length).values.transactions,
        },
      }),
    ...(grouped.length > 0 && {
      group: { feeds: grouped.length, oneDue: priceOf(groupWorks(1).values), allDue: priceOf(groupWorks(grouped.length).values) },
    }),
  }
}

type Availability = ReturnType<ReturnType<typeof intermittentOutputsOf>['get']>

/** A heartbeat guarantees no write while the sources are closed or waiting. Few dated sources ever publish ahead, so that does not count. */
export function mayBeIdle(idle: Availability): boolean {
  const onlyMayAnnounce = idle?.announcedGapMs === 0 && !idle.hasCondition && idle.warmUpMs === 0
  return idle !== undefined && !onlyMayAnnounce
}

type Target = CostInputs['targets'][number]

const answerAt = ({ node }: Target, { content }: CostInputs) => content.settlements.find((point) => point.node === node)?.answer

const keepsAllOf = ({ feed }: Target, terms: ChainTerms | undefined) => (feed?.isInherited ? feed.control?.keepsAll : terms?.keepsAll)

const multipliedGasOf = (node: string, chain: PricedChain, { content, chains }: Pick<CostInputs, 'content' | 'chains'>): number =>
  (deliveryGasOf(content, catalogue, node) ?? 0) * (chains ? (chains[chain.id]?.deliveryMultiplier ?? 1) : chain.deliveryMultiplier)

function writeOf(target: Target, chain: PricedChain, inputs: CostInputs): Write {
  const { node, feed, callGas } = target
  const { n, chains, content } = inputs
  const terms = chains?.[chain.id]
  const { answer, account } = content.settlements.find((point) => point.node === node) ?? {}
  return {
    n,
    callGas,
    isFeed: Boolean(feed),
    generation: chains ? 2 : 1,
    keepsAll: keepsAllOf(target, terms),
    deliveryGas: multipliedGasOf(node, chain, inputs),
    safeGas: account && deliveryGasOf(content, catalogue, node),
    answer: answer && ANSWER_WORK[answer.protocol],
  }
}

/** A target’s first value also creates the deployment’s forwarder, and the feed, router or randomness contract if that is missing. */
function firstWrite(target: Target, works: ReturnType<typeof worksOf>, metering: Metering, inputs: CostInputs): Work[] {
  const { feed: newFeed, firstValue, value } = works
  const { feed } = target
  const { isUpgrade, hasRequestContract = isUpgrade } = inputs
  const contract = answerAt(target, inputs)?.contract
  const created =
    !hasRequestContract && (contract === 'requests' || contract === 'randomness') ? [workOf(metering, CREATION_WORK[contract])] : []
  if (!feed || feed.isInherited) return [...created, isUpgrade ? value : firstValue]
  return isNewFeed(target, inputs) ? [newFeed, firstValue] : [value]
}

const isNewFeed = ({ feed }: Target, { isUpgrade }: CostInputs): boolean =>
  feed !== null && !feed.isInherited && (feed.now.state === 'absent' || (feed.now.state === 'unknown' && !isUpgrade))

/** A group is created before its first feed, so it exists if one of the deployment’s own feeds does. */
function firstGroupWrite(feeds: readonly Target[], works: ReturnType<typeof groupWorksOf>, inputs: CostInputs): Work[] {
  if (feeds.length === 0) return []
  const exists = feeds.some((target) => !target.feed?.isInherited && !isNewFeed(target, inputs))
  return exists ? [works.values] : [works.group, works.firstValues]
}

/** Returns the writes per day that the schedule or a heartbeat guarantees for each target that has such a minimum, in descending order. */
function minWritesPerDayOf(targets: readonly Target[], gapOf: ReturnType<typeof quietIntervalsOf>): number[] {
  const gaps = targets.flatMap(({ node }) => gapOf(node) ?? [])
  return gaps.map((gapMs) => DAY_MS / gapMs).sort((a, b) => b - a)
}
