import { describe, expect, it } from 'vitest'
import { modelMessages } from './model'
import { ADDRESS, draft, graphOf, writes } from './sentence.fixture'

const settings = (text: string, answers = {}) => Object.assign({}, ...graphOf(text, answers).nodes.map(({ config }) => config))
const holding = (part: string) => expect.stringContaining(part)

describe('a sentence that says enough', () => {
  it.each<[string, object]>([
    [
      'ETH/USD from three exchanges every hour, write when it moves 0.5 %',
      { sources: ['coinbase', 'kraken', 'bitstamp'], everyMs: 3_600_000, percent: '0.5' },
    ],
    ['warn my Discord when it freezes in Oslo', { upper: '0', falling: true, channel: 'discord' }],
    ['Schick mir eine Mail, wenn Bitcoin unter 60.000 € fällt', { pair: 'BTC/EUR', upper: '60000', falling: true, channel: 'email' }],
    ['préviens-moi par mail si le bitcoin passe sous 55 000,5 euros', { upper: '55000.5', falling: true }],
    ['precio de bitcoin todos los días a las 9 de la noche', { expression: '0 21 * * *' }],
    ['avvisami su discord se la temperatura a Roma scende sotto 5 gradi', { upper: '5', falling: true }],
    ['schrijf de solanakoers elk kwartier', { pair: 'SOL/USD', everyMs: 900_000 }],
    ['avise-me no Telegram quando o bitcoin passar de R$ 500 mil', { pair: 'BTC/BRL', upper: '500000' }],
    ['slack when eth is below two thousand five hundred dollars', { upper: '2500', falling: true }],
    ['bitcion over 1.2m every 5m, telegarm', { upper: '1200000', everyMs: 300_000, channel: 'telegram' }],
    ['BTC/USD, write on 50 bps deviation or at least twice a day', { percent: '0.5', heartbeatMs: 43_200_000 }],
    ['ETHUSDT mon-fri 9:30 New York time', { pair: 'ETH/USDT', expression: '30 9 * * 1-5', timeZone: 'America/New_York' }],
    ['DOT every 15 min on weekends', { expression: '*/15 * * * 6,0' }],
    ['1h twap of btc every 1h30', { windowMs: 3_600_000, everyMs: 5_400_000 }],
    ['btc every other day', { everyMs: 172_800_000 }],
    ['slack if eth leaves the 3000-4000 range', { cases: [{ when: 'value > 4000' }, { when: 'value < 3000' }] }],
    ['btc every second day', { everyMs: 172_800_000 }],
    ['btc every hour and a half', { everyMs: 5_400_000 }],
    ['btc daily at quarter past 8', { expression: '15 8 * * *' }],
    ['Bitcoin jeden Tag um halb acht', { expression: '30 7 * * *' }],
    ['bitcoin cada lunes a las 9 y media', { expression: '30 9 * * 1' }],
    ['btc at 8 in the morning and 8 in the evening', { expression: '0 8,20 * * *' }],
    ['slack if 3000 > eth', { upper: '3000', falling: true }],
    ['slack alert on uniswap above 10', { pair: 'UNI/USD' }],
    ['slack if it is colder than 5 in Graz', { path: '$.current.temperature_2m', upper: '5', falling: true }],
    ['btc in lira hourly', { pair: 'BTC/TRY' }],
    ['eth/try hourly', { pair: 'ETH/TRY' }],
    ['slack if eth has fallen 5%', { direction: 'down' }],
    ['btc Freitagabend um 8 Uhr deutscher Zeit', { expression: '0 20 * * 5', timeZone: 'Europe/Berlin' }],
    ['cotação do bitcoin de 20 em 20 minutos', { everyMs: 1_200_000 }],
    ['execute poke() nightly at 2am', { signature: 'poke()', expression: '0 2 * * *' }],
    ['snow alert for Oslo on slack', { path: holding('snow'), channel: 'slack' }],
    ['USD/BTC hourly', { inverse: true }],
    [
      'write the wind in Boston in mph hourly',
      { url: holding('latitude=42.36&longitude=-71.06&current=wind_speed_10m&wind_speed_unit=mph') },
    ],
    ['write data.rows.0.n from https://api.example.com/x daily', { url: 'https://api.example.com/x', path: '$.data.rows[0].n' }],
    [
      `slack when the balance of ${ADDRESS} on sepolia is below 0.5 ETH`,
      { account: ADDRESS, chain: 'eip155:11155111', when: 'below', line: '0.5' },
    ],
    ['call set(uint256) with ETH/USD hourly, 18 decimals', { signature: 'set(uint256 value)', decimalsOf: { value: 18 } }],
  ])('%s', (text, expected) => {
    expect(settings(text)).toMatchObject(expected)
    expect(draft(text).notConverted).toEqual([])
  })

  it('keeps the chain and the contract as the target', () => {
    expect(graphOf(`call poke() on ${ADDRESS} on Base daily`).meta.targets).toEqual({
      'contract-write': [{ chain: 'eip155:8453', contract: ADDRESS }],
    })
  })
})

describe('a sentence that leaves doubt', () => {
  it.each([
    ['', 'what'],
    ['slack if eth is 100 dollars cheaper', 'threshold'],
    ['btc in taka to slack daily', 'pair'],
    ['btc in taiwan dollars to slack daily', 'pair'],
    ['slack me when they execute poke()', 'what'],
    ['dry run poke() daily', 'what'],
    ['pubilsh btc hourly', 'destination'],
    ['eth sender on chain daily', 'destination'],
    ['ETH price from Uniswap every minute', 'source'],
    ['slack if eth is 100 dollars higher', 'threshold'],
    ['slack if eth is 5% above its average', 'threshold'],
    ['slack if eth is near 3000', 'threshold'],
    ['buy eth when it drops below 2000', 'what'],
    ['slack if eth is never above 3000', 'what'],
    ['slack if it is going to freeze in Oslo', 'what'],
    ['buy 1 ETH on Uniswap when the price is below 2000', 'what'],
    ['slack if it rains in Oslo tomorrow', 'what'],
    ['slack if eth is above 3000 and falling', 'what'],
    ['slack if btc is below 5 million pesos', 'pair'],
    ['slack if ETH volume is above 5m', 'source'],
    ['discord if BTC above 100k and ETH below 2000', 'pair'],
    ['eth below 2.500 slack', 'number'],
    ['slack if eth is above 3000 for 10 minutes', 'number'],
    ['slack if eth is above 3000 or moves 5%', 'number'],
    ['slack if eth drops 100', 'threshold'],
    ['slack if eth is down $100', 'threshold'],
    ['slack if eth moves less than 1%', 'threshold'],
    ['slack if eth is above 3000 and below 4000', 'threshold'],
    ['slack when it freezes in Smallville', 'place'],
    ['whatsapp me if btc > 90k', 'channel'],
    ['ETH from 40 exchanges hourly', 'source'],
    ['write ETH/USD hourly and tell slack if it is below 2000', 'destination'],
  ])('“%s” asks about %s', (text, about) => {
    expect(draft(text)).toMatchObject({ graph: null, questions: [{ about }] })
  })

  it.each([
    'ETH price',
    'btc 7d',
    'read the ETH/USD oracle',
    'eth price from the oracle',
    'eth feed is down 5%',
    'when btc is published above 5',
    'post btc to the group daily',
    'btc to my server hourly',
    'eth price 24h',
    'eth on chain, at least 3 of 5 exchanges, write hourly',
    'check btc every hour',
    'give me the eth price every hour',
    'update me on the btc price daily',
    'schreib mir stündlich den Bitcoinkurs',
    'write the btc price to discord hourly',
    'write the btc price to a spreadsheet hourly',
    'do not write ETH/USD hourly',
    'alert me when the ETH oracle is below 2000',
    'btc above 100k every minute',
    'holler with the btc price every hour',
  ])('“%s” writes to no chain', (text) => {
    expect(writes(draft(text, { channel: 'slack' }))).toBe(false)
  })

  it('gives each subject its own condition, and notes what is left out', () => {
    const text = 'discord if BTC above 100k and ETH below 2000'
    const answers = { subject: 'ETH', [draft(text, { subject: 'ETH' }).questions[0]?.id ?? '']: 'leave' }
    expect(settings(text, answers)).toMatchObject({ pair: 'ETH/USD', upper: '2000', falling: true })
    expect(graphOf(text, answers).meta.notes?.[0]?.text).toContain('BTC above 100k')
  })

  it.each([
    ['slack if sol is over 300 or under 100', 'repeat'],
    ['slack if it is over 100 degrees in Phoenix', 'unit'],
    ['slack if wrapped sol is over 300', 'words'],
  ])('“%s” stands, with a question beside it', (text, id) => {
    expect(draft(text)).toMatchObject({ graph: { format: 'phat.graph/4' }, questions: [{ id }] })
  })

  it('takes typed answers', () => {
    expect(settings('tell me', { what: 'solana in euros', threshold: 'under 1.5k', channel: 'slack' })).toMatchObject({
      pair: 'SOL/EUR',
      upper: '1500',
      falling: true,
    })
    expect(settings('slack if btc moves a lot', { threshold: '2,5' })).toMatchObject({ percent: '2.5' })
  })

  it('offers the currencies that share a name', () => {
    const text = 'slack if btc is below 5 million pesos'
    expect(draft(text).questions[0]?.choices).toContainEqual({ label: 'BTC/ARS', value: 'BTC/ARS' })
    expect(settings(text, { pair: 'BTC/ARS' })).toMatchObject({ pair: 'BTC/ARS', upper: '5000000', falling: true })
  })

  it('does not take an everyday word for a currency', () => {
    expect(settings('try sending btc to slack daily')).toMatchObject({ pair: 'BTC/USD' })
  })

  it('says why an answer does not do, and keeps the graph', () => {
    const { graph, questions } = draft('ETH hourly', { every: 'soon' })
    expect(graph).toEqual(graphOf('ETH hourly'))
    expect(questions).toMatchObject([{ id: 'every', problem: holding('“soon”') }])
  })

  it('refuses a text that is no sentence', () => {
    expect(() => draft('eth '.repeat(300))).toThrow('1200 characters')
  })
})

describe('keys', () => {
  it.each([
    'MY_API_KEY=hunter2',
    '"key":"hunter2"',
    'mot de passe hunter2',
    'smtp://me:hunter2@example.com',
    'https://example.com/x?pass=hunter2',
    'https://example.com/x#token=hunter2',
  ])('a short one in %s reaches neither draft nor model', (part) => {
    const text = `btc daily to slack ${part}`
    expect(JSON.stringify([draft(text), modelMessages(text)])).not.toContain('hunter')
  })

  const key = 'a1B2c3D4e5F6g7H8i9J0k1L2'
  it.each([
    [`btc daily to https://discord.com/api/webhooks/123/${key}`, {}, 'DISCORD_HOOK'],
    [`btc daily to hooks.slack.com/services/T0/B0/${key}`, {}, 'SLACK_HOOK'],
    [`btc daily, telegram bot 1234567:${key} chat -1001234567890`, {}, 'TELEGRAM_TOKEN'],
    [`write $.a from https://example.com/x?apikey=${key} daily`, {}, 'API_KEY'],
    ['btc daily to my webhook', { 'hook-webhook': `https://example.com/in/${key}` }, 'API_KEY'],
  ])('%s', (text, answers, secret) => {
    const drafted = draft(text, answers)
    expect(drafted).toMatchObject({ questions: [], removed: [{ secret }] })
    expect(JSON.stringify(drafted)).not.toContain(key)
  })
})
