import { keccak256, pad, stringToHex } from 'viem'
import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf } from '../../workflow/compile/resolve'
import { graphOf, SAFE, TOKEN, VAULT } from '../../workflow/compile/safe-calls.fixture'
import { retriesEvent } from '../chain-watch/event-retry'
import { runIdOf } from '../observe/witness'
import { explainInvalidTrigger, triggerOf } from '../schedule/due'
import { explainInvalidLateRun, paydayOfItem, paysPayday } from './late-run'
import { hasDatedFeed, hasTimeCondition, owedWritesOf, paydayKeysOf } from './owed-writes'

const catalogue = catalogueOf(bricks)
const PAYDAY = '2027-03-01T00:00:00.000Z'
const paydayMs = Date.parse(PAYDAY)
const calls = [{ action: 'transfer', contract: TOKEN, decimals: 6, allowance: '100', to: VAULT, amount: '10' }]
const compiled = (settings = {}, nodes = {}, wires = ['start.run > pay.run']) =>
  compile(
    graphOf({ start: ['interval@1'], pay: ['safe-calls@3', { safe: SAFE, job: 'Rent', calls, ...settings }], ...nodes }, wires),
    catalogue,
  )
function contentOf(...args: Parameters<typeof compiled>) {
  const result = compiled(...args)
  expect(result.diagnostics.filter(({ severity }) => severity === 'error')).toEqual([])
  return makeBundle(result.compiled).content
}
const keysOf = (content) => Promise.all(owedWritesOf(content, catalogue).map((write) => paydayKeysOf(content, catalogue, write, paydayMs)))
const id = ['text-template@3', { template: '{{time}}', inputs: { time: 'time' } }]
const count = ['counter@1', { startOverAt: '3' }]
const TIME_AS_ID = ['start.scheduled > id.time', 'id.value > pay.onceId']

test('the setting gives the same id as a template of the time, also one behind a condition', async () => {
  const keys = [[keccak256(stringToHex(PAYDAY))]]
  expect(await keysOf(contentOf({ owedEachTime: true }))).toEqual(keys)
  expect(await keysOf(contentOf({}, { id, count }, [...TIME_AS_ID, 'start.run > count.run', 'count.reached > id.run']))).toEqual(keys)
})

test('without an id, only an unconditional payment on a schedule is owed', async () => {
  expect(await keysOf(contentOf())).toEqual([undefined])
  expect(await keysOf(contentOf({}, { start: ['manual@1'] }))).toEqual([])
  expect(await keysOf(contentOf({}, { count }, ['start.run > count.run', 'count.reached > pay.run']))).toEqual([])
  expect(await keysOf(contentOf({ calls: [{ action: 'function', contract: VAULT, signature: 'harvest()' }] }))).toEqual([])
})

test('the setting needs a schedule, and no other id', () => {
  const owed = { owedEachTime: true }
  expect(compiled(owed).diagnostics).toEqual([])
  for (const { diagnostics } of [
    compiled(owed, { start: ['manual@1'] }),
    compiled(owed, { id }, TIME_AS_ID),
    compiled({ ...owed, forEach: true }, { id }, ['start.scheduled > id.time', 'id.value > pay.items']),
  ])
    expect(diagnostics).toContainEqual(expect.objectContaining({ code: 'payday_invalid', severity: 'error' }))
})

test('a feed is dated only if its value depends on the scheduled time', () => {
  const content = contentOf({}, { id }, TIME_AS_ID)
  const asFeed = (one) => ({ ...one, settlements: [{ node: 'pay', feed: {} }] })
  expect([content, asFeed(contentOf()), asFeed(content)].map((one) => hasDatedFeed(one, catalogue))).toEqual([false, false, true])
})

test('members accept only the late run of the payday that the owner has named, and no manual run', () => {
  const trigger = triggerOf(contentOf({ owedEachTime: true }), catalogue)
  const deployment = pad('0x01')
  const act = { deployment, run: runIdOf(deployment, `interval:${paydayMs}`), slot: -1, paydayMs }
  const run = { triggerKey: `interval:${paydayMs}:retry1`, dueMs: paydayMs + 1, input: { scheduledAtMs: paydayMs } }
  const explain = (change) => explainInvalidLateRun({ ...trigger, ...change }, { ...act, ...change }, { ...run, ...change })
  expect(explain({})).toBeUndefined()
  for (const change of [
    { slot: 0 },
    { paydayMs: 1 },
    { triggerKey: `interval:${paydayMs}:retry2` },
    { triggerKey: `interval:${paydayMs}` },
  ])
    expect(explain(change)).toContain('another payday')
  expect(explain({ dueMs: paydayMs - 1 })).toContain('not come yet')
  expect(explain({ scheduledOnly: 'draws' })).toContain('random numbers')
  expect(explain({ delivery: {} })).toContain('no schedule')
  expect(explainInvalidLateRun(trigger, act, { ...run, input: { scheduledAtMs: 1 } })).toContain('input')
  expect(explainInvalidTrigger(trigger, { ...run, dueMs: paydayMs, triggerKey: 'act:1', act: { act: { nonce: 1 } } })).toContain(
    'only its schedule',
  )
})

test('a retry pays a payday or repeats an event, but never both', () => {
  const acts = [{ paydayMs: 0 }, {}].map((change) => ({ action: 'retry', slot: -1, ...change }))
  expect([acts.map(paysPayday), acts.map(retriesEvent)]).toEqual([
    [true, false],
    [false, true],
  ])
  expect(['payday/7', 'fence', null].map(paydayOfItem)).toEqual([7, undefined, undefined])
})

test('a declared payment is owed even behind a condition, in the first slot of its step', () => {
  const content = contentOf({ owedEachTime: true }, { count }, ['start.run > count.run', 'count.reached > pay.run'])
  const second = { ...content, settlements: content.settlements.map((point) => ({ ...point, slot: 1 })) }
  expect(owedWritesOf(second, catalogue)).toMatchObject([{ slot: 256, isDeclared: true }])
  expect(owedWritesOf(contentOf(), catalogue)).toMatchObject([{ slot: 0, isDeclared: false }])
})

test('only a condition on the scheduled time that comes before the writes counts as one', () => {
  const content = contentOf({}, { id }, TIME_AS_ID)
  const after = (node: string, port: string) => {
    const steps = [...content.plan.steps, { id: 'when', kind: 'flow', inputs: { left: { node, port } } }]
    return hasTimeCondition({ ...content, plan: { steps } }, catalogue)
  }
  expect([after('id', 'value'), after('start', 'run'), after('pay', 'delivered')]).toEqual([true, false, false])
  expect(hasTimeCondition(content, catalogue)).toBe(false)
})
