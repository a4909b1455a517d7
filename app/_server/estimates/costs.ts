import type { ChainCost, ChainInfo, DeploymentTarget } from '@/app/_schemas'
import type { BundleContent, DeploymentTerms } from '@/engine/core'
import {
  costWei,
  deliveryGasOf,
  type Metering,
  repeatWork,
  type Surcharges,
  sumWork,
  type Work,
  type Write,
  workOf,
  worksOf,
  writeGapOf,
  writeTrackersOf,
} from '@/engine/server'
import { catalogue } from '../catalogue'
import { ANSWER_WORK, CREATION_WORK } from './answer-work'

const DAY_MS = 86_400_000
const MONTH_DAYS = 30

/** The facts about a deployment that its costs depend on. */
interface CostInputs {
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
  /** Each chain’s gas units per unit of Ethereum gas. The default is 1. */
  gasRatios?: ReadonlyMap<string, number>
}

/** Estimates a deployment’s costs on each target chain: for its first write, for each later write, and per month. */
export function costsOf(inputs: CostInputs, chains: readonly ChainInfo[]): ChainCost[] {
  return chains.flatMap((chain) => {
    const targets = inputs.targets.filter((target) => target.chain === chain.id)
    return targets.length === 0 ? [] : [costOn(chain, { ...inputs, targets })]
  })
}

type PricedChain = Pick<ChainInfo, 'id' | 'name' | 'symbol' | 'local' | 'gasPriceWei' | 'coinUsd' | 'relayer' | 'deliveryMultiplier'>

/** Estimates the costs on one chain. All the given targets must be on that chain. */
export function costOn(chain: PricedChain, inputs: CostInputs): ChainCost {
  const { id, name, symbol, local, gasPriceWei, coinUsd, relayer } = chain
  const { targets, n, runsPerDay, mostRunsPerDay = runsPerDay } = inputs
  const metering = { id, gasRatio: inputs.gasRatios?.get(id) }
  const surcharges = inputs.surcharges.get(id)
  const weiOf = (work: Work) => (gasPriceWei === null || !surcharges ? null : String(costWei(work, BigInt(gasPriceWei), surcharges)))
  const works = targets.map((target) => ({ target, ...worksOf(metering, writeOf(target, chain, inputs)) }))
  const feedWorks = (keepsAll: boolean) => worksOf(metering, { n, generation: 2, keepsAll, isFeed: true, deliveryGas: 0 })
  const { value, signerSet } = works.toSorted((a, b) => b.value.gas - a.value.gas)[0] ?? feedWorks(false)
  const month = (writesPerDay: number) =>
    repeatWork(
      MONTH_DAYS,
      sumWork([repeatWork(writesPerDay, value), repeatWork(inputs.hasOperators ? 0 : Math.min(writesPerDay, 1), signerSet)]),
    )
  const priceOf = (keepsAll: boolean) => {
    const write = feedWorks(keepsAll).value
    return { gasPerWrite: write.gas, weiPerWrite: weiOf(write) }
  }
  const first = sumWork([signerSet, ...works.flatMap(({ target, ...ofTarget }) => firstWrite(target, ofTarget, metering, inputs))])
  // A write behind Only once is paid for once, however many runs there are.
  const once = writeTrackersOf(inputs.content.plan.steps, catalogue).flatMap(({ writesOnce, outputs }) => (writesOnce ? outputs : []))
  const repeated = targets.filter(({ node }) => !once.includes(node)).length
  const atMost = (work: Work) => weiOf(repeated === 0 ? first : sumWork([work, repeatWork(targets.length - repeated, value)]))
  const minWritesPerDay = minWritesPerDayOf(inputs)
  return {
    chain: id,
    ...{ name, symbol, local, gasPriceWei, coinUsd, relayer },
    writesPerRun: targets.length,
    gasPerWrite: value.gas,
    weiPerWrite: weiOf(value),
    gasPerFirstWrite: first.gas,
    weiPerFirstWrite: weiOf(first),
    ...(!inputs.hasOperators && { rotation: { gas: signerSet.gas, wei: weiOf(signerSet) } }),
    weiPerDayAtMost: mostRunsPerDay === null ? null : atMost(repeatWork(Math.ceil(mostRunsPerDay * repeated), value)),
    weiPerMonthAtLeast: minWritesPerDay === null ? null : weiOf(month(minWritesPerDay)),
    weiPerMonthAtMost: runsPerDay === null ? null : atMost(month(runsPerDay * repeated)),
    ...(inputs.chains && { history: { last16: priceOf(false), full: priceOf(true) } }),
  }
}

type Target = CostInputs['targets'][number]

const answerAt = ({ node }: Target, { content }: CostInputs) => content.settlements.find((point) => point.node === node)?.answer

function writeOf(target: Target, chain: PricedChain, inputs: CostInputs): Write {
  const { node, feed, callGas } = target
  const { n, chains, content } = inputs
  const terms = chains?.[chain.id]
  const answer = answerAt(target, inputs)
  return {
    ...{ n, callGas, isFeed: Boolean(feed), generation: chains ? 2 : 1 },
    keepsAll: feed?.isInherited ? feed.control?.keepsAll : terms?.keepsAll,
    deliveryGas: (deliveryGasOf(content, catalogue, node) ?? 0) * (chains ? (terms?.deliveryMultiplier ?? 1) : chain.deliveryMultiplier),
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
  const isNew = feed.now.state === 'absent' || (feed.now.state === 'unknown' && !inputs.isUpgrade)
  return isNew ? [newFeed, firstValue] : [value]
}

/** Returns the minimum number of writes per day that the schedule or a heartbeat guarantees, or null if there is none. */
function minWritesPerDayOf({ content, targets }: CostInputs): number | null {
  const gaps = targets.map(({ node }) => writeGapOf(content, catalogue, node, Date.now()))
  const known = gaps.filter((gap) => gap !== null)
  return known.length === 0 ? null : known.reduce((sum, gapMs) => sum + DAY_MS / gapMs, 0)
}
