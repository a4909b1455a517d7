import { describe, expect, it } from 'vitest'
import { judgeTrialReply, modelMessages, readModelReply, wantsModel } from '.'
import { keepSupported } from './model'
import { readSlots, tokenizeSentence } from './read'
import { ADDRESS, draft } from './sentence.fixture'

const POLISH = 'powiadom gdy eter spadnie poniżej 2000, slack'

describe('a model', () => {
  it('is asked only about what the rules do not understand', () => {
    expect([POLISH, 'ETH hourly', 'price feed'].map(wantsModel)).toEqual([true, false, false])
  })

  it('sees neither keys nor addresses', () => {
    const text = `foo https://example.com/a?key=1 bob@example.com ${ADDRESS} password: hunter2 0x${'ab12'.repeat(16)}`
    expect(modelMessages(text)[1]?.content).toBe('foo [url] [mailbox] [address] password: {secret:KEY} {secret:KEY_2}')
  })

  it('is read for slots and nothing else', () => {
    expect(readModelReply('Sure!\n```json\n{"pair":"ETH/USD","every":null,"destination":"feed"}\n```')).toEqual({ pair: 'ETH/USD' })
    expect(readModelReply('I cannot.')).toBeUndefined()
  })

  it('fills open slots, shown as its own, and overrides nothing', () => {
    const { graph, chips } = draft(POLISH, {}, { pair: 'ETH/USD', threshold: 'below 2000', channel: 'discord' })
    expect(chips.filter(({ by }) => by === 'model').map(({ label }) => label)).toEqual(['a price', 'ETH/USD', 'below 2000'])
    expect(graph?.nodes.at(-1)?.config.channel).toBe('slack')
  })

  it('invents no number', () => {
    expect(draft(POLISH, {}, { pair: 'ETH/USD', threshold: 'below 1900' })).toMatchObject({ graph: null, questions: [{ id: 'threshold' }] })
  })

  it.each([
    ['Tell me on Slack when my flight is delayed more than 120 minutes', { measure: 'wind', place: 'San Francisco', every: '120 min' }],
    ['Notify me when my validator misses 3 attestations', { pair: 'ETH/USD', measure: 'temperature', place: 'New York', every: '3 h' }],
    ['Notify me when my validator misses 3 attestations', { threshold: 'falls 3%', channel: 'discord' }],
    ['Powiadom mnie, gdy cena ETH spadnie poniżej 1800 USD', { every: '1 day', channel: 'discord' }],
    ['My vault needs a fresh ETH price', { place: 'New York', every: '5 min', channel: 'discord' }],
    [POLISH, { pair: 'BTC/USD' }],
    [POLISH, { pair: 'ETH/EUR' }],
    ['powiadom gdy eter spadnie 2000 euro', { pair: 'ETH/USD' }],
    ['alert me when ETH drops wobbling 2000', { threshold: 'above 2000' }],
    ['powiadom gdy adaptacja spadnie', { pair: 'ADA/USD' }],
  ])('changes nothing in “%s” with %o', (text, filled) => {
    expect(draft(text, {}, filled)).toEqual(draft(text))
  })

  it.each([
    ['cena eteru', { pair: 'ETH/USD' }],
    ['powiadom na Slacku gdy w Berlinie spadnie do 5 °C', { place: 'Berlin', channel: 'slack' }],
  ])('is supported by the inflected words of “%s”', (text, filled) => {
    expect(keepSupported(filled, readSlots(tokenizeSentence(text)))).toEqual(filled)
  })

  it('causes no write', () => {
    for (const text of ['eter price hourly', 'write eter on chain hourly'])
      expect(draft(text, {}, { pair: 'ETH/USD' })).toMatchObject({ graph: null, questions: [{ id: 'destination' }] })
  })
})

it.each([
  ['ETH drops 5%', { threshold: 'falls 5%' }, true],
  ['ETH drops 5%', { threshold: 'rises 5%' }, false],
  ['ETH drops 5%', { threshold: 'falls by 5' }, false],
  ['ETH rises wobbling 2000', { threshold: 'below 2000' }, false],
  ['alert me when ETH wobbles co 10 min', { every: '10 min' }, true],
  ['alert me when ETH wobbles co 10 min', { every: '10 h' }, false],
])('whether “%s” supports %j', (text, filled, isSupported) => {
  expect(keepSupported(filled, readSlots(tokenizeSentence(text)))).toEqual(isSupported ? filled : {})
})

it.each([
  [{}, undefined],
  [{ pair: 'ETH/USD' }, 'missed the pair'],
  [{ threshold: 'above 12000' }, 'missed the threshold'],
  [{ threshold: 'above 120000 or below 1' }, 'missed the threshold'],
  [{ channel: 'slack' }, 'invented “channel: slack”'],
])('a model’s trial reply with %j has the fault %s', (change, fault) => {
  const reply = JSON.stringify({ pair: 'BTC/USD', threshold: 'above 120000', ...change })
  expect(judgeTrialReply(reply)).toEqual(fault && expect.stringContaining(fault))
})
