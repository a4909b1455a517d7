import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { BLOCK_MS, type NodeView, openLaggingNodes, SUBSTRATE } from './lagging-nodes.fixture'
import { isTooYoung } from './usual-delay'

const EVM = 'eip155:7331'
const blocksIn = (minutes: number) => (minutes * 60_000) / BLOCK_MS

/** Opens a chain whose usual delay has been measured. */
async function openMeasured(...options: Parameters<typeof openLaggingNodes>) {
  const nodes = openLaggingNodes(...options)
  for (let reads = 0; reads < 4; reads++) {
    nodes.mine(1)
    await nodes.read()
  }
  return nodes
}

const FAULTS = {
  none: () => ({}),
  stuck: (head) => ({ finalized: head - 4 }),
  frozen: (head) => ({ latest: head }),
  rewound: (head, back) => ({ latest: head - back }),
} satisfies Record<string, (head: number, back: number) => NodeView>
const step = fc.record({
  node: fc.nat(1),
  fault: fc.constantFrom('none', 'stuck', 'frozen', 'rewound'),
  back: fc.constantFrom(1, 10, 110),
  blocks: fc.constantFrom(0, 1, 10, 70),
  restarts: fc.boolean(),
})

describe.each([EVM, SUBSTRATE])('on %s', (id) => {
  test('a read never goes back or gets an old block, and waits only without a good node, while the engine always gets a block', () =>
    fc.assert(
      fc.asyncProperty(fc.integer({ min: 1, max: 2 }), fc.array(step, { minLength: 6, maxLength: 6 }), async (count, steps) => {
        const { chain, views, mine, read, restart } = await openMeasured(id, { count })
        const used = { finalized: chain.head - 4, latest: 0 }
        for (const { node, fault, back, blocks, restarts } of steps) {
          views[node % count] = FAULTS[fault](chain.head, back)
          mine(blocks)
          if (restarts) restart()
          for (const tag of ['finalized', 'latest'] as const) {
            const block = await read(tag)
            if (typeof block === 'string') {
              expect(block).toBe('node_behind')
              expect(views).not.toContainEqual({})
            } else {
              expect(block).toBeGreaterThanOrEqual(Math.max(used[tag], chain.head - blocksIn(5)))
              used[tag] = block
            }
            expect(await read(tag, 'fetch')).toBeTypeOf('number')
          }
        }
      }),
      { numRuns: 6 },
    ))

  test('stuck finality is behind after twice the usual delay plus two minutes, each time, and the head can still be read', async () => {
    const { chain, views, mine, read, findBehind } = await openMeasured(id)
    for (let times = 0; times < 2; times++) {
      const finalized = chain.head - 4
      views[0] = { finalized }
      mine(4 + blocksIn(2))
      expect(await read()).toBe(finalized)
      mine(1)
      expect([await read(), await read('latest')]).toEqual(['node_behind', chain.head])
      mine(blocksIn(600))
      const reason = `its finalized block ${finalized} is more than 2\u00a0min old`
      expect(await findBehind('finalized')).toEqual([{ position: 1, host: 'node0.example', reason }])
      views[0] = {}
      mine(1)
      expect(await findBehind('finalized')).toEqual([])
    }
    views[0] = { finalized: chain.head - 4 }
    mine(blocksIn(3))
    expect(await read()).toBe('node_behind')
  })

  test('finality that gets stuck after the first read is behind within five minutes', async () => {
    const { chain, views, mine, read } = openLaggingNodes(id)
    views[0] = { finalized: chain.head - 4 }
    expect(await read()).toBe(chain.head - 4)
    mine(blocksIn(4))
    expect(await read()).toBe('node_behind')
  })

  test('finality that crawls does not become the usual delay', async () => {
    const { chain, mine, read } = await openMeasured(id)
    for (let minutes = 0; minutes < 8; minutes++) {
      mine(10)
      chain.lag += 9
      if (minutes > 2) expect(await read()).toBe('node_behind')
      else await read()
    }
  })

  test('a node that is stuck from the start gives way to another', async () => {
    const { chain, views, read } = openLaggingNodes(id, { count: 2 })
    views[0] = { finalized: chain.head - blocksIn(3) }
    expect([await read(), await read('finalized', 'fetch')]).toEqual([chain.head - 4, chain.head - 4])
  })

  test('a block from the future, or a reset of the chain, shuts out no node', async () => {
    const { chain, views, read, idle } = await openMeasured(id)
    views[0] = { finalized: 1e6 }
    await read()
    views[0] = {}
    expect(await read()).toBe(chain.head - 4)
    Object.assign(chain, { genesisMs: chain.genesisMs + chain.head * BLOCK_MS, head: 6 })
    idle(6 * BLOCK_MS)
    expect(await read()).toBe(2)
  })
})

test.each([
  ['geth --dev before its first final block', 'eip155:1337', 31, 31],
  ['geth --dev', 'eip155:1337', 5_000, 8],
  ['anvil', EVM, 100, 64],
  ['a Substrate node', SUBSTRATE, 100, 0],
])('%s is not behind while it is idle', async (_name, id, head, lag) => {
  const { read, idle } = openLaggingNodes(id, { head, lag, isOnDemand: true })
  idle(86_400_000)
  expect([await read(), await read('latest')]).toEqual([head - lag, head])
})

test.each([
  ['Ethereum', 1, 'finalized', 20, 29],
  ['Ethereum', 1, 'safe', 13, 15],
  ['Base', 8453, 'finalized', 30, 90],
  ['Base', 8453, 'safe', 5, 20],
  ['an unknown chain', 7_331, 'finalized', 180, 400],
] as const)('on %s (%i), a %s block may be %i minutes old, but not %i', async (_name, chainId, tag, usual, tooOld) => {
  const { chain, views, mine, read } = openLaggingNodes(`eip155:${chainId}`, { lag: blocksIn(usual) })
  for (let reads = 0; reads < 4; reads++, mine(3)) await read(tag)
  expect(await read(tag)).toBe(chain.head - chain.lag)
  views[0] = { [tag]: chain.head - chain.lag }
  mine(blocksIn(tooOld - usual))
  expect(await read(tag)).toBe('node_behind')
})

test.each(['finalized', 'safe'] as const)(
  'the %s block of a rollup with slow finality is refused while its head has stopped',
  async (tag) => {
    const { chain, read, idle, mine, findBehind } = openLaggingNodes('eip155:59144', { head: 20_000, lag: blocksIn(500) })
    idle(120_000)
    expect(await read(tag)).toBe(15_000)
    idle(480_000)
    expect([await read(tag), await read(tag, 'fetch')]).toEqual(['node_behind', 15_000])
    expect(await findBehind(tag)).toMatchObject([{ reason: expect.stringContaining('its latest block 20000') }])
    mine(blocksIn(11))
    expect(await read(tag)).toBe(chain.head - chain.lag)
  },
)

test.each([
  ['a rollup that mines on demand', 'eip155:59144', true],
  ['the local chain', 'eip155:31337', false],
])('%s is read after three quiet hours', async (_name, id, isOnDemand) => {
  const { read, idle } = openLaggingNodes(id, { lag: 500, isOnDemand })
  idle(10_800_000)
  expect(await read()).toBe(4_500)
})

test('an old final block is used only while the node shows its head', async () => {
  const { views, read } = openLaggingNodes('eip155:59144', { head: 20_000, lag: blocksIn(500) })
  views[0].hidesHead = true
  expect(await read()).toBe('node_behind')
  views[0].hidesHead = false
  expect(await read()).toBe(15_000)
})

// A crash cost geth three days of blocks in github.com/ethereum/go-ethereum/issues/25860.
test('a node that is days behind is refused at first sight, and while it catches up', async () => {
  const { chain, views, mine, read } = openLaggingNodes(EVM, { head: 100_000 })
  for (let hours = 72; hours > 0; hours -= 12, mine(3)) {
    views[0] = { latest: chain.head - blocksIn(60 * hours) }
    expect(await read()).toBe('node_behind')
  }
})

test.each([
  ['dev_newBlock', 5_000],
  ['engine_createBlock', 5_000],
  ['system_health', 'node_behind'],
])('a Substrate node with %s that pauses after steady blocks gives %s', async (method, expected) => {
  const { chain, read, idle } = openLaggingNodes(SUBSTRATE, { lag: 0 })
  chain.methods.push(method)
  idle(86_400_000)
  expect(await read()).toBe(expected)
})

test('a Geth that has no final block after a crash is behind', async () => {
  const { chain, views, read, findBehind } = await openMeasured(EVM, { count: 2 })
  views[0] = { hasLostFinality: true }
  expect([await read(), await read('finalized', 'fetch')]).toEqual([chain.head - 4, chain.head - 4])
  views[1] = views[0]
  expect(await read()).toBe('node_behind')
  expect(await findBehind('finalized')).toMatchObject([{ reason: expect.stringContaining('has no finalized block') }, { position: 2 }])
})

test.each([
  ['eip155:1', 'latest', undefined, 0, false],
  ['eip155:1', 'finalized', undefined, 120_000, true],
  ['eip155:1', 'finalized', undefined, 360_000, false],
  ['eip155:1', 'safe', undefined, 9_999, true],
  ['eip155:1', 'safe', undefined, 10_000, false],
  [EVM, 'finalized', undefined, 0, false],
  [EVM, 'finalized', 59_999, 0, false],
  [EVM, 'finalized', 60_000, 9_999, true],
] as const)('on %s, whether a %s block with the usual delay %s is too young at %i ms is %s', (id, tag, usualMs, ageMs, expected) => {
  expect(isTooYoung({ id }, tag, { usualMs }, ageMs)).toBe(expected)
})
