import { readFileSync } from 'node:fs'
import { expect, test, vi } from 'vitest'
import { catalogue } from '../../protocol/delivery/workflows.fixture'
import { graphSchema } from '../../workflow/graph/graph'
import { setConfirmations } from '../../workflow/upgrade/set-confirmations'
import { feedWrite, rowGraph } from '../coordinator/queue.fixture'
import { idOf } from '../testing/stand-ins.fixture'
import { openStoredDeployments } from '../testing/stored-deployments.fixture'
import { watchFinality } from './watch-finality'

const { store, deploy, depsAt, addRun, addSettlement } = await openStoredDeployments()
const blockAt = (number: bigint) => ({ number, hash: idOf(Number(number)), timeMs: 0 })

/** Watches a chain with a block each second, whose final block is 80 blocks behind block 1,000. Each check is of a new run’s reports. */
async function setUp(tag = 'finalized', graph = rowGraph(feedWrite)) {
  const { id } = await deploy(graph)
  const chain = {
    settings: { blockTimeMs: 1_000, finality: { tag, confirmations: 80, timeoutMs: 3_600_000 } },
    final: vi.fn(async () => blockAt(920n)),
    block: async (number) => blockAt(number),
  }
  async function watch(nowMs, blocks, delivered = true) {
    const run = await addRun(id, 'settling')
    for (const [slot, block] of blocks.entries()) await addSettlement(id, run, { slot, block, delivered })
    return { run, ...(await watchFinality(depsAt({ nowMs }), chain, await store.settlements(run), blockAt(1_000n))) }
  }
  return { chain, watch }
}

test.each([
  ['before the awaited block can be final', 29_499, 950, 1],
  ['within half a block of that time', 29_500, 950, 2],
  ['for an older block', 1, 949, 2],
  ['for a newer block', 1, 951, 1],
])('how often the final block is requested, with a second check %s', async (_, atMs, block, requests) => {
  const { chain, watch } = await setUp('latest')
  expect(await watch(0, [950])).toMatchObject({ settling: 1, finalInMs: 30_000 })
  await watch(atMs, [block])
  expect(chain.final).toHaveBeenCalledTimes(requests)
})

test('once a tag’s lag is known, the next poll follows the depth of the newest transaction', async () => {
  const { watch } = await setUp()
  for (let at = 0; at < 8; at++) await watch(0, [900])
  expect((await watch(0, [960, 985])).finalInMs).toBe(15_000)
  expect((await watch(1_000, [960, 985])).finalInMs).toBe(15_000)
  expect((await watch(30_000, [960, 985])).finalInMs).toBe(10_000)
})

test.each([
  ['were delivered', true, null],
  ['failed, which wakes its coordinator', false, 7],
])('a run’s reports become final up to the final block, if they %s', async (_, delivered, wakeMs) => {
  const { run, settling } = await (await setUp()).watch(7, [919, 920, 921], delivered)
  expect([settling, (await store.settlements(run)).map(({ status }) => status)]).toEqual([1, ['final', 'final', 'included']])
  expect(await store.run(run)).toMatchObject({ wakeMs })
})

test.each([
  ['were delivered', true, ['final', 'final', 'included']],
  ['failed, and can still be delivered', false, ['included', 'included', 'included']],
])('under 3 chosen confirmations, reports that are 4, 3 and 2 blocks deep and %s', async (_, delivered, statuses) => {
  const upkeep = graphSchema.parse(JSON.parse(readFileSync('public/templates/upkeep.json', 'utf8')))
  const { watch } = await setUp('finalized', setConfirmations(upkeep, catalogue, 3))
  const { run } = await watch(0, [996, 997, 998], delivered)
  expect((await store.settlements(run)).map(({ status }) => status)).toEqual(statuses)
})

test('the monitor tries once to finish a run whose reports become final together, and leaves a failed one to its coordinator', async () => {
  const { watch } = await setUp()
  const read = vi.spyOn(store, 'run')
  async function readsFor(blocks, delivered) {
    read.mockClear()
    await watch(0, blocks, delivered)
    return read.mock.calls.length
  }
  // Each further report costs only the read that shows that it is not the run’s only one.
  expect((await readsFor([919, 920], true)) - (await readsFor([919], true))).toBe(1)
  expect(await readsFor([919, 920], false)).toBe(0)
})
