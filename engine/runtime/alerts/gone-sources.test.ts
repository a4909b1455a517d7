import { expect, it } from 'vitest'
import feedWrite from '../../../bricks/feed-write'
import manual from '../../../bricks/manual'
import median from '../../../bricks/median'
import priceOracle from '../../../bricks/price-oracle'
import type { Exchange } from '../../protocol/observe/observation'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf, findBrick } from '../../workflow/compile/resolve'
import { graphSchema } from '../../workflow/graph/graph'
import { findDeadSources } from './gone-sources'

const catalogue = catalogueOf([manual, priceOracle, median, feedWrite])
const node = (id: string, brick: string, config = {}) => ({ id, brick, version: 1, config, position: { x: 0, y: 0 } })
const wire = (from: string, out: string, to: string, into: string) => ({ from: { node: from, port: out }, to: { node: to, port: into } })
const { compiled } = compile(
  graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Feed',
    nodes: [
      node('start', 'manual'),
      node('oracle', 'price-oracle', { pair: 'ETH/USD', sources: ['coinbase', 'kraken', 'okx'], minSources: 3 }),
      node('agree', 'median'),
      node('write', 'feed-write'),
    ],
    wires: [wire('start', 'run', 'oracle', 'run'), wire('oracle', 'price', 'agree', 'value'), wire('agree', 'value', 'write', 'value')],
    meta: {},
  }),
  catalogue,
)
if (!compiled) throw new Error('The test’s graph does not compile.')
const { content } = makeBundle(compiled)
const config = content.plan.steps.find(({ id }) => id === 'oracle')?.config ?? {}
const urlOf = (id: string) =>
  findBrick(catalogue, 'price-oracle', 1)
    ?.source?.endpoints?.(config)
    .find((source) => source.id === id)?.url ?? ''

const told = (id: string, status: number, body: string): Exchange => ({
  request: { method: 'GET', url: urlOf(id), headers: {} },
  reply: { status, headers: {}, body, receivedAtMs: 0 },
})
// As OKX answers for ETH-USD since it moved its dollar markets, with HTTP 200.
const delisted = told('okx', 200, `{"code":"51001","data":[],"msg":"Instrument ID, Instrument ID code, or Spread ID doesn't exist."}`)
const busy = told('okx', 200, '{"code":"50011","data":[],"msg":"Too Many Requests"}')
const run = (endedMs: number, ...answers: Exchange[]) => ({ endedMs, answers: answers.map((answer) => [answer]) })
const gone = (...runs: ReturnType<typeof run>[]) => findDeadSources({ id: '0x01' }, content, catalogue, runs)

it('finds a market that says at two runs that it has no such pair, and the change that leaves it out', () => {
  expect(gone(run(900_000, delisted, delisted, busy), run(0, delisted))).toEqual([
    {
      ...{ deploymentId: '0x01', subject: 'oracle okx', code: 'source_gone', sinceMs: 0, overText: 'OKX is no longer a failing source.' },
      text: expect.stringMatching(/^OKX no longer provides data for oracle: .*doesn't exist\. \(51001\)/),
      remedy: 'Leave OKX out, then redeploy.',
      mend: { title: 'Leave OKX out', node: 'oracle', settings: { sources: ['coinbase', 'kraken'], minSources: 2 } },
    },
  ])
})
it('takes trouble that may pass, one bad run and one odd member for nothing', () => {
  expect(gone(run(900_000, busy), run(0, busy))).toEqual([])
  expect(gone(run(900_000, delisted))).toEqual([])
  expect(gone(run(900_000, delisted, busy, busy), run(0, delisted))).toEqual([])
  for (const status of [418, 429, 503]) expect(gone(run(900_000, told('okx', status, '')), run(0, told('okx', status, '')))).toEqual([])
})
it('knows an address that is gone by its status', () => {
  expect(gone(run(900_000, told('kraken', 404, 'Not found')), run(0, told('kraken', 410, '')))).toMatchObject([
    { subject: 'oracle kraken' },
  ])
})
