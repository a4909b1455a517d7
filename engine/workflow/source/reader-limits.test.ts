import { expect, it } from 'vitest'
import { proposeSource, readerLimitsOf, type SourceChoices } from '.'

const propose = (text: string, choices: SourceChoices, version: number) =>
  proposeSource(text, choices, { nowMs: Date.UTC(2027, 0, 3), ...readerLimitsOf({ brick: 'sources', version }) })

const proposeCell = (cell: string, version: number) =>
  propose(`<html><table><tr><th>Name</th><th>Price</th></tr><tr><td>Gold</td><td>${cell}</td></tr></table></html>`, {}, version)

it('shows no number that Sources 1 would not read', () => {
  const [first, second] = [1, 2].map((version) => proposeCell('27.9<a href="#fn4">4</a>', version))
  expect([first?.result, second?.result?.value]).toEqual([undefined, '27.9'])
  expect(first?.fault?.remedy).toContain('Upgrade')
})

it('gives Sources 1 no setting that it lacks', () => {
  const split = [1, 2].map((version) => proposeCell('1.08<small>5</small>', version))
  expect(split.map(({ result, confirmed }) => [result?.value, confirmed?.html?.digitsIn])).toEqual([
    ['1.085', undefined],
    ['1.085', ['small']],
  ])
  const ahead = [1, 2].map((version) => propose('{"date":"2027-01-05","rate":"27.9"}', { time: ['$.date'] }, version))
  expect(ahead.map(({ confirmed }) => confirmed?.time?.announced)).toEqual([undefined, 'wait'])
})

it('says that raised digits are left out, and records them only for a version that refuses others', () => {
  const proposals = [1, 2, 3].map((version) => proposeCell('1.62<sup>9</sup>', version))
  expect(proposals.map(({ result, confirmed }) => [result?.value, confirmed?.html?.digitsIn])).toEqual([
    ['1.62', undefined],
    ['1.62', undefined],
    ['1.62', ['(raised)']],
  ])
  for (const { doubts } of proposals) expect(doubts.join()).toContain('They are left out')
})

it.each([
  ['csv', 4, true],
  ['csv', 5, false],
  ['json-select', 1, false],
])('%s %i uses an announced value at once, and joins digits: %s', (brick, version, joinsDigits) => {
  expect(readerLimitsOf({ brick, version })).toMatchObject({ ignoresAnnounced: true, joinsDigits })
})
