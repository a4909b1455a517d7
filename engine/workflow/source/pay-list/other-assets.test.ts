import { zeroAddress } from 'viem'
import { describe, expect, it } from 'vitest'
import { catalogue } from '../../../analysis/consequences/version'
import { TEST_TOKEN } from '../../../contracts/sample-addresses'
import { payListSettings, TOKEN, VAULT } from '../../compile/safe-calls.fixture'
import type { Graph } from '../../graph/graph'
import { findLists } from './find-list'
import { openList } from './open-list'
import { csvOf, listGraph, PAYEE } from './pay-list.fixture'
import { confirmList, proposeList } from './propose-list'

const OTHER = VAULT
const NO = 'currency_differs'
const COINS = { calls: [{ action: 'pay', allowance: '1000' }] }
const airdrop = (...rows: string[]) => csvOf(rows, 'id,to,amount,token_type,token_address')
const jsonOf = (...rows: object[]) =>
  JSON.stringify({ payouts: rows.map((row, at) => ({ id: `inv-${at}`, to: PAYEE, amount: 1, ...row })) })
const graphFor = (text: string, settings = {}) => listGraph(text.startsWith('{') ? 'json' : 'csv', {}, settings)
const listIn = (graph: Graph) => findLists(graph, catalogue)[0]
const propose = (text: string, graph: Graph, choices = {}) => proposeList(text, listIn(graph), catalogue, choices)

/** Confirms a list, and takes the first option of each question. */
function confirm(text: string, graph: Graph, choices = {}): Graph {
  const { questions, result, fault } = propose(text, graph, choices)
  if (fault) throw new Error(fault.message)
  if (!result) return confirm(text, graph, { ...choices, ...questions[0].options[0].choices })
  return confirmList(graph, listIn(graph), catalogue, result).graph
}

function pays(text: string, graph: Graph) {
  const found = listIn(graph)
  const rows = openList(text, found, catalogue, {}).read(Object.values(found.list.columns), () => {})
  return found.brick.data.previewRows(found.config, rows).map(({ refusal }) => refusal?.code ?? 'paid')
}

describe.each([false, true])('a list (confirmed: %s)', (isConfirmed) => {
  it.each([
    ['the chain’s coin', airdrop(`1,erc20,${TOKEN}`, '1,native,')],
    ['another token', airdrop(`1,erc20,${TOKEN}`, `1,erc20,${OTHER}`)],
    ['a token without an address', airdrop(`1,erc20,${TOKEN}`, '1,erc20,')],
    ['an NFT at the token’s address', airdrop(`1,erc20,${TOKEN}`, `1,nft,${TOKEN}`)],
    ['a token by its ENS name', airdrop(`1,erc20,${TOKEN}`, '1,erc20,dai.tokens.eth')],
    ['the coin, without a column of addresses', csvOf(['1,ERC20', '1,Native'], 'id,to,amount,Token Type')],
    ['the coin, without a column of types', csvOf([`1,${TOKEN}`, '1,'], 'id,to,amount,Token address (optional)')],
    ['a token in a column of any name', csvOf([`1,${TOKEN}`, `1,${OTHER}`], 'id,to,amount,Paid in')],
    ['a token on another chain', csvOf([`1,${TOKEN}`, `1,gno:${TOKEN}`], 'id,to,amount,token')],
    ['a null address', jsonOf({ tokenAddress: TOKEN }, { tokenAddress: null })],
    ['a missing address', jsonOf({ token: { address: TOKEN } }, {})],
    ['the coin’s usual placeholder', jsonOf({ asset: TOKEN }, { asset: `0x${'eE'.repeat(20)}` })],
    ['a symbol beside another address', jsonOf({ token: TOKEN, symbol: 'USDC' }, { token: OTHER, symbol: 'DAI' })],
  ])('refuses the row for %s', (name, text) => {
    const graph = isConfirmed ? confirm(text, graphFor(text)) : graphFor(text)
    // A symbol that only half of the rows have needs a confirmation.
    const first = name.startsWith('a symbol') && !isConfirmed ? NO : 'paid'
    expect(pays(text, graph)).toEqual([first, NO])
  })

  it.each([
    { token_address: OTHER },
    { token_address: '' },
    { tokenType: 'native' },
    { contract_address: OTHER },
    { payment: { token: { symbol: 'auraBAL' } } },
    { token: '1INCH' },
    { token_name: 'Wrapped Ether' },
    { token: 'USDT' },
  ])('refuses the only row once it has %j', (row) => {
    const graph = isConfirmed ? confirm(jsonOf({}), listGraph('json')) : listGraph('json')
    expect(pays(jsonOf(row), graph)).toEqual([NO])
  })

  it('pays rows whose columns only look like those of an asset', () => {
    const text = jsonOf({ token: 'ref-12345', type: 'salary', contract: 'C-7', token_holder: OTHER, tokens: 5 })
    expect(pays(text, isConfirmed ? confirm(text, graphFor(text)) : graphFor(text))).toEqual(['paid'])
  })

  it('pays only the rows for the coin in a job that sends coins', () => {
    const text = airdrop(`1,erc20,${TOKEN}`, `1,erc20,${TOKEN}`, `1,erc20,${OTHER}`, '1,native,', `1,,${zeroAddress}`)
    const graph = graphFor(text, COINS)
    expect(pays(text, isConfirmed ? confirm(text, graph) : graph)).toEqual([NO, NO, NO, 'paid', 'paid'])
  })
})

describe('a blank cell in a column that names the asset', () => {
  const listOf = (column: string, cells: string[]) =>
    csvOf(
      cells.map((cell) => `1,${cell}`),
      `id,to,amount,${column}`,
    )

  it.each([1, 2, 5])('is refused in a confirmed list with %i of them', (count) => {
    const text = listOf('token', ['USDC', ...Array(count).fill('')])
    expect(pays(text, confirm(text, graphFor(text)))).toEqual(['paid', ...Array(count).fill(NO)])
  })

  it.each(['token', 'asset', 'currency'])('is refused in “%s” without a confirmation, whichever rows are left', (column) => {
    const [mixed, rest] = [listOf(column, [TOKEN, '']), listOf(column, [''])]
    expect([...pays(mixed, graphFor(mixed)), ...pays(rest, graphFor(rest))]).toEqual(['paid', NO, NO])
  })

  it('is paid beside the token’s address, or once a list that never fills the column is confirmed', () => {
    const [addressed, unused] = [airdrop(`1,,${TOKEN}`), listOf('token', [''])]
    expect(pays(addressed, graphFor(addressed))).toEqual(['paid'])
    expect(pays(unused, confirm(unused, graphFor(unused)))).toEqual(['paid'])
  })

  it.each(['token', 'currency', 'ccy'])('is paid by a job that sends coins in “%s”', (column) => {
    const text = listOf(column, ['USDC', '', ''])
    const graph = graphFor(text, COINS)
    for (const job of [graph, confirm(text, graph, { currency: [] })]) expect(pays(text, job)).toEqual([NO, 'paid', 'paid'])
  })
})

it('pays a recipient who is the id, and is also listed for another asset', () => {
  const text = airdrop('5,native,', `1,erc20,${TOKEN}`)
  expect(pays(text, graphFor(text, { idField: 'to' }))).toEqual([NO, 'paid'])
})

describe('confirming', () => {
  const text = csvOf([`1,DAI,${OTHER}`, `1,DAI,${OTHER}`, '1,,', '1,,', `1,USDC,${TOKEN}`], 'id,to,amount,symbol,token_address')
  const graph = graphFor(text)

  it('offers neither the address nor the symbol of another token', () => {
    const offered = propose(text, graph).questions.flatMap(({ options }) => options.map(({ choices }) => choices))
    expect(offered).toEqual([{ currency: ['USDC'] }, { currency: [] }])
  })

  it.each([{}, { currencyField: 'symbol' }, { currencyField: '' }])('keeps checking the addresses after the choice %j', (choices) => {
    expect(pays(text, confirm(text, graph, choices))).toEqual([NO, NO, NO, NO, 'paid'])
  })
})

it('takes another token’s address as the currency only for the local test token', () => {
  const text = airdrop(`1,erc20,${OTHER}`, '1,native,', `1,erc20,${PAYEE}`)
  expect(() => confirm(text, graphFor(text), { currency: [OTHER] })).toThrow('No row could be paid')
  const trial = graphFor(text, payListSettings({ token: TEST_TOKEN.address }))
  expect(pays(text, confirm(text, trial))).toEqual(['paid', NO, NO])
})

it('ignores a column of addresses on request, if no row has the paid token in it', () => {
  const text = jsonOf({ contract: OTHER })
  expect(pays(text, confirm(text, graphFor(text), { currencyField: '' }))).toEqual(['paid'])
})
