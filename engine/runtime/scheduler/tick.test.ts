import { expect, test } from 'vitest'
import { idOf } from '../testing/stand-ins.fixture'
import { moveOf } from './tick'

test.each([
  ['that is on time', 30, {}, ['30-30 delay']],
  ['that is late', 10, {}, ['10-29 delay', '30-30 delay']],
  ['that runs its last time after an outage', 10, { wasDown: true }, ['10-29 downtime', '30-30 delay']],
  ['that has lost its last time to an outage', 10, { wasDown: true, lost: 'too_old' }, ['10-29 downtime', '30-30 downtime']],
  ['that has no room after an outage', 30, { wasDown: true, lost: 'crowded' }, ['30-30 delay']],
  ['that pays nothing', 10, { hasPaydays: false }, undefined],
])('the paydays of a schedule %s', (_, nextMs, { hasPaydays = true, lost = null, wasDown = false }, paydays) => {
  const cursor = { deployment: idOf(1), nextMs }
  const entry = { cursor, hasPaydays, trigger: { wake: {} }, turn: { dueMs: 30, nextMs: 40, lost, wasDown } }
  expect(moveOf(entry, 30).paydays?.map(({ fromMs, untilMs, cause }) => `${fromMs}-${untilMs} ${cause}`)).toEqual(paydays)
})
