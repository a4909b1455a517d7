import { describe, expect, it } from 'vitest'
import { confirmAt } from '../time/read-later.fixture'

const NOW = '2026-11-20T14:00:00Z'
const page = (...parts: string[]) => `<!DOCTYPE html><title>Rates</title>${parts.join('')}`
const table = (cell: string, caption = '') => `<table><caption>${caption}</caption><tr><th>Currency<th>Rate<tr><td>USD<td>${cell}</table>`

describe('a table in a web page', () => {
  const { read } = confirmAt(NOW, page(table('605.52')))

  it.each([
    '<b>605</b>.<i>53</i>',
    '&nbsp;605&#46;53',
    '605.53<sup>a</sup>',
    '<span style="display: none">9</span>605.53',
    '<del>604.1</del> 605.53',
    '605.53<td hidden>1',
    '605.53<table><tr><td>7</table>',
  ])('reads %s as it is shown', (cell) => {
    expect(read(page(table(cell)))).toBe('605.53')
  })

  it.each([
    '605<br>530',
    '<div>605</div><div>530</div>',
    '<b>605</b> <b>530</b>',
    '605<sup>53</sup>',
    '605.53<sup>1</sup>',
    '10<sup>3</sup>',
    '0.0<sub>5</sub>12',
    '1<td>605.53',
  ])('refuses %s', (cell) => {
    expect(read(page(table(cell)))).toMatch(/row 2/i)
  })

  it('joins header rows and fills spanned cells, also inside a layout table', () => {
    const inner =
      '<table><tr><th rowspan=2>Currency<th colspan=2>Cash<tr><th>Buy<th>Sell<tr><td>USD<td rowspan=2>1.5<td>1.6<tr><td>EUR<td>1.7</table>'
    const body = page(`<table><tr><td>Menu<td>${inner}</table>`)
    expect(confirmAt(NOW, body, { value: '$[1]["Cash Sell"]' }).read(page(table('1'), inner))).toBe('1.7')
    expect(confirmAt(NOW, body, { value: 'Cash Buy', take: 'all' }).fault?.message).toMatch('count twice')
  })

  it('finds a table by its title, whose date is the time', () => {
    const both = (date: string) => [table('1.5', `Cash, ${date}`), table('2.5', `Cards, ${date}`)]
    const body = page(...both('20 November 2026'))
    expect(confirmAt(NOW, body).questions[0]?.choice).toBe('table')
    const cards = confirmAt(NOW, body, { table: 2 })
    expect(cards.reading(page(...both('1 December 2026').reverse()))).toMatchObject({ value: '2.5', time: '2026-12-01' })
    expect(cards.read(page(table('1.5', 'Cash')))).toMatch('has no table with')
  })

  it('follows a date in a column’s name, and finds a table of names and values by its row', () => {
    const dated = (date: string) => page(table('1.5').replace('Rate', `Rate as at ${date}`))
    expect(confirmAt(NOW, dated('20 Nov 2026 05:30')).reading(dated('1 Dec 2026 06:00')).time).toBe('2026-12-01')
    const facts = ['NAV', 'Yield'].map((name, at) => `<table><tr><td>${name}<td>${at}.5<tr><td>Change<td>0.1</table>`)
    expect(confirmAt(NOW, page(...facts), { table: 2, take: 'one' }).read(page(...facts.toReversed()))).toBe('1.5')
  })

  it('refuses twins, a cut-off page and a login page', () => {
    const twins = page(table('1.5'), table('2.5'))
    expect(confirmAt(NOW, twins, { table: 1 }).fault?.message).toMatch('tells them apart')
    expect(read(twins)).toMatch('2 tables')
    expect(read(page(table('605.52')).slice(0, -9))).toMatch('cut off')
    expect(read(page('<form>'))).toMatch('login')
    expect(confirmAt(NOW, page('<table><tr><td>User<td><input></table>')).fault?.remedy).toMatch('login')
  })

  it.each([
    ['levels', '<div>'.repeat(100_000)],
    ['attributes', `<p ${Array.from({ length: 1000 }, (_, at) => `a${at}`).join(' ')}>`],
    ['cells', `<table><tr><td colspan=1000 rowspan=0>1${'<tr>'.repeat(1000)}</table>`],
    ['misplaced', `<table>${'<br>'.repeat(100_000)}`],
  ])('limits %s', (limit, body) => expect(read(page(body))).toMatch(limit))
})

describe('JSON inside a text', () => {
  const market = (slug: string, outcomes = '["Yes", "No"]') => ({
    slug,
    statuses: '["proposed", "disputed"]',
    outcomes,
    outcomePrices: '["0.62", "0.38"]',
  })

  it('checks the labels of the same entry', () => {
    const { read } = confirmAt(NOW, [market('a'), market('b')], { value: '$[1].outcomePrices[0]' })
    expect(read([market('b'), market('a', '["No", "Yes"]')])).toBe('0.62')
    expect(read([market('a'), market('b', '["No", "Yes"]')])).toMatch('but was “Yes”')
  })

  it('is opened only if a path enters it', () => {
    expect(confirmAt(NOW, { ...market('a'), price: 1 }, { value: '$.price' }).confirmed?.jsonInText).toBeUndefined()
    expect(confirmAt(NOW, market('a'), { value: '$.outcomes' }).read()).toBe('["Yes", "No"]')
    expect(confirmAt(NOW, '<string>{"price": 1.5}</string>').read()).toBe('1.5')
  })
})
