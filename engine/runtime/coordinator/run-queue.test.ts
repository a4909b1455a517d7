import { expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import type { RunRecord } from '../../interfaces'
import type { RuntimeDeps } from '../deps'
import { createManualClock } from '../testing/test-clock.fixture'
import { startRunQueue } from './run-queue'

/** Drives one run whose first look at the database fails so; gives how the run was ended, if it was. */
async function endAfter(fault: Fault): Promise<unknown> {
  const run = {
    id: '0x01',
    deploymentId: '0x02',
    version: 1,
    status: 'due',
    reason: '',
    prepared: null,
    kind: 'schedule',
  } as unknown as RunRecord
  const refuse = vi.fn(async () => Promise.reject(fault))
  const advance = vi.fn(async () => true)
  const store = new Proxy({}, { get: (_, name) => ({ advance, run: async () => null })[String(name)] ?? refuse })
  const clock = createManualClock(0)
  const deps = { store, clock, log: () => {} } as unknown as RuntimeDeps
  const runs = [run]
  const work = startRunQueue(deps, { take: async () => runs.splice(0), leave: () => {}, close: async () => {} })
  await vi.waitFor(() => expect(refuse).toHaveBeenCalled())
  await clock.advance(300)
  await work.stop()
  return advance.mock.calls.flat().map(({ to }) => to)
}

test('a run goes on after two transactions stood in each other’s way, and ends when the database refuses what it is given', async () => {
  expect(await endAfter(new Fault('database_refused', 'deadlock detected', { remedy: '', retry: true }))).toEqual([])
  expect(await endAfter(new Fault('database_refused', 'invalid input', { remedy: '' }))).toEqual(['failed'])
})

test('while requests queue up a handful of runs is begun, and behind slow ones the next still gets its turn', async () => {
  let end = () => {}
  const slow = new Promise<never>((_, reject) => {
    end = () => reject(new Error('over'))
  })
  const store = new Proxy({}, { get: () => () => slow })
  const clock = createManualClock(0)
  const deps = { store, clock, log: () => {}, overload: () => 'turns' } as unknown as RuntimeDeps
  const begun: number[] = []
  async function take(most: number) {
    if (most > 0) begun.push(most)
    return Array.from({ length: most }, () => ({ id: '0x01', deploymentId: '0x02', version: 1 }) as unknown as RunRecord)
  }
  const work = startRunQueue(deps, { take, leave: () => {}, close: async () => {} })
  await clock.advance(0)
  await clock.advance(2_000)
  end()
  await work.stop()
  expect(begun.slice(0, 3)).toEqual([16, 1, 1])
})
