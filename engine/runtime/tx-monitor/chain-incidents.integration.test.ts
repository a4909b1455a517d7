import { expect, test } from 'vitest'
import { feedWrite, rowGraph } from '../coordinator/queue.fixture'
import { idOf, NODE_DOWN } from '../testing/stand-ins.fixture'
import { openStoredDeployments } from '../testing/stored-deployments.fixture'
import { clearDelayReason, setDelayReason } from './chain-incidents'

const { store, deploy, depsAt, addRun } = await openStoredDeployments()

test('a delayed run waits for the relayer while it is settling, and only that wait is cleared', async () => {
  const { id } = await deploy(rowGraph(feedWrite))
  const [deps, ended, delayed] = [depsAt({ nowMs: 0 }), await addRun(id, 'settled', 0), await addRun(id, 'settling')]
  for (const run of [ended, delayed]) await setDelayReason(deps, run, NODE_DOWN)
  expect(await store.run(ended)).toMatchObject({ waitsFor: null, reason: '' })
  expect(await store.run(delayed)).toMatchObject({ waitsFor: 'relayer', reason: 'The node is down. Wait.' })
  expect([idOf(2), delayed, delayed].map((run) => clearDelayReason(deps, run))).toEqual([{}, { waitsFor: null, reason: '' }, {}])
})
