import { expect, test, vi } from 'vitest'
import * as choosing from '../../protocol/agree/choose-set'
import * as advance from '../runs/advance'
import * as outcomes from '../runs/outcome'
import * as lists from '../runs/safe/plan-lists'
import { idOf, SIMULATED_TERMS } from '../testing/stand-ins.fixture'
import { observe } from './observe'

const agreement = { setHash: idOf(1), nowMs: 0, set: [], left: [], judgements: {}, values: {}, settled: {} }

/** Observes a run whose members agree at once, and returns the run that goes on with the change that is stored. */
async function observeWith(plan) {
  vi.spyOn(choosing, 'chooseSet').mockReturnValue({ result: { ok: true, agreement }, gapMs: 0 })
  vi.spyOn(lists, 'planLists').mockResolvedValue(plan)
  vi.spyOn(outcomes, 'rememberAgreement').mockReturnValue()
  const stored = vi.spyOn(advance, 'advanceRun').mockResolvedValue(true)
  const prepared = { committee: { n: 4, f: 1, q: 3, members: [] }, targets: {}, note: '' }
  const run = { id: idOf(2), kind: 'schedule', status: 'due', waitsFor: 'precondition', dueMs: 0, input: null, prepared }
  const loaded = { run, bundle: { content: { plan: { steps: [] } } }, terms: { ...SIMULATED_TERMS, validityMs: 60_000 } }
  const deps = { clock: { nowMs: () => 0, monotonicMs: () => 0 }, timeouts: { graceMs: 0, observeMs: 1_000 }, roster: {} }
  const next = await observe(deps, loaded, { run, prepared, secrets: [], state: { version: 0, values: {} } })
  expect(stored).toHaveBeenCalledOnce()
  return { next, change: stored.mock.lastCall[1] }
}

test('the agreement is stored with the due rows of its lists and their remarks, and the run no longer waits', async () => {
  const { next, change } = await observeWith({ agreement: { ...agreement, dueRows: { pay: [1] } }, remarks: ['One was paid.'] })
  expect(change).toMatchObject({ to: 'attesting', agreement: { dueRows: { pay: [1] } }, reason: 'One was paid.' })
  expect(next.run).toMatchObject({ status: 'attesting', waitsFor: null })
})

test('a run whose paid ids cannot be read is postponed without an agreement', async () => {
  const { next, change } = await observeWith({ waitReason: 'The chain is down.' })
  expect(change).toMatchObject({ to: 'observing', waitsFor: 'precondition', reason: 'The chain is down.' })
  expect([next, change.agreement]).toEqual([null, undefined])
})
