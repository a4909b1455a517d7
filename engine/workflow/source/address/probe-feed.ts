import { formatDuration, readDecimal, splitPair, truncate } from '../../../../bricks/kit'
import { ONE, quotientOf } from '../../../../bricks/kit/numbers/significant'
import { readFeedEntry } from '../../../../bricks/kit/onchain/feed'
import { callWords } from '../../../../bricks/kit/onchain/reading'
import { readNamedPair } from '../../../../bricks/kit/pairs/match-pair'
import { MAX_NAME_LENGTH } from '../../../../bricks/kit/sources/limits'
import { feedEntry } from '../../../../bricks/kit/sources/price-entries'
import type { AddressQuestion } from './candidate'
import { callText, type Probe, type ProbedAddress, toCurrency, unsupported } from './probe'

const RATE_NAME = /exchange[ _-]?rate|redemption|fundamental|\bNAV\b|\bratio\b/i

/** Recognises another oracle’s feed with Chainlink’s interface. @throws {Fault} those of Feed read, such as `feed_stale`. */
export async function probeFeed(probe: Probe): Promise<ProbedAddress | undefined> {
  const { at, address: contract, query, nowMs } = probe
  if (((await callWords(at, contract, 'latestRoundData()'))?.length ?? 0) < 5) return undefined
  const description = await callText(probe, contract, 'description()', 200)
  const summary = description ? `This is a feed that calls itself “${description}”.` : 'This is a feed without a description.'
  const wanted = splitPair(probe.pair ?? '')
  const named = readNamedPair(description, wanted.base, wanted.quote)
  if (named === 'not-a-price') throw unsupported(`${summary} That is not a price.`, 'Read it with the Feed read brick.')
  const [namedBase, namedQuote] = typeof named === 'string' ? [] : named.map((word) => word && toCurrency(word))
  const [base, quote] = [namedBase ?? wanted.base, namedQuote ?? query.quote]
  const questions: AddressQuestion[] = []
  if (!namedBase && !base) questions.push({ field: 'pair', text: 'Which pair should the workflow give, such as ETH/USD?', options: [] })
  if (!namedQuote)
    questions.push({
      field: 'quote',
      text: 'In which currency is the feed’s answer?',
      options: [{ value: 'USD', title: 'USD' }],
      ...(quote && { answer: quote }),
    })
  if (!base || !quote) return { summary, base: base || 'TOKEN', found: [], questions, notes: [] }

  const [invert, isRate] = [quote === wanted.base, RATE_NAME.test(description)]
  const name = truncate(`Feed ${base}/${quote}`, MAX_NAME_LENGTH)
  const { maxAgeMs, sequencer } = query
  const flags = { ...(invert && { invert }), ...(isRate && { isRate }), ...(sequencer && { sequencer }) }
  const entry = feedEntry.parse({ kind: 'feed', name, chain: query.chain, contract, pair: `${base}/${quote}`, maxAgeMs, ...flags })
  const warnings = isRate ? ['This feed publishes a rate, which stays up if the token loses its peg.'] : []
  const answer = readDecimal((await readFeedEntry(at, entry, nowMs, (note) => warnings.push(note))).amount)
  const symbols: [string, string] = invert ? [quote, base] : [base, quote]
  const advice = maxAgeMs === undefined ? ' Lower its max age to its heartbeat.' : ''
  const assumptions = [`An answer of ${name} counts for up to ${formatDuration(entry.maxAgeMs)}.${advice}`]
  const price = invert ? quotientOf(ONE, answer) : answer
  const found = { entry, title: 'Another oracle’s feed', price, symbols, currency: symbols[1], assumptions, warnings }
  const notes =
    query.quote && query.quote !== quote ? [`The quote ${query.quote} does not apply, because the feed says that it is in ${quote}.`] : []
  return { summary, base: symbols[0], quote: symbols[1], found: [found], questions, notes }
}
