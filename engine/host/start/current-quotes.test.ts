import { expect, onTestFinished, test } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { readSample, serveCollateral } from '../../adapters/intel/services.fixture'
import { createTestVendor, type VendorOptions } from '../../adapters/intel/test-vendor.fixture'
import { trustRoot } from '../../adapters/intel/trust-root.fixture'
import { createCurrentVerifier } from './current-quotes'

const [MINUTE_MS, HOUR_MS] = [60_000, 3_600_000]
const START_MS = Date.UTC(2027, 0, 1)

/** `counts` returns how often collateral was fetched, and how often a quote was verified. */
async function openVerifier(options: VendorOptions = {}) {
  const vendor = createTestVendor(START_MS, options)
  const check = trustRoot(vendor.root)
  const service = await serveCollateral(() => vendor.collateral)
  onTestFinished(() => service.close())
  const quotes = ['11', '22'].map((byte) => vendor.claim(`0x${byte.repeat(20)}`).quote)
  let nowMs = START_MS
  const verify = createCurrentVerifier({ ...systemClock, nowMs: () => nowMs }, service.origin)
  function verifyAt(afterMs: number, quote = quotes[0]) {
    nowMs = START_MS + afterMs
    return verify(quote).then(
      ({ status }) => status,
      ({ code }) => code,
    )
  }
  const counts = () => [service.asked.filter((url) => url.includes('/tcb?')).length, check.mock.calls.length]
  return { verifyAt, quotes, counts }
}

test('quotes of one model share a fetch, and each is verified once', async () => {
  const { verifyAt, quotes, counts } = await openVerifier()
  for (const quote of [...quotes, ...quotes]) await verifyAt(0, quote)
  expect(counts()).toEqual([1, 2])
  // The service has no collateral for the model of the published quote.
  expect([await verifyAt(0, readSample('tdx').quote), counts()]).toEqual(['enclave_collateral', [2, 2]])
})

test.each<[string, VendorOptions, string, number]>([
  ['a good quote', {}, 'UpToDate', 6 * HOUR_MS],
  ['a good quote, when the clock goes back', {}, 'UpToDate', -6 * HOUR_MS],
  ['a refused quote', { isRevoked: true }, 'enclave_revoked', 6 * HOUR_MS],
  ['a check that has failed', { days: { tcb: [-9, -1] } }, 'enclave_collateral_expired', 7 * MINUTE_MS],
])('how long the result is kept for %s', async (_, options, result, keptMs) => {
  const { verifyAt, counts } = await openVerifier(options)
  expect([await verifyAt(0), await verifyAt(keptMs - Math.sign(keptMs)), counts()]).toEqual([result, result, [1, 1]])
  await verifyAt(keptMs)
  expect(counts()).toEqual([2, 2])
})
