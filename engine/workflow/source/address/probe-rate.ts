import { Fault, splitPair, truncate, writeDecimal } from '../../../../bricks/kit'
import { measureRate } from '../../../../bricks/kit/onchain/rate'
import { callWords } from '../../../../bricks/kit/onchain/reading'
import { MAX_NAME_LENGTH } from '../../../../bricks/kit/sources/limits'
import { type RateEntry, rateEntry } from '../../../../bricks/kit/sources/price-entries'
import type { AddressQuestion } from './candidate'
import { quoteCurrencyOf } from './currencies'
import {
  callAddress,
  type Found,
  type Probe,
  type ProbedAddress,
  readToken,
  showNumber,
  type Token,
  toCurrency,
  unsupported,
} from './probe'

/** Functions that give what one whole token is worth, without saying in what. Those with an argument take one whole token. */
const RATE_FUNCTIONS = [
  'getRateSafe()',
  'getRate()',
  'exchangeRate()',
  'getExchangeRate()',
  'stEthPerToken()',
  'pricePerShare()',
  'getPricePerFullShare()',
  'exchangeRatio()',
  'exchangeRateToNative()',
  'exchangeRateToUnderlying()',
  'rsETHPrice()',
  'convertToAssets(uint256)',
  'mETHToETH(uint256)',
  'getPooledAvaxByShares(uint256)',
  'convertSnBnbToBnb(uint256)',
]

const MIN_DIGITS = 7

type Reader = Pick<RateEntry, 'contract' | 'call' | 'argument' | 'decimals' | 'hasShares'>
type RateFinding = Pick<ProbedAddress, 'found' | 'questions' | 'quote'> & { summary: string }

/** Recognises an ERC-4626 vault, or another contract with a rate. `token` is set if the contract is a token itself. @throws {Fault} */
export async function probeRate(probe: Probe, token: Token | undefined): Promise<RateFinding | undefined> {
  const { address: contract, query } = probe
  const share = String(10n ** BigInt(token?.decimals ?? 18))
  const assetAddress = query.call ? undefined : await callAddress(probe, contract, 'asset()')
  const asset = assetAddress && (await readToken(probe, assetAddress))
  const [assets] = (token && asset && (await callWords(probe.at, contract, 'convertToAssets(uint256)', share))) || []
  if (asset && assets !== undefined) {
    // A share that is worth only a few base units of its asset would give a rate with too few digits, so more shares are converted.
    const extra = Math.min(Math.max(0, MIN_DIGITS - assets.toString().length), 36 - asset.decimals)
    const argument = share + '0'.repeat(extra)
    const reader = { contract, call: 'convertToAssets(uint256)', argument, decimals: asset.decimals + extra, hasShares: true }
    const { currency, ownQuote, question, assumptions } = quoteCurrencyOf(probe, asset)
    const found = currency
      ? [{ ...(await describeRate(probe, reader, token, [asset.symbol, currency], 'ERC-4626 vault')), assumptions }]
      : []
    return { summary: `It is a vault of ${asset.symbol}.`, found, quote: ownQuote, questions: question ? [question] : [] }
  }
  const called = query.call ? await callTyped(probe, query.call, share) : await callKnown(probe, share)
  if (!called) return undefined
  const { call, argument, result } = called
  const decimals = query.decimals ?? guessDecimals(result, [asset ? asset.decimals : 18, token?.decimals ?? 18])
  const shown = showNumber({ coefficient: result, scale: decimals })
  const options = (call === 'stEthPerToken()' ? ['STETH', 'ETH'] : ['ETH', 'USD', 'BTC']).map((value) => ({ value, title: value }))
  const questions: AddressQuestion[] = [
    { field: 'quote', text: `${call} gives ${shown}. In which currency is that?`, options, ...(query.quote && { answer: query.quote }) },
    { field: 'decimals', text: `How many decimals does its result ${result} have?`, options: [], answer: String(decimals) },
  ]
  const summary = `${call} gives its rate.`
  if (!query.quote) return { summary, found: [], questions }
  const reader = { contract, call, ...(argument !== undefined && { argument }), decimals, hasShares: false }
  const found = await describeRate(probe, reader, token, [query.quote, query.quote], `Rate from ${call}`)
  return {
    summary,
    questions,
    quote: query.quote,
    found: [
      {
        ...found,
        assumptions: [`${call} gives what one token is worth in ${query.quote}, with ${decimals} decimals. It is no market price.`],
      },
    ],
  }
}

async function callOnce({ at, address }: Probe, call: string, given: string) {
  const argument = call.endsWith('()') ? undefined : given
  const [result, more] = (await callWords(at, address, call, ...(argument === undefined ? [] : [argument]))) ?? []
  // The first field of a struct may be anything, such as a block number that grows like a rate.
  return result === undefined || more !== undefined ? undefined : { call, argument, result }
}

async function callKnown(probe: Probe, share: string) {
  const [safe, ...others] = await Promise.all(RATE_FUNCTIONS.map((call) => callOnce(probe, call, share)))
  // A contract with `accountantState()` pauses `getRateSafe()` when its rate is suspect, while `getRate()` goes on.
  if (!safe && others.some(Boolean) && (await callWords(probe.at, probe.address, 'accountantState()')))
    throw unsupported('getRateSafe() reverts, so the contract has paused its rate.', 'Try again when its operator has resumed it.')
  return safe ?? others.find(Boolean)
}

async function callTyped(probe: Probe, typed: string, share: string) {
  const call = typed
    .replace(/\s/g, '')
    .replace(/^([^(]*)$/, '$1()')
    .replace('(uint)', '(uint256)')
  const argument = probe.query.argument || (call.endsWith('(address)') ? '' : share)
  const { error } = rateEntry.pick({ call: true, argument: true }).safeParse({ call, argument })
  if (error)
    throw unsupported(
      `${call} cannot be called. ${error.issues[0]?.message}`,
      'Enter a view function such as getRate(), and its argument if it has one.',
    )
  const called = await callOnce(probe, call, argument)
  if (called) return called
  throw unsupported(
    `${call} of ${probe.address} reverted, or did not return exactly one number.`,
    'Check the function’s name and argument in the contract’s verified source.',
  )
}

/** A rate starts at 1 and grows slowly, so the first likely scale that makes it at least a half and below 10,000 is proposed. */
function guessDecimals(result: bigint, likely: readonly number[]): number {
  const fits = (decimals: number) => 2n * result >= 10n ** BigInt(decimals) && result < 10n ** BigInt(decimals + 4)
  return [...likely, 18, 27, 8, 6].find(fits) ?? 18
}

async function describeRate(probe: Probe, reader: Reader, token: Token | undefined, [symbol, currency]: [string, string], title: string) {
  const rate = await measureRate(probe.at, reader).catch((error: unknown) => {
    const { code, message, remedy } = Fault.from(error)
    throw code === 'rate_missing' ? unsupported(message, remedy) : error
  })
  const name = truncate(`${token?.symbol ?? 'Staking'} ${reader.hasShares ? 'vault' : 'contract'}`, MAX_NAME_LENGTH)
  // The rate and its time come from one block, because the limit grows from both.
  const confirmed = { rate: writeDecimal(rate), atMs: probe.at.block.timeMs }
  const { chain, margin, yearlyGrowth } = probe.query
  const entry = rateEntry.parse({ kind: 'rate', name, chain, ...reader, quote: currency, confirmed, margin, yearlyGrowth })
  const detail = `A donation can raise it by ${entry.margin}\u00a0%, plus ${entry.yearlyGrowth}\u00a0% for each year from now.`
  const warnings = ['A rate is not a market price. It stays up if the token loses its peg.']
  const base = probe.pair && splitPair(probe.pair).base
  const isOther = token !== undefined && base !== undefined && toCurrency(token.symbol) !== base
  if (isOther) warnings.unshift(`This is the rate of ${token.symbol}, but the pair is ${probe.pair}.`)
  const found: Omit<Found, 'assumptions'> = {
    isDoubtful: isOther && probe.listed.length > 0,
    entry,
    title,
    price: rate,
    symbols: [token?.symbol ?? 'token', symbol],
    currency,
    detail,
    warnings,
  }
  return found
}
