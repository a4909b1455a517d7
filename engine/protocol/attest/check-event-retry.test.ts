import { numberToHex } from 'viem'
import { expect, test } from 'vitest'
import { nextAttemptKey } from '../chain-watch/event-retry'
import { sightingKey } from '../chain-watch/sighting'
import { runIdOf } from '../observe/witness'
import { explainInvalidEventRetry } from './check-event-retry'

const deployment = numberToHex(1, { size: 32 })
const watch = { kind: 'state', brick: 'chain-threshold', digest: 'ab', side: () => 'beyond' }
const crossing = (number) => ({ kind: 'state', block: { number, hash: deployment, timeMs: 0 }, reading: '0x01', crossed: true })
const [key, otherKey] = [1, 2].map((number) => sightingKey(watch, crossing(number)))
const explain = (retried, triggerKey, input = crossing(1), trigger = { watch }) =>
  explainInvalidEventRetry(trigger, { deployment, run: runIdOf(deployment, retried) }, { triggerKey, input, dueMs: 0 })

test('an owner’s retry allows one run, and only for the event that it names', () => {
  for (const retried of [key, `${key}:v2`, `${key}:retry9`]) expect(explain(retried, nextAttemptKey(retried))).toBeUndefined()
  for (const wrong of [key, `${key}:retry2`, `${key}:retry01`, nextAttemptKey(otherKey)])
    expect(explain(key, wrong)).toMatch(/another event/)
  expect(explain(key, nextAttemptKey(key), crossing(2))).toMatch(/not named after/)
  expect(explain(key, nextAttemptKey(key), crossing(1), { watch: null })).toMatch(/does not watch/)
})
