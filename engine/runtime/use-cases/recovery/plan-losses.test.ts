import { expect, test } from 'vitest'
import { bundleOf, graphOf } from '../../../analysis/rehearse/record.fixture'
import { CHAIN, catalogue } from '../../member/fake-deps.fixture'
import { taskOf, termsOf } from '../../member/task.fixture'
import { planLosses } from './plan-losses'

test.each([
  ['a schedule', ['interval'], 7],
  ['a block trigger', ['new-block', { chain: CHAIN }], undefined],
  ['a webhook', ['webhook', { trustGateway: true }], undefined],
])('from when the recovery of %s looks for missed paydays', async (_, start, fromMs) => {
  const nodes = { start, value: ['constant', { value: '5' }], write: ['feed-write'] }
  const task = taskOf('named', bundleOf(graphOf(nodes, 'start.run>value.run value.value>write.value')))
  const answers = [{ watermarkMs: 7 }, { watermarkMs: 7 }]
  const losses = await planLosses({ catalogue, store: { ciphertexts: async () => [] } }, task, termsOf(task), answers, false)
  expect(losses.paydaysFromMs).toBe(fromMs)
})
