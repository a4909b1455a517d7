import { expect, onTestFinished, test } from 'vitest'
import { readSample, serveCollateral } from '../../../adapters/intel/services.fixture'
import { createTestVendor, TEST_POLICY, type VendorOptions } from '../../../adapters/intel/test-vendor.fixture'
import { trustRoot } from '../../../adapters/intel/trust-root.fixture'
import { createCurrentVerifier } from '../../../host/start/current-quotes'
import type { Collateral } from '../../../protocol/enclave/claim'
import { enclavesCheck } from './enclaves'
import { oneVersion } from './one-version.fixture'

const START_MS = Date.UTC(2027, 0, 1)
const NORTH = { name: 'North', address: `0x${'11'.repeat(20)}` } as const
const SOUTH = { name: 'South', address: `0x${'22'.repeat(20)}` } as const

async function setUp(terms: object = {}) {
  const served: { collateral?: Collateral } = {}
  const service = await serveCollateral(() => served.collateral)
  onTestFinished(() => service.close())
  const { time, deps, scanFor } = oneVersion({ committee: { operators: [NORTH, SOUTH] }, enclave: TEST_POLICY, ...terms }, START_MS)
  const verify = createCurrentVerifier(deps.clock, service.origin)
  Object.assign(deps, { verifyCurrentQuote: verify })
  /** No published quote holds a key of ours, so operators have those of a test vendor. */
  function attest(options: VendorOptions, operators = [NORTH, SOUTH]) {
    const vendor = createTestVendor(START_MS, options)
    const verifier = trustRoot(vendor.root)
    const claims = Object.fromEntries(operators.map(({ address }) => [address, vendor.claim(address)]))
    Object.assign(deps.store, { newestEnclaveClaims: async () => claims })
    served.collateral = vendor.collateral
    return verifier
  }
  return { time, served, asked: service.asked, verify, attest, scan: (minutes = 1) => scanFor(minutes, enclavesCheck) }
}

test('a published quote loses its rating with Intel’s later collateral, and a stale service proves nothing', async () => {
  const { time, served, verify } = await setUp()
  const [first, later] = [readSample('tdx'), readSample('dstack-august')]
  served.collateral = first.collateral
  time.nowMs = first.verifyAt
  expect(await verify(first.quote)).toMatchObject({ status: 'UpToDate' })
  time.nowMs = later.verifyAt
  await expect(verify(first.quote)).rejects.toMatchObject({ code: 'enclave_collateral_expired' })
  served.collateral = later.collateral
  time.nowMs += 7 * 60_000
  expect(await verify(first.quote)).toMatchObject({ status: 'OutOfDate' })
})

test('operators share one fetch in six hours, and a service that is down fails the check without a request per scan', async () => {
  const { time, served, asked, attest, scan } = await setUp()
  const verifier = attest({})
  await scan()
  time.nowMs += 358 * 60_000
  expect([await scan(), asked.length, verifier.mock.calls.length]).toEqual([[], 4, 2])
  delete served.collateral
  for (let minute = 0; minute < 14; minute++) await expect(scan()).rejects.toThrow(/North: .* 503/)
  expect(asked.length).toBeLessThanOrEqual(3 * 4)
})

test('outdated operators are one problem', async () => {
  const { attest, scan } = await setUp()
  attest({ status: 'OutOfDate' })
  const headline = 'Intel no longer rates 2 of 2 enclaves as up to date.'
  expect(await scan()).toMatchObject([{ cause: 'enclave_outdated', headline, detail: expect.stringMatching(/North.*OutOfDate.*South/) }])
})

test('an operator without a quote fails the check, but does not hide a revoked one', async () => {
  const { attest, scan } = await setUp()
  attest({ isRevoked: true }, [SOUTH])
  expect(await scan()).toMatchObject([{ headline: 'Intel no longer rates the enclave of South as up to date.' }])
  await expect(scan()).rejects.toMatchObject({ code: 'enclave_missing' })
})

test('a deployment without a policy makes no request', async () => {
  const { asked, attest, scan } = await setUp({ enclave: undefined })
  attest({ status: 'OutOfDate' })
  expect([await scan(), asked]).toEqual([[], []])
})
