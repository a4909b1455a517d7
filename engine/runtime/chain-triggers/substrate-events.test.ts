import { describe, expect, it } from 'vitest'
import feedWrite from '../../../bricks/feed-write'
import { Fault, readSighting, type Sighting } from '../../../bricks/kit'
import substrateEvent from '../../../bricks/substrate-event'
import { TRANSFERS, transferEvent } from '../../../bricks/substrate-event/transfer.fixture'
import type { ChainCursor, CursorChange, Store } from '../../adapters/prisma/store'
import type { NewRun, SubstrateChain } from '../../interfaces'
import { watchOfBundle } from '../../protocol/chain-watch/bundle-watch.fixture'
import { findRecentSightings } from '../../protocol/chain-watch/past'
import { refetch } from '../../protocol/chain-watch/refetch'
import { extrinsicHash } from '../../protocol/polkadot/extrinsic'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf } from '../../workflow/compile/resolve'
import { graphSchema } from '../../workflow/graph/graph'
import { createManualClock } from '../testing/test-clock.fixture'
import { createCachedChainReader } from './cached-chain-reader'
import type { ChainTriggerDeps } from './deps'
import { createChainPoller } from './poll-chain'
import { prunedFault, SUBSTRATE_CHAIN, simulateSubstrate } from './simulated-substrate.fixture'
import { createRunStarter } from './start-runs'

const catalogue = catalogueOf([substrateEvent, feedWrite])

function bundleOf(config: object) {
  const position = { x: 0, y: 0 }
  const nodes = [
    { id: 'start', brick: 'substrate-event', version: 1, config: { chain: SUBSTRATE_CHAIN, ...TRANSFERS, ...config }, position },
    { id: 'write', brick: 'feed-write', version: feedWrite.version, config: { decimals: 10 }, position },
  ]
  const wires = [{ from: { node: 'start', port: 'amount' }, to: { node: 'write', port: 'value' } }]
  const { compiled, diagnostics } = compile(
    graphSchema.parse({ format: 'phat.graph/1', name: 'Triggered', nodes, wires, meta: {} }),
    catalogue,
  )
  if (!compiled) throw new Error(JSON.stringify(diagnostics))
  return makeBundle(compiled)
}

/** Follows a simulated chain from block 1,000 on, with one deployment for each config. A deployment’s next version has the next config. */
async function follow(...configs: object[]) {
  const clock = createManualClock(1_800_000_000_000)
  const { chain, reader } = simulateSubstrate(clock)
  const cursors = configs.map(
    (_, at): ChainCursor => ({ deployment: `0x${at}`, version: 1, sinceMs: clock.nowMs(), changedMs: 0, place: null, problem: null }),
  )
  const [cursor] = cursors
  if (!cursor) throw new Error('There is no deployment.')
  const saved: CursorChange[] = []
  const runs: (NewRun | null)[] = []
  const sighted = (at = 0) => saved.filter(({ deployment }) => Number(deployment) === at).flatMap((change) => change.sighted)
  const store: Store = Object.create(null)
  Object.assign(store, {
    async version(deployment: string, version: number) {
      const { id, text } = bundleOf(configs[Number(deployment) + version - 1] ?? {})
      return { version: { bundleId: id, bundleText: text, signedAct: { act: {} } } }
    },
    chainCursors: async () => cursors,
    enqueueSightings: async (changes: CursorChange[]) => changes.map((change) => saved.push(change) && change.deployment),
    nextSightings: async () => sighted().map((one) => ({ ...cursor, ...one })),
    dequeueSighting: async (_: unknown, run: NewRun | null) => runs.push(run) > 0,
  })
  const deps: ChainTriggerDeps = { store, clock, catalogue, chains: new Map(), substrateChains: new Map(), log: () => {} }
  const cachedReader = createCachedChainReader(reader)
  const poller = createChainPoller(deps, cachedReader)
  async function pollAfter(seconds: number) {
    await clock.advance(seconds * 1000)
    cachedReader.renew()
    while ((await poller.pollOnce(new Set())).isBehind);
  }
  await pollAfter(0)
  return {
    chain,
    reader,
    deps,
    clock,
    cursor,
    watch: watchOfBundle(bundleOf(configs[0]), catalogue),
    poller,
    runs,
    sighted,
    pollAfter,
    names: (at = 0) => sighted(at).map(({ name }) => name.split(':').slice(1, 3).join(':')),
    gaps: () => saved.flatMap(({ gap }) => (gap ? [/Nothing in blocks (\d+ to \d+)/.exec(JSON.stringify(gap))?.[1]] : [])),
  }
}

it('queues each finalized event once and in order, and reads each block once for all deployments', async () => {
  const { chain, pollAfter, names } = await follow({}, { arguments: { amount: '>= 100' } })
  chain.transfer(999, 500)
  chain.transfer(1_001, 1, 200)
  chain.transfer(1_070, 300)
  await pollAfter(2)
  expect(names()).toEqual([])
  for (const seconds of [1, 0, 80]) await pollAfter(seconds)
  expect([names(0), names(1)]).toEqual([
    ['1001:2', '1001:5', '1070:2'],
    ['1001:5', '1070:2'],
  ])
  expect(chain.scanned).toEqual(Array.from({ length: 82 }, (_, at) => 1_000 + at))
})

it('reports a node that does not respond, and then continues where it stopped', async () => {
  const { chain, pollAfter, names, gaps, cursor } = await follow({})
  chain.transfer(1_003, 1)
  chain.transfer(1_006, 1)
  const down = new Fault('chain_unreachable', 'No node responds.', { remedy: 'Start one.', retry: true })
  chain.refuse = (method, block) => (method === 'phat_getEvents' && block > 1_004 ? down : undefined)
  await pollAfter(10)
  expect([names(), cursor.problem?.code]).toEqual([['1003:2'], 'chain_unreachable'])
  chain.refuse = () => undefined
  await pollAfter(1)
  expect([names(), gaps(), cursor.problem]).toEqual([['1003:2', '1006:2'], [], null])
})

it('backfills as far as the window reaches, and names the blocks before it', async () => {
  const { chain, pollAfter, names, gaps } = await follow({ backfillMs: 100_000 })
  chain.transfer(1_100, 1)
  chain.transfer(1_250, 1)
  await pollAfter(300)
  expect([names(), gaps()]).toEqual([['1250:2'], ['1000 to 1197']])
})

describe('a node that has pruned old state', () => {
  it.each([
    ['every request', () => true],
    ['events, since the header is cached', (method: string, block: number) => method === 'phat_getEvents' || block !== 999],
  ])('loses only those blocks, and names them, if it refuses %s', async (_name, isRefused) => {
    const { chain, pollAfter, names, gaps, cursor } = await follow({})
    chain.refuse = (method, block) => (block < chain.head() - 256 && isRefused(method, block) ? prunedFault() : undefined)
    chain.transfer(1_100, 1)
    chain.transfer(1_900, 1)
    await pollAfter(1_000)
    expect([names(), gaps(), cursor.problem]).toEqual([['1900:2'], ['1000 to 1744'], null])
  })

  it.each([
    ['another node may keep them', (_: string, block: number) => (block < 1_200 ? prunedFault(true) : undefined)],
    ['it serves no events at all', (method: string) => (method === 'phat_getEvents' ? prunedFault() : undefined)],
  ])('is reported, and no block is skipped, while %s', async (_name, refuse) => {
    const { chain, pollAfter, gaps, cursor } = await follow({})
    chain.refuse = refuse
    await pollAfter(300)
    expect([gaps(), cursor.problem?.code, cursor.place?.block.number]).toEqual([[], 'block_pruned', 999])
  })

  it('is not waited for if an event has a proof, although another node is silent', async () => {
    const { chain, reader, pollAfter } = await follow({})
    chain.transfer(1_001, 1)
    await pollAfter(9)
    const { block, events } = await reader.events(1_001, [])
    chain.refuse = (_, number) => (number <= 1_001 ? prunedFault(true) : undefined)
    const watch = { kind: 'substrate-event', chain: SUBSTRATE_CHAIN, finality: 'finalized', backfillMs: 0 }
    expect(await refetch(reader, watch, { kind: watch.kind, block, event: events[0] }, [block.hash])).toBeUndefined()
  })

  it('still starts the run of a queued event', async () => {
    const { chain, reader, deps, clock, pollAfter, runs } = await follow({})
    chain.transfer(1_001, 1)
    await pollAfter(3)
    await clock.advance(60_000)
    chain.refuse = (_, block) => (block <= 1_001 ? prunedFault() : undefined)
    await createRunStarter(deps, () => reader, SUBSTRATE_CHAIN)()
    expect(runs).toMatchObject([{ status: 'due' }])
  })
})

describe('a runtime upgrade', () => {
  const { entry } = TRANSFERS
  const signed = { ...entry, types: entry.types.map((type) => ('bits' in type ? { ...type, is: 'int' } : type)) }

  it('that changes a field stops the trigger there, and a corrected version continues without a loss', async () => {
    const { chain, pollAfter, names, cursor, poller, clock } = await follow({}, { entry: signed })
    const { excerpt } = transferEvent(0n)
    chain.excerptAt = (block) => (block < 1_005 ? excerpt : JSON.parse(JSON.stringify(signed)))
    for (const block of [1_005, 1_006]) chain.transfer(block, 1)
    await pollAfter(20)
    expect([names(), cursor.problem?.code, cursor.place?.block.number]).toEqual([['1005:2'], 'runtime_changed', 1_005])
    Object.assign(cursor, { version: 2, changedMs: clock.nowMs() })
    poller.reload()
    await pollAfter(1)
    expect(names()).toEqual(['1005:2', '1006:2'])
  })

  it('that removes the event is reported although nothing is emitted', async () => {
    const { chain, pollAfter, cursor } = await follow({})
    const { excerpt } = transferEvent(0n)
    chain.excerptAt = (block) => (block < 1_005 ? excerpt : null)
    await pollAfter(20)
    expect(cursor.problem).toMatchObject({ code: 'runtime_changed', message: expect.stringContaining('Balances.Transfer') })
  })
})

it('reports a chain that finalizes no block for ten minutes, until it does', async () => {
  const { chain, pollAfter, cursor, names } = await follow({})
  const { head } = chain
  chain.head = () => 1_005
  for (const seconds of [5, 600]) await pollAfter(seconds)
  expect(cursor.problem?.code).toBe('chain_stalled')
  chain.head = head
  chain.transfer(1_004, 1)
  await pollAfter(1)
  expect([names(), cursor.problem]).toEqual([['1004:2'], null])
})

it('reports a chain that starts again from its genesis, also once it has grown past the cursor', async () => {
  const { chain, pollAfter, cursor } = await follow({})
  chain.genesisS += 990
  for (const seconds of [5, 1_100]) {
    await pollAfter(seconds)
    expect(cursor.problem?.code).toBe('chain_reset')
  }
})

it('does not take an event of a chain that was reset for the one that had its block number and index', async () => {
  const [before, after] = [await follow({}), await follow({})]
  after.chain.genesisS += 1
  for (const { chain, pollAfter } of [before, after]) {
    chain.transfer(1_001, 1)
    await pollAfter(5)
  }
  expect([before.names(), after.names()]).toEqual([['1001:2'], ['1001:2']])
  expect(after.sighted()[0]?.name).not.toBe(before.sighted()[0]?.name)
  // Members journal an event under its name and the run under its key, so equal ones would collide.
  expect(after.sighted()[0]?.key).not.toBe(after.sighted()[0]?.name)
})

describe('an event of an extrinsic', () => {
  const [own, other, raw] = ['0x0', '0x1', '0x0402'] as const

  it.each([
    ['of the deployment’s own run is skipped', { deployment: own, run: '0xa0' }, 'own write in run 0xa0'],
    ['that funds the deployment’s workers is skipped', { deployment: own, run: null }, 'funding its workers'],
    ['of another deployment that this one has triggered is skipped', { deployment: other, run: '0xb0' }, 'own write in run 0xa1'],
    ['of another deployment’s own making starts a run', { deployment: other, run: null }, '"status":"due"'],
    ['that the installation did not send starts a run', null, '"status":"due"'],
  ])('%s', async (_name, origin, outcome) => {
    const { chain, reader, deps, pollAfter, sighted, runs } = await follow({}, {})
    chain.transfer(1_001, 1)
    await pollAfter(3)
    const real = readSighting('substrate-event', sighted()[0]?.sighting ?? null)
    const client: SubstrateChain = Object.create(null)
    Object.assign(client, { settings: { local: false }, extrinsics: async () => ['0x0400', '0x0401', raw] })
    const origins = new Map<string, unknown>([
      [extrinsicHash(raw), origin],
      [extrinsicHash('0x0401'), { deployment: own, run: '0xa1' }],
    ])
    const input = { ...real, event: { ...real.event, extrinsicIndex: 1 } }
    Object.assign(deps.store, {
      extrinsicOrigin: async (_: string, hash: string) => origins.get(hash) ?? null,
      run: async () => ({ deploymentId: other, version: 1, input }),
    })
    await createRunStarter({ ...deps, substrateChains: new Map([[SUBSTRATE_CHAIN, client]]) }, () => reader, SUBSTRATE_CHAIN)()
    expect(JSON.stringify(runs)).toContain(outcome)
  })
})

it('starts no more runs a minute than the trigger allows', async () => {
  const { chain, reader, deps, pollAfter, sighted, cursor, runs, clock } = await follow({ perMinute: 2 })
  chain.transfer(1_001, 1, 2, 3)
  await pollAfter(3)
  const front = () => sighted().slice(runs.length, runs.length + 1)
  Object.assign(deps.store, { nextSightings: async () => front().map((one) => ({ ...cursor, ...one })) })
  const startNext = createRunStarter(deps, () => reader, SUBSTRATE_CHAIN)
  for (let pass = 0; pass < 4; pass++) await startNext()
  expect(runs).toHaveLength(2)
  await clock.advance(120_000)
  await startNext()
  expect(runs).toHaveLength(3)
})

it('refutes an event that is invented, altered or not finalized', async () => {
  const { chain, reader, watch, pollAfter, sighted } = await follow({})
  chain.transfer(1_001, 1)
  await pollAfter(3)
  const real = readSighting('substrate-event', sighted()[0]?.sighting ?? null)
  const doubtOf = async (event: object, block: object = {}) => {
    const sighting: Sighting = { ...real, event: { ...real.event, ...event }, block: { ...real.block, ...block } }
    return (await refetch(reader, watch, sighting))?.kind
  }
  expect(await doubtOf({})).toBeUndefined()
  for (const change of [{ index: 3 }, { data: transferEvent(5n).data }, { extrinsicIndex: null }, { excerpt: {} }])
    expect(await doubtOf(change)).toBe('untrue')
  expect([await doubtOf({}, { number: 1_002 }), await doubtOf({}, { hash: `0x${'11'.repeat(32)}` })]).toEqual(['early', 'replaced'])
})

it('finds the newest past events for a dry run', async () => {
  const { chain, reader, watch } = await follow({ arguments: { amount: '>= 100' } })
  chain.transfer(990, 100, 1, 200)
  chain.refuse = (_, block) => (block < 975 ? prunedFault() : undefined)
  expect(await findRecentSightings(reader, watch)).toMatchObject({
    sightings: [{ event: { index: 8 } }, { event: { index: 2 } }],
    searched: { from: 975, to: 1_000, leftOut: 1, error: 'The state is gone.' },
  })
})
