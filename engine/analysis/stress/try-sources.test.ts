import { expect, test } from 'vitest'
import { recordExchanges } from '../../protocol/observe/exchanges'
import { targetsOf } from '../dry-run/dry-defaults'
import { answering, feedOf, runnerOf } from './recorded.fixture'
import { catalogue, NOW_MS } from './stress.fixture'
import { trySources } from './try-sources'

test.each([
  ['all sources answered', 'ab', '', { deciding: [], untried: [] }],
  ['one of three failed', 'abc', 'c', { deciding: [], untried: ['c.example'] }],
  ['the run had no value', 'ab', 'b', { deciding: [], untried: ['a.example', 'b.example'] }],
  ['the only source failed', 'a', 'a', { deciding: ['a.example'], untried: [] }],
])('a trial in which %s clears only the providers that it could move', async (_, hosts, failing, expected) => {
  const graph = feedOf(hosts)
  const { http, exchanges } = recordExchanges({
    request: async ({ url }) => ({ ...(await answering('80.00')()), status: url.includes(`//${failing}.`) ? 404 : 200 }),
  })
  const { bundle, run } = runnerOf(graph)
  await run(http.request)
  const context = { bundle, catalogue, nowMs: NOW_MS, targets: targetsOf(graph, bundle), trigger: undefined }
  expect(await trySources(context, exchanges)).toEqual(expected)
})

test('a trial clears providers whose numbers take many probes to find in large responses', async () => {
  const graph = JSON.parse(JSON.stringify(feedOf('ab')).replaceAll('$.price', '$.rows[170].price'))
  const others = Object.fromEntries(Array.from({ length: 1_024 }, (_, at) => [`field${at}`, 1]))
  const body = JSON.stringify({ rows: Array(512).fill({ price: '80.00' }), ...others, text: 'x'.repeat(230_000) })
  const { http, exchanges } = recordExchanges({ request: async () => ({ ...(await answering('')()), body }) })
  const { bundle, run } = runnerOf(graph)
  await run(http.request)
  const context = { bundle, catalogue, nowMs: NOW_MS, targets: targetsOf(graph, bundle), trigger: undefined }
  expect(await trySources(context, exchanges)).toEqual({ deciding: [], untried: [] })
}, 300_000)
