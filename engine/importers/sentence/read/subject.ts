import { mayBeOneNumber } from '../tokens/aggregates'
import { isFinalState, saysOnlyOnce, textOfState } from '../tokens/states'
import { is, type Token } from '../tokens/token'
import { STABLE_COINS } from '../words/names'
import type { Reading } from './reading'
import { readSources } from './sources'

/** The currency that directly follows another as its quote: ETH/BTC, “ether in euros”, ETHUSDT. */
function quoteAfter(reading: Reading, base: Token): Token | undefined {
  const links = reading.run(base, 1, 'slash', 'dash', 'in', 'to', 'price')
  const next = reading.beside(links.at(-1) ?? base, 1, 'coin', 'fiat')
  if (!next || next.value === base.value) return undefined
  const isLinked = links.some((link) => !is(link, 'price') || STABLE_COINS.includes(next.value))
  return isLinked || is(next, 'fiat') || next.from === base.to || (STABLE_COINS.includes(next.value) && next.from === base.to + 1)
    ? next
    : undefined
}

const measureOf = ({ value }: Token) => (value === 'frost' ? 'temperature' : value)

/** Returns the first mention of each subject. A workflow watches only one. */
export function subjectsIn(reading: Reading): Token[] {
  const quotes = reading.all('coin', 'fiat').map((base) => quoteAfter(reading, base))
  const named = reading.all('coin', 'measure').filter((token) => !quotes.includes(token))
  const isUnit = (token: Token) =>
    is(token, 'coin') &&
    token !== named[0] &&
    reading.beside(token, -1, 'number') &&
    !reading.beside(token, 1, 'above', 'below', 'move', 'reach', 'slash')
  return named.filter((token, at) => !isUnit(token) && named.findIndex((other) => measureOf(other) === measureOf(token)) === at)
}

/** Returns the words that ask for an uptime check. A site that is named without a URL or a value asks for one too. */
function outageWords(reading: Reading): Token[] {
  const hasSource = reading.slots.has('source')
  if (!hasSource && reading.has('coin', 'measure', 'balance')) return []
  const namesSite = !hasSource && !reading.has('path', 'other', 'price', 'unknown') && reading.free('number').length === 0
  return reading.has('outage') || namesSite ? reading.all('outage', 'site') : []
}

/** Reads what is watched, and its source. */
export function readSubject(reading: Reading, subject: Token | undefined): void {
  reading.fillFrom('path', 'path')
  const outage = outageWords(reading)
  if (outage.length > 0) {
    reading.fill('what', 'uptime', outage)
    return
  }
  if (reading.has('transfer')) {
    reading.fill('what', 'transfer', reading.free('transfer'))
    reading.fillFrom('sender', 'sender')
    reading.fillFrom('recipient', 'recipient')
    return
  }
  for (const demo of reading.free('demo')) reading.fill('market', 'demo', [demo])
  if (reading.slots.has('source') || reading.has('other', 'path')) {
    reading.fill('what', 'json', [])
    readSources(reading)
    readOnce(reading)
    readState(reading)
    reading.fillFrom('aggregate', 'aggregate')
    if (mayBeOneNumber(reading.slots.get('aggregate'), reading.slots.get('path'))) reading.guessed.add('aggregate')
    // Next to an address, these words only describe the number that is read from it.
    reading.claim('source', [...reading.free('other', 'site', 'fiat', 'gauge', 'degrees', 'balance'), subject])
  } else if (reading.has('provider')) {
    readPrice(reading, subject)
    readFeedLocation(reading)
  } else if (
    reading.has('balance') ||
    (reading.all('address').some((address) => !reading.beside(address, -1, 'to')) &&
      !reading.has('write', 'call', 'contract', 'signature', 'price'))
  ) {
    reading.fill('what', 'balance', reading.free('balance'))
    // With two addresses, the account is the one after “balance”; the other may be a token’s.
    const account = reading.all('address').find(({ from }) => from > (reading.all('balance')[0]?.from ?? 0))
    if (account) reading.fill('account', account.value, [account])
    reading.fillFrom('account', 'address')
  } else if (
    is(subject, 'measure') ||
    (!subject && (reading.has('weather', 'degrees', 'gauge') || (reading.free('city').length > 0 && !reading.has('price', 'fiat'))))
  )
    readWeather(reading, subject)
  else if (subject || reading.has('price', 'fiat', 'exchange', 'average')) readPrice(reading, subject)
}

/**
 * Reads “once”. It ends the workflow for good only beside a state, or as “only once” without a schedule. Beside a schedule it may mean once
 * in each period, so it is a guess unless the state is final.
 */
function readOnce(reading: Reading): void {
  const [once] = reading.free('once')
  if (!once) return
  const [state] = reading.all('state')
  const recurs = (['every', 'time', 'days', 'cron', 'heartbeat'] as const).some((slot) => reading.slots.has(slot)) || reading.has('every')
  const isSingle = saysOnlyOnce(once) && !recurs
  reading.fill('once', state || isSingle ? 'once' : 'always', [once])
  if (state ? recurs && !isFinalState(textOfState(state)) : !isSingle) reading.guessed.add('once')
}

/** Reads the state that the value waits for. Only a single source can wait, so beside several the words stay unused. */
function readState(reading: Reading): void {
  const [state] = reading.sources.length === 0 ? reading.free('state') : []
  if (state && !state.value.startsWith('=')) reading.fill('when', state.value, [state])
  reading.claim('when', [state])
}

/** Whether only a coin’s name suggests a price, among unknown words, as in “when my Aave loan is liquidated”. */
export const isPriceInDoubt = (reading: Reading): boolean =>
  reading.slots.get('what') === 'price' &&
  reading.all('unknown').some(({ isAside }) => !isAside) &&
  !reading.has('price', 'number', 'move', 'above', 'below', 'reach', 'peg', 'unit', 'often', 'day', 'slash', 'write', 'provider', 'fiat')

/** Reads the chain and address of a provider’s feed. Tokens that may name the target of a write are left unclaimed. */
function readFeedLocation(reading: Reading): void {
  const [chain, secondChain] = reading.free('chain')
  const mayBeTarget = reading.beside(chain, -1, 'on') && reading.has('write', 'call') && !secondChain && !reading.beside(chain, 1, 'to')
  if (chain && !reading.beside(chain, -1, 'to') && !mayBeTarget) reading.fill('feedChain', chain.value, [chain])
  const [address] = reading.free('address')
  if (address && !reading.beside(address, -1, 'to') && !reading.has('signature', 'contract')) reading.fill('feed', address.value, [address])
}

function readWeather(reading: Reading, subject: Token | undefined): void {
  reading.fill('what', 'weather', reading.free('weather'))
  const hasDegrees =
    reading.has('degrees') || reading.all('gauge', 'above', 'below').some(({ value }) => value.startsWith('°') || value === 'temperature')
  // Temperature is the only weather measure that can be below zero.
  const isFrost = reading.all('number').some((number) => Number(number.value) <= 0 && reading.beside(number, -1, 'below'))
  const hasSpeed = reading.all('gauge').some(({ value }) => ['km/h', 'mph', 'm/s', 'kn'].includes(value))
  const measure = subject ? measureOf(subject) : hasDegrees || isFrost ? 'temperature' : hasSpeed ? 'wind' : undefined
  if (measure)
    reading.fill(
      'measure',
      measure,
      reading.free('measure').filter((token) => measureOf(token) === measure),
    )
  if (measure === 'temperature') reading.claim('measure', reading.free('degrees'))
  reading.fillFrom('unit', 'gauge')
  const city = reading.free('city')[0] ?? reading.all('city')[0]
  if (city) reading.fill('place', city.value, [city])
  for (const north of reading.free('number')) {
    const east = reading.beside(north, 1, 'number')
    if (east && [north, east].every(({ text }) => /\.\d/.test(text))) reading.fill('place', `${north.text}, ${east.text}`, [north, east])
  }
}

/** Whether the quote currency is unclear, as with “in pesos”, “in taka” or “in Taiwan dollars”. The default must then not be assumed. */
function isQuoteInDoubt(reading: Reading, quoteToken: Token | undefined): boolean {
  const unknown = reading
    .all('unknown')
    .filter((word) => reading.beside(reading.beside(word, -1, 'in'), -1, 'coin', 'fiat', 'price', 'number', 'unit', 'often'))
  if (quoteToken)
    return quoteToken.text.toUpperCase() !== quoteToken.value && unknown.some((word) => reading.beside(word, 1, 'fiat') === quoteToken)
  return reading.has('money') || unknown.length > 0
}

function readPrice(reading: Reading, coin: Token | undefined): void {
  reading.fill('what', 'price', [])
  const isAmount = (token: Token) => reading.beside(token, -1, 'number') || /\p{Sc}/u.test(token.text)
  const base = coin ?? reading.free('fiat').find((fiat) => quoteAfter(reading, fiat) || !(isAmount(fiat) || reading.beside(fiat, -1, 'in')))
  if (base) {
    const inverse = reading.beside(reading.beside(base, -1, 'slash'), -1, 'fiat')
    const subjects = subjectsIn(reading)
    const others = reading.free('coin', 'fiat').filter((token) => token.value !== base.value && !subjects.includes(token))
    const quoteToken = quoteAfter(reading, base) ?? others.find((token) => is(token, 'fiat') || isAmount(token))
    const quote = quoteToken?.value ?? 'USD'
    const named = reading
      .free('coin', 'fiat')
      .filter(
        (token) =>
          token === base ||
          token.value === quote ||
          (token.value === base.value && !isAmount(token)) ||
          (token.text === '$' && STABLE_COINS.includes(quote)),
      )
    const one = reading.beside(base, -1, 'number')
    if (quote !== base.value && !inverse && !isQuoteInDoubt(reading, quoteToken))
      reading.fill('pair', `${base.value}/${quote}`, [...named, one?.value === '1' ? one : undefined])
    if (!quoteToken) reading.guessed.add('pair')
  }
  const markets = reading
    .free('exchange')
    .filter((market) => !reading.run(market, -1, 'exchange', 'and', 'or', 'on', 'not').some((token) => is(token, 'not')))
  const ids = [...new Set(markets.map(({ value }) => value))]
  const count = reading.free('number').find((number) => reading.beside(number, 1, 'markets'))
  if (ids.length > 0) reading.fill('sources', ids.join(', '), [...markets, Number(count?.value) === ids.length ? count : undefined])
  else if (count) reading.fill('sources', count.value, [count])
}
