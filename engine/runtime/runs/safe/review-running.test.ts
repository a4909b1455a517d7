import { zeroAddress } from 'viem'
import { expect, test, vi } from 'vitest'
import * as jobs from '../../../protocol/settle/safe-grant/jobs'
import * as review from '../../../protocol/settle/safe-grant/review'
import * as bundles from '../../../workflow/bundle/make-bundle'
import { addressOf, idOf, resultOrCode, SIMULATED_TERMS } from '../../testing/stand-ins.fixture'
import * as readSafe from './read-safe'
import { MAX_SAFE_READS } from './read-safe'
import { readExcesses } from './review-running'

const [PAID, DROPPED] = [1, 2].map(addressOf)

function setUp({ reads = 10, local = false }) {
  const keys = [`allowance ${zeroAddress}`, `allowance ${PAID}`, `allowance ${DROPPED}`, `approval ${PAID}`]
  vi.spyOn(bundles, 'readBundle').mockImplementation((_text, id) => ({ content: id }))
  vi.spyOn(jobs, 'listAccounts').mockImplementation((id) => ['A', 'B'].map((chain) => ({ id, chain })))
  vi.spyOn(jobs, 'listSafeJobs').mockReturnValue([{}])
  vi.spyOn(readSafe, 'countSafeReads').mockReturnValue(reads)
  vi.spyOn(readSafe, 'readJobFacts').mockResolvedValue({})
  vi.spyOn(review, 'reviewGrants').mockReturnValue([{ account: { allowances: [{ asset: PAID }] }, findings: keys.map((key) => ({ key })) }])
  const store = {
    versionActs: async () => ['new', 'old'].map((bundleId) => ({ act: { terms: { bundleId } } })),
    bundleText: async () => '',
  }
  const [chain, version] = [{ settings: { id: 'A', local } }, { deployment: { id: idOf(1) }, version: { n: 2 }, terms: SIMULATED_TERMS }]
  return (nowMs = 0) => readExcesses({ store, clock: { nowMs: () => nowMs } }, chain, version)
}

test('the review covers earlier versions on its chain, and leaves out the allowances that the grant’s check compares', async () => {
  expect(await setUp({})()).toEqual([{ key: `allowance ${DROPPED}` }, { key: `approval ${PAID}` }])
  expect(jobs.listSafeJobs).toHaveBeenCalledWith([{ id: 'new', chain: 'A' }], [{ id: 'old', chain: 'A' }])
})

test('a deployment that needs too many reads fails the review', async () => {
  expect(await setUp({ reads: MAX_SAFE_READS })()).toHaveLength(2)
  expect(await resultOrCode(setUp({ reads: MAX_SAFE_READS + 1 })())).toBe('safe_unchecked')
})

test.each([
  [false, 59_999, 1],
  [false, 60_000, 2],
  [true, 0, 2],
])('a review of ten reads is repeated after a minute, and at once on a local chain (%s, %i ms)', async (local, laterMs, count) => {
  const read = setUp({ local })
  for (const nowMs of [0, laterMs]) await read(nowMs)
  expect(readSafe.readJobFacts).toHaveBeenCalledTimes(count)
})
