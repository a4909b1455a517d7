import { expect, test } from 'vitest'
import { searchDocs } from '@/app/_features/docs/search/search-docs'
import { buildIndex } from '@/app/_features/docs/search/search-index'
import { docsIndex } from './docs-index'
import { searches } from './searches.fixture'

const entries = await docsIndex()
const index = buildIndex(entries)
const places = entries.map(({ href }) => href)
const results = (query: string) => searchDocs(index, query).map(({ href }) => href)

/** The page of a URL. Each error code counts as a page of its own. */
const pageOf = (href: string) => (href.startsWith('/docs/errors#') ? href : href.replace(/#.*/, ''))

test('the search finds sections, bricks and codes, each at one place', () => {
  expect(places.filter((href, at) => places.indexOf(href) !== at)).toEqual([])
  expect(results('backup')[0]).toBe('/docs/backup')
  expect(results('median')[0]).toBe('/docs/bricks/median')
  expect(results('run_unknown')[0]).toBe('/docs/errors#run_unknown')
  expect(results('latestRoundData')).toContain('/docs/contracts#read-a-feed')
  expect(results('webhook sign')).toContain('/docs/api#webhooks')
})

test('at least 38 of 40 model-written searches have a right page among their first three results', () => {
  const cases = Object.entries(searches).map(([query, paths]) => ({ query, answers: paths.map((path) => `/docs/${path}`) }))
  expect(cases).toHaveLength(40)
  expect(cases.flatMap(({ answers }) => answers).filter((href) => !places.includes(href))).toEqual([])
  const missed = cases.filter(
    ({ query, answers }) =>
      !results(query)
        .slice(0, 3)
        .some((href) => answers.map(pageOf).includes(pageOf(href))),
  )
  expect(missed.length, missed.map(({ query }) => query).join(', ')).toBeLessThanOrEqual(2)
})

test.each([
  ['keeper', 'keepers#build-a-keeper'],
  ['upkeep', 'keepers#keepers-with-checkupkeep'],
  ['csv', 'bricks/csv'],
  ['stale', 'bricks/max-age'],
  ['eth_call', 'bricks/evm-read'],
  ['env vars', 'configuration#environment-variables'],
  ['consensus', 'glossary#committee-and-consensus'],
  ['pagination', 'api#pagination'],
  ['high availability', 'high-availability'],
  ['failover', 'database-failovers'],
])('“%s” finds %s', (query, path) => {
  expect(results(query).slice(0, 3)).toContain(`/docs/${path}`)
})
