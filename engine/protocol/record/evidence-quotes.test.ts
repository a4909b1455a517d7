import { expect, test } from 'vitest'
import type { Hex } from '../../../bricks/kit/chains/hex'
import { createTestVendor, TEST_POLICY } from '../../adapters/intel/test-vendor.fixture'
import { readUnverified } from '../../adapters/intel/verify-quote'
import { judgeQuotes } from './evidence-quotes'

const vendor = createTestVendor(Date.UTC(2027, 0, 1))
const addressOf = (name: string): Hex => `0x${name.toLowerCase().repeat(40)}`
const members = [...'ABCD'].map((name) => ({ name, address: addressOf(name) }))

/** Judges a run that all four nodes observed. `slots` has the names of each slot’s signers, and `bad` nodes have a foreign quote. */
function judge(slots: string[], bad: string, { isAgreed = true, status = 'UpToDate' } = {}) {
  const run = {
    committee: { kind: 'operators', members },
    observations: members.map(({ address }) => ({ observation: { body: { worker: address } } })),
    agreement: isAgreed ? {} : null,
    attestations: slots.flatMap((names, at) => [...names].map((name) => ({ slot: at - 1, worker: addressOf(name) }))),
    enclaves: members.map(({ name, address }) => ({
      operator: address,
      claim: vendor.claim(bad.includes(name) ? addressOf('E') : address),
      collateral: vendor.collateral,
    })),
  }
  const rating = { status, advisories: [], ratedMs: 0, evaluation: 1 }
  return judgeQuotes(run as never, TEST_POLICY, (quote) => ({ measurements: readUnverified(quote), ...rating }))
}

test.each([
  [
    ['ABCD', 'ABC'],
    'D',
    true,
    /^3 of the 4 that took part\. At least a quorum.* NOT shown for D \(0xd+\), enclave_key.* key of A, B, C\.$/,
  ],
  [['ABCD', 'ABD'], 'D', false, /2 of the signatures over slot 0, and 3 are needed/],
  [['ABDA'], 'D', false, /2 of the signatures over the outcome/],
  [[], 'D', true, /Nothing was attested\. They made 3 of the observations/],
  [['AB'], 'CD', false, /Nothing was attested\. They made 2 of the observations/],
])('with the signers %j and a bad quote of %s, the result is %s', (slots, bad, ok, summary) => {
  expect(judge(slots, bad)).toEqual({ ok, summary: expect.stringMatching(summary) })
})

test('the summary starts with what was not shown', () => {
  expect(judge([], 'ABCD', { isAgreed: false }).summary).toMatch(/^0 of the 4 that took part\. Nothing was agreed or attested\./)
  expect(judge(['ABC'], '', { status: 'OutOfDate' }).summary).toMatch(/^4 of the 4 that took part, 4 of them NOT up to date\..*OutOfDate/)
})
