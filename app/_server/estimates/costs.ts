import type { ChainCost, ChainInfo, DeploymentTarget } from '@/app/_schemas'
import type { BundleContent } from '@/engine/core'
import { dataWei, firstBytes, firstGas, settleGas, writeGapOf } from '@/engine/server'
import { catalogue } from '../catalogue'

const DAY_MS = 86_400_000
const MONTH_DAYS = 30

/** What is to be counted. */
interface Writing {
  content: BundleContent
  targets: readonly Pick<DeploymentTarget, 'node' | 'chain' | 'feed'>[]
  /** Workers of the committee. */
  n: number
  /** Null without a schedule. */
  runsPerDay: number | null
  /** What a trigger without one allows. */
  mostRunsPerDay?: number | undefined
  /** It has written before, so that what its first write makes is there. */
  isUpgrade: boolean
  /** What each chain takes for a kilobyte beside gas, in wei; null where it does not answer. */
  dataPrices: ReadonlyMap<string, bigint | null>
  /** What a chain counts for a unit of Ethereum’s gas; 1 for those that are missing. */
  gasRatios?: ReadonlyMap<string, number>
}

/** What a deployment pays on each chain that it writes to: for its first write, each next one, and in a month. */
export function costsOf(writing: Writing, chains: readonly ChainInfo[]): ChainCost[] {
  return chains.flatMap((chain) => {
    const targets = writing.targets.filter((target) => target.chain === chain.id)
    return targets.length === 0 ? [] : [costOn(chain, { ...writing, targets })]
  })
}

/** What transactions take: chains charge for gas, some for bytes too. */
interface Work {
  gas: number
  bytes: number
}

const add = (works: readonly Work[]): Work =>
  works.reduce((a, b) => ({ gas: a.gas + b.gas, bytes: a.bytes + b.bytes }), { gas: 0, bytes: 0 })
const times = (factor: number, { gas, bytes }: Work): Work => ({ gas: factor * gas, bytes: factor * bytes })

type PricedChain = Pick<ChainInfo, 'id' | 'name' | 'symbol' | 'local' | 'gasPriceWei' | 'coinUsd' | 'relayer'>

/** What it pays on one chain, which all the targets are on. */
export function costOn({ id, name, symbol, local, gasPriceWei, coinUsd, relayer }: PricedChain, writing: Writing): ChainCost {
  const { targets, n, runsPerDay, mostRunsPerDay = runsPerDay, dataPrices, gasRatios } = writing
  const gasOf = ({ gas }: Work) => Math.ceil(gas * (gasRatios?.get(id) ?? 1))
  const dataPriceWei = dataPrices.get(id) ?? null
  const weiOf = (work: Work | null) =>
    work === null || gasPriceWei === null || dataPriceWei === null
      ? null
      : (BigInt(gasPriceWei) * BigInt(gasOf(work)) + dataWei(dataPriceWei, work.bytes)).toString()
  const { value } = worksOf(n)
  const first = firstWrite(writing)
  const most = runsPerDay === null ? null : runsPerDay * targets.length
  const least = leastWrites(writing)
  return {
    chain: id,
    ...{ name, symbol, local, gasPriceWei, coinUsd, relayer },
    writesPerRun: targets.length,
    gasPerWrite: gasOf(value),
    weiPerWrite: weiOf(value),
    gasPerFirstWrite: gasOf(first),
    weiPerFirstWrite: weiOf(first),
    weiPerDayAtMost: mostRunsPerDay === null ? null : weiOf(times(Math.ceil(mostRunsPerDay * targets.length), value)),
    weiPerMonthAtLeast: least === null ? null : weiOf(month(least, n)),
    weiPerMonthAtMost: most === null ? null : weiOf(month(most, n)),
  }
}

function worksOf(n: number): Record<'feed' | 'signerSet' | 'firstValue' | 'value', Work> {
  const gas = firstGas(n)
  const bytes = firstBytes(n)
  return {
    feed: { gas: gas.feed, bytes: bytes.feed },
    signerSet: { gas: gas.signerSet, bytes: bytes.signerSet },
    firstValue: { gas: gas.settlement, bytes: bytes.settlement },
    value: { gas: settleGas(n), bytes: bytes.settlement },
  }
}

/** A deployment’s feeds, its committee and its forwarder come with the first value. */
function firstWrite({ targets, n, isUpgrade }: Writing): Work {
  const { feed: newFeed, signerSet, firstValue, value } = worksOf(n)
  const writes = targets.flatMap(({ feed }) => {
    const isNew = feed ? feed.now.state === 'absent' || (feed.now.state === 'unknown' && !isUpgrade) : !isUpgrade
    return [...(feed && isNew ? [newFeed] : []), isNew ? firstValue : value]
  })
  return add([signerSet, ...writes])
}

/** Each epoch of a day has a committee of its own, which the first write of the day registers. */
function month(writesPerDay: number, n: number): Work {
  const { signerSet, value } = worksOf(n)
  return times(MONTH_DAYS, add([times(writesPerDay, value), times(Math.min(writesPerDay, 1), signerSet)]))
}

/** Writes a day that come in any case, by schedule or heartbeat; null where nothing says so. */
function leastWrites({ content, targets }: Writing): number | null {
  const gaps = targets.map(({ node }) => writeGapOf(content, catalogue, node, Date.now()))
  const known = gaps.filter((gap) => gap !== null)
  return known.length === 0 ? null : known.reduce((sum, gapMs) => sum + DAY_MS / gapMs, 0)
}
