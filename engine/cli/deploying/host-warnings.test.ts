import { expect, it, vi } from 'vitest'
import { bricks } from '../../../bricks'
import { feedGraph } from '../../runtime/testing/installation.fixture'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf } from '../../workflow/compile/resolve'
import { graphSchema } from '../../workflow/graph/graph'
import { withRemoteHostWarnings } from './host-warnings'

it.each([
  ['http://127.0.0.1:8080', '127.0.0.1:8080', 0],
  ['http://127.0.0.1:8080', '127.0.0.1:8081', 1],
  ['http://[::1]:8080', '::1:8080', 0],
  ['https://localhost', 'localhost:443', 0],
  ['https://localhost:80', 'localhost:443', 1],
  ['http://localhost:443', 'localhost:80', 1],
])('sends only the host of %s to an installation that allows %s, and gives %i warnings', async (origin, allowed, count) => {
  const client = {
    compile: vi.fn(async ({ body }) => compile(graphSchema.parse(body.graph), catalogueOf(bricks), { allowedHosts: [allowed] })),
    listNodeOperators: vi.fn(),
  }
  const feed = feedGraph(`${origin}/confidential`)
  const graph = { ...feed, name: 'confidential', meta: { ...feed.meta, pins: { fetch: { body: 'confidential' } } } }
  expect(await withRemoteHostWarnings([], client, graph)).toHaveLength(count)
  expect(client.compile).toHaveBeenCalledOnce()
  expect(JSON.stringify(client.compile.mock.calls)).not.toContain('confidential')
})
