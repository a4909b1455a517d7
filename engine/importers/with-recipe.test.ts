import { expect, test } from 'vitest'
import { draftText } from '.'
import { catalogue } from './sentence/sentence.fixture'

function draft(text: string, recipe?: boolean) {
  const { graph, warnings } = draftText(text, { catalogue, answers: {}, recipe })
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
  expect(hourly).toMatchObject({ interval: { everyMs: 3_600_000 }, warnings: [expect.stringContaining('keeps what you have given')] })
  expect(hourly).not.toHaveProperty('deviation')
  expect(draft('write ETH/USD to a feed when it moves 2 %', true)).toMatchObject({ deviation: { percent: '2', heartbeatMs: 3_600_000 } })
})

test.each(['write the temperature in Oslo to a feed', 'send ETH/USD to Slack every hour'])('the option does not change “%s”', (text) => {
  expect(draft(text, true)).toEqual({ ...draft(text), warnings: undefined })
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
