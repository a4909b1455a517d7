import { expect, test } from 'vitest'
import { nextAttemptKey } from '../../../protocol/chain-watch/event-retry'
import { runIdOf } from '../../../protocol/observe/witness'
import { paysPayday } from '../../../protocol/paydays/late-run'
import { scheduledKey, triggerOf } from '../../../protocol/schedule/due'
import { attestAsMember } from '../attest'
import { ACCEPTED, catalogue, NOW_MS, nodeDeps, STRANGER, verdictOf, word } from '../fake-deps.fixture'
import { actOf, OWNER, payoutBundle, proposalOf, signAct, taskOf, withRun } from '../task.fixture'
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

test('a member signs the late run of a payday only if it has signed no call of an earlier attempt', async () => {
  const input = triggerOf(payoutBundle.content, catalogue).input(paydayMs)
  const late = withRun(task, { triggerKey: nextAttemptKey(key), input, act: signAct(act) })
  const attest = (deps) => verdictOf(attestAsMember(late, proposalOf(late), deps))
  expect(await attest(nodeDeps())).toBe(ACCEPTED)

  const deps = nodeDeps()
  await deps.journal.sign(missed.run, task.worker.address, word('set'), [{ slot: 0 }])
  expect(await attest(deps)).toBe(`This worker has signed the same payday in run ${missed.run}.`)
  expect((await deps.journal.sign(late.run.id, task.worker.address, word('set'), [])).standing).toEqual([])
})

test('the retry of an event is no late run, although it has the same slot', () => {
  expect(
    [
      { ...act, paydayMs: 0 },
      { ...act, paydayMs: undefined },
    ].map(paysPayday),
  ).toEqual([true, false])
})
