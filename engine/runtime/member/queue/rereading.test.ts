import { expect, test } from 'vitest'
import { REREADING_REFUSED } from '../../../protocol/attest/rereading'
import { actKey, triggerOf } from '../../../protocol/schedule/due'
import { catalogue, nodeDeps, verdictOf } from '../fake-deps.fixture'
import { actOf, OWNER, payoutBundle, signAct, taskOf, withRun } from '../task.fixture'
import { verifyTask } from '../verify-task'

test('a member refuses a whole run under the retry of a call that the run would repeat', async () => {
  const task = taskOf('named', payoutBundle)
  const text = { version: 2, name: 'Test', address: OWNER }
  const act = signAct({ ...actOf(task, 'run', 20).act, action: 'retry', text, run: task.run.id, slot: 0 })
  const input = triggerOf(payoutBundle.content, catalogue).input(task.run.dueMs)
  expect(await verdictOf(verifyTask(withRun(task, { triggerKey: actKey(20), input, act }), nodeDeps()))).toBe(REREADING_REFUSED)
})
