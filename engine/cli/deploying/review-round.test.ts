import { expect, it } from 'vitest'
import type { JobRounds } from '../../protocol/payments/round-review'
import { UsageError } from '../command'
import { checkRoundChoice, checkRoundWarnings, describeJobRounds, readRoundChoice } from './review-round'

const sum = { count: 2, total: '5500 TEST' }
const unread: JobRounds = {
  job: 'Salaries',
  field: 'round',
  rounds: [{ name: 'may', atMs: 0, paid: sum, unpaid: { count: 0, total: '' } }],
  unnamedCount: 0,
  failure: 'The source is down.',
}
const withReading = (isStarted: boolean, equals = [{ name: 'may', atMs: 0 }]): JobRounds => ({
  ...unread,
  reading: {
    round: 'june',
    isStarted,
    rows: [{ position: 1, recipient: '0xa1', amount: '3000 TEST', state: 'unpaid' }],
    unpaid: sum,
    equals,
  },
})
const named = (value: string) => [{ name: 'round', type: 'text', value }]

it('prints the earlier rounds, the rows, their total and the warning', () => {
  expect(describeJobRounds(withReading(false)).join('\n')).toMatch(/5500 TEST.*may.*0xa1 +3000 TEST.*To pay: 2 rows, 5500 TEST.*Warning/s)
})

it.each([
  ['June', withReading(false), 'start', 'continue'],
  ['June', withReading(true), 'continue', 'start'],
  ['MAY ', unread, 'continue', 'start'],
  ['Mai', unread, 'start', 'continue'],
] as const)('signs %j only with the choice that its name has', (name, job, right, wrong) => {
  expect(() => checkRoundChoice([job], named(name), right)).not.toThrow()
  expect(() => checkRoundChoice([job], named(name), wrong)).toThrow(expect.objectContaining({ code: 'round_invalid' }))
  expect(() => checkRoundChoice([job], named(name), undefined)).toThrow(expect.objectContaining({ code: 'round_invalid' }))
})

it('refuses a name as the choice', () => {
  expect(() => readRoundChoice('January')).toThrow(UsageError)
})

it.each([
  ['repeat an earlier round’s', withReading(false)],
  ['cannot be shown', unread],
])('signs rows that %s only if the warning is accepted', (_, job) => {
  const fresh = withReading(false, [])
  expect(() => checkRoundWarnings([fresh], false)).not.toThrow()
  expect(() => checkRoundWarnings([fresh, job], false)).toThrow(expect.objectContaining({ code: 'round_invalid' }))
  expect(() => checkRoundWarnings([fresh, job], true)).not.toThrow()
})
