import { describe, expect, it } from 'vitest'
import { checkGuards } from '../../../../bricks/kit/sources/check-guards'
import { confirmAt } from './read-later.fixture'

const FRIDAY = '2026-11-20T12:30:00Z'
const USD = { value: 'Rate', where: { Code: 'USD' } }
const CSV = 'Code,Rate\nUSD,1.25\nGBP,0.85\n'
const TABLE = '<table><tr><th>Code<th>Rate<tr><td>USD<td>1.25<tr><td>GBP<td>0.85</table>'

describe('a date outside the rows', () => {
  it.each([
    `DAY.11.2026 #1DAY\n${CSV}`,
    `Inception date: 15 May 2004\nRates as of DAY Nov 2026\n${CSV}`,
    `${CSV}Updated 2026-11-DAY\n`,
    `<html><h2>Rates</h2><p>Updated: <b>DAY Nov 2026</b><p>Apply</p>${TABLE}<h2>Means</h2><p>Updated: 31 Oct 2026`,
    `<html>${TABLE}<h2>Notes</h2><p hidden>As of 1 Nov 2026</p><p>As of DAY Nov 2026`,
  ])('dates the value of %j', (text) => {
    const { guards, reading, read } = confirmAt(FRIDAY, text.replaceAll('DAY', '20'), USD)
    expect(guards.maxAgeMs).toBe(5 * 86_400_000)
    expect(reading(text.replaceAll('DAY', '23'))).toMatchObject({ value: '1.25', time: '2026-11-23' })
    expect(read(text.includes(TABLE) ? TABLE : CSV)).toContain('no longer has a date')
  })

  it('does not replace the dates of the rows', () => {
    const rows = 'year,month,day,level\n2026,11,18,4.5\n2026,11,19,4.6\n'
    expect(confirmAt(FRIDAY, `Updated 2026-11-20\n${rows}`, { value: 'level' }).reading(rows).time).toBe('2026-11-19')
  })

  it('completes the rows’ times of day', () => {
    const text = 'Load on 2026-11-20\nTime,Load\n11:00,50\n12:00,51\n'
    const { reading } = confirmAt(FRIDAY, text, { value: '$[1].Load' })
    expect(reading(`${text}13:00,52\n`)).toMatchObject({ value: '52', time: '2026-11-20T13:00:00Z' })
  })
})

describe('a later response', () => {
  it.each([
    ['GMT+0000 (Greenwich Mean Time)', 'GMT+0100 (British Summer Time)'],
    ['AEDT Fri', 'AEST Mon'],
  ])('may have another zone than %s in a title, but no other unit', (first, later) => {
    const { read } = confirmAt(FRIDAY, `In EUR at 11:00 ${first}\n${CSV}`, USD)
    expect(read(`In EUR at 12:00 ${later}\n${CSV}`)).toBe('1.25')
    expect(read(`In CHF at 12:00 ${later}\n${CSV}`)).toContain('no longer has the line')
  })

  it.each(['', '-'])('gives its newest measurement if future rows hold “%s”', (mark) => {
    const text = `Date,Load\n2026-11-19,50\n2026-11-20,51\n2026-11-21,${mark}\n2026-11-22,${mark}\n`
    expect(confirmAt(FRIDAY, text, { value: 'Load' }).read()).toBe('51')
  })

  it('gives the last hour of the newest day if only the days descend', () => {
    const text = 'Date,Hour,Load\n2026-11-20,1,52\n2026-11-20,2,53\n2026-11-19,1,50\n2026-11-19,2,51\n'
    expect(confirmAt(FRIDAY, text, { value: 'Load', take: 'newest', where: {} }).read()).toBe('53')
  })

  it.each(['Minutes5UTC', 'dateutc'])('keeps %s in UTC, whatever the zone of the source', (name) => {
    const body = { [name]: '2026-11-20T12:25:00', load: 50 }
    expect(confirmAt(FRIDAY, body, { timeZone: 'Europe/Copenhagen' }).reading(body).time).toBe('2026-11-20T12:25:00Z')
  })

  const entry = (name: string, day: number, price: number) => ({
    name,
    date_end: `2026-11-${day}`,
    data: [10, 11].map((hour) => ({ time: `2026-11-${day}T${hour}:00:00Z`, price })),
  })
  it.each([
    { others: [] },
    { others: [entry('price_VIC1', 19, 70)] },
    { others: [entry('price_VIC1', 19, 70), entry('price_SA1', 18, 40)] },
  ])('never gives the newer entry of another region (%#)', ({ others }) => {
    for (const choices of [{}, { entry: 'newest' as const }]) {
      const { read } = confirmAt(FRIDAY, [entry('price_SA1', 20, 50), ...others], { value: '$[0].data[1].price', ...choices })
      expect(read([entry('price_VIC1', 22, 71), entry('price_SA1', 21, 51)])).toBe('51')
    }
  })

  function guarded(...args: Parameters<typeof confirmAt>) {
    const { confirmed, guards, fault } = confirmAt(...args)
    if (!confirmed) throw new Error(fault?.message)
    return (amount: string, time: string | null, now = FRIDAY) => checkGuards({ amount, time }, { confirmed, guards }, Date.parse(now))
  }

  it('may be dated the next working day, but not next month', () => {
    const check = guarded(FRIDAY, { date: '2026-11-20', rate: 27.5 })
    expect(confirmAt(FRIDAY, { date: '2026-11-20', rate: 27.5 }).optionalQuestions.at(-1)?.choice).toBe('announced')
    expect(confirmAt(FRIDAY, { date: '2026-11-23', rate: 27.5 }).confirmed?.time?.announced).toBe('wait')
    expect(confirmAt(FRIDAY, { date: '2026-11-20', rate: 27.5 }, { announced: 'use' }).confirmed?.time?.announced).toBe('use')
    expect(check('27', '2026-11-23')).toBe('ok')
    for (const time of ['2026-12-11', '2026-11-21T00:00:00Z']) expect(() => check('27', time)).toThrow('in the future')
  })

  it('may keep its date through an American evening', () => {
    const check = guarded(FRIDAY, { date: '2026-11-20', rate: 27.5 }, { publishes: 'continuously' })
    expect(check('27', '2026-11-20', '2026-11-21T07:00:00Z')).toBe('ok')
  })

  it('may show frost in a field that is only called “value”', () => {
    expect(guarded(FRIDAY, { temperature: { data: [{ place: 'Park', value: 30 }] } })('-2', null)).toBe('ok')
  })
})

describe('the time of a value', () => {
  it('is the start of the day if a quote gives only its date after the close', () => {
    const quote = (time: string, deltaIndicator = 'down') => ({ price: 17.5, deltaIndicator, time })
    const { reading, read } = confirmAt(FRIDAY, quote('Nov 20, 2026 7:10 AM ET', 'up'), { timeZone: 'America/New_York' })
    expect(reading(quote('Nov 20, 2026')).time).toBe('2026-11-20T05:00:00Z')
    expect(read(quote('2026-11-20'))).toContain('but was a date like')
  })

  it('does not stay on an old column when a new one is added', () => {
    const table = (days: number[]) => ({
      columns: days.map((day) => ({ title: `2026-11-${day}` })),
      rates: Object.fromEntries(days.map((day, at) => [`s${at}`, day + 0.5])),
    })
    const { read, doubts } = confirmAt(FRIDAY, table([17, 18, 19, 20]), { value: '$.rates.s3', time: ['$.columns[3].title'] })
    expect(doubts.join()).toContain('always reads “s3”')
    expect(read(table([18, 19, 20, 21]))).toBe('21.5')
    expect(read(table([17, 18, 19, 20, 21]))).toContain('was a list of 4')
  })

  it('may have its month before its year', () => {
    const text = 'Month,Year,Index\nSeptember,2026,80.1\nOctober,2026,80.2\n'
    expect(confirmAt(FRIDAY, text, { value: 'Index' }).read(`${text}November,2026,80.3\n`)).toBe('80.3')
  })

  it('is the start of its interval rather than its day', () => {
    const rows = [11, 12, 13].map((hour) => ({ date: '2026-11-20', interval_start: `2026-11-20T${hour}:00:00Z`, load: hour + 0.5 }))
    expect(confirmAt(FRIDAY, rows, { value: '$[1].load' }).read(rows, '2026-11-20T13:10:00Z')).toBe('13.5')
  })

  it('needs an answer if a date with dots is recent only with the month first', () => {
    const ask = (date: string) => confirmAt('2026-11-02T12:00:00Z', { date, rate: 1.5 }).questions
    expect(ask('11.02.2026')).toMatchObject([{ choice: 'dateOrder' }])
    expect(ask('02.11.2026')).toEqual([])
  })

  it('cannot end in a number of unknown meaning', () => {
    const { fault } = confirmAt(FRIDAY, { date: '20.11.2026', n: 12, rate: 1.5 }, { value: '$.rate', time: ['$.date', '$.n'] })
    expect(fault?.message).toContain('The date alone')
  })

  it.each([undefined, 'last', 'repeated', 'unknown'] as const)('shows the answer %s about the extra hour', (extraHour) => {
    const rows = Array.from({ length: 24 }, (_, at) => ({ date: '2026-11-20', hour: at + 1, price: at + 0.5 }))
    const [question] = confirmAt(FRIDAY, rows, { value: '$[13].price', timeZone: 'Europe/Rome', extraHour }).optionalQuestions
    expect(question?.options[question.selected]?.choices).toEqual({ extraHour: extraHour ?? 'unknown' })
    expect(question?.isAssumed).toBe(!extraHour)
  })
})

describe('a field beside the value', () => {
  it.each([
    ['Code,Rate,Qty,Trades\nUSD,1.25,1,57\nGBP,0.85,10,31\n', /^1.25$/],
    ['Code,Rate,Qty,Change\nUSD,1.25,1,0.2\nGBP,0.85,10,0.3\n', /but was “1”/],
  ])('is a factor unless it is a traded quantity: %j', (text, result) => {
    expect(confirmAt(FRIDAY, text, USD).read(text.replace(',1,', ',100,'))).toMatch(result)
  })

  it.each<[string, Record<string, string>, string | undefined]>([
    ['Middle', { Currency: 'USD' }, undefined],
    ['MWK per USD', { Currency: 'USD' }, undefined],
    ['eur_usd', { Currency: 'USD' }, undefined],
    ['EUR to USD', { Currency: 'USD' }, undefined],
    ['USD per EUR', { Currency: 'USD' }, 'USD'],
    ['Weight (%)', { Ticker: 'A' }, undefined],
    ['Middle', { Ticker: 'A' }, 'USD'],
    ['Balance', { Currency: 'USD' }, 'USD'],
  ])('gives %s where %j the unit %s', (value, where, unit) => {
    const { confirmed, read } = confirmAt(FRIDAY, `Ticker,Currency,${value}\nA,USD,1.25\nB,GBP,0.85\n`, { value, where })
    expect([read(), confirmed?.value.unit]).toEqual(['1.25', unit])
  })

  it('dates it by its own date rather than by a modification', () => {
    const body = { value: 2.1, meta: { full_date: '2026-11-19', last_modified: '2026-11-20T09:11:05Z' } }
    expect(confirmAt(FRIDAY, body).result?.time).toBe('2026-11-19')
  })
})

describe('a calendar in a table', () => {
  it('is not assumed from a ticker that looks like a month', () => {
    expect(confirmAt(FRIDAY, { MAR: 1.5, NOV: 2.5, IBM: 3.5 }, { value: '$.MAR' }).read()).toBe('1.5')
  })

  it.each([undefined, 'until-time'] as const)('may number the hours after a year, a month and a day (valid: %s)', (valid) => {
    const day = (date: string, length: number) =>
      `Year,Month,Day,Hour,Price\n${Array.from({ length }, (_, at) => `${date},${at + 1},${at + 1}.5\n`).join('')}`
    const { read } = confirmAt(FRIDAY, day('2026,11,20', 24), {
      value: 'Price',
      take: 'current',
      valid,
      timeZone: 'Europe/Madrid',
      extraHour: 'last',
    })
    expect(read()).toBe('14.5')
    expect(read(day('2027,3,28', 23), '2027-03-28T12:30:00Z')).toBe('14.5')
    expect(read(day('2027,10,31', 25), '2027-10-31T12:30:00Z')).toBe('15.5')
  })

  it('warns that a row for tomorrow may follow one that has not ended', () => {
    const rows = [19, 20].map((day) => ({ from: `2026-11-${day}T00:00:00Z`, until: `2026-11-${day + 1}T00:00:00Z`, price: day + 0.5 }))
    const doubtsAt = (at: string) => confirmAt(at, rows, { value: '$[1].price' }).doubts.join()
    expect(doubtsAt(FRIDAY)).toContain('has not ended yet')
    expect(doubtsAt('2026-11-21T06:00:00Z')).not.toContain('has not ended yet')
  })
})

it('reads the table in a part of a web page that starts with a heading', () => {
  const part = '<h2>Rates</h2><table><tr><th>Code<th>Rate<tr><td>USD<td>1.25<tr><td>GBP<td>0.85</table>'
  expect(confirmAt(FRIDAY, part, USD).read()).toBe('1.25')
})
