import { Client, Pool } from 'pg'
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { findShortage } from './connection-limit'
import { connectOrExplain } from './open-connection'
import { openSharedPool } from './pool'
import { createSession } from './session'

const url = 'postgresql://phat:hunter2@db.invalid/phat'
afterEach(() => void vi.useRealTimers())

/** Replaces the methods with which `pg` talks to a server. */
function fakeDriver() {
  const connect = vi.spyOn(Client.prototype, 'connect').mockResolvedValue()
  const query = vi.spyOn(Client.prototype, 'query').mockResolvedValue({ rows: [] })
  const end = vi.spyOn(Client.prototype, 'end').mockResolvedValue()
  onTestFinished(() => {
    for (const client of connect.mock.contexts) client.emit('end')
  })
  return { connect, query, end }
}

test.each([
  [{ code: 'SELF_SIGNED_CERT_IN_CHAIN' }, 'is not trusted'],
  [{ code: 'UNABLE_TO_VERIFY_LEAF_SIGNATURE' }, 'is not trusted'],
  [{ code: 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY' }, 'is not trusted'],
  [{ code: 'ERR_TLS_CERT_ALTNAME_INVALID' }, 'is not valid'],
  [{ code: 'CERT_HAS_EXPIRED' }, 'is not valid'],
  [{ code: 'ENOENT', syscall: 'open' }, 'cannot be read'],
  [{ code: '53300' }, 'has no free connection'],
  [{ code: 'ENOTFOUND', syscall: 'getaddrinfo' }, 'cannot log in'],
])('the connection error %j says: %s', async (fields, text) => {
  fakeDriver().connect.mockRejectedValue(Object.assign(new Error('failed'), fields))
  await expect(connectOrExplain(url)).rejects.toThrow(text)
})

describe('a shortage of connections', () => {
  /** Stands for Postgres with `limits`, behind a pooler of `poolSize` if there is one. The role already has `busy` sessions. */
  function fakeDatabase({ limits = [], poolSize, busy = 0, failsAt, isReusing = false }) {
    const open = new Set()
    let attempts = 0
    const { connect, query, end } = fakeDriver()
    connect.mockImplementation(async function (this: Client) {
      const isQueued = open.size + busy >= poolSize || ++attempts === failsAt
      if (isQueued) throw new Error('Query read timeout')
      open.add(Object.assign(this, { processID: poolSize ? 2 : 1 }))
    })
    query.mockImplementation(async (sql: string) => ({
      rows: sql.includes('max_connections') ? limits : [{ pid: 1, n: isReusing ? 1 : open.size + busy }],
    }))
    end.mockImplementation(async function (this: Client) {
      open.delete(this)
    })
    return open
  }
  const limit = (max: number, others = 0) => ({ name: 'The limit', max, others })

  test.each([
    ['a limit that just suffices', { limits: [limit(25, 5)] }, {}, undefined],
    ['the limit that others leave least of', { limits: [limit(18), limit(25, 10)] }, {}, 15],
    ['a pool that just suffices', { poolSize: 20 }, {}, undefined],
    ['a pool that is one short', { poolSize: 19 }, {}, 19],
    ['a pool where one connection fails by chance', { poolSize: 20, failsAt: 3 }, {}, undefined],
    ['a pool that strangers use', { poolSize: 20, busy: 5 }, {}, 15],
    ['a pool that the installation’s other processes use', { poolSize: 20, busy: 5 }, { isAlone: false }, undefined],
    ['a pool that reuses its sessions', { poolSize: 99, isReusing: true }, { isAlone: false }, undefined],
    ['a limit behind a pooler, of which eight are spared', { poolSize: 99, limits: [limit(18)] }, {}, 10],
    ['such a limit, if more are needed', { poolSize: 99, limits: [limit(18)] }, { min: 12 }, 12],
    ['such a limit, if it is below the need', { poolSize: 99, limits: [limit(11)] }, { min: 12 }, 11],
  ])('for 20 connections, with %s', async (_, database, options, available) => {
    const open = fakeDatabase(database)
    expect((await findShortage(url, 20, { isAlone: true, ...options }))?.available).toBe(available)
    expect(open.size).toBe(0)
  })
})

describe('a shared pool', () => {
  function openPool(max: number) {
    vi.useFakeTimers()
    const connect = vi.spyOn(Pool.prototype, 'connect').mockImplementation(async () => ({ release() {} }))
    return { pool: openSharedPool(url, max), connect }
  }

  test.each([
    [3, 2],
    [1, 1],
  ])('of %i connections allows %i concurrent transactions, and still serves a query', async (max, transactions) => {
    const { pool, connect } = openPool(max)
    const [first] = Array.from({ length: 4 }, () => pool.connect())
    await vi.advanceTimersByTimeAsync(0)
    expect(connect).toHaveBeenCalledTimes(transactions)
    pool.connect(() => {})
    expect(connect).toHaveBeenCalledTimes(transactions + 1)
    ;(await first).release()
    await vi.advanceTimersByTimeAsync(0)
    expect(connect).toHaveBeenCalledTimes(transactions + 2)
  })

  test('loses no slot to a connection that fails, or to a wait that times out', async () => {
    const { pool, connect } = openPool(2)
    connect.mockRejectedValueOnce(new Error('refused'))
    await expect(pool.connect()).rejects.toThrow('refused')
    const held = await pool.connect()
    await Promise.all([expect(pool.connect()).rejects.toThrow('timeout'), vi.advanceTimersByTimeAsync(30_000)])
    held.release()
    await expect(pool.connect()).resolves.toBeDefined()
  })
})

describe('a session', () => {
  function openSession(holdsLocks: boolean) {
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] })
    return { session: createSession(url, { holdsLocks }), driver: fakeDriver() }
  }

  test('with locks beats while it has a user, and ends a whole beat after the last one', async () => {
    const { session, driver } = openSession(true)
    const lease = await session.join()
    driver.query.mockClear()
    await vi.advanceTimersByTimeAsync(11_000)
    await lease.leave('unlock')
    await lease.leave('unlock')
    await vi.advanceTimersByTimeAsync(4_000)
    expect(driver.query.mock.calls.map(([text]) => text)).toEqual(['select 1', 'select 1', 'unlock', 'select 1'])
    expect(driver.end).not.toHaveBeenCalled()
    await vi.advanceTimersByTimeAsync(5_000)
    expect(driver.end).toHaveBeenCalled()
  })

  test('tells every user when a heartbeat fails, and then connects again', async () => {
    const { session, driver } = openSession(true)
    const leases = await Promise.all([session.join(), session.join()])
    const onEnded = vi.fn()
    for (const { ended } of leases) void ended.then(onEnded)
    driver.query.mockRejectedValueOnce(new Error('Query read timeout'))
    await vi.advanceTimersByTimeAsync(5_000)
    await session.join()
    expect([onEnded.mock.calls.length, driver.connect.mock.calls.length]).toEqual([2, 2])
  })

  test('without locks ends with its last user', async () => {
    const { session, driver } = openSession(false)
    const [first, second] = [await session.join(), await session.join()]
    await first.leave()
    expect(driver.end).not.toHaveBeenCalled()
    await second.leave()
    expect(driver.end).toHaveBeenCalledOnce()
  })
})
