import { getAddress, isAddress } from 'viem'
import { Fault, type Host, pairSetting, requestChain, splitPair } from '../../../../bricks/kit'
import { chainName } from '../../../../bricks/kit/chains/chain-names'
import { callWords } from '../../../../bricks/kit/onchain/reading'
import { openRecentBlock } from '../../../../bricks/kit/onchain/recent-block'
import { isChainEntry } from '../../../../bricks/kit/sources/entry-traits'
import { MAX_SOURCES } from '../../../../bricks/kit/sources/limits'
import { listedSourceSchema } from '../../../../bricks/kit/sources/schema'
import type { GraphNode } from '../../graph/graph'
import { describeNewPair } from '../entries/counted-currency'
import type { AddressQuery, AddressResult } from './candidate'
import { baseCurrencyOf, describeImitation } from './currencies'
import { describeDependence } from './describe-dependence'
import { knownChain } from './known-chains'
import { createDollarPrices, type DollarPrice, findMarkets } from './markets'
import { isSameAddress, type Probe, type ProbedAddress, readToken, type Token, unsupported } from './probe'
import { probeCurve } from './probe-curve'
import { probeFeed } from './probe-feed'
import { findPools, probePool } from './probe-pool'
import { probeRate } from './probe-rate'
import { propose } from './propose'
import { priceEntriesIn } from './quote-prices'

export interface ProbeOptions {
  host: Pick<Host, 'http' | 'chain'>
  nowMs: number
  /** The settings of the Sources brick that the source would join. To confirm an entry again, leave that entry out of them. */
  settings?: GraphNode['config'] | undefined
}

const RPC_TIMEOUT_MS = 8000
const MAX_CODE_BYTES = 262_144

/**
 * Finds out what is at an address, and proposes the sources that it gives.
 * @throws {Fault} `address_unsupported`, a guard’s fault such as `pool_empty`, and the faults of the node.
 *
 * @example
 * const { pair, candidates } = await probeAddress({ chain: 'eip155:1', address: token }, { host, nowMs: Date.now() })
 */
export async function probeAddress(query: AddressQuery, { host, nowMs, settings = {} }: ProbeOptions): Promise<AddressResult> {
  const address = readAddress(query.address)
  const given = readPair(query.pair) ?? pairSetting().safeParse(settings.pair).data
  const at = await openRecentBlock(host.chain, query.chain, nowMs, RPC_TIMEOUT_MS)
  const probe = {
    query,
    address,
    at,
    http: host.http,
    nowMs,
    known: knownChain(query.chain),
    pair: given,
    listed: priceEntriesIn(settings),
    listedUrls: [settings.sources].flat().flatMap((entry) => listedSourceSchema.safeParse(entry).data ?? []),
  }
  const { summary, base, quote, found, questions, notes } = await identify(probe)

  const priceOf = createDollarPrices(probe)
  const currencies = new Set([...found.map(({ currency }) => currency), splitPair(given ?? `${base}/USD`).quote])
  const prices = new Map<string, DollarPrice>()
  for (const [currency, price] of await Promise.all([...currencies].map(async (each) => [each, await priceOf(each)] as const)))
    if (price) prices.set(currency, price)
  const pair = given ?? `${base}/${quote ?? 'USD'}`
  const listedCount = Array.isArray(settings.sources) ? settings.sources.length : 0
  const ofUrls = describeNewPair(settings, pair)
  const candidates = propose(probe, found, pair, prices, Math.max(0, MAX_SOURCES - listedCount)).map((each) => ({
    ...each,
    assumptions: [...each.assumptions, ...ofUrls],
  }))
  if (found.length > 0 && settings.pair === undefined) {
    const others = found.filter(({ entry }) => entry.kind !== 'market').map(({ currency }) => currency)
    const options = [...new Set(['USD', ...others])]
      .map((each) => `${splitPair(pair).base}/${each}`)
      .map((value) => ({ value, title: value }))
    questions.push({ field: 'pair', text: 'Which pair should the workflow give?', answer: pair, options })
  }
  const quoteMarkets = Object.fromEntries(
    [...prices].flatMap(([currency, { markets }]) => (markets.length > 0 ? [[currency, markets]] : [])),
  )
  const proposed = candidates.flatMap(({ entry, isSelected }) => (isSelected ? entry : []))
  const isPasted = proposed.some((entry) => isChainEntry(entry) && isSameAddress(entry.contract, address))
  const dependence = isPasted ? [] : describeDependence({ ...settings, pair }, proposed)
  return { summary, pair, candidates, quoteMarkets, questions, notes: [...notes, ...dependence] }
}

function readAddress(text: string): string {
  if (isAddress(text)) return getAddress(text)
  const problem = isAddress(text, { strict: false })
    ? 'has an invalid checksum, so a character is wrong'
    : 'is not 0x and 40 hexadecimal digits'
  throw unsupported(`The address ${problem}.`, 'Copy it again. A pool of Uniswap v4 has an id instead of an address, and cannot be used.')
}

function readPair(text: string | undefined): string | undefined {
  const { data, error } = pairSetting()
    .optional()
    .safeParse(text?.replace(/\s/g, '').toUpperCase() || undefined)
  if (!error && (!data || splitPair(data).base !== splitPair(data).quote)) return data
  throw new Fault('pair_missing', `“${text}” is not a pair.`, { remedy: 'Enter two different symbols, such as ETH/USD.' })
}

/** Pools come first, so that no typed function can read their spot price. */
async function identify(probe: Probe): Promise<ProbedAddress> {
  const { address, at, query } = probe
  const code = await requestChain(at.chain, { ...at.config, maxBytes: MAX_CODE_BYTES }, 'eth_getCode', [
    address,
    { blockHash: at.block.hash },
  ])
  if (code === '0x') throw unsupported(`${chainName(query.chain)} has no contract at ${address}.`, 'Check the chain and the address.')
  const pool = (await probePool(probe)) ?? (await probeCurve(probe))
  if (pool) return pool
  const [token, ...ofBalancer] = await Promise.all([
    readToken(probe, address),
    ...['getPoolId()', 'getStaticSwapFeePercentage()'].map((signature) => callWords(at, address, signature)),
  ])
  if (ofBalancer.some(Boolean))
    throw unsupported('This is a Balancer pool. It gives no average price, and its rate is that of its LP token.')
  return token ? identifyToken(probe, token) : identifyContract(probe)
}

async function identifyContract(probe: Probe): Promise<ProbedAddress> {
  const [rate, round] = await Promise.all([probeRate(probe, undefined), callWords(probe.at, probe.address, 'latestRoundData()')])
  // A feed that dates its answer can go stale. One that only repeats the block’s time wraps a rate, which is better read with a limit.
  const isDated = round?.[3] !== undefined && Number(round[3]) * 1000 < probe.at.block.timeMs
  if (!rate || (isDated && !probe.query.call)) return (await probeFeed(probe)) ?? refuse(probe)
  if (probe.pair) return { ...rate, base: splitPair(probe.pair).base, notes: [] }
  const question = { field: 'pair' as const, text: 'The contract names no token. Which pair should the workflow give?', options: [] }
  return { summary: rate.summary, base: 'TOKEN', found: [], questions: [question, ...rate.questions], notes: [] }
}

async function identifyToken(probe: Probe, token: Token): Promise<ProbedAddress> {
  const { query } = probe
  const base = probe.pair ? splitPair(probe.pair).base : baseCurrencyOf(probe, token)
  const [pools, markets] = await Promise.all([findPools(probe, token), findMarkets(probe, base, { maxAgeMs: query.maxAgeMs })])
  const prices = [...pools.found, ...markets]
  const notes = [...describeImitation(probe, token), ...pools.notes]
  // A vault that is empty or paused must not hide the token’s pools.
  const rate = await probeRate(probe, token).catch((error: unknown) => {
    const { code, message } = Fault.from(error)
    if (code !== 'address_unsupported' || query.call || pools.found.length === 0) throw error
    notes.push(`Its rate cannot be used. ${message}`)
    return undefined
  })
  if (query.quote && prices.some(({ currency }) => currency !== query.quote))
    notes.push(`The quote ${query.quote} does not apply to a token’s pools and exchanges. To set it for a pool, enter that pool’s address.`)
  if (probe.known.factories.length === 0) notes.push(`Pools are not searched on ${chainName(query.chain)}. Add each by its own address.`)
  if (!rate && prices.length === 0)
    throw unsupported(
      [`This is the token ${token.symbol}, but no usable pool, exchange or rate prices it.`, ...notes].join(' '),
      'Enter the address of one of its pools of Uniswap v3’s kind, a Curve stable pool, or the contract that holds its rate.',
    )
  const questions = (rate?.questions ?? []).map((question) => (pools.found.length > 0 ? { ...question, isOptional: true } : question))
  const summary = `This is the token ${token.symbol}. ${rate?.summary ?? ''}`.trim()
  return {
    summary,
    base,
    quote: pools.found.length > 0 ? undefined : rate?.quote,
    found: [...(rate?.found ?? []), ...prices],
    questions,
    notes,
  }
}

async function refuse({ at, address }: Probe): Promise<never> {
  if (await callWords(at, address, 'getValidTimePeriod()'))
    throw unsupported('This is Pyth’s contract, which holds many prices.', 'Read one of them with the Feed read brick and its price id.')
  if (await callWords(at, address, 'latestAnswer()'))
    throw unsupported(
      'This feed gives no time with its answer, so a stale price could not be refused.',
      'Enter the address of the feed behind it.',
    )
  throw unsupported(`The contract at ${address} is no token, pool, vault or feed, and has none of the usual rate functions.`)
}
