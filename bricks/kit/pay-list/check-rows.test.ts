import { zeroAddress } from 'viem'
import { expect, it } from 'vitest'
import { payRowChecker } from './check-rows'
import { describeConfirmedList } from './describe'
import { findOutdated } from './reads'

const [TOKEN, OTHER] = ['7a', '7b'].map((byte) => `0x${byte.repeat(20)}`)
const amountIn = (token: string, field = 'amount') => ({ field, token, decimals: 6 })
const READS = { chain: 'eip155:1', id: 'id', fields: ['to'], amounts: [amountIn(TOKEN)] }
const [CURRENCY, FORMAT] = ['currency_differs', 'amount_format']
const confirmedWith = (more, reads = READS) => ({ ...reads, currency: [], idCase: 'mixed', ...more })

/** Returns the amount of each row, or the code of its refusal. A text stands for a row with that amount. */
function check(given, confirmation = undefined, amounts = READS.amounts) {
  const rows = given.map((row) => ({ id: 'a', amount: '1', ...(typeof row === 'string' ? { amount: row } : row) }))
  const reads = { ...READS, amounts }
  const checkRow = payRowChecker(rows, { reads, confirmed: confirmation && confirmedWith(confirmation, reads) })
  return rows.map((row) => {
    try {
      return checkRow(row).amount
    } catch (error) {
      return error.code
    }
  })
}

it.each([
  ['dollars in only half of the rows', ['$1', '2'], undefined, [CURRENCY, '2']],
  ['euros that nobody has confirmed', ['€1', '€2'], undefined, [CURRENCY, CURRENCY]],
  ['dollars in most rows', ['1 USD', '$2', '3 USDT'], undefined, ['1', '2', CURRENCY]],
  ['a stablecoin’s code that no row shows beside the token', ['1 USDC', '2 USDC'], undefined, [CURRENCY, CURRENCY]],
  [
    'that code if a row does',
    [
      { amount: '1 USDC', token: TOKEN },
      { amount: '2 USDC', token: TOKEN },
      { amount: '3 USDT', token: TOKEN },
    ],
    undefined,
    ['1', '2', CURRENCY],
  ],
  ['dollars in a list that was confirmed without a currency', ['$1'], {}, [CURRENCY]],
  ['pence among pounds', [{ currency: 'gbp' }, { currency: 'GBp' }], { currency: ['GBP'] }, ['1', CURRENCY]],
  ['a currency column that is ignored', [{ Currency: 'JPY' }], { ignoredFields: ['currency'] }, ['1']],
  ['columns that only mention a currency', [{ 'Currency rate': '1.1', 'Amount in local currency': '9' }], {}, ['1']],
  ['the currency of the amount', [{ amount_currency: 'JPY' }], {}, [CURRENCY]],
  ['a token column', [{ token: 'DAI' }, { token: 'ref-12345' }, { token: TOKEN.toUpperCase() }], {}, [CURRENCY, CURRENCY, '1']],
  ['a token column that names no asset', [{ token: 'ref-12345' }, { token: 'ref-12346' }], {}, ['1', '1']],
  [
    'a confirmed column of any name',
    [{ in: 'EUR' }, { in: 'JPY' }, {}],
    { currency: ['EUR'], currencyField: 'in' },
    ['1', CURRENCY, CURRENCY],
  ],
  ['a currency after the chain has changed', ['€1', '2'], { currency: ['EUR'], chain: 'eip155:10' }, [CURRENCY, '2']],
  ['the decimal mark of most rows', ['1,5', '2,5', '3.5'], undefined, ['1.5', '2.5', FORMAT]],
  ['the confirmed mark before that of most rows', ['1,5', '2,5', '3.5'], { decimalMark: 'point' }, [FORMAT, FORMAT, '3.5']],
  ['thousands that another row shows', ['1,234', '2,000.5'], undefined, ['1234', '2000.5']],
  ['thousands that no row shows', ['1,234', '2.5'], undefined, [FORMAT, '2.5']],
  ['confirmed thousands', ['1,234'], { decimalMark: 'point', thousandsSeparator: true }, ['1234']],
  ['them beside the other mark', ['1,234', '2,5'], { decimalMark: 'point', thousandsSeparator: true }, [FORMAT, FORMAT]],
  ['three decimals after a sign', ['$1.234'], undefined, [FORMAT]],
  ['them beside a row that shows the mark', ['$1.234', '$2.5'], undefined, ['1.234', '2.5']],
  ['three decimals where two were confirmed', ['1.234', '0.234'], { decimalMark: 'point', twoDecimals: true }, [FORMAT, '0.234']],
  ['a JSON number whatever the mark', [{ amount: 1.234 }], { decimalMark: 'comma' }, [1.234]],
  ['ids in upper case', [{ id: 'A-1' }, { id: 'a-1' }, { id: '0xab' }], { idCase: 'upper' }, ['1', 'id_case_changed', '1']],
  ['ids of another column than the confirmed one', [{ id: 'a-1' }], { idCase: 'upper', id: 'ref' }, ['1']],
  ['an id that can be two numbers', [{ id: '1,234', $written: { id: '1,234' } }], undefined, ['item_id_invalid']],
  ['an id that a spreadsheet has rounded', [{ id: 123457000000, $written: { id: '1.23457E+11' } }], {}, ['item_id_invalid']],
  ['a decimal id that is one number', [{ id: 1.5, $written: { id: '1.5' } }], {}, ['1']],
  ['ids in lower case', [{ id: 'a-1' }, { id: 'A-1' }, { id: '0xAB' }], { idCase: 'lower' }, ['1', 'id_case_changed', '1']],
  ['a confirmed column whose name has changed its case', [{ IN: 'EUR' }], { currency: ['EUR'], currencyField: 'in' }, ['1']],
  ['two columns that could be the confirmed one', [{ IN: 'EUR', In: 'JPY' }], { currency: ['EUR'], currencyField: 'in' }, [CURRENCY]],
  ['a last row without a line break', ['2', { $endsIn: 'amount' }], undefined, ['2', 'row_damaged']],
  ['that row in a list that was confirmed with a line break', ['2', { $endsIn: 'amount' }], {}, ['2', 'row_damaged']],
  ['that row in a list that was confirmed without one', ['2', { $endsIn: 'amount' }], { endsWithoutLineBreak: true }, ['2', '1']],
  ['a damaged row although no line break is expected', [{ $problem: 'Cut.' }], { endsWithoutLineBreak: true }, ['row_damaged']],
])('reads %s', (_, rows, confirmation, expected) => expect(check(rows, confirmation)).toEqual(expected))

it('never takes dollars for the chain’s coin without a confirmation', () => {
  expect(check(['$1', '$2'], undefined, [amountIn(zeroAddress)])).toEqual([CURRENCY, CURRENCY])
})

it('allows a currency sign on a second amount only if that is in the same token', () => {
  const withFee = (token: string) => check([{ fee: '$2' }, { fee: '2' }], { currency: ['USD'] }, [amountIn(TOKEN), amountIn(token, 'fee')])
  expect([withFee(TOKEN), withFee(OTHER)]).toEqual([
    ['1', '1'],
    [CURRENCY, '1'],
  ])
})

it('is not outdated by the case of the token’s address', () => {
  expect(findOutdated({ reads: READS, confirmed: confirmedWith({ amounts: [amountIn(TOKEN.replaceAll('a', 'A'))] }) })).toBeUndefined()
})

it.each([
  [{ currency: ['EUR'] }, '1 EUR is paid as 1 unit'],
  [{ amounts: [amountIn(zeroAddress)] }, 'whole coins'],
  [{ currencyField: 'in' }, 'must state its currency'],
  [{ decimalMark: 'comma', thousandsSeparator: true }, 'decimal comma and thousands separators'],
  [{ idCase: 'lower' }, 'case is refused'],
  [{ endsWithoutLineBreak: true }, 'cut off'],
])('describes a confirmation with %j, and no other, by “%s”', (more, claim) => {
  expect([more, {}].map((each) => describeConfirmedList(confirmedWith(each)).join().includes(claim))).toEqual([true, false])
})
