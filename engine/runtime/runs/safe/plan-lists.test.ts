import { expect, test, vi } from 'vitest'
import * as tail from '../../../protocol/attest/evaluate-tail'
import * as accounts from '../../../workflow/compile/accounts'
import { NODE_DOWN } from '../../testing/stand-ins.fixture'
import * as outcome from '../outcome'
import { planLists } from './plan-lists'
import * as readings from './record-readings'
import * as selection from './select-rows'

const rowOf = (index, calls = [{}]) => ({ index, key: `0x0${index}`, calls, refusal: { message: 'It is held.' } })

/** Plans a run that agreed at time 0, and whose reports are valid for 300 ms. */
function plan({ selected, kind = 'schedule', others = [], nowMs = 0 }) {
  vi.spyOn(outcome, 'tailInputOf').mockResolvedValue({})
  vi.spyOn(tail, 'evaluateTail').mockResolvedValue({ lists: new Map([['pay', { rows: Array(5) }]]) })
  vi.spyOn(accounts, 'accountOf').mockReturnValue({})
  vi.spyOn(selection, 'selectRows').mockImplementation(async () => selected ?? Promise.reject(NODE_DOWN))
  vi.spyOn(selection, 'holdAllRows').mockResolvedValue({ due: [], paid: [], held: [rowOf(0)], records: new Map() })
  vi.spyOn(readings, 'recordList').mockResolvedValue()
  const loaded = {
    run: { kind },
    terms: { validityMs: 300 },
    bundle: { content: { settlements: [{ node: 'pay', account: {} }, ...others] } },
  }
  return planLists({ clock: { nowMs: () => nowMs } }, loaded, { nowMs: 0 })
}

test('a paid id that cannot be compared counts neither as paid nor as unpaid', async () => {
  const selected = { due: [rowOf(0)], paid: [rowOf(1)], held: [rowOf(2), rowOf(3, []), rowOf(4, [])], records: new Map([['0x03', {}]]) }
  const { agreement, remarks } = await plan({ selected })
  expect(agreement).toMatchObject({ dueRows: { pay: [0] }, otherRows: { pay: { paid: [1], held: [2, 4], uncompared: [3] } } })
  expect(remarks.join(' ')).toMatch(/^1 of 5 items had already been paid.* 1 of 5 items had a paid id.* 2 items of the list are not paid/)
  expect(readings.recordList.mock.lastCall[2]).toBe(selected)
})

test.each([
  ['a schedule with one write waits', { nowMs: 99 }, true],
  ['it holds its rows after a third of the validity', { nowMs: 100 }, false],
  ['a schedule with another write holds its rows at once', { others: [{}] }, false],
  ['a message with another write waits', { kind: 'message', others: [{}] }, true],
])('while the chain is down, %s', async (_, given, waits) => {
  const { waitReason, agreement } = await plan(given)
  expect([waitReason !== undefined, agreement?.dueRows]).toEqual([waits, waits ? undefined : { pay: [] }])
})
