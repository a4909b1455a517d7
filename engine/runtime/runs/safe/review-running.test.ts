import { zeroAddress } from 'viem'
import { expect, test, vi } from 'vitest'
import { bundleOf } from '../../../analysis/rehearse/record.fixture'
import { catalogue } from '../../../protocol/delivery/workflows.fixture'
import { payListGraph, payListSettings } from '../../../workflow/compile/safe-calls.fixture'
import { addressOf, idOf, SIMULATED_TERMS } from '../../testing/stand-ins.fixture'
import { countSafeReads, MAX_SAFE_READS } from './read-safe'
import { excessesOf, loadJobsOn, readExcesses, requireReadLimit } from './review-running'

const [PAID, DROPPED, ELSEWHERE] = [0x71, 0x72, 0x73].map(addressOf)
const CHAIN = 'eip155:31337'
const payingIn = (token, chain = CHAIN) => bundleOf(payListGraph('https://example.com', { ...payListSettings({ token }), chain }))

/** The bundles of a deployment’s versions, newest first. */
const bundles = [payingIn(PAID), payingIn(ELSEWHERE, 'eip155:1'), payingIn(DROPPED)]
const store = {
  versionActs: async () => bundles.map(({ id }) => ({ act: { terms: { bundleId: id } } })),
  bundleText: async (id) => bundles.find((bundle) => bundle.id === id).text,
}
const loadJobs = () => loadJobsOn({ store, catalogue }, CHAIN, idOf(1), 3)

test('the review covers earlier versions on its chain', async () => {
  const paying = (asset) => ({ allowances: [{ asset }] })
  expect(await loadJobs()).toMatchObject([{ isInUse: true, account: paying(PAID), earlier: [paying(DROPPED)] }])
})

test('the review leaves out the allowances that the grant’s check compares', () => {
  const findings = [`allowance ${zeroAddress}`, `allowance ${PAID}`, `allowance ${DROPPED}`, `approval ${PAID}`].map((key) => ({ key }))
  expect(excessesOf({ account: { allowances: [{ asset: PAID }] }, findings }, true)).toEqual(findings.slice(2))
})

test.each([
  [true, true],
  [false, undefined],
])('whether other rules and a larger allowance are covered if running is %s', (isRunning, isCovered) => {
  const findings = [{ key: 'rules' }, { key: `allowance ${PAID}`, code: 'safe_too_wide' }]
  const excesses = excessesOf({ account: { allowances: [{ asset: PAID }] }, findings }, isRunning)
  expect(excesses.map((one) => [one.key, one.isCovered])).toEqual(['rules', 'wider'].map((key) => [key, isCovered]))
})

test('a deployment that needs too many reads fails the review', () => {
  expect(() => requireReadLimit(MAX_SAFE_READS)).not.toThrow()
  expect(() => requireReadLimit(MAX_SAFE_READS + 1)).toThrow(expect.objectContaining({ code: 'safe_unchecked' }))
})

test.each([
  ['is kept for six seconds a read', false, (ageMs) => ageMs - 1, false],
  ['is repeated after that', false, (ageMs) => ageMs, true],
  ['is repeated at once on a local chain', true, () => 0, true],
])('a review %s', async (_, local, later, isRepeated) => {
  const code = vi.fn(async () => '0x')
  const emptyChain = { code, call: async () => null, tryCall: async () => ({ ok: true, data: '0x' }), balanceWei: async () => 0n }
  const chain = { ...emptyChain, settings: { id: CHAIN, local } }
  const version = { deployment: { id: idOf(1) }, version: { n: 3 }, terms: SIMULATED_TERMS }
  const readAt = (nowMs) => readExcesses({ store, catalogue, clock: { nowMs: () => nowMs } }, chain, version, 'running')
  expect(await readAt(0)).toMatchObject({ findings: [{ code: 'safe_invalid' }], isClear: false })
  code.mockClear()
  const [job] = await loadJobs()
  await readAt(later(countSafeReads(job) * 6_000))
  expect(code.mock.calls.length > 0).toBe(isRepeated)
})
