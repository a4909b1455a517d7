import pg from 'pg'
import type { Hex } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { readSample, serveCollateral } from '../../adapters/intel/services.fixture'
import { createTestVendor, TEST_POLICY } from '../../adapters/intel/test-vendor.fixture'
import { isValidTogether } from '../../adapters/intel/verify-quote'
import { MAX_CLAIMS_PER_HOUR, MAX_CLAIMS_PER_OPERATOR } from '../../adapters/prisma/queries/enclave-claims'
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

/** Stores a version with these operators. Foreign keys are off, because the loop reads nothing else of a deployment. */
async function nameInTerms(deployment: string, addresses: Hex[], more: object) {
  const client = new pg.Client(database.url)
  await client.connect()
  const terms = { committee: { operators: addresses.map((address) => ({ address })) }, ...more }
  await client.query('set session_replication_role = replica')
  await client.query(`insert into deployment_version (deployment_id, n, bundle_cid, signed_act, created_ms) values ($1, 1, '', $2, 0)`, [
    deployment,
    { act: { terms } },
  ])
  await client.end()
}

test('collateral is fetched for operators under a policy, with backoff until its parts are valid together, and never for garbage', async () => {
  const [node, faulty, plain] = [addressOf('11'), addressOf('22'), addressOf('55')]
  await Promise.all([nameInTerms('a', [node, faulty], { enclave: TEST_POLICY }), nameInTerms('b', [plain], {})])
  let served: typeof vendor.collateral | undefined
  const service = await serveCollateral(() => served)
  const logged: string[] = []
  async function collateralAt(nowMs: number) {
    await fetchDueCollateral({ store, clock: { ...systemClock, nowMs: () => nowMs }, log: (line) => logged.push(line) }, service.origin)
    return (await store.enclaveClaims([node], nowMs))[0]?.collateral
  }
  try {
    await store.saveEnclaveClaim(faulty, { ...vendor.claim(faulty), quote: `0x${'00'.repeat(500)}` }, 0)
    await store.saveEnclaveClaim(plain, vendor.claim(plain), 0)
    await store.saveEnclaveClaim(node, vendor.claim(node), 1)
    expect(await collateralAt(1)).toBeNull()
    served = createTestVendor(Date.UTC(2027, 0, 1), { days: { crl: [-40, -10] } }).collateral
    expect(await collateralAt(30_001)).toBeNull()
    served = vendor.collateral
    expect([await collateralAt(90_000), await collateralAt(90_001)]).toEqual([null, vendor.collateral])
    expect(await store.dueEnclaveClaims(9e9, 10)).toEqual([])
    expect(logged).toEqual(
      [/0x2222.* cannot be parsed/, /0x1111.* no collateral yet.*503/, /0x1111.* expired before/].map((text) =>
        expect.stringMatching(text),
      ),
    )

    // After a restart, evidence keeps the complete claim until the new one has collateral, while owners see the new one.
    const restarted = vendor.claim(node)
    await store.saveEnclaveClaim(node, restarted, 100_000)
    served = undefined
    expect(await collateralAt(9e9)).toEqual(vendor.collateral)
    expect(await store.newestEnclaveClaims([node])).toEqual({ [node]: restarted })
  } finally {
    await service.close()
  }
})

test('the parts of Intel’s published collateral are valid together, unless they are from different months', () => {
  const [march, august] = [readSample('dstack-march'), readSample('dstack-august')]
  for (const { quote, collateral } of [march, august, readSample('tdx')]) expect(isValidTogether(quote, collateral)).toBe(true)
  expect(isValidTogether(march.quote, { ...august.collateral, pck_crl: march.collateral.pck_crl })).toBe(false)
})

test('a run keeps the claim that it had, whatever restarts follow, until the oldest claims are deleted', async () => {
  const [node, unknown] = [addressOf('33'), addressOf('44')]
  const claim = vendor.claim(node)
  const gapMs = 3_600_000 / MAX_CLAIMS_PER_HOUR
  const start = (n: number) => store.saveEnclaveClaim(node, { ...claim, events: [{ name: String(n), payload: '0x' }] }, n * gapMs)
  const startAt = async (atMs: number) => (await store.enclaveClaims([node], atMs))[0]?.claim?.events[0]?.name
  for (let n = 1; n <= MAX_CLAIMS_PER_OPERATOR; n++) await start(n)
  await start(2)
  expect([await startAt(0), await startAt(2 * gapMs - 1), await startAt(2 * gapMs), await startAt(Number.MAX_SAFE_INTEGER)]).toEqual([
    '1',
    '1',
    '2',
    '100',
  ])
  await start(101)
  expect(await startAt(2 * gapMs - 1)).toBe('2')
  expect(await store.enclaveClaims([unknown], 0)).toEqual([{ operator: unknown, claim: null, collateral: null }])
})
