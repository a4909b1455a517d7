import { describe, expect, it } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { dryCommittee } from '../../analysis/dry-run/dry-committee'
import { dryRun } from '../../analysis/dry-run/dry-run'
import { createDemoHttp } from '../../simulator/market/demo-http'
import type { Answers } from '../draft'
import { firesAt, NOW } from './firing.fixture'
import { catalogue, draft, graphOf } from './sentence.fixture'

describe('a drafted workflow', () => {
  it.each<[string, Answers, number[], number[]]>([
    ['slack if eth drops under 2500', {}, [2600, 2499, 2400, 2501, 2498, 2600, 2450], [2499, 2450]],
    ['slack if eth is under 2500', {}, [2400, 2300], [2400]],
    ['slack if eth is over 4k', {}, [3000, 4001, 4100, 3000, 4200], [4001, 4200]],
    ['slack when it freezes in Oslo', {}, [3, -0.5, 0.2, -1, 4, -2], [-0.5, -2]],
    ['slack when it is below minus five degrees in Oslo', {}, [3, -4, -6, -7], [-6]],
    ['slack when it rains in Oslo', {}, [0, 0.1, 2, 0, 0.3], [0.1, 0.3]],
    ['slack if eth is at least 40 or below 30', {}, [30, 40, 29, 39], [40, 29]],
    ['slack if eth is above 40 or at most 30', { repeat: 'once' }, [40, 30, 41], [30, 41]],
    ['slack if eth is 40 or more or 30 or less', {}, [35, 40, 30], [40, 30]],
    ['slack if eth is not between 30 and 40', {}, [30, 40, 41, 29], [41, 29]],
    ['slack if eth is above 40', { threshold: 'at least 40' }, [39, 40], [40]],
    ['slack if $.x at https://example.com/x is above 0', {}, [0, 0.00001, 0, 1], [0.00001, 1]],
    ['slack if $.x at https://example.com/x is at most 0', {}, [1, 0, 0, 1, -1], [0, -1]],
    ['slack if eth is 5% higher', {}, [100, 90, 94.5], [94.5]],
    ['slack if USDC is below 0.998', {}, [1, 0.99, 0.9999, 0.98], [0.99, 0.98]],
    ['slack if eth is above 40 or below 30', { repeat: 'always' }, [35, 41, 42, 35, 29], [41, 42, 29]],
    ['slack if eth is above 40 or below 30', { repeat: 'once' }, [35, 41, 42, 35, 29, 28], [41, 29]],
    ['slack if sol drops 10% in 1h', {}, [100, 115, 110, 103, 102], [103]],
    ['slack if sol drops 10% in 20 min', {}, [100, 97, 94, 91, 88, 85], []],
    ['slack if sol drops 10%', {}, [100, 120, 110, 108, 130], [108]],
    ['slack when eth falls by 200', {}, [3000, 2900, 2800.01, 2800, 3500, 3301, 3300], [2800, 3300]],
    ['slack if eth drops by $100 in 20 min', {}, [3000, 2960, 2920, 2880, 2780], [2780]],
    ['slack if eth gains more than 100 dollars', {}, [3000, 2500, 2599, 2601], [2601]],
    ['write btc when it moves by 500', {}, [90_000, 90_499, 90_500, 90_001, 90_000], [90_000, 90_500, 90_000]],
    ['slack when ltc goes up and reaches 90', {}, [80, 91], [91]],
    ['write eth when it moves 1%', {}, [100, 100.5, 101, 101.5, 99], [100, 101, 99]],
    ['slack if eth is over 40, at most once an hour', {}, [41, 30, 42, 30, 30, 30, 30, 43], [41, 43]],
  ])('%s %j', async (text, answers, amounts, expected) => {
    expect(await firesAt(graphOf(text, answers), amounts)).toEqual(expected)
  })

  it.each([
    'DOGE from binance and kraken hourly',
    'ETH/CHF hourly',
    'USD/BTC hourly',
    'SHIB hourly',
    'write the rain in Bergen daily',
    'write the temperature in Miami in °F hourly',
    'call set(uint256 p) with BTC hourly',
    'call poke() daily',
  ])('runs without internet: %s', async (text) => {
    const clock = { nowMs: () => NOW }
    const graph = graphOf(text, { market: 'demo' })
    const result = await dryRun({
      graph,
      catalogue,
      members: dryCommittee('test', 4),
      rosterSize: 100,
      seed: 'test',
      httpOf: () => createDemoHttp({ clock }),
      clock,
      tick: () => 0,
    })
    expect(result.report?.slots).toHaveLength(1)
  })

  it.each([true, false])('reports an outage only if requests fail: %s', async (fails) => {
    const clock = { nowMs: () => NOW }
    const refuse = () => Promise.reject(new Fault('http_unreachable', 'The connection was refused.', { remedy: 'Try later.' }))
    const result = await dryRun({
      graph: graphOf('slack when https://market.demo.invalid/coinbase/products/ETH-USD/ticker stops answering'),
      catalogue,
      members: dryCommittee('test', 4),
      rosterSize: 100,
      seed: 'test',
      httpOf: () => ({ ...createDemoHttp({ clock }), ...(fails && { request: refuse }) }),
      clock,
      tick: () => 0,
    })
    expect(JSON.stringify(result).includes('"reason":"To ')).toBe(fails)
  })
})

it.each(['update when ETH hits 4000', 'ETH feed at most 3000', 'post when BTC drops to 50000'])(
  'assumes no write for the threshold in “%s”',
  (text) => expect(draft(text)).toMatchObject({ graph: null, questions: [{ id: 'destination' }] }),
)

it.each([
  ['Slack, wenn ETH 5 % höher ist', 'rises 5\u00a0%'],
  ['avísame en Slack si ETH es 5% más alto', 'rises 5\u00a0%'],
  ['slack when ETH is more than 5% higher', 'rises more than 5\u00a0%'],
  ['slack when the temperature in Oslo drops to freezing', 'at most 0'],
  ['slack when ETH reaches a maximum of 4000', undefined],
])('reads the condition of “%s”', (text, label) => expect(draft(text).chips.find(({ id }) => id === 'threshold')?.label).toBe(label))

it('drafts the manual’s threshold alert with Hysteresis, and leaves no question open', () => {
  const { graph, questions } = draft(
    'send a message to the webhook http://127.0.0.1:4020/alerts if $.level at http://127.0.0.1:8080/tank is above 80, check every minute',
  )
  expect(graph?.nodes.map(({ brick }) => brick)).toContain('hysteresis')
  expect(questions).toEqual([])
})

it.each([
  ['send ETH/USD to slack every hour', /^The price is {{value}}$/],
  ['slack if eth is above 40', /^ETH\/USD is above 40: {{value}}$/],
  ['send the temperature in Oslo to slack every hour', /Oslo is {{value}} °C$/],
])('words the message of “%s”', (text, message) => {
  expect(draft(text).graph?.nodes.find(({ brick }) => brick === 'notify')?.config.message).toMatch(message)
})
