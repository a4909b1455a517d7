import { expect, test, vi } from 'vitest'
import { signedActSchema } from '@/engine/core'
import * as server from '@/engine/server'
import { findCurrentValues } from './form-values'

const steps = [
  { id: 'form', part: 'trigger' },
  { id: 'write', inputs: { value: 'form.nav' } },
  { id: 'other', inputs: { value: 'scale.value' } },
]
const feedOf = (node, amount, updatedAtMs = 1) => ({ node, feed: { now: { amount, updatedAtMs } } })
const runOf = (status, value, type = 'decimal') => ({ status, act: { values: [{ name: 'nav', type, value }] } })

test.each([
  ['the feed’s value, rather than the last entry', [feedOf('write', '1.50')], [runOf('settled', '7')], '1.5'],
  ['the newest of several feeds', [feedOf('write', '1'), feedOf('write', '20.00', 3), feedOf('write', '3', 2)], [], '20'],
  ['the last entry, if the feed gets another number', [feedOf('other', '1')], [runOf('settled', '700')], '700'],
  ['an entry that is being written', [], [runOf('settling', '8'), runOf('settled', '7')], '8'],
  ['no entry that was held or failed', [], [runOf('skipped', '9'), runOf('failed', '8'), runOf('partly_settled', '7')], '7'],
  ['no entry of another type', [], [runOf('settled', '7', 'text')], undefined],
])('a form’s number replaces %s', async (_, targets, runs, nav) => {
  vi.spyOn(server, 'originOf').mockImplementation((input) => input)
  vi.spyOn(signedActSchema, 'safeParse').mockImplementation((act) => ({ data: { act } }))
  const db = { run: { findFirst: async ({ where }) => runs.find(({ status }) => where.status.in.includes(status)) } }
  expect(await findCurrentValues(db, 'd', [{ name: 'nav', type: 'decimal' }], { plan: { steps } }, targets)).toEqual({ nav })
})
