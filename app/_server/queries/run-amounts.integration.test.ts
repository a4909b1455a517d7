import { afterAll, beforeAll, expect, test } from 'vitest'
import { database } from '../database'
import { useTestDatabase } from '../test-api'
import { findIdleRuns } from './idle-runs'
import { type RunSummaryRow, withAmounts } from './run-amounts'

const OWNER = `0x${'01'.repeat(32)}`
const DEPLOYMENT = `0x${'de'.repeat(32)}`
const price = { amount: '3482.24', base: 'ETH', quote: 'USD', timeMs: 1, sources: ['kraken'] }
let end: (() => Promise<void>) | undefined

beforeAll(async () => {
  end = (await useTestDatabase()).drop
  const db = database()
  await db.ownerAct.create({ data: { ownerKey: OWNER, nonce: 0, action: 'deploy', act: {}, message: '', signature: '0x', createdMs: 1 } })
  await db.deployment.create({
    data: {
      id: DEPLOYMENT,
      ownerKey: OWNER,
      nonce: 0,
      name: 'Feed',
      status: 'running',
      stakePha: 1,
      version: 1,
      createdMs: 1,
      updatedMs: 1,
    },
  })
})
afterAll(() => end?.())

/** A run in the database whose agreement holds these values; none when undefined. */
async function runWith(
  number: number,
  values: Record<string, Record<string, string | string[] | boolean | typeof price>> | undefined,
  unverified?: string[],
): Promise<RunSummaryRow> {
  const id = `0x${number.toString(16).padStart(2, '0').repeat(32)}`
  const run = { id, number, deploymentId: DEPLOYMENT, version: 1, status: 'settled' as const, reason: '' }
  await database().run.create({
    data: {
      ...run,
      triggerKey: `cron:${number}`,
      input: {},
      dueMs: 1,
      epoch: 1,
      createdMs: 1,
      ...(values ? { agreement: { create: { setHash: '0x', agreement: { values, unverified }, createdMs: 1 } } } : {}),
    },
  })
  return { ...run, deploymentName: 'Feed', dueMs: 1, createdMs: 1, endedMs: null, lastSeq: 0 }
}

test('a run’s summary carries the agreed number, of a price or a decimal, and nothing where there is none', async () => {
  const runs = [
    await runWith(1, { median: { value: price } }),
    await runWith(2, { same: { value: true }, rain: { value: '4.2' } }),
    await runWith(3, { same: { value: 'home' } }),
    await runWith(4, undefined),
    await runWith(5, { all: { value: ['1', '2'] }, median: { value: '-0.5' } }),
    await runWith(99, { pick: { value: '7' } }, ['pick']),
  ]
  const amounts = (await withAmounts(database(), runs)).map(({ amount }) => amount)
  expect(amounts).toEqual(['3482.24', '4.2', undefined, undefined, '-0.5', undefined])
})

test('a summary says if its number is one of several', async () => {
  const runs = [
    await runWith(6, { same: { value: true }, rain: { value: '4.2', spread: '0.1' } }),
    await runWith(7, { eth: { value: price }, rain: { value: '4.2' } }),
  ]
  expect((await withAmounts(database(), runs)).map(({ agreedValues }) => agreedValues)).toEqual([undefined, 2])
})

test('a skipped run counts as idle only if it reached agreement, and left no code, message or open item', async () => {
  const db = database()
  const runs = []
  for (const number of [10, 11, 12, 13, 14]) runs.push({ ...(await runWith(number, number === 11 ? undefined : {})), status: 'skipped' })
  const [idle, , overtaken, alerted, lost] = runs.map(({ id }) => id)
  const ended = { seq: 1, type: 'run.ended', atMs: 1 }
  await db.event.create({ data: { ...ended, runId: idle, data: { end: 'skipped', reason: 'moved 0.1 %' } } })
  await db.event.create({ data: { ...ended, runId: overtaken, data: { end: 'skipped', reason: '', code: 'run_overtaken' } } })
  await db.effect.create({ data: { runId: alerted, step: 'notify', status: 'done', createdMs: 1 } })
  const item = { slot: -1, deploymentId: DEPLOYMENT, runNumber: 14, kind: 'trigger', reason: '', remedy: '', openedMs: 1 }
  await db.openItem.create({ data: { ...item, runId: lost } })
  expect([...(await findIdleRuns(db, [...runs, await runWith(15, {})]))]).toEqual([idle])
})

test('no runs ask nothing of the database', async () => {
  expect(await withAmounts(database(), [])).toEqual([])
})
