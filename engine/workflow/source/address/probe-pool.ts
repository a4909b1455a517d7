import {
  compareDecimals,
  type Exact,
  Fault,
  formatDuration,
  multiply,
  pinBlock,
  readDecimal,
  truncate,
  writeDecimal,
} from '../../../../bricks/kit'
import { toSignificant } from '../../../../bricks/kit/numbers/significant'
import { callWords } from '../../../../bricks/kit/onchain/reading'
import { measurePool, shortHistoryFault } from '../../../../bricks/kit/onchain/v3-pool'
import { DEFAULT_WINDOW_MS, MAX_NAME_LENGTH } from '../../../../bricks/kit/sources/limits'
import { baseCurrencyOf, chooseTokens, describeCounting, describeImitation, quoteCurrencyOf } from './currencies'
import { callAddress, type Found, isSameAddress, type Probe, type ProbedAddress, readToken, type Token, unsupported } from './probe'

/** Below this depth, in any currency, a pool holds only dust. */
const DUST = readDecimal('0.00001')
const SAMPLE_BLOCKS = 100n
/** Each new observation costs about 22,200 gas, and many chains allow a transaction 16.8 million (EIP-7825). */
const OBSERVATIONS_PER_CALL = 500
/** A pool counts its observations in a `uint16`. */
const MAX_OBSERVATIONS = 65_535

/** Recognises a pool of Uniswap v3’s kind. @throws {Fault} if it is a pool that cannot be used. */
export async function probePool(probe: Probe): Promise<ProbedAddress | undefined> {
  const { address, at } = probe
  const addresses = await Promise.all(['token0()', 'token1()'].map((signature) => callAddress(probe, address, signature)))
  const [first, second] = await Promise.all(addresses.map((each) => (each ? readToken(probe, each) : undefined)))
  if (!first || !second) return undefined
  // `observe([0])` works in every initialised pool of this kind, however short its history is.
  if (!(await callWords(at, address, 'observe(uint32[])', 32n, 1n, 0n)))
    throw unsupported(
      `This pool of ${first.symbol} and ${second.symbol} gives no average price in one call. Its spot price can be moved within one transaction.`,
      'Enter the token’s own address, to look for its pools of Uniswap v3’s kind and its exchanges.',
    )
  const { pair, question } = chooseTokens(probe, [first, second])
  const summary = `This is a pool of ${first.symbol} and ${second.symbol}.`
  if (!pair) return { summary, base: baseCurrencyOf(probe, first), found: [], questions: [question], notes: [] }
  const [base, quote] = pair
  const { currency, ownQuote, assumptions, question: ofQuote } = quoteCurrencyOf(probe, quote)
  const found = currency ? [{ ...(await describePool(probe, address, base, quote, currency)), assumptions }] : []
  const questions = [question, ...(ofQuote ? [ofQuote] : [])]
  return { summary, base: baseCurrencyOf(probe, base), quote: ownQuote, found, questions, notes: describeImitation(probe, base) }
}

/** Looks for a token’s pools against the chain’s main coins. A pool that cannot be used is described in `notes`. */
export async function findPools(probe: Probe, token: Token): Promise<{ found: Found[]; notes: string[] }> {
  const { factories, coins } = probe.known
  const found: Found[] = []
  const notes: string[] = []
  for (const coin of coins.filter(({ address }) => !isSameAddress(address, token.address))) {
    const lookups = factories.flatMap(({ address, fees }) =>
      fees.map((fee) => callAddress(probe, address, 'getPool(address,address,uint24)', token.address, coin.address, BigInt(fee))),
    )
    const pools = (await Promise.all(lookups)).filter((pool) => pool !== undefined)
    const quote = pools.length > 0 && (await readToken(probe, coin.address))
    if (!quote) continue
    const assumptions = describeCounting(coin, coin.currency)
    const results = await Promise.all(
      pools.map((pool) => describePool(probe, pool, token, quote, coin.currency).catch(noteOf(pool, quote))),
    )
    for (const result of results) {
      if (typeof result === 'string') notes.push(result)
      else found.push({ ...result, assumptions })
    }
  }
  return { found, notes }
}

const noteOf = (pool: string, quote: Token) => (error: unknown) => {
  const { code, message } = Fault.from(error)
  if (!['pool_empty', 'pool_history_short', 'contract_unreadable'].includes(code)) throw error
  return `The ${quote.symbol} pool ${pool} cannot be used. ${message}`
}

/** Returns the min depth for a pool: a tenth of today’s, so that ordinary changes of liquidity and price stay well above it. */
export const proposeMinDepth = (depth: Exact): string => writeDecimal(toSignificant(multiply(depth, readDecimal('0.1')), 2, 'down'))

/** @throws {Fault} `pool_empty` if a pool’s depth is only dust. */
export function assertHasDepth(depth: Exact): void {
  if (compareDecimals(depth, DUST) < 0)
    throw new Fault('pool_empty', 'The pool has no liquidity at its price, so anyone can move that price for free.', {
      remedy: 'Enter the token’s own address, to look for its other pools and its exchanges.',
    })
}

async function describePool(
  probe: Probe,
  contract: string,
  base: Token,
  quote: Token,
  currency: string,
): Promise<Omit<Found, 'assumptions'>> {
  const { at, query } = probe
  const isFirst = isSameAddress(await callAddress(probe, contract, 'token0()'), base.address)
  const tokens = { baseToken: { ...base, index: isFirst ? 0 : 1 }, quoteToken: { ...quote, index: isFirst ? 1 : 0 } }
  const pool = { contract, ...tokens, windowMs: query.windowMs ?? DEFAULT_WINDOW_MS }
  const [measured, [fee] = [], slot = []] = await Promise.all([
    measurePool(at, pool),
    callWords(at, contract, 'fee()'),
    callWords(at, contract, 'slot0()'),
  ])
  if (measured) assertHasDepth(measured.depth)
  if (!measured || measured.spanMs < pool.windowMs) throw shortHistoryFault(pool.windowMs)
  const factory = fee === undefined ? undefined : await factoryOf(probe, contract, [base.address, quote.address, fee])
  const feeText = fee === undefined ? '' : `${writeDecimal({ coefficient: fee, scale: 4 })} %`
  // Forks change the types of later fields of `slot0`, but keep the size of the history in its fifth word.
  const warnings = await checkHistory(probe, pool.windowMs, slot[4])
  if (!factory && probe.known.factories.length > 0) warnings.push('No known factory created this pool. Check its address at its exchange.')
  const name = truncate(`${factory ?? 'Pool'} ${base.symbol}/${quote.symbol} ${feeText}`.trim(), MAX_NAME_LENGTH)
  const guards = { minDepth: proposeMinDepth(measured.depth), confirmedPrice: writeDecimal(toSignificant(measured.average, 8)) }
  return {
    entry: { kind: 'pool', name, chain: query.chain, ...pool, quote: currency, ...guards },
    title: `${factory ? `${factory} pool` : 'Pool of Uniswap v3’s kind'}${feeText && `, ${feeText} fee`}`,
    price: measured.average,
    depth: measured.depth,
    symbols: [base.symbol, quote.symbol],
    currency,
    warnings,
    isDoubtful: slot[4] === 1n,
  }
}

/** A contract can claim any factory, so the factories are asked instead. */
async function factoryOf(probe: Probe, pool: string, key: (bigint | string)[]): Promise<string | undefined> {
  const { factories } = probe.known
  const pools = await Promise.all(factories.map(({ address }) => callAddress(probe, address, 'getPool(address,address,uint24)', ...key)))
  return factories.find((_, at) => isSameAddress(pools[at], pool))?.title
}

/** A pool stores one observation for each block with a trade, so a history that suffices today can be too short in a crash. */
async function checkHistory({ at, nowMs }: Probe, windowMs: number, observations: bigint | undefined): Promise<string[]> {
  const blocks = at.block.number > SAMPLE_BLOCKS ? SAMPLE_BLOCKS : at.block.number - 1n
  if (observations === undefined || blocks < 1n) return []
  const settings = { block: 'given', blockId: String(at.block.number - blocks), finality: 'latest', behindMs: 0, gridMs: 1000 } as const
  const earlier = await pinBlock(at.chain, at.config, settings, { atMs: undefined, nowMs })
  // Blocks with the same timestamp share an observation.
  const needed = Math.ceil(windowMs / Math.max(1000, (at.block.timeMs - earlier.timeMs) / Number(blocks))) + 1
  if (observations >= needed) return []
  const problem = `Busy trading can shorten its history below ${formatDuration(windowMs)}, because it has room for ${observations}`
  return [`${problem} of ${needed} observations. ${describeGrowing(Number(observations), needed)}`]
}

function describeGrowing(observations: number, needed: number): string {
  if (needed > MAX_OBSERVATIONS) return 'No pool can store that many, so choose a shorter window.'
  const first = Math.min(needed, observations + OBSERVATIONS_PER_CALL)
  const rest = `, and then raise that number by ${OBSERVATIONS_PER_CALL} in each further transaction, up to ${needed}`
  return `Anyone can call its increaseObservationCardinalityNext(${first})${first < needed ? rest : ''}.`
}
