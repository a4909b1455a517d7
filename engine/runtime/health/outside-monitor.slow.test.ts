import { once } from 'node:events'
import { createServer } from 'node:http'
import { expect, onTestFinished, test, vi } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { createHttp } from '../../adapters/http'
import { withQuery } from '../../adapters/prisma/safeguards/query'
import { markRestored } from '../../adapters/prisma/safeguards/restore-review'
import { createStore } from '../../adapters/prisma/store'
import { createTestDatabase } from '../../adapters/prisma/test-database'
import { secretVault } from '../../adapters/vault/secret-keys'
import { catalogueOf } from '../../workflow/compile/resolve'
import { createManualClock } from '../testing/test-clock.fixture'
import { startMonitorLoop } from './outside-monitor'
import { safeguardCases } from './safeguard-cases'

async function setUp() {
  const monitor = { pings: 0, status: 200, body: 'OK' }
  const server = createServer((_, response) => {
    monitor.pings++
    response.writeHead(monitor.status, { location: '/sign-in' }).end(monitor.body)
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const database = await createTestDatabase()
  const store = createStore(database.url, { connections: 2 })
  const engine = await store.join()
  onTestFinished(async () => {
    server.close()
    await engine.close()
    await store.close()
    await database.drop()
  })
  const clock = createManualClock(Date.now())
  await store.saveInstance({ id: 'here', rosterSeed: '0x00', rosterSize: 1 }, 0)
  const deps = {
    store,
    clock,
    chains: new Map(),
    substrateChains: new Map(),
    catalogue: catalogueOf([]),
    fixedUrl: undefined,
    log: vi.fn(),
    secrets: secretVault(() => [`0x${'11'.repeat(32)}`]),
    openHttp: () => createHttp({ clock: systemClock, allow: () => true }),
  }
  const url = `http://127.0.0.1:${server.address().port}/api/push/hush?status=up&msg=OK&ping=`
  return { ...deps, deps, monitor, url, database, cases: safeguardCases(deps) }
}

test('a URL is saved only if the monitor accepts its ping, and is never shown', async () => {
  const { monitor, url, cases } = await setUp()
  for (const [status, body, message] of [
    [200, 'OK (not found)', /^[\d.:]+ ignored the ping: not found.$/],
    [404, '{"ok":false,"msg":"Monitor not found or not active."}', /status 404.$/],
    [302, '', /status 302.$/],
    [200, '<!DOCTYPE html>hush', /not a ping URL.$/],
  ] as const) {
    Object.assign(monitor, { status, body })
    await expect(cases.saveMonitor(url)).rejects.toThrow(message)
  }
  expect((await cases.viewSafeguards()).monitor).toBeNull()
  monitor.body = '{"ok":true}'
  await cases.saveMonitor(url)
  expect((await cases.viewSafeguards()).monitor).toMatchObject({ source: 'setting', error: null })
  expect(JSON.stringify(await cases.viewSafeguards())).not.toContain('hush')
  await cases.deleteMonitor()
  expect((await cases.viewSafeguards()).monitor).toBeNull()
})

test('pings go on after a failover that no admin has dismissed', async () => {
  const { monitor, url, cases, database } = await setUp()
  await withQuery(database.url, (query) => query(`update instance set failovers = '[{"intactUntilMs": 0, "noticedMs": 1}]'`))
  await cases.saveMonitor(url)
  expect([monitor.pings, (await cases.viewSafeguards()).failovers.length]).toEqual([1, 1])
})

test('several engines ping at once and then once a minute, but not as a restored copy before it is confirmed', async () => {
  const { deps, clock, monitor, url, cases, database } = await setUp()
  for (const count of [1, 2, 3]) {
    onTestFinished(startMonitorLoop({ ...deps, fixedUrl: url }).stop)
    await clock.advance(1_000)
    await expect.poll(() => monitor.pings).toBe(count)
  }
  await clock.advance(180_000)
  expect(monitor.pings).toBe(6)
  await expect(cases.deleteMonitor()).rejects.toThrow('PHAT_MONITOR_URL')

  await withQuery(database.url, (query) => markRestored(query, { backupMs: 0, restoredMs: 1, state: 'unconfirmed' }))
  await clock.advance(120_000)
  expect([monitor.pings, (await cases.viewSafeguards()).monitor?.error]).toEqual([6, 'No ping was sent. The restore is not confirmed.'])
  await cases.confirmRestore()
  await clock.advance(20_000)
  expect(monitor.pings).toBe(7)
})
