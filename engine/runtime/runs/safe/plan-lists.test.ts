import { expect, test } from 'vitest'
import { isPolledBy } from './list-job'
import { mayWaitForChain, planOfSelection, selectionDeadlineMs } from './plan-lists'

const rowOf = (index, calls = [{}]) => ({ index, key: `0x0${index}`, calls, refusal: { message: 'It is held.' } })

test('a paid id that cannot be compared counts neither as paid nor as unpaid', () => {
  const selected = { due: [rowOf(0)], paid: [rowOf(1)], held: [rowOf(2), rowOf(3, []), rowOf(4, [])], records: new Map([['0x03', {}]]) }
  const { due, others, remarks } = planOfSelection(selected, 5)
  expect([due, others]).toEqual([[0], { paid: [1], held: [2, 4], uncompared: [3] }])
  expect(remarks.join(' ')).toMatch(/^1 of 5 items had already been paid.* 1 of 5 items had a paid id.* 2 items of the list are not paid/)
})

test.each([
  ['a schedule with one write waits', { nowMs: 99 }, true],
  ['it holds its rows after a third of the validity', { nowMs: 100 }, false],
  ['a schedule with another write holds its rows at once', { others: [{}] }, false],
  ['a message with another write waits', { kind: 'message', others: [{}] }, true],
])('while the chain is down, %s', (_, { kind = 'schedule', others = [], nowMs = 0 }, waits) => {
  const bundle = { content: { settlements: [{ node: 'pay' }, ...others] } }
  const job = { bundle, deadlineMs: selectionDeadlineMs(0, 300), isPolled: isPolledBy({ kind }, undefined) }
  expect(mayWaitForChain(job, nowMs)).toBe(waits)
})
