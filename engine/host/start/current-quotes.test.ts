import { expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import * as http from '../../adapters/http'
import * as collateral from '../../adapters/intel/fetch-collateral'
import * as intel from '../../adapters/intel/verify-quote'
import { createCurrentVerifier } from './current-quotes'

const [MINUTE_MS, HOUR_MS] = [60_000, 3_600_000]

/** A quote’s first letter names its processor model. */
function openVerifier(code?: string) {
  vi.spyOn(http, 'createHttp').mockReturnValue({ close() {} })
  vi.spyOn(intel, 'platformOf').mockImplementation((quote) => ({ fmspc: quote[0] }))
  const fetch = vi.spyOn(collateral, 'fetchCollateral').mockResolvedValue({})
  const check = vi.fn(() => {
    if (code) throw new Fault(code, 'It failed.', { remedy: '' })
  })
  vi.spyOn(intel, 'createQuoteVerifier').mockReturnValue(check)
  let nowMs = 0
  const verify = createCurrentVerifier({ nowMs: () => nowMs }, 'https://collateral.invalid')
  function verifyAt(atMs: number, quote = 'a1') {
    nowMs = atMs
    return verify(quote).catch((error) => error.code)
  }
  return { verifyAt, fetch, check }
}

test('quotes of one model share a fetch, and each is verified once', async () => {
  const { verifyAt, fetch, check } = openVerifier()
  for (const quote of ['a1', 'a2', 'a1', 'b1']) await verifyAt(0, quote)
  expect([fetch.mock.calls.length, check.mock.calls.length]).toEqual([2, 3])
})

test.each([
  ['a good quote', undefined, 6 * HOUR_MS],
  ['a good quote, when the clock goes back', undefined, -6 * HOUR_MS],
  ['a refused quote', 'enclave_revoked', 6 * HOUR_MS],
  ['a check that has failed', 'http_timeout', 7 * MINUTE_MS],
])('how long the result is kept for %s', async (_, code, keptMs) => {
  const { verifyAt, fetch, check } = openVerifier(code)
  expect([await verifyAt(0), await verifyAt(keptMs - Math.sign(keptMs))]).toEqual([code, code])
  expect(fetch).toHaveBeenCalledOnce()
  await verifyAt(keptMs)
  expect([fetch.mock.calls.length, check.mock.calls.length]).toEqual([2, 2])
})
