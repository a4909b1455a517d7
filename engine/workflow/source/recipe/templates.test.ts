import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { templateFile } from '../../graph/custom/custom.fixture'
import { expandGraph } from '../../graph/custom/expand'
import { type FeedRecipe, MARKET_RECIPE } from './feed-recipe'
import { describeRecipeGap, findPriceFeeds } from './recipe-warning'

/** The templates whose Deviation differs from the recipe. Their summaries say so. None has a source that needs a slower schedule. */
const EXCEPTIONS: Record<string, Partial<FeedRecipe['deviation']>> = {
  'btc-usd-feed': { heartbeatMs: DAY_MS },
  'eth-usd-demo': { percent: '0.1', heartbeatMs: 300_000 },
  'fx-rate': { percent: '0.15', heartbeatMs: DAY_MS },
  'gold-price': { percent: '0.3', heartbeatMs: DAY_MS },
  'price-feeds-demo': { percent: '0.1', heartbeatMs: 300_000 },
  'stablecoin-peg': { percent: '0.1' },
}

test('the templates that write a market price follow the recipe', () => {
  const templates = readdirSync('public/templates')
    .map((file) => file.replace('.json', ''))
    .map((slug) => ({ slug, graph: expandGraph(templateFile(slug)).graph }))
    .filter(({ graph }) => findPriceFeeds(graph).length > 0)
  expect(templates.map(({ slug }) => slug)).toEqual(expect.arrayContaining(['eth-usd-feed', ...Object.keys(EXCEPTIONS)]))
  for (const { slug, graph } of templates) {
    const exception = EXCEPTIONS[slug]
    const deviation = graph.nodes.find(({ brick }) => brick === 'deviation')
    expect(describeRecipeGap(graph), slug).toBeUndefined()
    expect(deviation?.config, slug).toMatchObject({ ...MARKET_RECIPE.deviation, ...exception })
    if (exception?.percent) expect(graph.meta.summary, slug).toContain(exception.percent)
    if (exception?.heartbeatMs) expect(graph.meta.summary, slug).toMatch(/a day|five minutes/)
  }
})
