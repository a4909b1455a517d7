import { expect, test } from 'vitest'
import { judgeUnsignedReports } from './adopt-delivery'

const failed = (code) => ({ type: 'settlement.failed', data: { slot: 0, code } })

test.each([
  ['someone else has delivered it', 'unsent', [{ type: 'settlement.skipped', data: { slot: 0, hash: '0x01' } }], true, []],
  ['another call has taken its slot', 'unsent', [failed('call_differs')], true, []],
  ['another call has only failed', 'unsent', [failed('delivery_reverted')], false, ['attestation_shortfall']],
  ['it has failed before', 'failed', [], false, []],
])('whether the slot of an unsigned report is used if %s, and its new failures', (_, state, found, isUsed, codes) => {
  const { used, failures } = judgeUnsignedReports([{ state, report: { slot: 0 } }], found)
  expect([used.has(0), failures.map(({ data }) => data.code)]).toEqual([isUsed, codes])
})
