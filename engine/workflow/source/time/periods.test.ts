import { describe, expect, it } from 'vitest'
import { checkGuards } from '../../../../bricks/kit/sources/check-guards'
import { confirmAt } from './read-later.fixture'

const NOW = '2026-11-20T12:40:00Z'
const timeZone = 'Europe/Madrid'
const upTo = (length: number) => Array.from({ length }, (_, at) => at)

describe.each([
  ['ranges', (hour: number) => `${hour}-${hour + 1}`],
  ['numbers from 0', (hour: number) => hour],
  ['numbers from 1', (hour: number) => hour + 1],
])('hours as %s', (_, write) => {
  const day = (date: string, hours: number[]) => hours.map((hour, at) => ({ date, hour: write(hour), price: at + 0.5 }))
  it.each([
    ['2026-11-21', '+01:00', upTo(24)],
    ['2026-10-25', '+02:00', upTo(25)],
    ['2026-10-25', '+02:00', upTo(24).toSpliced(2, 0, 2)],
    ['2027-03-28', '+01:00', upTo(23)],
    ['2027-03-28', '+01:00', upTo(24).toSpliced(2, 1)],
  ])('give the current row throughout %s (%#)', (date, offset, hours) => {
    const { read } = confirmAt(NOW, day('2026-11-20', upTo(24)), { value: '$[13].price', timeZone })
    for (const at of hours.keys()) expect(read(day(date, hours), Date.parse(`${date}T00:30${offset}`) + at * 3_600_000)).toBe(`${at}.5`)
  })
})

it.each([(at: number) => ({ period: at + 1 }), (at: number) => ({ time: `${Math.floor(at / 2)}:${(at % 2) * 3}0` })])(
  'dates half hours by the date of their list (%#)',
  (part) => {
    const body = { date: '2026-11-20', rows: upTo(48).map((at) => ({ ...part(at), price: at + 0.5 })) }
    expect(confirmAt(NOW, body, { value: '$.rows[27].price', timeZone }).read(body, '2026-11-20T13:10Z')).toBe('28.5')
  },
)

it.each([
  '202611201230',
  '20261120123000',
  '20261120_1230',
  '2026M11D20 12:30',
  '12:30 20.11.2026',
  'As of 20 Nov 2026 - 12:30',
  '20/Nov/2026:12:30:00',
])('reads the time %s', (time) => {
  expect(confirmAt(NOW, { time, price: 1.5 }, { value: 'price' }).result?.time).toBe('2026-11-20T12:30:00Z')
})

it.each(['Title,Index\nDataset,MM23\n', 'Unit:,Points\nMultiplier:,1\nTime Period,Index\n'])('reads only the months below %j', (top) => {
  const text = `${top}2025,90.5\n2026 Q3,91.5\n2026 SEP,92.5\n2026 OCT,93.5\n`
  expect(confirmAt(NOW, text, { value: 'Index' }).read(`${text}2026 DEC,95.5\n2026 Q4,94.5\n2026,92.1\n`)).toBe('95.5')
})

it.each(['L$#/US$1.00', '1 USD = # LRD'])('reads the quotation %s while its base stays', (form) => {
  const { read } = confirmAt(NOW, { rate: form.replace('#', '82.5') }, { value: 'rate' })
  expect(read({ rate: form.replace('#', '83.5') })).toBe('83.5')
  expect(read({ rate: form.replace('1', '100').replace('#', '83.5') })).toContain('had the form')
})

it.each(['', 'Z', '+03:00'])('accepts the next value date as T00:00:00%s', (zone) => {
  const body = (time: string) => ({ date: `2026-11-${time}:00:00${zone}`, rate: 27.5 })
  const { confirmed, guards, reading } = confirmAt(NOW, body('20T00'), { timeZone })
  const check = (time: string) =>
    confirmed && checkGuards({ amount: '27', time: reading(body(time)).time }, { confirmed, guards }, Date.parse(NOW))
  expect(check('23T00')).toBe('ok')
  expect(() => check('23T09')).toThrow('in the future')
})

it('asks how often daily rows are published if they end before today', () => {
  expect(confirmAt(NOW, 'Date,Rate\n2026-11-17,1.5\n2026-11-18,1.6\n').optionalQuestions).toMatchObject([{ choice: 'publishes' }])
})

it('does not filter a forecast by its weather symbol', () => {
  const body = (symbols: number[]) => symbols.map((symbol, at) => ({ time: `2026-11-20T1${at + 2}:00Z`, symbol, temp: at + 0.5 }))
  expect(confirmAt(NOW, body([1, 1, 3]), { value: '$[0].temp', take: 'first' }).read(body([3, 1, 1]))).toBe('0.5')
})
