import { expect, it } from 'vitest'
import { choicesOf, type SourceChoices } from '../choices'
import { confirmAt } from './read-later.fixture'

const NOW = '2026-12-20T12:30:00Z'
const GRID = 'Year,Sep,Oct,Nov,Dec\n2025,1.1,1.2,1.3,1.4\n2026,1.5,1.6,1.7,\n'
const rates = { s1: 1.4, s2: 1.5, s3: 1.6, s4: 1.7 }

it.each<[string, unknown, SourceChoices]>([
  ['the newest month', GRID, { value: 'Nov', where: { Year: '2026' } }],
  ['that month in the newest year', GRID, { value: 'Nov' }],
  ['this December', 'Year,Oct,Nov,Dec\n2025,1.1,1.2,1.3\n2026,1.5,1.6,1.7\n', { value: 'Dec', where: { Year: '2026' } }],
  ['a day of a grid', 'Nr,SEP,OCT,NOV,DIC\n19,1.1,1.2,1.3,ND\n20,1.5,1.6,1.7,ND\n', { value: 'NOV', where: { Nr: '20' } }],
  ['the last dated column', { columns: [17, 18, 19, 20].map((day) => ({ title: `2026-12-${day}` })), rates }, { value: '$.rates.s4' }],
  [
    'the column of the newest day',
    'Currency;December 17, 2026;December 18, 2026\nEuro;1.6;1.7\nYen;9.1;9.2\n',
    { value: 'December 18, 2026', where: { Currency: 'Euro' } },
  ],
  ['the last week', 'Name,Rate\nWeek 49,1.6\nWeek 50,1.7\n', { value: '$[1].Rate' }],
])('asks once before it reads %s', (_, body, choices) => {
  const { questions } = confirmAt(NOW, body, choices)
  expect(questions).toMatchObject([{ text: expect.stringContaining('Should a run') }])
  const { confirmed, read } = confirmAt(NOW, body, { ...choices, ...questions[0]?.options[0]?.choices })
  expect(read()).toBe('1.7')
  expect(confirmed && confirmAt(NOW, body, choicesOf(confirmed)).questions).toEqual([])
})

it.each<[string, unknown, SourceChoices]>([
  ['an earlier month', GRID, { value: 'Oct', where: { Year: '2026' } }],
  ['an earlier December', GRID, { value: 'Dec', where: { Year: '2025' } }],
  ['the sum of a month', 'Name,Oct,Nov,Dec\nHot,1,2,3\nCold,4,5,9\n', { value: 'Dec', take: 'all' }],
  ['a final result', { status: 'final', Oct: 1, Nov: 2, Dec: 3 }, { value: '$.Dec', when: { status: 'final' } }],
  ['a quarterly future', { Mar: 1.1, Jun: 1.2, Sep: 1.3, Dec: 1.4 }, { value: '$.Dec' }],
  ['daily prices of a future', 'Date,Oct,Nov,Dec\n2026-12-19,1.1,1.2,1.3\n2026-12-20,1.5,1.6,1.7\n', { value: 'Dec' }],
  ['a numbered sensor', { date: '2026-12-20', rates }, { value: '$.rates.s4' }],
  ['the best bid', 'Price,Size\n1.7,5\n1.6,8\n', { value: 'Price', take: 'first' }],
])('does not ask about %s', (_, body, choices) => {
  const { questions, fault } = confirmAt(NOW, body, choices)
  expect([questions, fault]).toEqual([[], undefined])
})
