import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { loadWholeCatalogue } from '../../host/start/load-catalogue'
import { newestBrick } from '../../workflow/compile/catalogue'
import { compile } from '../../workflow/compile/compile'
import { MARKET_RECIPE } from '../../workflow/source/recipe/feed-recipe'
import type { FeedOptions } from './draw-feed'
import { joinSources } from './join-sources'
import { readArguments } from './read-arguments'

const folder = mkdtempSync(path.join(tmpdir(), 'draw-feed-'))
afterAll(() => rmSync(folder, { recursive: true }))
const catalogue = await loadWholeCatalogue()
const nowMs = Date.parse('2026-11-20T14:00:00Z')
const TICKER = { symbol: 'TKNUSDT', last: '41.5', time: nowMs - 2_000 }

async function confirm(response: object, feed: Partial<FeedOptions>, ...flags: string[]) {
  const file = path.join(folder, 'response.json')
  writeFileSync(file, JSON.stringify(response))
  const { sources: urls } = readArguments(['https://api.invalid/v1', '--response', file, ...flags])
  const to = { feed: { name: undefined, settings: {}, ...feed }, isDrawn: true, recipeOption: '--recipe' }
  const { graph, notes, warnings } = await joinSources({ addresses: [], urls }, to, { network: vi.fn(), nowMs, catalogue })
  expect(graph && compile(graph, catalogue).ok).toBe(true)
  return { notes, warnings, ...Object.fromEntries(graph?.nodes.map(({ brick, config }) => [brick, config]) ?? []) }
}

test.each([TICKER, { bitcoin: { usd: 90_000.5 } }])('%j is marked as a price, and gets the recipe with the option', async (response) => {
  const { everyMs, median, deviation } = MARKET_RECIPE
  expect(await confirm(response, { recipe: true })).toMatchObject({
    interval: { everyMs },
    sources: { isPrice: true },
    median,
    deviation,
    notes: [expect.stringContaining('“Market price”')],
    warnings: [],
  })
})

test('the guide’s Interval, which is chosen before the source, has the recipe’s interval', () => {
  expect(newestBrick(catalogue, 'interval')?.config.parse({})).toMatchObject({ everyMs: MARKET_RECIPE.everyMs })
})

test.each([
  [{}, 3_600_000, /old price.*add --recipe\.$/],
  [{ everyMs: 60_000 }, 60_000, /1,440 times a day.*add --recipe\.$/],
  [{ everyMs: 7_200_000, recipe: true }, 7_200_000, /old price.*To build the feed that way, leave out --every\.$/],
])('a price with the options %j runs every %i ms without Deviation, and warns', async (feed, everyMs, warning) => {
  const drawn = await confirm(TICKER, feed)
  expect(drawn).toMatchObject({ interval: { everyMs }, sources: { isPrice: true }, warnings: [expect.stringMatching(warning)] })
  expect(drawn).not.toHaveProperty('deviation')
})

test.each([
  ['a temperature', { temperature: 12.5 }, {}, []],
  ['a rainfall', { rain: 3.2 }, {}, []],
  ['a count', { visitors: 1200 }, {}, []],
  ['a daily price', TICKER, {}, ['--publishes', 'daily']],
  ['a number that the owner says is not a price', TICKER, { isPrice: false }, []],
])('%s is written every hour, with or without the option', async (_, response, settings, flags) => {
  const drawn = await confirm(response, { settings, recipe: true }, ...flags)
  expect(drawn).toMatchObject({ interval: { everyMs: 3_600_000 }, warnings: [] })
  expect(drawn).toEqual(await confirm(response, { settings }, ...flags))
})
