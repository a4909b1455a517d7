import { expect, it } from 'vitest'
import { DELAY_TEXTS } from './delay-incident'
import { incidentOf } from './find-incidents'

const MINUTE = 60_000
const watched = {
  ...{ id: '0x01', owner: '0x02', name: 'Feed', bundleId: 'b', hasOpenIncident: false, retrying: null },
  ...{ lastRun: { id: '0x03', reason: 'the relayer has no gas' }, failing: null, alertAfter: null },
}
const healthy = { state: 'healthy', problem: null, lastWriteMs: 100 * MINUTE, heartbeatMs: 6 * MINUTE, delays: [] }
const late = (cause: string) => ({ ...healthy, delays: [{ cause, message: 'Late.', sinceMs: 106 * MINUTE, deadlineMs: 108 * MINUTE }] })
const stale = late('write_overdue')
const failing = { runs: 5, code: 'too_few_sources', reason: '1 of 3 markets', remedy: 'Choose others.', sinceMs: 7, lastRunId: '0x03' }

it('reports a feed once it has been late for a minute', () => {
  expect(incidentOf(watched, stale, 109 * MINUTE)).toBeUndefined()
  expect(incidentOf(watched, stale, 110 * MINUTE)).toMatchObject({
    code: 'feed_stopped',
    text: expect.stringMatching(/4\u00a0min overdue.*every 6\u00a0min\. The last run: The relayer/),
  })
  expect(incidentOf(watched, healthy, 9_999 * MINUTE)).toBeUndefined()
})

it('prefers failing runs, which name the cause, to a stale feed', () => {
  expect(incidentOf({ ...watched, failing }, stale, 9_999 * MINUTE)).toMatchObject({
    code: 'too_few_sources',
    remedy: 'Choose others.',
    sinceMs: 7,
  })
  expect(incidentOf({ ...watched, failing: { ...failing, runs: 4 } }, healthy, 0)).toBeUndefined()
})

it('reports a spent budget at once', () => {
  expect(incidentOf(watched, { ...healthy, problem: { cause: 'budget_spent', message: '' } }, 0)?.code).toBe('budget_spent')
})

it.each(Object.keys(DELAY_TEXTS))('reports %s with its run’s reason', (cause) => {
  const run = { number: 7, status: 'observing', reason: 'the node has no such state' }
  expect(incidentOf(watched, late(cause), 110 * MINUTE, run)?.text).toContain('Run 7: The node has no such state.')
})

it('reports unread sources before five runs have failed, unless the owner has chosen a threshold', () => {
  const codeWith = (alertAfter: number | null) =>
    incidentOf({ ...watched, alertAfter, failing: { ...failing, runs: 1 } }, late('read_late'), 110 * MINUTE)?.code
  expect([codeWith(null), codeWith(5)]).toEqual(['too_few_sources', undefined])
})

it('reports a message that is retried for five minutes, and does not call it recovered when it is given up', () => {
  const retrying = { sinceMs: 0, detail: 'hooks.example.com answered 503', remedy: 'Check the receiver.' }
  expect(incidentOf({ ...watched, retrying }, healthy, 4 * MINUTE)).toBeUndefined()
  expect(incidentOf({ ...watched, retrying }, healthy, 5 * MINUTE)?.text).toContain('answered 503.')
  const givenUp = { ...watched, hasOpenIncident: true, failing: { ...failing, runs: 1, code: 'effect_failed' } }
  expect(incidentOf(givenUp, healthy, 720 * MINUTE)?.code).toBe('effect_failed')
  expect(incidentOf({ ...givenUp, failing: null }, healthy, 720 * MINUTE)).toBeUndefined()
})

it('leaves a feed that a hold makes stale to the hold’s alert, but does not end an earlier incident', () => {
  const held = { ...stale, heldValues: [{ node: 'limit' }] }
  expect(incidentOf(watched, held, 999 * MINUTE)).toBeUndefined()
  expect(incidentOf({ ...watched, hasOpenIncident: true }, held, 999 * MINUTE)?.code).toBe('feed_stopped')
})
