import { describe, expect, it } from 'vitest'
import { compile } from '../../workflow/compile/compile'
import type { Answers } from '../draft'
import { ADDRESS, catalogue, draft, graphOf } from './sentence.fixture'

const CONTRACT = '0x5FbDB2315678afecb367f032d93F642f64180aa3'

describe('a wording', () => {
  it.each([
    ['slack when ETH is not between 2900 and 3100', 'slack when ETH is outside 2900-3100'],
    ['Slack, wenn ETH nicht mehr zwischen 2900 und 3100 liegt', 'slack when ETH is outside 2900-3100'],
    ['slack when DOT is larger than 9', 'slack when DOT is above 9'],
    ['slack when the wind in Hamburg is over 60 km per hour', 'slack when the wind in Hamburg is over 60 km/h'],
    ['avísame en Slack si SOL sube un 4 % en menos de 10 minutos', 'slack if SOL rises 4% in 10 min'],
    ['slack when ETH is back above 3000 again', 'slack when ETH is above 3000'],
    ['average SOL price from 3 exchanges every hour, write it on chain', 'write SOL from 3 exchanges hourly'],
    ['publishing the SOL price on-chain hourly', 'write SOL hourly'],
    ['write BTC/USD when it moves 1 %, and after 6 hours with no change', 'write BTC when it moves 1%, heartbeat 6h'],
    ['write BTC/USD when it moves 1 % or after a day', 'write BTC when it moves 1%, heartbeat 24h'],
    ["slack if there is snow in at least one of Oslo's districts", 'slack if it snows in Oslo'],
    ['Slack, wenn ETH um 200 Dollar fällt', 'slack when ETH falls by 200'],
    ['tell the on-call team on slack when example.org stops returning 200', 'slack when https://example.org stops answering'],
    ['slack if eth drops $100', 'slack when ETH falls by 100'],
    ['slack when my site example.org cannot be reached', 'slack when https://example.org stops answering'],
    ['slack when https://example.org returns a 503 error', 'slack when https://example.org stops answering'],
    ['drop a note in Slack when AVAX is above 60', 'slack when AVAX is above 60'],
    ['text me on Telegram when AVAX is above 60', 'telegram when AVAX is above 60'],
    ['Morning! Slack when AVAX is above 60', 'slack when AVAX is above 60'],
    ['slack when AVAX is cheap, under 20', 'slack when AVAX is below 20'],
    ['slack if eth is not above 3000', 'slack if eth is at most 3000'],
    ['slack when ETH is no longer below 3000', 'slack when ETH is at least 3000'],
    ["don't alert me unless BTC is under 40000, use Slack", 'slack when BTC is below 40000'],
    ['slack when https://example.org comes back online', 'slack when https://example.org recovers'],
    ['slack when https://example.org is down', 'slack when https://example.org stops answering'],
  ])('“%s” means “%s”', (text, plain) => {
    expect(graphOf(text).nodes).toEqual(graphOf(plain).nodes)
  })

  it.each([
    'slack when ETH is above 3000 and again every hour',
    'slack if it rains in more than 2 districts of Oslo',
    'slack after 6 hours with no change in BTC',
    'slack when ETH falls by less than 200',
    'slack when https://example.org is not down',
    "slack if ETH hasn't dropped below 2000",
    'mute slack when ETH is below 2000',
    'slack if ETH does not go above 3000',
    'slack when ETH is above 4000, not above 3000',
    'slack unless ETH is above 3000',
    "don't write, slack me unless ETH is above 3000",
    'call tend() unless paused() is false',
    'call tend() unless pending() is above 5',
    'mirror a Chainlink feed',
    'slack when ETH falls by 200 to 2800',
  ])('“%s” is not guessed', (text) => {
    expect(draft(text).graph).toBeNull()
  })

  it.each([
    ['slack when the temperature in Dallas is below 32', ['unit']],
    ['slack when the wind in Chicago is over 40', ['unit']],
    ['slack when the wind in London is over 40', ['unit']],
    ['slack when it is below 32 °F in Dallas', []],
    ['slack when it freezes in Dallas', []],
    ['slack when the temperature in Toronto is below 5', []],
    ['slack when ETH falls by 5', ['threshold']],
    ['slack when ETH falls by $5', []],
    ['slack when SOL changes by 50 cents', []],
    ['slack when the price of chainlink is above 20', []],
  ])('“%s” gives a graph and asks about %j', (text, ids) => {
    expect(draft(text)).toMatchObject({ graph: { format: 'phat.graph/4' }, questions: ids.map((id) => ({ id })) })
  })
})

it.each([
  ['is down', ['turnedOn']],
  ['is down again', ['turnedOn']],
  ['is not back up', ['turnedOn']],
  ['is back up', ['turnedOff']],
  ['goes down or recovers', ['turnedOn', 'turnedOff']],
])('alerts when a site %s', (event, ports) => {
  const { wires } = graphOf(`slack when https://example.org ${event}`)
  expect(wires.map(({ from }) => from.port).filter((port) => port.startsWith('turned'))).toEqual(ports)
})

describe('an unknown word', () => {
  it.each([
    ['honestly, slack me if ETH is below 2000, buddy', '“honestly”, “buddy”'],
    ['ping the lads on slack if ETH is below 2000 so I can buy the dip', '“lads”, “so I can buy the dip”'],
    ['write ETH hourly for my vault', '“vault”'],
  ])('is shown as ignored in “%s”', (text, ignored) => {
    const { graph, questions, chips } = draft(text)
    expect([graph?.format, questions, chips.at(-1)?.label]).toEqual(['phat.graph/4', [], `ignore ${ignored}`])
  })

  it.each([
    'slack if ETH is below 2000 taka',
    'slack if ETH is persistently below 2000',
    'slack if ETH is below 2000 on Hyperliquid',
    'suppress slack alerts when ETH is below 2000',
    'slack me fortnightly if ETH is below 2000',
  ])('is asked about where it could change the meaning: “%s”', (text) => {
    expect(draft(text)).toMatchObject({ graph: { format: 'phat.graph/4' }, questions: [{ id: 'words' }] })
  })
})

describe('a sentence about a contract', () => {
  it.each<[string, Answers, Record<string, object>]>([
    [
      `slack when the USDC balance of ${ADDRESS} is below 500`,
      { chain: 'Base', token: CONTRACT, tokenDecimals: '6' },
      { 'chain-threshold': { mode: 'call', contract: CONTRACT, args: { owner: ADDRESS }, decimals: 6, unit: 'USDC' }, notify: {} },
    ],
    [
      "mirror Chainlink's BTC/USD feed to my chain every 2 hours",
      { feed: CONTRACT, feedChain: 'Ethereum' },
      { 'feed-read': { chain: 'eip155:1', contract: CONTRACT, pair: 'BTC/USD' }, 'feed-write': {} },
    ],
    [
      'slack when the Chainlink EUR/USD feed on Arbitrum is below 1',
      { feed: CONTRACT },
      { 'feed-read': { chain: 'eip155:42161', pair: 'EUR/USD' }, notify: {} },
    ],
    [
      `slack when ${ADDRESS} receives at least 5000 USDC`,
      { chain: 'Base', token: CONTRACT, tokenDecimals: '6' },
      { 'chain-event': { chain: 'eip155:8453', contract: CONTRACT, decimals: 6, where: { to: ADDRESS, value: '>= 5000' } } },
    ],
    [
      `slack when ${ADDRESS} gets more than 5 WETH`,
      { chain: 'Base', token: CONTRACT, tokenDecimals: '18' },
      { 'chain-event': { where: { to: ADDRESS, value: '> 5' } } },
    ],
    [
      'whale alert for ETH on slack',
      { chain: 'Base', wrapped: 'WETH', token: CONTRACT, tokenDecimals: '18', threshold: '500' },
      { 'chain-event': { where: { value: '> 500' } } },
    ],
    [
      `post incoming USDC payments over 10,000 for our treasury ${ADDRESS} on Base to slack`,
      { token: CONTRACT, tokenDecimals: '6' },
      { 'chain-event': { where: { to: ADDRESS, value: '> 10000' } }, notify: {} },
    ],
    [
      'check isDue() on Base and if it is not true call tend()',
      { contract: CONTRACT },
      {
        'evm-read': { function: 'isDue() returns (bool)' },
        condition: { operator: 'is_false' },
        'contract-write': { signature: 'tend()' },
      },
    ],
    [
      `copy Chainlink aggregator ${CONTRACT} from Ethereum to Base hourly`,
      { pair: 'BTC/USD' },
      { 'feed-read': { chain: 'eip155:1', contract: CONTRACT, pair: 'BTC/USD' } },
    ],
    [
      'whale alert on slack when someone moves more than 500 WETH',
      { chain: 'Base', token: CONTRACT, tokenDecimals: '18' },
      { 'chain-event': { where: { value: '> 500' } } },
    ],
    ["mirror Chainlink's gold feed hourly", { feed: CONTRACT, feedChain: 'Ethereum' }, { 'feed-read': { pair: 'XAU/USD' } }],
    [
      'call harvest() when needed',
      { check: 'canHarvest', contract: CONTRACT },
      { 'evm-read': { contract: CONTRACT, function: 'canHarvest() returns (bool)' }, 'contract-write': { signature: 'harvest()' } },
    ],
    ['run my contract function every hour', { signature: 'tend()', contract: CONTRACT }, { 'contract-write': { signature: 'tend()' } }],
  ])('“%s” asks for what it lacks', (text, answers, configs) => {
    const given = Object.entries(answers)
    for (const [at, [id]] of given.entries())
      expect(draft(text, Object.fromEntries(given.slice(0, at)))).toMatchObject({ graph: null, questions: [{ id }] })
    const graph = graphOf(text, answers)
    expect(Object.fromEntries(graph.nodes.map(({ brick, config }) => [brick, config]))).toMatchObject(configs)
    expect(compile(graph, catalogue).diagnostics).toEqual([])
  })
})
