import { describe, expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import csv from '.'

const run = async (value: string, config: Record<string, unknown>) => (await runBrick(csv, { config, inputs: { value } })).outputs.value
const gold = { column: 'Price', where: { Metal: 'Gold' } }
const all = { column: 'Price', take: 'all' }

describe('the price of gold', () => {
  it.each([
    'metal,price\nSilver,"48.25"\nGold,"3,961.50"\n',
    'price,metal,date\n48.25,Silver,2026-11-20\n3961.5,Gold,2026-11-20\n',
    '\ufeff"Metal";"Price"\r\nSilver;48,25\r\nGold;3.961,50\r\n',
    'sep=;\nMetal;Price\nGold;3 961,5 €',
    "Metal\tPrice\rGold\t3'961.50\r",
    'Metal|Price\nGold|$3,961.50',
    'Metal, Price\nGold, "3,961.50"\n',
    'Price\n"Prices, daily",\n\nMetal,Price\nGold,3961.5\n\nSource: LBMA, London, 2026\nAll rights reserved',
    'Metal,Note,Price\nSilver,"two\nlines, ""quoted""",48\nTin\nGold,,3961.5\n',
    'Metal,Price,Note\nGold,3961.5\n',
  ])('is read from %j', async (text) => {
    expect(await run(text, gold)).toBe('3961.5')
  })
  it.each([
    ['Metal,Price\nGold,"3,961"', 'number_ambiguous'],
    ['Metal;Price\nGold;3.961', 'number_ambiguous'],
    ['Metal;Price\nGold;3.961\nTin;1,5\nZinc;1.5', 'number_ambiguous'],
    ['Metal,Price\nGold,3,961.50\n', 'not_csv'],
    ['Metal,Price\nGold,"3,96', 'not_csv'],
    ['Metal,Price,Date\nTin,1,2026-11-20\nGold,39', 'not_csv'],
    ['<!DOCTYPE html><p>Metal,Price', 'not_csv'],
    ['{"error":"limit"}', 'not_csv'],
    ['Rate limit exceeded', 'column_missing'],
    ['', 'column_missing'],
    ['Metal,Price,Price\nGold,1,2', 'column_ambiguous'],
    ['Metal,Price\n', 'row_missing'],
    ['Metal,Price\nGolden,1', 'row_missing'],
    ['Metal,Price\nGold,\n', 'value_empty'],
    ['Metal,Price\nGold,N/A', 'value_empty'],
    ['Metal,Price\nGold,2026-11-20', 'not_a_number'],
    ['Metal,Price\nGold,1\nGold,2', 'several_values'],
  ])('is refused in %j as %s', async (text, code) => {
    await expect(run(text, gold)).rejects.toMatchObject({ code })
  })
})

it.each([
  ['Metal;Price\nGold;3.961\nTin;1,5', all, ['3961', '1.5']],
  ['Metal,Price\nGold,"3,961"\nTin,-1.5', all, ['3961', '-1.5']],
  ['Metal,Price\nA,1.085\nB,2\nTotal,3.085\nPrices are in USD', all, ['1.085', '2']],
  ['Daily prices\nPrice\n1\n2\n', all, ['1', '2']],
  ['Kind,Price\nBond,1\nNote,2\n', all, ['1', '2']],
  ['Metal,Price\nA,1\n\nB,2\n', all, ['1', '2']],
  ['Price\n1,5\n0,1234567890123456789012', all, ['1.5', '0.1234567890123456789012']],
  ['Metal,Price\nGold,"3,961"', { ...gold, decimalMark: 'point' }, '3961'],
  ['Metal,Price,Price\nGold,1,2', { column: 'Price (2)' }, '2'],
  ['Gold,1\nTin,2', { column: '2', where: { 1: 'Tin' }, headerRow: 0 }, '2'],
  ['Prices;;\nId;Price;Note\n007;1.234,5;\n', {}, [{ Id: '007', Price: 1234.5, Note: null }]],
])('%j with %j gives %j', async (text, config, expected) => {
  expect(await run(text, config)).toEqual(expected)
})

it.each(['Metal,Price\nGold,1\nNatural gas futures,\n', 'Metal,Price\nGold,1\n\nTin,\n', 'Price\n1\n\n2\n'])(
  'does not drop the row without a value in %j',
  async (text) => {
    await expect(run(text, all)).rejects.toMatchObject({ code: 'value_empty' })
  },
)

describe('public formats', () => {
  it('reads the ECB reference rates', async () => {
    expect(await run('Date, USD, JPY, CZK, \n10 February 2023, 1.0690, 139.88, 23.692, \n', { column: 'CZK' })).toBe('23.692')
  })
  it('reads the US Treasury yield curve', async () => {
    expect(await run('Date,"1 Mo","10 Yr"\n01/03/2024,,3.91\n01/02/2024,5.55,3.95', { column: '10 Yr', take: 'first' })).toBe('3.91')
  })
  it.each(['.', ''])('skips a FRED holiday written as “%s” only on request', async (gap) => {
    const text = `observation_date,DGS10\n2026-07-02,4.25\n2026-07-03,${gap}\n`
    await expect(run(text, { column: 'DGS10', take: 'last' })).rejects.toMatchObject({ code: 'value_empty' })
    expect(await run(text, { column: 'DGS10', take: 'last', empty: 'skip' })).toBe('4.25')
  })
  it('does not read the metadata of a Bundesbank series as values', async () => {
    const text =
      '\ufeff"";USD;USD_FLAGS\n"";US dollar;\nDezimalstellen;4;\n2024-01-01;.;Kein Wert vorhanden\n2024-01-02;1,0935;\n"";Hinweis;\n'
    expect(await run(text, { column: 'USD', take: 'all', empty: 'skip' })).toEqual(['1.0935'])
  })
})

it.each([`a,b\n${'1,2\n'.repeat(100_001)}`, 'a,'.repeat(1001), 'a'.repeat(4_194_305)].map((text, at) => ({ text, at })))(
  'refuses a file beyond limit $at',
  async ({ text }) => {
    await expect(run(text, {})).rejects.toMatchObject({ code: 'text_too_large' })
  },
)

it.each([
  ['Name,Price\nA,10\nB,20\nTotal reserves,30\n', ['10', '20']],
  ['Name,Price\nTotal,30\nA,10\nB,20\n', ['10', '20']],
  ['Id,Name,Price\n1,A,10\n2,B,20\n,Total,30\n', ['10', '20']],
  ['Name,Price\nA,10\nB,20\nTotal SE,55\n', ['10', '20', '55']],
])('tells a total from a data row in %j', async (text, values) => {
  expect(await run(text, all)).toEqual(values)
})

it('does not take a last row without values for a note', async () => {
  await expect(run('Name,Price\nA,1\nBank of America\n', all)).rejects.toMatchObject({ code: 'value_empty' })
})
