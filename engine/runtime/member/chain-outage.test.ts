import { expect, test, vi } from 'vitest'
import { bricks } from '../../../bricks'
import example from '../../../bricks/evm-read/example.json' with { type: 'json' }
import { Fault, type HttpReply, type HttpRequest } from '../../../bricks/kit'
import { observe } from '../../protocol/observe/observe'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf } from '../../workflow/compile/resolve'
import { graphSchema } from '../../workflow/graph/graph'
import { createManualClock } from '../testing/test-clock.fixture'
import { checkAwaitedChain, deferIfChainIsDown } from './chain-outage'

const catalogue = catalogueOf(bricks)
const { compiled } = compile(graphSchema.parse(example), catalogue)
if (!compiled) throw new Error('The example does not compile.')
const bundle = makeBundle(compiled)
const NOW = 1_795_357_920_000
const BLOCK_NUMBER: HttpReply = { status: 200, headers: {}, body: '{"result":"0x1"}', receivedAtMs: NOW }

/** Runs a head that reads a chain whose node fails every request with `code`. */
async function observeFailing(code: string) {
  const fault = new Fault(code, 'No node responds.', { remedy: 'Check the node.', retry: true })
  const deps = {
    http: { request: vi.fn<(request: HttpRequest) => Promise<HttpReply>>().mockRejectedValue(fault) },
    clock: createManualClock(NOW),
  }
  const start = { run: '0x01', worker: '0x02', trigger: { pressedAtMs: NOW }, state: { version: 0, values: {} }, settled: {} } as const
  const observed = await observe({ ...start, bundle, catalogue, nowMs: NOW, http: deps.http })
  deps.http.request.mockClear()
  return { deps, observed }
}

test.each(['chain_unreachable', 'http_timeout'])(
  'a member signs nothing while its chain fails with %s, and probes it sparingly',
  async (code) => {
    const { deps, observed } = await observeFailing(code)
    const deferred = { code: 'chain_unreachable', retry: true }
    for (const member of ['one', 'two']) await expect(deferIfChainIsDown(member, bundle, observed, deps)).rejects.toMatchObject(deferred)
    await expect(checkAwaitedChain('one', deps)).rejects.toMatchObject(deferred)
    await expect(checkAwaitedChain('another run', deps)).resolves.toBeUndefined()
    expect(deps.http.request).toHaveBeenCalledTimes(1)

    deps.http.request.mockResolvedValue(BLOCK_NUMBER)
    await deps.clock.advance(1_000)
    await expect(checkAwaitedChain('one', deps)).resolves.toBeUndefined()
  },
)

test('a member waits for the chain of an optional value only if it has no other value', async () => {
  const { deps, observed } = await observeFailing('chain_unreachable')
  const optional = new Map(bundle.content.plan.steps.map(({ id }) => [id, new Set()]))
  const withOther = { ...observed, body: { ...observed.body, values: { other: { value: '1' } } } }
  await expect(deferIfChainIsDown('one', bundle, withOther, deps, optional)).resolves.toBeUndefined()
  await expect(deferIfChainIsDown('one', bundle, withOther, deps)).rejects.toMatchObject({ code: 'chain_unreachable' })
  await expect(deferIfChainIsDown('one', bundle, observed, deps, optional)).rejects.toMatchObject({ code: 'chain_unreachable' })
})

test('a member abstains if only its request timed out, and the node is up', async () => {
  const { deps, observed } = await observeFailing('http_timeout')
  deps.http.request.mockResolvedValue(BLOCK_NUMBER)
  await expect(deferIfChainIsDown('one', bundle, observed, deps)).resolves.toBeUndefined()
})

test('a member signs although a chain is down, if its value came from another source', async () => {
  const { deps, observed } = await observeFailing('chain_unreachable')
  const traces = { ...observed.traces, agree: { state: 'ok' } }
  await expect(deferIfChainIsDown('one', bundle, { ...observed, traces }, deps)).resolves.toBeUndefined()
})

test('a member does not wait for a chain that responded to its own request', async () => {
  const { deps, observed } = await observeFailing('http_timeout')
  const exchanges = [
    { request: { url: 'chain:eip155:1' }, reply: BLOCK_NUMBER },
    { request: { url: 'chain:eip155:2' }, fault: { code: 'http_status' } },
  ]
  await expect(deferIfChainIsDown('one', bundle, { ...observed, exchanges }, deps)).resolves.toBeUndefined()
})

test.each([
  ['chain_unreachable', 'Check the node.'],
  ['http_timeout', 'Check that the chain’s RPC node is running, or add another RPC URL.'],
])('the remedy for a chain that fails with %s is about its RPC node', async (code, remedy) => {
  const { deps, observed } = await observeFailing(code)
  await expect(deferIfChainIsDown('one', bundle, observed, deps)).rejects.toMatchObject({ remedy })
})

test('a member signs nothing after a node was behind, and repeats that request until it is served', async () => {
  const { deps, observed } = await observeFailing('node_behind')
  const deferred = { code: 'node_behind', retry: true }
  await expect(deferIfChainIsDown('one', bundle, observed, deps)).rejects.toMatchObject(deferred)
  await expect(checkAwaitedChain('one', deps)).rejects.toMatchObject(deferred)
  expect(deps.http.request.mock.calls).toMatchObject([[{ body: observed.exchanges[0]?.request.body }]])

  deps.http.request.mockResolvedValue(BLOCK_NUMBER)
  await deps.clock.advance(1_000)
  await expect(checkAwaitedChain('one', deps)).resolves.toBeUndefined()
  await expect(deferIfChainIsDown('one', bundle, observed, deps)).rejects.toMatchObject(deferred)
})
