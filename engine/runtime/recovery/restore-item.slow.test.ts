import { afterAll, expect, test } from 'vitest'
import { graphOf } from '../../workflow/compile/safe-calls.fixture'
import { CHAIN, openQueue, pay, rowGraph } from '../coordinator/queue.fixture'
import { openQueueSuite } from '../coordinator/queue-suite.fixture'
import { secondGeneration } from '../testing/second-generation.fixture'
import { reconcileCalls } from './calls/recall-loop'

const { coordinator, query, pass } = await openQueueSuite()
afterAll(() => coordinator.close())

test('each restore opens one item for each deployment on simulated workers that may have lost work', async () => {
  const calls = { targets: { out: [{ chain: CHAIN, contract: `0x${'11'.repeat(20)}` }] } }
  const scheduled = (out) => graphOf({ start: ['interval@1'], out }, ['start.run > out.run'])
  const form = graphOf({ start: ['form@1', { fields: { value: 'decimal' } }], out: ['contract-write@4', pay.config] }, [
    'start.value > out.value',
  ])
  const deployed = [
    await openQueue(coordinator, rowGraph(pay), calls),
    await openQueue(coordinator, rowGraph(pay), { ...secondGeneration(), ...calls }),
    await openQueue(coordinator, form, calls),
    await openQueue(coordinator, scheduled(['notify@1', { url: 'http://127.0.0.1:9/hook', message: 'Hello' }]), { targets: {} }),
    await openQueue(coordinator, scheduled(['feed-write@1', { description: 'One', $inputs: { value: '1' } }]), {
      targets: { out: [{ chain: CHAIN, contract: 'feed' }] },
    }),
  ]
  const reasons = () =>
    Promise.all(
      deployed.map(async ({ id }) => (await query('select reason from open_item where deployment_id = $1', [id])).map((row) => row.reason)),
    )
  const fromMs = coordinator.clock.nowMs()
  async function restore() {
    await pass(60_000)
    const deps = { ...coordinator.deps, gaps: [{ fromMs, toMs: coordinator.clock.nowMs(), terms: {} }] }
    await reconcileCalls(deps)
    await reconcileCalls(deps)
  }

  await reconcileCalls(coordinator.deps)
  expect((await reasons()).flat()).toEqual([])
  await restore()
  const repeat = expect.stringMatching(`may have been lost.* at or after ${new Date(fromMs).toISOString()}`)
  expect(await reasons()).toEqual([
    [repeat],
    [repeat],
    [expect.stringContaining('that you started')],
    [expect.stringContaining('may be sent again')],
    [],
  ])
  await restore()
  expect((await reasons()).map(({ length }) => length)).toEqual([2, 2, 2, 2, 0])
})
