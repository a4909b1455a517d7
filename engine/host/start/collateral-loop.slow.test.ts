import type { Hex } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { serveCollateral } from '../../adapters/intel/services.fixture'
import { createTestVendor } from '../../adapters/intel/test-vendor.fixture'
import { MAX_CLAIMS_PER_OPERATOR } from '../../adapters/prisma/queries/enclave-claims'
import { createStore, type Store } from '../../adapters/prisma/store'
import { createTestDatabase } from '../../adapters/prisma/test-database'
import { fetchDueCollateral } from './collateral-loop'

const vendor = createTestVendor(Date.UTC(2027, 0, 1))
const addressOf = (byte: string): Hex => `0x${byte.repeat(20)}`
let database: Awaited<ReturnType<typeof createTestDatabase>>
let store: Store

beforeAll(async () => {
  database = await createTestDatabase()
  store = createStore(database.url, { connections: 1 })
})
afterAll(async () => {
  await store.close()
  await database.drop()
})

test('collateral is fetched once, after failures are retried with backoff, and a malformed quote holds back no other', async () => {
  const [node, faulty] = [addressOf('11'), addressOf('22')]
  let isUp = false
  const service = await serveCollateral(() => (isUp ? vendor.collateral : undefined))
  const logged: string[] = []
  async function collateralAt(nowMs: number) {
    await fetchDueCollateral({ store, clock: { ...systemClock, nowMs: () => nowMs }, log: (line) => logged.push(line) }, service.origin)
    return (await store.enclaveClaims([node], nowMs))[0]?.collateral
  }
  try {
    await store.saveEnclaveClaim(faulty, { ...vendor.claim(faulty), quote: `0x${'00'.repeat(500)}` }, 0)
    await store.saveEnclaveClaim(node, vendor.claim(node), 1)
    expect([await collateralAt(1), await collateralAt(30_001)]).toEqual([null, null])
    expect(logged.at(-1)).toMatch(/0x1111.* has no collateral yet.*503/)
    isUp = true
    expect([await collateralAt(90_000), await collateralAt(90_001)]).toEqual([null, vendor.collateral])
    isUp = false
    expect(await collateralAt(9e9)).toEqual(vendor.collateral)
    expect(logged.at(-1)).toContain(faulty)
  } finally {
    await service.close()
  }
})

test('a run keeps the claim that it had, whatever restarts follow, until the oldest claims are deleted', async () => {
  const [node, unknown] = [addressOf('33'), addressOf('44')]
  const claim = vendor.claim(node)
  const start = (n: number) => store.saveEnclaveClaim(node, { ...claim, events: [{ name: String(n), payload: '0x' }] }, n * 10)
  const startAt = async (atMs: number) => (await store.enclaveClaims([node], atMs))[0]?.claim?.events[0]?.name
  for (let n = 1; n <= MAX_CLAIMS_PER_OPERATOR; n++) await start(n)
  await start(2)
  expect([await startAt(0), await startAt(19), await startAt(20), await startAt(Number.MAX_SAFE_INTEGER)]).toEqual(['1', '1', '2', '100'])
  await start(101)
  expect(await startAt(19)).toBe('2')
  expect(await store.enclaveClaims([unknown], 0)).toEqual([{ operator: unknown, claim: null, collateral: null }])
})
