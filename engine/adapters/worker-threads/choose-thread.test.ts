import { expect, test } from 'vitest'
import { createThreadChooser } from './choose-thread'

function openPool() {
  const threads = [{ load: 0 }, { load: 0 }]
  const choose = createThreadChooser(threads)
  /** Creates a run, as a function that calls all its members and returns the indexes of their threads. */
  return (size: number) => {
    const members = Array.from({ length: size }, (_, index) => ({ address: `0x${index}` }))
    const prepared = { committee: { members } }
    return () =>
      members.map((worker) => {
        const thread = choose({ prepared, worker })
        thread.load++
        return threads.indexOf(thread)
      })
  }
}

test('a committee of four stays on one thread in every phase, and the next run gets the other', () => {
  const createRun = openPool()
  const first = createRun(4)
  expect([first(), first(), createRun(4)()]).toEqual([Array(4).fill(0), Array(4).fill(0), Array(4).fill(1)])
})

test('a larger committee uses both threads', () => {
  expect(openPool()(7)()).toEqual([0, 0, 0, 0, 1, 1, 1])
})

test('a run leaves a thread that is far behind', () => {
  const callMembers = openPool()(4)
  for (let round = 0; round < 8; round++) expect(callMembers()).toEqual([0, 0, 0, 0])
  expect(callMembers()).toEqual([1, 1, 1, 1])
})
