import { anAddress, chainTopic } from '../ask/chain'
import { settleSourceContract } from '../ask/contract'
import type { Reading } from '../read/reading'
import { is, type Token } from '../tokens/token'
import { CHAINS } from '../words/names'
import { sayCondition, settleCondition } from './condition'
import type { Branch, Drafting } from './drafting'
import { decimalsTopic } from './write'

const LOCAL_ACCOUNT = '0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266'
const UNNAMED = 'tokens'

/** An account’s balance in its chain’s coin or in a token. The trigger is schedule, source and condition in one. */
export function drawBalance(drafting: Drafting): { name: string; unit: string; branch: Branch } {
  const { interview, reading, sketch } = drafting
  const short = (address: string) => `${address.slice(0, 6)}…${address.slice(-4)}`
  const account = interview.settle({
    ...anAddress,
    id: 'account',
    text: 'The balance of which address?',
    offers: [LOCAL_ACCOUNT],
    say: (address) => (address === LOCAL_ACCOUNT ? 'the local chain’s first account' : `of ${short(address)}`),
  })
  const symbol = symbolIn(reading)
  const homes = CHAINS.filter(({ coin }) => coin === symbol).map(({ id }) => id)
  // The local chain is assumed only for its own coin.
  const chain = interview.settle(
    {
      ...chainTopic,
      ...(symbol && { text: `On which chain should the balance in ${symbol} be read?` }),
      offers: [...homes.slice(0, 1), ...chainTopic.offers],
    },
    symbol === undefined || symbol === CHAINS[0].coin ? CHAINS[0].id : undefined,
  )
  const coin = CHAINS.find(({ id }) => id === chain)?.coin
  const unit = symbol ?? coin ?? ''
  const isToken = symbol !== undefined && symbol !== (coin ?? CHAINS[0].coin)
  const source = isToken ? settleToken(drafting, symbol, account) : { account }
  reading.claim(
    'account',
    reading.free('coin', 'unknown').filter((token) => symbolOf(token) === unit),
  )
  const condition = settleCondition(
    drafting,
    { offers: ['below 0.1', 'below 1', 'above 10'], unit },
    {
      rule: 'A balance takes one line, such as below 0.5.',
      holds: ({ above, below }) => (above === undefined ? Number(below) > 0 : below === undefined && Number(above) >= 0),
    },
  )
  const { above, below = '0' } = condition
  const trigger = sketch.add('chain-threshold', { chain, ...source, unit, when: above ? 'above' : 'below', line: above ?? below })
  return {
    name: `The ${isToken && symbol !== UNNAMED ? `${symbol} ` : ''}balance of ${short(account)}`,
    unit,
    branch: { value: trigger.port('value'), news: `is ${sayCondition(condition)}` },
  }
}

const symbolOf = ({ value }: Token) => (value === 'MATIC' ? 'POL' : value.toUpperCase())

/** The coin or token that the sentence names, including a ticker that the lexicon lacks. */
function symbolIn(reading: Reading): string | undefined {
  const isTicker = (token: Token) =>
    /^[a-z]{0,3}[A-Z]{2,8}$/.test(token.text) && (reading.beside(token, 1, 'balance') || reading.beside(token, -1, 'number', 'balance'))
  const named = reading.free('coin', 'unknown').find((token) => is(token, 'coin') || isTicker(token))
  if (named) return symbolOf(named)
  return reading.all('balance').some(({ value }) => value === 'token') ? UNNAMED : undefined
}

/** The settings that read a token’s `balanceOf`. Address and decimals differ between chains, so both are asked for. */
function settleToken(drafting: Drafting, symbol: string, owner: string) {
  const name = symbol === UNNAMED ? 'the token' : `the ${symbol} token`
  const contract = settleSourceContract(drafting, 'token', name)
  const decimals = drafting.interview.settle({
    ...decimalsTopic,
    id: 'tokenDecimals',
    about: 'decimals',
    text: `How many decimals does ${name} have? Most tokens have 18; USDC and USDT have 6 on most chains.`,
  })
  return { mode: 'call', contract, function: 'balanceOf(address owner) returns (uint256)', args: { owner }, decimals }
}
