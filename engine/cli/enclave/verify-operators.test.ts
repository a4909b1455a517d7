import { expect, onTestFinished, test } from 'vitest'
import { serveCollateral } from '../../adapters/intel/services.fixture'
import {
  bootEvents,
  createTestVendor,
  type QuoteOptions,
  TEST_POLICY,
  TEST_PROGRAM,
  type VendorOptions,
} from '../../adapters/intel/test-vendor.fixture'
import { trustRoot } from '../../adapters/intel/trust-root.fixture'
import { verifyOperators } from './verify-operators'

const OPERATOR = { name: 'North', address: `0x${'22'.repeat(20)}` } as const

/** Verifies an operator with the real verifier, which trusts a test vendor’s root in place of Intel’s. */
async function verify(options: VendorOptions & QuoteOptions) {
  const vendor = createTestVendor(Date.now(), options)
  trustRoot(vendor.root)
  const service = await serveCollateral(() => vendor.collateral)
  onTestFinished(() => service.close())
  return verifyOperators((address) => vendor.claim(address, options), [OPERATOR], TEST_POLICY, [service.origin])
}

test('an operator whose machine is up to date and meets the policy is accepted', async () => {
  expect((await verify({})).operators).toMatchObject([{ ...OPERATOR, program: TEST_PROGRAM }])
})

test('collateral that was valid when it was issued is refused once it has expired', async () => {
  const expired = verify({ days: { crl: [-9, -1], tcb: [-9, -1], identity: [-9, -1] } })
  await expect(expired).rejects.toMatchObject({ code: 'enclave_collateral_expired' })
})

test.each(['SWHardeningNeeded', 'OutOfDate'])('the rating %s is refused', (status) =>
  expect(verify({ status })).rejects.toMatchObject({ code: 'enclave_outdated', message: expect.stringContaining(status) }),
)

test.each([
  { name: 'local-sgx', id: 'ce' },
  { name: 'kms', id: 'cd' },
])('the key provider $name $id is refused, because the policy names both its kind and its id', (provider) =>
  expect(verify({ events: bootEvents(TEST_PROGRAM, provider) })).rejects.toMatchObject({ code: 'enclave_key_provider' }),
)
