import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import csv from '../../../../bricks/csv'
import { canonicalJson, parseLossless } from '../../../../bricks/kit'
import { runBrick } from '../../../../bricks/kit/run-brick.fixture'
import { listUnconfirmedLists } from '../../../analysis/consequences'
import { catalogue, contentOf } from '../../../analysis/consequences/version'
import { workflowFactsOf } from '../../../protocol/evaluate/workflow-facts'
import { compile } from '../../compile/compile'
import { payListGraph, TOKEN, VAULT } from '../../compile/safe-calls.fixture'
import { type Graph, graphSchema } from '../../graph/graph'
import { withSetting } from '../../graph/parameters/write-parameters'
import type { ListChoices } from './choices'
import { findLists } from './find-list'
import { openList } from './open-list'
import { csvOf, LIST_URL, listGraph, PAYEE } from './pay-list.fixture'
import { confirmList, proposeList } from './propose-list'

function listIn(graph: Graph) {
  const [found] = findLists(graph, catalogue)
  if (!found) throw new Error('The graph has no list.')
  return found
}
const propose = (text: string, choices: ListChoices = {}, graph = listGraph('csv')) => proposeList(text, listIn(graph), catalogue, choices)

function confirm(text: string, choices: ListChoices = {}, graph = listGraph('csv')): Graph {
  const { result, questions, fault } = propose(text, choices, graph)
  if (!result) throw new Error(fault?.message ?? questions[0]?.text)
  return confirmList(graph, listIn(graph), catalogue, result).graph
}

/** The rows pass through canonical JSON, as they do in an agreement. */
function rowsOf(text: string, graph: Graph) {
  const found = listIn(graph)
  const opened = openList(text, found, catalogue, {})
  const fields = Object.values(found.list.columns).flatMap((field) => field ?? [])
  const rows = 'read' in opened ? opened.read(fields, () => {}).map((row) => parseLossless(canonicalJson(row))) : []
  return found.brick.data?.previewRows?.(found.config, rows) ?? []
}

/** Returns the amount in each row’s call data, or the code of its refusal. */
const pays = (text: string, graph = listGraph('csv')) =>
  rowsOf(text, graph).map(({ refusal, calls }) => refusal?.code ?? Number(`0x${calls[0]?.data.slice(-64)}`) / 1e6)

const jsonOf = (rows: readonly object[]) => JSON.stringify({ payouts: rows.map((row, at) => ({ id: `inv-${at + 1}`, to: PAYEE, ...row })) })
const changed = (graph: Graph, path: (string | number)[], value: string | number | boolean): Graph => ({
  ...graph,
  nodes: graph.nodes.map((node) => (node.id === 'pay' ? withSetting(node, path, value) : node)),
})
const codesOf = (graph: Graph) => compile(graph, catalogue).diagnostics.map(({ code, severity }) => `${severity} ${code}`)
const inChecklist = (graph: Graph) => {
  const content = contentOf(graph)
  return content && listUnconfirmedLists(content)
}
const [CURRENCY, FORMAT, DAMAGED] = ['currency_differs', 'amount_format', 'row_damaged']

describe('an unconfirmed list', () => {
  it.each([
    ['yen among dollars', csvOf(['$20', '$75', '¥5000']), [20, 75, CURRENCY]],
    ['yen that are left when the dollars are paid', csvOf(['¥5000']), [CURRENCY]],
    ['more yen than dollars', csvOf(['¥20', '¥75', '$5']), [CURRENCY, CURRENCY, CURRENCY]],
    ['a code among plain numbers', csvOf(['20', '5000 JPY', '5k']), [20, CURRENCY, CURRENCY]],
    ['a currency column', csvOf(['20,USD', '75,usd', '5000,JPY'], 'id,to,amount,Currency'), [20, 75, CURRENCY]],
    ['a column of tokens', csvOf([`20,${TOKEN}`, `75,${VAULT}`], 'id,to,amount,token_address'), [20, CURRENCY]],
    ['an invoice that equals the sum of the others', csvOf(['120.50', '80.25', '200.75']), [120.5, 80.25, 200.75]],
    ['a total', `${csvOf(['120.50', '80.25'])}Total,,200.75\n`, [120.5, 80.25]],
    ['a total without a label', `${csvOf(['1', '2'])},,3`, [1, 2]],
    ['a row without an address', `${csvOf(['1', '2'])}inv-3,,3\n`, [1, 2, 'item_field_missing']],
    ['a comma without quotes', csvOf(['20', '1,200.50', '3']), [20, DAMAGED, 3]],
    ['such a comma before an empty cell', csvOf(['20,', '1,200,', '3,a'], 'id,to,amount,memo'), [20, DAMAGED, 3]],
    ['such a comma in the only row', csvOf(['1,200,'], 'id,to,amount,memo'), [DAMAGED]],
    ['such a comma in every row', csvOf(['1,200,', '2,500,'], 'id,to,amount,memo'), [DAMAGED, DAMAGED]],
    ['such a comma where last cells are left off', csvOf(['20', '1,200', '3'], 'id,to,amount,memo'), [20, DAMAGED, 3]],
    ['a last cell that is left off', csvOf(['20,Rent', '3'], 'id,to,amount,memo'), [20, 3]],
    ['ambiguous amounts', csvOf(['20', '1.234', '1,234'], 'id;to;amount'), [20, FORMAT, FORMAT]],
    ['three decimals', csvOf(['20', '1.234']), [20, 1.234]],
    ['what a spreadsheet has rounded', `${csvOf(['1.2E+07', '2'])}1.23457E+11,${PAYEE},3\n`, [FORMAT, 2, 'item_id_invalid']],
    ['a file that is cut before its last currency', csvOf(['1,USD', '2,USD', '5000,'], 'id,to,amount,currency').trimEnd(), [1, 2, DAMAGED]],
    ['only a header', csvOf([]), []],
    ['only a header in capitals, without a line break', 'ID;TO;AMOUNT', []],
    ['a header in another case', csvOf(['$20', '$75', '¥5000'], 'ID,To,AMOUNT'), [20, 75, CURRENCY]],
    ['such a file that is cut in its amount', csvOf(['20', '7'], 'ID,To,AMOUNT').trimEnd(), [20, DAMAGED]],
  ])('reads %s', (_, text, expected) => expect(pays(text)).toEqual(expected))

  it('refuses an amount that CSV reads with the other decimal mark', () =>
    expect(pays(csvOf(['250', '1.500']), listGraph('csv', { decimalMark: 'comma' }))).toEqual([250, FORMAT]))

  it('warns, and is in the checklist', () => {
    expect(codesOf(listGraph('csv'))).toEqual(['warning list_unconfirmed'])
    expect([listGraph('csv'), payListGraph(LIST_URL)].map(inChecklist)).toEqual([['pay'], ['pay']])
  })

  it('takes no error text for an empty list', () => expect(() => pays('Sorry, try again later\n')).toThrow('There is no column “id”'))

  it('refuses a row that a filter matches only in another case', () => {
    const text = csvOf(['1,due', '2,paid', '3,Due'], 'id,to,amount,status')
    expect(pays(text, listGraph('csv', { where: { status: 'due' } }))).toEqual([1, DAMAGED])
  })

  it('has the ids that CSV gives rows which no brick pays, so that an upgrade pays none again', async () => {
    const value = `id,to,amount\n${['7.0', '008', '1 001', '"2,002,000"', '12E4', '=" 9"'].map((id) => `${id},${PAYEE},1\n`).join('')}`
    const { brick, config } = listIn(listGraph('csv'))
    const { outputs } = await runBrick(csv, { inputs: { value } })
    const before = brick.data?.previewRows?.(config, [outputs.value ?? []].flat())
    expect(before).toHaveLength(6)
    expect(rowsOf(value, listGraph('csv'))).toEqual(before)
  })
})

it.each([false, true])('never pays a part of an amount, wherever the file is cut (confirmed: %s)', (isConfirmed) => {
  const text = csvOf(['20', '75.25', '4100'])
  const graph = isConfirmed ? confirm(text) : listGraph('csv')
  for (let end = text.indexOf('inv-2'); end <= text.length; end++) {
    const part = text.slice(0, end)
    expect(pays(part, graph).filter(Number), part).toEqual([20, 75.25, 4100].slice(0, part.split('\n').length - 2))
  }
})

describe('a header in another case', () => {
  const step = (id: string, ref: string, config: Record<string, unknown>, port: string, node: string) => {
    const [brick = '', version] = ref.split('@')
    // The facts follow from a step’s brick, not from its kind or part.
    return {
      id,
      brick,
      version: Number(version),
      kind: 'transform',
      part: 'head',
      config,
      inputs: { [port]: { node, port: 'value' } },
    } as const
  }
  const filter = (path: string, from = 'read') => step('filter', 'json-select@6', { path, as: 'json', take: 'all' }, 'json', from)
  const agree = (from: string) => step('agree', 'identical@1', {}, 'value', from)
  async function rowsBefore(between: readonly ReturnType<typeof step>[], header: string) {
    const pay = step('pay', 'safe-calls@3', listIn(listGraph('csv')).config, 'items', 'agree')
    const workflow = workflowFactsOf('read', [...between, pay], catalogue)
    const value = csvOf([header.split(',').length > 3 ? '5,cancelled' : '5'], header)
    return (await runBrick(csv, { inputs: { value }, workflow })).outputs.value
  }
  const [KEPT, RENAMED] = [
    { ID: 'inv-1', TO: PAYEE, AMOUNT: 5 },
    { id: 'inv-1', to: PAYEE, amount: 5 },
  ]

  it.each([
    ['is renamed if the rows are only paid', [agree('read')], RENAMED],
    ['stays before a filter on another column', [filter('$[?@.STATUS != "cancelled"]'), agree('filter')], KEPT],
    ['stays before a filter on a paid column', [filter('$[?@.ID != "inv-7"]'), agree('filter')], KEPT],
    ['stays if a brick beside the payment reads the rows', [filter('$[?@.ID]'), agree('read')], KEPT],
  ])('%s', async (_, between, row) => {
    expect(await rowsBefore(between, 'ID,TO,AMOUNT,STATUS')).toEqual([{ ...row, STATUS: 'cancelled' }])
  })

  it.each([
    ['$[?@.status != "cancelled"]', 'id,to,amount,STATUS'],
    ['$[?@.status != "cancelled"]', 'id,to,amount,state'],
    ['$[?@.status != "cancelled"]', 'id,to,amount'],
    [`$[?@.amount > 0 && !(@['status'] == "cancelled")]`, 'id,to,amount,STATUS'],
    ['$[?!match(@.status, "cancel.*")]', 'id,to,amount,STATUS'],
  ])('is refused if %s misses its field in %s', async (path, header) => {
    await expect(rowsBefore([filter(path), agree('filter')], header)).rejects.toMatchObject({
      code: 'column_missing',
      message: expect.stringContaining(`There is no column “status”, which the filter ${path} reads.`),
    })
  })

  const script = step('script', 'script@1', {}, 'value', 'read')
  it.each([
    ['a filter beside the payment', [filter('$[?@.status]'), agree('read')]],
    ['a filter on a row’s notes', [filter(`$[?!@['$problem']]`), agree('filter')]],
    ['a filter behind a brick that may add it', [script, filter('$[?@.status]', 'script'), agree('filter')]],
  ])('need not have the field of %s', async (_, between) => {
    expect(await rowsBefore(between, 'id,to,amount')).toEqual([RENAMED])
  })
})

describe('a confirmed list', () => {
  const dollars = confirm(csvOf(['$20.00', '"$1,075.50"']), { currency: ['USD'] })

  it.each([
    ...['$5', '5', 'USD 5', '5 usd', 'US$5.00', '" $ 5.00 "'].map((cell) => [cell, 5] as const),
    ['"$1,200"', 1200],
    ...['¥5000', '￥5000', '5000円', '5 €', 'CA$5', '$5 CAD', 'R$ 5', '5%'].map((cell) => [cell, CURRENCY] as const),
    ...['"1.234,50"', '"5,50"', '1.200', 'TBD'].map((cell) => [cell, FORMAT] as const),
  ])('in dollars reads %s as %s', (cell, expected) => expect(pays(csvOf(['$1.50', cell]), dollars)).toEqual([1.5, expected]))

  it('makes the same calls after its header has changed case, and still checks the currency', () => {
    const [rows, header] = [['1,EUR', '2,EUR'], 'id,to,amount,currency']
    const euros = confirm(csvOf(rows, header), { currency: ['EUR'] })
    expect(rowsOf(csvOf(rows, header.toUpperCase()), euros)).toEqual(rowsOf(csvOf(rows, header), euros))
    expect(pays(csvOf(['1,EUR', '2,JPY', '3,'], header.toUpperCase()), euros)).toEqual([1, CURRENCY, CURRENCY])
  })

  it.each(['// May\n{"payouts": [\n{"a": 1, "b": 2},\n{"a": 1, "b": 2}]}', '{"payouts": [NaN]}'])('names the mistake in %j', (text) =>
    expect(propose(text, {}, listGraph('json')).fault).toMatchObject({
      code: 'not_json',
      remedy: expect.stringMatching(/^Line 1, column/),
    }),
  )

  it('names a refused row, and pays no credit note', () => {
    const rows = rowsOf(csvOf(['¥5000', '($5.00)', '-$5.00']), dollars)
    expect(rows[0]?.refusal?.message).toBe('Item “inv-1”: It is in “¥”, but the list was confirmed in USD.')
    expect(rows.flatMap(({ calls }) => calls)).toEqual([])
  })

  it('checks a currency column that appears later, and requires one that was confirmed', () => {
    expect(pays(csvOf(['1,USD', '2,JPY'], 'id,to,amount,ccy'), dollars)).toEqual([1, CURRENCY])
    const row = (currency_code?: string) => ({ amount: { value: '9.87', currency_code } })
    const euros = confirm(jsonOf([row('EUR')]), { amount: 'amount.value', currency: ['EUR'] }, listGraph('json'))
    expect(pays(jsonOf([row('EUR'), row('USD'), row()]), euros)).toEqual([9.87, CURRENCY, CURRENCY])
  })

  it('does not take US dollars for the Canadian ones that it writes with “$”', () => {
    const text = csvOf(['$1,CAD', '$2,CAD', '$3,USD'], 'id,to,amount,currency')
    expect(pays(text, confirm(text, propose(text).questions[0]?.options[0]?.choices))).toEqual([1, 2, CURRENCY])
  })

  it('refuses ids in another case, unless they are case-sensitive, and asks before it confirms them', () => {
    const text = csvOf(['1', '2']).replace('inv-2', 'INV-2')
    expect(pays(text, dollars)).toEqual([1, 'id_case_changed'])
    expect(pays(text, changed(dollars, ['caseSensitiveIds'], true))).toEqual([1, 2])
    expect(propose(text, {}, dollars).questions).toMatchObject([{ choice: 'idCase' }])
  })

  it('pays the last row of a file that never ends with a line break', () => {
    const text = csvOf(['20', '41']).trimEnd()
    expect(propose(text).questions).toMatchObject([{ choice: 'lineBreak' }])
    expect(pays(text, confirm(text, { lineBreak: false }))).toEqual([20, 41])
  })

  it.each([
    [['calls', 0, 'contract'], VAULT],
    [['calls', 0, 'decimals'], 8],
    [['calls', 0, 'amount'], '{{item.fee}}'],
    [['calls', 0, 'to'], '{{item.agent}}'],
    [['idField'], 'to'],
  ])('is outdated by %j', (path, value) => {
    const graph = changed(dollars, path, value)
    expect(codesOf(graph)).toContain('warning confirmation_outdated')
    expect(inChecklist(graph)).toEqual(['pay'])
    expect(pays(csvOf([`$1,$2,${PAYEE}`], 'id,to,amount,fee,agent'), graph)).toEqual([CURRENCY])
  })

  it('is not outdated by its allowance', () => {
    const graph = changed(dollars, ['calls', 0, 'allowance'], '5')
    expect([codesOf(graph), inChecklist(graph)]).toEqual([[], []])
  })
})

describe('a proposal', () => {
  it('keeps the first payment of a file without a header', () => {
    const text = csvOf(['5', '6'], '').trimStart()
    expect(pays(text, confirm(text, { id: '1', recipient: '2', amount: '3' }))).toEqual([5, 6])
  })

  it('turns the template into a reader of a German spreadsheet', () => {
    const template = graphSchema.parse(JSON.parse(readFileSync('public/templates/pay-list.json', 'utf8')))
    const text = `\ufeffZahlungen Januar;;\r\n\r\nRechnungs-Nr.;Empfänger;Betrag\r\nRE-1;${PAYEE};1.234,50\u00a0€\r\nRE-2;${PAYEE};80,00 €\r\nSumme;;1.314,50 €\r\n`
    const own = changed(template, ['calls', 0, 'contract'], TOKEN)
    expect(propose(text, {}, own).questions.map(({ choice }) => choice)).toEqual(['id', 'recipient', 'amount'])
    const graph = confirm(text, { id: 'Rechnungs-Nr.', recipient: 'Empfänger', amount: 'Betrag', currency: ['EUR'] }, own)
    expect(pays(text, graph)).toEqual([1234.5, 80])
    expect(listIn(graph).list.confirmed).toMatchObject({ decimalMark: 'comma', idCase: 'upper' })
    expect(codesOf(graph)).toEqual(codesOf(template))
  })

  it.each([
    ['currency', csvOf(['¥5000'])],
    ['decimalMark', csvOf(['"1,234"'])],
    ['list', '{"paid": [{"id": 1}], "open": []}'],
  ])('asks for the %s instead of guessing', (choice, text) => {
    const { questions, result } = propose(text)
    expect([questions.map((question) => question.choice), result]).toEqual([[choice], undefined])
  })

  it.each([
    ['The list has no rows.', csvOf([])],
    ['a web page', '<!doctype html><html><body>Sign in</body></html>'],
    ['No row could be paid', csvOf(['1.1234567'])],
  ])('fails with “%s”', (message, text) => expect(propose(text).fault?.message).toContain(message))
})

describe('the preview of a list', () => {
  const changesId = expect.stringContaining('pays that row again')
  it.each([
    [{}, []],
    [{ id: 'ref' }, [changesId]],
    [{ id: 'to' }, [changesId, expect.stringContaining('each address only once')]],
  ])('points out what the id column of %j risks', (choices, doubts) => {
    expect(propose(csvOf(['5,a'], 'id,to,amount,ref'), choices).doubts).toEqual(doubts)
  })
  it('shows plain amounts, and counts a repeated row once', () => {
    const { rows } = propose(`${csvOf(['"1,200.5"'])}inv-1,${PAYEE},"1,200.5"\n`)
    expect(rows).toMatchObject([{ written: '1,200.5', amount: '1200.5' }, { amount: '0' }])
  })
  it.each([
    ['a draft', csvOf(['20,due', '41,draft'], 'id,to,amount,status'), { where: { status: 'due' } }, '“draft” in “status”'],
    ['quoted', csvOf(['20', '"4,100.50"']), {}, '“4,100.50” in “amount”'],
    ['a total', `${csvOf(['20', '41'])}Total,,61`, {}, '“61” in “amount”'],
  ])('asks about a missing line break although the last row is %s', (_, text, reader, end) => {
    const { questions } = propose(text.trimEnd(), {}, listGraph('csv', reader))
    expect(questions).toMatchObject([{ choice: 'lineBreak', text: expect.stringContaining(end) }])
  })
  it('does not ask about a file that ends in a column that nothing reads', () => {
    expect(propose(csvOf(['20,Rent'], 'id,to,amount,memo').trimEnd()).questions).toEqual([])
  })
  it('counts the rows that it pays', () => {
    expect(propose(csvOf(['1', '0', 'TBD', '2'])).confirmed?.payments).toBe(2)
  })
  it('asks about a missing line break only until that is confirmed', () => {
    const text = csvOf(['20', '41']).trimEnd()
    expect(propose(text, {}, confirm(text, { lineBreak: false })).questions).toEqual([])
    expect(pays(text, confirm(text, { lineBreak: true }))).toEqual([20, DAMAGED])
  })
})
