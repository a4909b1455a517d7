import { expect, test } from 'vitest'
import { nextAttemptKey } from '../../../protocol/chain-watch/event-retry'
import { runIdOf } from '../../../protocol/observe/witness'
import { scheduledKey, triggerOf } from '../../../protocol/schedule/due'
import { ACCEPTED, catalogue, NOW_MS, nodeDeps, STRANGER, verdictOf } from '../fake-deps.fixture'
import { actOf, OWNER, payoutBundle, signAct, taskOf, withRun } from '../task.fixture'
import { verifyTask } from '../verify-task'

const task = taskOf('named', payoutBundle)
const paydayMs = NOW_MS - 30 * 86_400_000
const key = scheduledKey('cron', paydayMs)
const missed = { run: runIdOf(task.deployment.id, key), slot: -1, paydayMs }
const act = { ...actOf(task, 'run', 20).act, action: 'retry', text: { version: 2, name: 'Test', address: OWNER }, ...missed }

test.each([
  ['that the owner has named', {}, paydayMs, ACCEPTED],
  ['with another payday’s input', {}, paydayMs + 60_000, 'The trigger’s input is not that of the payday.'],
  ['although the owner has named another', { paydayMs: paydayMs + 60_000 }, paydayMs, 'The owner asked to pay another payday.'],
  [
    'that a stranger has named',
    { owner: STRANGER, text: { ...act.text, address: STRANGER } },
    paydayMs,
    'The action was not signed by the owner of this deployment.',
  ],
])('a member’s verdict on the late run of a payday %s', async (_, change, inputMs, verdict) => {
  const input = triggerOf(payoutBundle.content, catalogue).input(inputMs)
  const late = withRun(task, { triggerKey: nextAttemptKey(key), input, act: signAct({ ...act, ...change }) })
  expect(await verdictOf(verifyTask(late, nodeDeps()))).toBe(verdict)
})
