import { expect, test } from 'vitest'
import { draftText } from '.'
import { catalogue } from './sentence/sentence.fixture'

function draft(text: string, recipe?: boolean, answers = {}) {
  const { graph, warnings } = draftText(text, { catalogue, answers, recipe })
  return { warnings, ...Object.fromEntries(graph?.nodes.map(({ brick, config }) => [brick, config]) ?? []) }
}

test('a sentence that leaves the schedule open gets the recipe with the option, and a warning without it', () => {
  const text = 'write ETH/USD to a feed'
  expect(draft(text, true)).toMatchObject({
    interval: { everyMs: 60_000 },
    median: { maxDispersion: '10' },
    deviation: { percent: '0.5', heartbeatMs: 3_600_000 },
    warnings: undefined,
  })
  expect(draft(text)).toMatchObject({ interval: { everyMs: 3_600_000 }, warnings: [expect.stringMatching(/old price.*--recipe/)] })
  expect(draft(text)).not.toHaveProperty('deviation')
})

test('a stated schedule or threshold stays', () => {
  const hourly = draft('write ETH/USD to a feed every hour', true)
  expect(hourly).toMatchObject({
    interval: { everyMs: 3_600_000 },
    warnings: [expect.stringContaining('state that interval and that move')],
  })
  expect(hourly).not.toHaveProperty('deviation')
  expect(draft('write ETH/USD to a feed when it moves 2 %', true)).toMatchObject({ deviation: { percent: '2', heartbeatMs: 3_600_000 } })
})

test.each(['write the temperature in Oslo to a feed', 'send ETH/USD to Slack every hour'])('the option does not change “%s”', (text) => {
  expect(draft(text, true)).toEqual({ ...draft(text), warnings: undefined })
})

const CALL = `Call setPrice(uint256) on 0x${'12'.repeat(20)} on Base with ETH/USD`

test.each(['Send ETH/USD to Slack', 'Write ETH/USD to a feed on Base and notify me on Slack', CALL, `${CALL} and notify me on Slack`])(
  '“%s” acts at every run, and so stays hourly with the option',
  (text) => {
    const drafted = draft(text, true, { threshold: 'always' })
    expect(drafted).toMatchObject({ interval: { everyMs: 3_600_000 } })
    expect(drafted).not.toHaveProperty('deviation')
  },
)

test('a feed with a message is told to state a move, with which it gets the recipe', () => {
  const text = 'Write ETH/USD to a feed on Base and notify me on Slack'
  const warnings = [expect.stringMatching(/runs every 1.h.*state that interval and that move/)]
  for (const recipe of [true, false]) expect(draft(text, recipe)).toMatchObject({ interval: { everyMs: 3_600_000 }, warnings })
  expect(draft(`${text} every minute when it moves 0.5 %`, true, { scope: 'both' })).toMatchObject({
    interval: { everyMs: 60_000 },
    deviation: { percent: '0.5', heartbeatMs: 3_600_000 },
    warnings: undefined,
  })
})

test.each([
  ['when it moves 2 %', { scope: 'both' }, 60_000],
  ['when it moves 2 %', { scope: 'message' }, 300_000],
  ['when it is above 3000', { scope: 'both', repeat: 'always' }, 300_000],
])('a price at a URL, written and reported %s with %j, runs every %i ms', (condition, answers, everyMs) => {
  const url = 'https://api.example.com/ticker'
  const known = { responses: new Map([[url, { body: '{"price":"3000.5"}' }]]), confirmed: new Map(), nowMs: 0 }
  const text = `Write $.price from ${url} to a feed and notify me on Slack ${condition}`
  const { graph } = draftText(text, { catalogue, answers, known, recipe: true })
  expect(graph?.nodes.find(({ brick }) => brick === 'interval')?.config).toEqual({ everyMs })
})

test('an imported price gets the recipe’s tolerance only with the option', () => {
  const jobs = ['binanceTask', 'krakenTask'].map((_, at) => ({
    tasks: [
      { httpTask: { url: at ? 'https://www.bitstamp.net/api/v2/ticker/ethusd' : 'https://api.kraken.com/0/public/Ticker?pair=ETHUSD' } },
      { jsonParseTask: { path: at ? '$.last' : '$.result.XETHZUSD.c[0]' } },
    ],
  }))
  const text = JSON.stringify({ jobs, minUpdateDelaySeconds: 30, varianceThreshold: 1 })
  expect(draft(text, true)).toEqual({ ...draft(text), median: { maxDispersion: '10' } })
  expect(draft(text)).toHaveProperty('median', {})
})

test.each([
  ['from 6 exchanges', undefined],
  ['from 3 exchanges', 2],
])('a price %s has the typed minimum %s', (from, minSources) => {
  const { graph } = draftText(`write ETH/USD ${from} to a feed`, { catalogue, answers: {} })
  expect(graph?.nodes.find(({ brick }) => brick === 'price-oracle')?.config.minSources).toBe(minSources)
})
