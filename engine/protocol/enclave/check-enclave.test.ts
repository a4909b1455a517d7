import { expect, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { bootEvents, TEST_POLICY, TEST_PROGRAM } from '../../adapters/intel/test-vendor.fixture'
import { checkCurrentClaim, isEnclaveRefusal, systemOf } from './check-enclave'
import { reportDataOf } from './claim'
import { replayEvents } from './event-log'

const [operator, sealingKey] = [`0x${'11'.repeat(20)}`, `0x${'22'.repeat(32)}`]
const claim = { quote: '0x', sealingKey, events: bootEvents() }
const registers = { mrtd: '0x01', rtmr0: '0x', rtmr1: '0x', rtmr2: '0x', rtmr3: replayEvents(claim.events) }
const measurements = { kind: 'tdx', ...registers, reportData: reportDataOf(operator, sealingKey) }
const policy = { ...TEST_POLICY, systems: [systemOf(measurements)] }
const rated = (status: string) => async () => ({ measurements, status, advisories: [], ratedMs: 0, evaluation: 1 })

test('an operator needs a quote that meets the policy, and is rated up to date today', async () => {
  expect(await checkCurrentClaim(operator, claim, policy, rated('UpToDate'))).toMatchObject({ sealingKey, program: TEST_PROGRAM })
  const codeOf = (...args) => checkCurrentClaim(operator, ...args).catch(({ code }) => code)
  expect(await codeOf(undefined, policy, rated('UpToDate'))).toBe('enclave_missing')
  expect(await codeOf(claim, { ...policy, programs: [] }, rated('UpToDate'))).toBe('enclave_program')
  for (const status of ['OutOfDate', 'SWHardeningNeeded']) expect(await codeOf(claim, policy, rated(status))).toBe('enclave_outdated')
})

test('a quote that could not be verified is no verdict on its machine', () => {
  const codes = ['enclave_outdated', 'enclave_revoked', 'enclave_program', 'enclave_quote', 'enclave_missing']
  expect(codes.filter((code) => isEnclaveRefusal(new Fault(code, 'It failed.', { remedy: '' })))).toEqual(codes.slice(0, 3))
})
