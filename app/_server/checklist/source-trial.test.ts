import { numberToHex } from 'viem'
import { expect, test, vi } from 'vitest'
import { Fault } from '@/bricks/kit'
import * as core from '@/engine/core'
import * as jobs from '../jobs/run-job'
import * as sizes from '../runs/run-size'
import { stubDatabase, stubInstallation } from '../testing/stand-ins.fixture'
import { readSourceTrial } from './source-trial'
import { performSourceTrial } from './source-trial-job'

const idOf = (n) => numberToHex(n, { size: 32 })

test('an incomplete trial is repeated with newer runs and a backoff, and keeps what it has found', async () => {
  const runs = []
  const now = vi.spyOn(Date, 'now')
  const job = vi.spyOn(jobs, 'runJob')
  vi.spyOn(core, 'beforeTrial').mockReturnValue({ deciding: [], untried: ['A', 'B'] })
  stubDatabase({ run: { findFirst: async ({ where }) => runs.findLast(({ status }) => where.status.in.includes(status)) } })
  async function readAt(seconds, reply) {
    now.mockReturnValue(seconds * 1000)
    job
      .mockClear()
      .mockImplementation(async () => (reply ? Response.json(reply) : Promise.reject(new Fault('server_busy', 'Busy.', { remedy: '' }))))
    return { ...(await readSourceTrial('trial', 1, { id: 'bundle' })), run: job.mock.calls[0]?.[0].run }
  }
  const add = (status) => runs.push({ id: idOf(runs.length), status })

  add('failed')
  expect(await readAt(0)).toMatchObject({ state: 'no-run', run: undefined })
  add('settled')
  add('skipped')
  const found = { deciding: ['A'], untried: ['B'] }
  expect(await readAt(0)).toMatchObject({ state: 'failed', code: 'server_busy', run: idOf(1) })
  expect((await readAt(59)).run).toBeUndefined()
  expect(await readAt(60)).toMatchObject({ state: 'failed', run: idOf(2) })
  expect((await readAt(179)).run).toBeUndefined()
  expect(await readAt(180, found)).toEqual({ ...found, state: 'tried', run: idOf(2) })
  expect((await readAt(1000)).run).toBeUndefined()
  add('settled')
  expect(await readAt(1000)).toMatchObject({ ...found, state: 'tried', run: idOf(3) })
  add('settled')
  expect(await readAt(2000, { deciding: [], untried: ['A', 'B'] })).toMatchObject({ ...found, run: idOf(4) })
  add('settled')
  expect(await readAt(3000, { deciding: ['B'], untried: [] })).toMatchObject({ deciding: ['A', 'B'], untried: [] })
  add('settled')
  expect((await readAt(9000)).run).toBeUndefined()
})

test('a trial uses the counted observation in which most sources answered', async () => {
  const observe = (worker, ...statuses) => ({
    body: { worker, observedAtMs: worker },
    exchanges: statuses.map((status) => ({ reply: { status } })),
  })
  const observations = [observe(1, 200, 400, 500), observe(2, 200, 200, 500), observe(3, 200, 200, 200)]
  stubDatabase({})
  stubInstallation({ getRecordedRun: async () => ({ observations, agreement: { set: observations.slice(0, 2) } }) })
  vi.spyOn(sizes, 'hasRecordingOver').mockResolvedValue(false)
  vi.spyOn(core, 'trySources').mockImplementation(({ nowMs }, exchanges) => [nowMs, exchanges])
  expect(await performSourceTrial({ run: idOf(1) })).toEqual([2, observations[1].exchanges])
})

test('a run without a usable recording is no trial, and one that observed nothing is not chosen', async () => {
  const runs = [{ id: idOf(0), agreement: {} }, { id: idOf(1) }]
  const now = vi.spyOn(Date, 'now')
  const job = vi.spyOn(jobs, 'runJob')
  vi.spyOn(core, 'beforeTrial').mockReturnValue({ deciding: [], untried: ['A', 'B'] })
  stubDatabase({ run: { findFirst: async ({ where }) => runs.findLast(({ agreement }) => agreement || !where.agreement) } })
  const states = []
  for (const reply of [null, { deciding: [], untried: ['B'] }, null]) {
    now.mockReturnValue(runs.length * 3_600_000)
    job.mockImplementation(async () => Response.json(reply))
    states.push((await readSourceTrial('unrecorded', 1, { id: 'bundle' })).state)
    runs.push({ id: idOf(runs.length), agreement: {} })
  }
  expect(states).toEqual(['no-recording', 'tried', 'tried'])
  expect(job.mock.calls.map(([{ run }]) => run)).toEqual([0, 2, 3].map(idOf))
})
