import { rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { openDatabase } from './client'
import { connect } from './connect'
import { isQueryTimeout } from './connection'
import { createListener } from './listen'
import { openPool, openSharedPool } from './pool'
import { startRelay } from './relay.fixture'
import { createSession } from './session'
import { openSql } from './sql'
import { createStore } from './store'
import { createTestDatabase } from './test-database'

const DISCARDED = 'no longer answers'

/** Creates a database with a table `note`, and returns a relay to it and a direct connection. */
async function openLab({ onTestFinished }) {
  const database = await createTestDatabase()
  const [relay, direct] = await Promise.all([startRelay(database.url), connect(database.url)])
  await direct.query('create table note (n int primary key)')
  onTestFinished(async () => {
    relay.close()
    await direct.end()
    await database.drop()
  })
  return { relay, direct }
}

const fill = (pool, count: number) => Promise.all(Array.from({ length: count }, () => pool.query('select pg_sleep(0.2)')))

describe.concurrent('connections that go silent', { timeout: 120_000 }, () => {
  test('a transaction keeps its locks while its client lives, and loses them when it is cut off', async (context) => {
    const { expect } = context
    const [living, cutOff] = [await openLab(context), await openLab(context)]
    const clients = []
    for (const { relay } of [living, cutOff]) {
      const pool = openPool(relay.url, { max: 1 })
      const client = await pool.connect()
      await client.query('begin; insert into note values (1)')
      clients.push({ pool, client })
    }
    cutOff.relay.cut('firewall')
    await cutOff.direct.query('insert into note values (1)')
    await sleep(3_000)
    await clients[0].client.query('commit')
    expect((await living.direct.query('select n from note')).rows).toEqual([{ n: 1 }])
    await expect(clients[1].client.query('commit')).rejects.toThrow()
    for (const { pool, client } of clients) await Promise.all([client.release(), pool.end()])
  })

  test.for([
    ['lost machine', openSharedPool],
    ['firewall', openSharedPool],
    ['lost machine', (url, max) => openPool(url, { max, idleMs: 60_000 })],
  ])('after a %s, one probe replaces all connections of a pool (%#)', async ([cut, open], context) => {
    const { expect } = context
    const { relay } = await openLab(context)
    const pool = open(relay.url, 6)
    const [db, sql] = [openDatabase(relay.url, pool), openSql(relay.url, 6, pool)]
    for (let round = 0; round < 2; round++) {
      await Promise.all([db.$queryRaw`select 1`, fill(pool, 6)])
      relay.cut(cut)
      await Promise.all([
        expect(db.$transaction((tx) => tx.$queryRaw`select 1`)).rejects.toThrow(DISCARDED),
        expect(sql.ask('one', 'select 1', [])).rejects.toMatchObject({ code: 'database_down', retry: true }),
      ])
      await expect(fill(pool, 6)).resolves.toHaveLength(6)
    }
    await db.$disconnect()
    await pool.end()
  })

  test('a pool fails its queries while nothing reaches the server, and works when it is back', async (context) => {
    const { expect } = context
    const { relay } = await openLab(context)
    const pool = openPool(relay.url, { max: 1 })
    await fill(pool, 1)
    relay.setReachable(false)
    relay.cut('firewall')
    await expect(pool.query('select')).rejects.toThrow(DISCARDED)
    relay.setReachable(true)
    await expect(fill(pool, 1)).resolves.toHaveLength(1)
    await pool.end()
  })

  test('a commit whose reply is lost fails as an outage, although it has succeeded', async (context) => {
    const { expect } = context
    const { relay, direct } = await openLab(context)
    const db = openDatabase(relay.url, 1)
    const committing = db.$transaction(async (tx) => {
      await tx.$executeRaw`insert into note values (1)`
      relay.cut('lost replies')
    })
    await expect(committing).rejects.toMatchObject({ code: 'ETIMEDOUT' })
    expect((await direct.query('select n from note')).rows).toEqual([{ n: 1 }])
    expect(await db.$executeRaw`insert into note values (2)`).toBe(1)
    await db.$disconnect()
  })

  test('a query that waits for a lock through several probes keeps its pool', async (context) => {
    const { expect } = context
    const { relay, direct } = await openLab(context)
    const pool = openPool(relay.url, { max: 3, idleMs: 60_000 })
    await fill(pool, 3)
    await direct.query('begin; lock table note')
    const waiting = pool.query('insert into note values (1)')
    await sleep(12_000)
    await direct.query('commit')
    expect([(await waiting).rowCount, pool.totalCount]).toEqual([1, 3])
    await pool.end()
  })

  test('a query that is still on its way to the server survives the probe of another', async (context) => {
    const { relay } = await openLab(context)
    const [slow, delayed] = [await connect(relay.url), await connect(relay.url)]
    const sleeping = slow.query('select pg_sleep(8)')
    await sleep(4_500)
    relay.onNext('delayed', () => sleep(3_000))
    await context.expect(delayed.query('select 1 as delayed')).resolves.toMatchObject({ rowCount: 1 })
    await sleeping
    await Promise.all([slow.end(), delayed.end()])
  })

  test('a probe that fails on this machine leaves a slow query alone', async (context) => {
    const { relay } = await openLab(context)
    const certificate = path.join(tmpdir(), `phat-${crypto.randomUUID()}.pem`)
    await writeFile(certificate, '')
    const pool = openPool(`${relay.url}?sslmode=disable&sslrootcert=${certificate}`, { max: 1 })
    await fill(pool, 1).finally(() => rm(certificate))
    await context.expect(pool.query('select pg_sleep(6)')).resolves.toMatchObject({ rowCount: 1 })
    await pool.end()
  })

  test('a role that may not read the server’s processes can connect', async (context) => {
    const { relay, direct } = await openLab(context)
    await direct.query('revoke execute on function pg_stat_get_activity from public')
    const client = await connect(`${relay.url}?options=-c%20role%3Dpg_signal_backend`)
    await context.expect(client.query('select from pg_stat_activity')).rejects.toMatchObject({ code: '42501' })
    await client.end()
  })

  test('a login that times out is an outage', async (context) => {
    const { relay } = await openLab(context)
    relay.setReachable(false)
    const store = createStore(relay.url)
    await context.expect(store.instance().catch(Fault.from)).resolves.toMatchObject({ code: 'database_down', retry: true })
    await store.close()
  })

  test('a listener notices without any query of its own, and listens again', async (context) => {
    const { expect } = context
    const { relay, direct } = await openLab(context)
    const heard: string[] = []
    const stop = await createListener(createSession(relay.url, { holdsLocks: false }))('news', (id) => heard.push(id))
    relay.cut('lost machine')
    await expect.poll(() => heard, { timeout: 60_000 }).toEqual([''])
    await direct.query(`notify news, 'again'`)
    await expect.poll(() => heard).toEqual(['', 'again'])
    await stop()
  })

  test('a connection ends although the server never confirms it', async (context) => {
    const { relay } = await openLab(context)
    const client = await connect(relay.url)
    relay.cut('firewall')
    await context.expect(client.end()).resolves.toBeUndefined()
  })

  test('a query that times out closes its connection, and the server abandons it', async (context) => {
    const { expect } = context
    const { relay, direct } = await openLab(context)
    const client = await connect(relay.url, { timeoutMs: 2_000 })
    await direct.query('begin; lock table note')
    await expect(client.query('insert into note values (1)')).rejects.toSatisfy(isQueryTimeout)
    await expect(client.query('select')).rejects.toThrow()
    const countWaiting = async () => (await direct.query(`select from pg_locks where not granted and relation = 'note'::regclass`)).rowCount
    await expect.poll(countWaiting, { timeout: 30_000 }).toBe(0)
    await direct.query('commit')
    expect((await direct.query('select n from note')).rows).toEqual([])
  })

  test('a connection that is released inside a transaction does not return to its pool', async (context) => {
    const { relay } = await openLab(context)
    const pool = openPool(relay.url, { max: 1 })
    const client = await pool.connect()
    await client.query('begin; insert into note values (1)')
    client.release()
    context.expect((await pool.query('select n from note')).rows).toEqual([])
    await pool.end()
  })
})

test('a process that is suspended during a probe’s login keeps its connections', { timeout: 120_000 }, async (context) => {
  const { relay, direct } = await openLab(context)
  const pool = openPool(relay.url, { max: 1 })
  await fill(pool, 1)
  await direct.query('begin; lock table note')
  const waiting = pool.query('insert into note values (1)')
  await new Promise((resume) =>
    relay.onNext('database', () => resume(Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 11_500))),
  )
  await Promise.all([sleep(500).then(() => direct.query('commit')), context.expect(waiting).resolves.toMatchObject({ rowCount: 1 })])
  await pool.end()
})
