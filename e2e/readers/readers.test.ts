import { expect, test } from 'vitest'
import { dryRun, type Reply } from '../../engine/sdk'
import { chainOf, FETCH_JSON, FETCH_TEXT, list, replying, SOURCE_URL, type Step } from './workflows.fixture'

/** Every sum of unconfirmed rows gets this warning, whatever the reader finds in them. */
const UNCONFIRMED = /Warning: All \d+ rows count as data/

/** Returns the agreed value, with “?” if a step has a doubt about it, or the code of the fault. */
async function resultOf(steps: Step[], ...replies: (string | Reply)[]) {
  const run = await dryRun(chainOf(steps), replying(replies.map((body) => (typeof body === 'string' ? { body } : body))))
  const results = Object.values(run.steps)
  const warns = results.some(({ reason }) => reason?.replace(UNCONFIRMED, '').includes('Warning: '))
  return results.find(({ fault }) => fault)?.fault?.code ?? `${run.agreed.agree?.value}${warns ? '?' : ''}`
}

const csv = (config = {}): Step => ['csv', 6, config]
const amounts = (take: string, config = {}) => csv({ column: 'Amount', take, ...config })
const select = (path: string, take = 'one'): Step => ['json-select', 7, { path, take }]
const xml = (take: string): Step => ['xml', 4, { path: 'Bar/Close', take }]
const sum = list('sum')
const table = (...rows: string[]) => `Name,Amount\n${rows.join('\n')}\n`

const RESERVES = table('Treasury bills,900000', 'Repos,300000', 'Cash,50000', 'Total reserves,1250000')
const DUTCH = table('Bonds,100', 'Cash,250', 'Totaal,350')
const ITEMS = '[{"name":"Bonds","amount":100},{"name":"Cash","amount":250},{"name":"Total","amount":350}]'
const bars = (head: string) => `<Session>${head}<Bar><Close>10.5</Close></Bar><Bar><Close>10.7</Close></Bar></Session>`

const CASES: [name: string, body: string, steps: Step[], result: string][] = [
  ['a total picked by position', RESERVES, [csv(), select('$[-1].Amount')], 'total_row'],
  ['a total picked by name', RESERVES, [csv(), select("$[?@.Name=='Total reserves'].Amount")], 'total_row'],
  ['a total picked by a List brick', DUTCH, [amounts('all'), list('last')], 'total_row'],
  ['a total picked from JSON', ITEMS, [select('$[*].amount', 'all'), list('max')], 'total_row'],
  ['a sum without a label', table('North,100', 'South,200', 'West,300', ',600'), [amounts('last')], 'total_row'],
  ['a net asset value', table('Bonds,100', 'Shares,200', 'Cash,300', 'Net asset value,600'), [amounts('last')], 'total_row'],
  ['a row with half', table('Treasury,617.25', 'Grants,370.35', 'Team,246.90'), [amounts('all'), sum], 'total_row'],
  ['a flow of -999', '{"netFlow":-999}', [select('$.netFlow')], 'fill_value'],
  ['-999 in a table', table('North,12', 'South,-999'), [amounts('last')], 'fill_value'],
  ['an omitted last cell', 'Date,Amount,Revised\n2026-11-18,4.31,4.32\n2026-11-19,4.33\n2026-11-20,4.35\n', [amounts('last')], 'not_csv'],
  ['a decimal mark that a month shows', 'Month;Amount\n10.2026;12.480\n', [amounts('one')], 'number_ambiguous'],
  ['a brand named Total', 'Name,Amount\nAral,1.8190\nJet,1.7490\nTotal,1.7900\nEsso,1.7890\n', [amounts('all'), sum], 'total_row'],
  [
    'a name with “Total”',
    table('Acme,7000', 'Total Wine,5000', 'Beta,2000', 'Gamma,3000', 'Delta,400'),
    [amounts('all'), sum],
    'total_row',
  ],
  ['a total in filtered rows', RESERVES, [csv(), select('$[?@.Amount>0].Amount', 'all'), sum], 'total_row'],
  [
    'a subtotal picked by a filter',
    'Level,Name,Amount\n2,Bills,900000\n2,Repos,300000\n1,Total securities,1200000\n1,Cash,50000\n0,Total,1250000\n',
    [csv(), select('$[?@.Level==1].Amount', 'all'), sum],
    'total_row',
  ],
  ['a count of trades', bars('<Count>1532</Count>'), [xml('all'), sum], 'more_pages'],
  ['the highest item of one page', bars('<IsTruncated>true</IsTruncated>'), [xml('all'), list('max')], 'more_pages'],
  [
    'a filtered sum of one page',
    bars('<IsTruncated>true</IsTruncated>'),
    [xml('all'), ['list', 2, { operation: 'filter', formula: 'item > 8' }], sum],
    'more_pages',
  ],
  ['the sum of one page', bars('<IsTruncated>true</IsTruncated>'), [xml('all'), sum], 'more_pages'],
  ['a total added to its parts', DUTCH, [amounts('all'), list('sort'), sum], '350'],
  ['a total added to its parts as JSON', RESERVES, [csv(), select('$[*].Amount', 'all'), sum], '1250000'],
  ['a total added to its parts from JSON', ITEMS, [select('$[*].amount', 'all'), sum], 'total_row'],
  ['a declared fill value', `Missing values: -999\n${table('North,12', 'South,-999')}`, [amounts('last')], 'fill_value'],
]

test.each(CASES)('reads or refuses %s', async (_, body, steps, result) => {
  const fetch = steps[0]?.[0] === 'json-select' ? FETCH_JSON : FETCH_TEXT
  expect(await resultOf([fetch, ...steps], body)).toBe(result)
})

test.each([
  [table('A,1250.25', 'B,1250.25', 'C,2500.50', 'Total,5001.00'), '5001'],
  [table('Hot,1000', 'Warm,4000', 'Cold,5000'), 'total_row'],
  [table('A,1250.25', 'B,1250.25', 'Net Insight,2500.50', 'Total,5001.00'), '5001'],
  [table('A,1250.25', 'B,1250.25', 'World Bank,2500.50'), 'total_row'],
  [table('A,1250.25', 'B,1250.25', 'Total,2500.50', 'Tokens issued,2500.50'), '2500.5'],
  [table('Germany,1200.50', 'France,800.25', 'Europe,2000.75', 'USA,950.10', 'Total,2950.85'), '2950.85'],
  [table('Hot,1000', 'Warm,4000', 'All Wallets,5000'), '5000'],
  [table('Ash,10', 'Elm,20', 'All Saints,30', 'Oak,7'), 'total_row'],
])('“leave out” drops no row only because it equals a sum: %j gives %s', async (body, expected) => {
  const rows = body.trim().split('\n').slice(1)
  const json = JSON.stringify(rows.map((row) => ({ name: row.split(',')[0], amount: row.split(',')[1] })))
  expect(await resultOf([FETCH_TEXT, amounts('all', { totals: 'leave-out' }), sum], body)).toBe(expected)
  const reader: Step = ['json-select', 7, { path: '$[*].amount', take: 'all', totals: 'leave-out' }]
  expect(await resultOf([FETCH_JSON, reader, sum], json)).toBe(body.includes('Cold') ? '10000' : expected)
})

test('JSON select leaves out the subtotals that the total reveals', async () => {
  const amounts = { A: 1234, B: 2345, North: 3579, C: 1111, D: 2223, South: 3334, Total: 6913 }
  const json = Object.entries(amounts).map(([name, amount]) => ({ name, amount }))
  const reader: Step = ['json-select', 7, { path: '$[*].amount', take: 'all', totals: 'leave-out' }]
  expect(await resultOf([FETCH_JSON, reader, sum], { json })).toBe('6913')
})

test('“read only the rows that the total adds up” keeps the items of a subtotal', async () => {
  const body = table('Bills,900123', 'Repos,300456', 'Securities,1200579', 'Cash,50000', 'Total,1250579', 'Issued,7')
  expect(await resultOf([FETCH_TEXT, amounts('all', { totals: 'parts' }), sum], body)).toBe('1250579')
})

test.each([
  ['sum', '$[*].amount', 'item_repeated'],
  ['sum', '$[?@.amount>0].amount', 'item_repeated'],
  ['max', '$[?@.amount>0].amount', 'item_repeated'],
])('the %s of %s with an item on two pages is %s', async (operation, path, expected) => {
  const pages = [[1, 2], [2, 3], []].map((ids) => ({ json: ids.map((id) => ({ id: `t${id}`, amount: id * 10 })) }))
  const steps: Step[] = [['http-fetch', 7, { url: SOURCE_URL, pages: 'number', firstPage: 1 }], select(path, 'all'), list(operation)]
  expect(await resultOf(steps, ...pages)).toBe(expected)
})

test('CSV names the rows of an unconfirmed sum, because it may miss their total', async () => {
  const body = table('Cash,100.4', 'Bills,200.4', 'Repo,50.4', 'Net assets,351.3')
  const run = await dryRun(chainOf([FETCH_TEXT, amounts('all'), sum]), replying([{ body }]))
  expect(run.diagnostics).toContainEqual(
    expect.objectContaining({ code: 'doubtful_input', message: expect.stringContaining('Net assets') }),
  )
})
