import { expect, it } from 'vitest'
import { proposeTableDate, reviewTableDate } from './date-line'

const nowMs = Date.parse('2027-01-05T12:00Z')
const UPDATED = 'Last updated: 2 January 2027'

it.each([
  ['2027-01-03', false],
  ['2027-01-05', true],
  ['2027-01-06', true],
  ['2027-01-07', false],
])('a title of %s may be today in some zone, and then yields to a stated update: %s', (date, yields) => {
  const title = `Prices on ${date}`
  expect(proposeTableDate([[UPDATED], []], title, { nowMs }).chosen.text).toBe(yields ? UPDATED : title)
})

it.each([
  ['the only line near it', [['Rates 2027-01-02'], []], 'Rates 2027-01-02'],
  ['neither of two such lines', [['Rates 2027-01-02', 'Fees 2027-01-01'], []], undefined],
  ['no such line further away', [[], ['Rates 2027-01-02']], undefined],
  ['no launch date', [['Launch date: 2020-01-02'], []], undefined],
])('a table is dated by %s', (_, around, text) => expect(proposeTableDate(around, undefined, { nowMs })?.chosen.text).toBe(text))

it.each([
  [undefined, ['may be a clock']],
  ['title', []],
  ['Stand', ['No line with a readable date', 'may be a clock']],
])('doubts a title that says “today”, with the choice %s', (dateLine, expected) => {
  const doubts = []
  reviewTableDate(
    proposeTableDate([[], []], 'Prices today, 2027-01-05', { dateLine, nowMs }),
    { dateLine },
    { doubts, optionalQuestions: [] },
  )
  expect(doubts).toEqual(expected.map((text) => expect.stringContaining(text)))
})
