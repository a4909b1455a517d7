import { expect, test } from 'vitest'
import { connect } from '../../adapters/prisma/connect'
import { addSettledRuns } from '../../adapters/prisma/settled-runs.fixture'
import { createStore } from '../../adapters/prisma/store'
import { createTestDatabase } from '../../adapters/prisma/test-database'
import { createManualClock } from '../testing/test-clock.fixture'
import { startPruning } from './retention'

const nowMs = Date.UTC(2026, 0, 1)
const MINUTE_MS = 60_000
const HOUR_MS = 3_600_000

test('runs are pruned after 30 days or as an admin sets; an environment variable overrides both, and a clock jump prunes nothing', async () => {
  const database = await createTestDatabase()
  const store = createStore(database.url, { connections: 2 })
  const client = await connect(database.url)
  const whole = async () => (await client.query(`select from run where status = 'settled' and cleared_ms is null`)).rowCount
  // Pruning starts an hour after the loop does, and runs are a day apart: the few hours that pass move no run across a limit.
  const clock = createManualClock(nowMs - 12 * HOUR_MS)
  const deps = { store, clock, log: (line: string) => expect(line).toBe('') }
  try {
    await addSettledRuns(client, { name: 'feed', count: 100, nowMs, stepMs: 86_400_000 })
    await client.query(`insert into workers.attestation select id, 'w', 0, '0x', '0x', created_ms from run`)
    await store.saveInstance({ id: 'phat-test', rosterSeed: '0x01', rosterSize: 1 }, 0)
    expect(await store.retention()).toEqual({ days: 30, runs: null })

    const kept = startPruning({ ...deps, retention: { days: null, runs: null } })
    await clock.advance(HOUR_MS + MINUTE_MS)
    await kept.stop()
    expect(await whole()).toBe(100)

    const clearing = startPruning(deps)
    await clock.advance(HOUR_MS + MINUTE_MS)
    expect(await whole()).toBe(30)
    // Nobody may ask workers for older ones.
    const signatures = async () => (await client.query('select from workers.attestation')).rowCount
    expect(await signatures()).toBe(2)
    await store.saveRetention({ days: null, runs: 10 })
    // A burst of runs holds back every batch, but not for ever.
    const burst = await addSettledRuns(client, { name: 'burst', count: 20, nowMs, stepMs: 1 })
    await client.query(`update run set status = 'due', ended_ms = null where deployment_id = $1`, [burst])
    await clock.advance(4 * MINUTE_MS)
    expect(await whole()).toBe(30)
    await clock.advance(3 * MINUTE_MS)
    expect(await whole()).toBe(10)
    await client.query(`update run set status = 'skipped', ended_ms = created_ms where deployment_id = $1`, [burst])
    await clearing.stop()

    await store.saveRetention({ days: 5, runs: null })
    const wary = startPruning(deps)
    await clock.advance(HOUR_MS / 2)
    clock.shiftWallClock(365 * 86_400_000)
    await clock.advance(0.7 * HOUR_MS)
    expect(await whole()).toBe(10)
    clock.shiftWallClock(-365 * 86_400_000)
    await clock.advance(HOUR_MS + 2 * MINUTE_MS)
    expect(await whole()).toBe(5)
    await wary.stop()
  } finally {
    await Promise.all([client.end(), store.close()])
    await database.drop()
  }
})
