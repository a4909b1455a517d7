import { expect, it } from 'vitest'
import { TOKEN, VAULT } from '../../compile/safe-calls.fixture'
import { proposeColumns } from './propose-columns'
import { proposeCurrency } from './propose-currency'
import { proposeFormat, proposeIdCase } from './propose-notation'

const readsOf = (token: string) => ({ chain: 'eip155:1', id: 'id', fields: [], amounts: [{ field: 'amount', token, decimals: 6 }] })
const OTHER_TOKEN = readsOf(VAULT)

/** Returns the proposal, or else the choices that are asked for. */
function decide(propose, rows, earlier = undefined, choices = {}) {
  const questions = []
  const list = {
    reads: readsOf(TOKEN),
    rounds: { namedBy: 'none' },
    confirmed: earlier && { ...readsOf(TOKEN), currency: [], idCase: 'mixed', ...earlier },
  }
  const proposal = propose({ rows, list, choices, questions })
  return questions.length > 0 ? `ask ${questions.map(({ choice }) => choice)}` : proposal
}

const EUROS = { currency: ['EUR'] }
it.each([
  ['is kept for the same token', [{ amount: '€1' }], EUROS, {}, EUROS],
  ['is asked again for another token', [{ amount: '€1' }], { ...EUROS, ...OTHER_TOKEN }, {}, 'ask currency'],
  ['is asked again on another chain', [{ amount: '€1' }], { ...EUROS, chain: 'eip155:10' }, {}, 'ask currency'],
  ['is required in a column that most rows fill', [{ ccy: 'EUR' }, { ccy: 'EUR' }, {}], EUROS, {}, { ...EUROS, currencyField: 'ccy' }],
  ['is required in one that few rows fill', [{ ccy: 'EUR' }, {}, {}], EUROS, {}, { ...EUROS, currencyField: 'ccy' }],
  ['is not required in one that no row fills', [{ ccy: '' }], EUROS, {}, EUROS],
  ['has its column asked for if there are two', [{ ccy: 'EUR', currency: 'JPY' }], EUROS, {}, 'ask currencyField'],
  [
    'ignores the column that was not chosen',
    [{ ccy: 'EUR', currency: 'JPY' }],
    EUROS,
    { currencyField: 'ccy' },
    { ...EUROS, currencyField: 'ccy', ignoredFields: ['currency'] },
  ],
  ['goes on ignoring a column', [{ currency: 'JPY' }], { ignoredFields: ['currency'] }, {}, { currency: [], ignoredFields: ['currency'] }],
])('the currency %s', (_, rows, earlier, choices, expected) => expect(decide(proposeCurrency, rows, earlier, choices)).toEqual(expected))

const GERMAN = { decimalMark: 'comma', thousandsSeparator: true }
it.each([
  [['1', '2'], undefined, {}],
  [['1.5', '2,5'], undefined, 'ask decimalMark'],
  [['1.50', '2.25'], undefined, { decimalMark: 'point', twoDecimals: true }],
  [['1.50'], undefined, { decimalMark: 'point' }],
  [['1.50', '2'], undefined, { decimalMark: 'point' }],
  [['1.234,5'], undefined, GERMAN],
  [['1,5'], GERMAN, GERMAN],
  [['1.5'], GERMAN, { decimalMark: 'point' }],
  [['1.234'], GERMAN, GERMAN],
  [['1.234'], { ...GERMAN, ...OTHER_TOKEN }, 'ask decimalMark'],
])('proposes the format of %j after the confirmation %j', (amounts, earlier, expected) => {
  expect(
    decide(
      proposeFormat,
      amounts.map((amount) => ({ amount })),
      earlier,
    ),
  ).toEqual(expected)
})

it.each([
  [['a-1', 'b-2'], undefined, 'lower'],
  [['a-1', 'B-2'], undefined, 'mixed'],
  [['1', '2'], undefined, 'mixed'],
  [['1', '2'], { idCase: 'upper' }, 'upper'],
  [['a-1'], { idCase: 'mixed' }, 'mixed'],
  [['a-1'], { idCase: 'mixed', ...OTHER_TOKEN }, 'lower'],
  [['a-1'], { idCase: 'upper', ...OTHER_TOKEN }, 'ask idCase'],
  [['a-1'], { idCase: 'upper', id: 'ref' }, 'lower'],
])('proposes the case of the ids %j after the confirmation %j', (ids, earlier, expected) => {
  expect(
    decide(
      proposeIdCase,
      ids.map((id) => ({ id })),
      earlier,
    ),
  ).toBe(expected)
})

it('takes a column in another case, and offers only columns that fit the others', () => {
  const row = { ID: 'a', wallet: VAULT, net: '5', memo: 'Rent' }
  const propose = (choices) => proposeColumns([row], Object.keys(row), { id: 'id', recipient: 'to', amount: 'amount' }, choices)
  const { columns, questions } = propose({})
  expect(columns).toEqual({ id: 'ID' })
  expect(questions.flatMap(({ options }) => options.map(({ choices }) => choices))).toEqual([{ recipient: 'wallet' }, { amount: 'net' }])
  expect(() => propose({ amount: 'gross' })).toThrow('no column “gross”')
})
