import { pad } from 'viem'
import { expect, test } from 'vitest'
import { runIdOf } from '../../../protocol/observe/witness'
import { catalogue, INSTANCE, NOW_MS } from '../../../runtime/member/fake-deps.fixture'
import { OWNER, payoutBundle, RECEIVER, signAct } from '../../../runtime/member/task.fixture'
import { checkActsOfRun } from './signed'
import { checkTrigger } from './trigger'

const deployment = { id: pad('0x01'), owner: OWNER }
const paydayMs = NOW_MS - 86_400_000
const missedKey = `cron:${paydayMs}`
const act = {
  action: 'retry',
  instance: INSTANCE,
  owner: OWNER,
  nonce: 2,
  expiryMs: NOW_MS + 600_000,
  deployment: deployment.id,
  text: { version: 2, name: 'Test', address: OWNER },
  run: runIdOf(deployment.id, missedKey),
  slot: -1,
  paydayMs,
}

async function check(change) {
  const triggerKey = `${missedKey}:retry1`
  const run = { id: runIdOf(deployment.id, triggerKey), triggerKey, dueMs: NOW_MS, input: { scheduledAtMs: paydayMs }, act: signAct(act) }
  const replay = { evidence: { deployment, committee: {}, run: { ...run, ...change } }, bundle: payoutBundle, catalogue }
  await checkActsOfRun(replay)
  return checkTrigger(replay)
}

test('a late run is verified as the payday that its owner has named', async () => {
  expect(await check({})).toContain(`the payday of ${new Date(paydayMs).toISOString()}`)
})

test.each([
  ['the input of another time', { input: { scheduledAtMs: NOW_MS } }, 'not that of the payday'],
  ['an act for another payday', { act: signAct({ ...act, paydayMs: paydayMs - 1 }) }, 'another payday'],
  ['an act of someone else', { act: signAct({ ...act, owner: RECEIVER, text: { ...act.text, address: RECEIVER } }) }, 'run.act.act.owner'],
  ['an expired act', { dueMs: act.expiryMs + 1 }, 'outside the validity period'],
])('a late run with %s is refused', async (_, change, message) => {
  await expect(check(change)).rejects.toThrow(message)
})
