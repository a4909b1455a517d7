import { expect, test } from 'vitest'
import { csvRows, FILTERED, listThrough, SCRIPT, selectRows } from '../../workflow/compile/list-through.fixture'
import { graphOf, payListSettings, SAFE, TOKEN, VAULT } from '../../workflow/compile/safe-calls.fixture'
import { listVersionConsequences } from './list-version-consequences'
import { contentOf } from './version'

const [ENCODING, IDS, OTHER] = ['call_encoding_changed', 'deduplication_changed', 'output_changed']
const terms = { targets: { pay: [{ chain: 'eip155:31337', contract: 'safe' }] }, committee: { n: 4, minConfidence: 3 } }

function codesOf(...graphs) {
  const [was, now] = graphs.map((graph) => ({ content: contentOf(graph), terms }))
  return listVersionConsequences({ was, now, feeds: [] }, []).map(({ code }) => code)
}

const ROWS = selectRows('$.rows')
const call = (change) => ({ calls: [{ ...payListSettings().calls[0], ...change }] })
const amounts = [{ field: 'amount', token: TOKEN, decimals: 6 }]
const confirmedList = { chain: 'eip155:31337', id: 'id', fields: ['to'], amounts, currency: ['USD'], idCase: 'mixed' }

test.each([
  ['a higher allowance', call({ allowance: '2000' }), []],
  ['another period', { period: 'week' }, []],
  ['another spelling of the job and the id field', { job: ' payouts', idField: 'item.id' }, []],
  ['a confirmation', { confirmedList }, [OTHER]],
  ['another gas limit', call({ gas: 70_000 }), [OTHER]],
  ['other decimals', call({ decimals: 18, allowance: '2000' }), [ENCODING, OTHER]],
  ['another amount', call({ amount: '{{item.net}}' }), [ENCODING, OTHER]],
  ['another token', call({ contract: VAULT }), [ENCODING, OTHER]],
  ['another id field', { idField: 'ref' }, [ENCODING, IDS, OTHER]],
  ['another job', { job: 'bonus' }, [ENCODING, IDS, OTHER]],
  ['rounds', { rounds: 'column', roundField: 'month' }, [ENCODING, IDS, OTHER]],
])('the consequences of %s for a list and its message', (_, settings, expected) => {
  expect(codesOf(listThrough([ROWS]), listThrough([ROWS], settings))).toEqual(expected)
})

test('a reworded message is no other encoding', () => {
  expect(codesOf(listThrough([ROWS]), listThrough([ROWS], call({ allowance: '2000' }), 'Done: {{summary}}'))).toEqual([OTHER])
})

const LIST_SCRIPT = SCRIPT.with(1, { ...SCRIPT[1], inputs: { rows: 'list<json>' } })
const [JAN, FEB] = ['$.sheets[?@.name == "jan"]', '$.sheets[?@.name == "feb"]']
const FIRST = ['list@3', { operation: 'first', items: 'any' }, 'value']
const all = (path: string, settings = {}) => selectRows(path, { take: 'all', ...settings })

test.each([
  ['a new filter', [ROWS], [FILTERED], false],
  ['a removed filter', [FILTERED], [all("$['rows'].*")], false],
  ['another filter that may match nothing', [FILTERED], [all('$.rows[?@.ok]', { ifNone: 'empty' })], false],
  ['a filter in a brick of its own', [ROWS], [ROWS, all('$[?@.ok]')], false],
  ['a List that filters', [ROWS], [ROWS, ['list@3', { operation: 'slice', items: 'any' }, 'value']], false],
  ['another “Rows where”', [csvRows()], [csvRows({ where: { status: 'due' } })], false],
  ['a filter after a Script', [SCRIPT, ROWS], [SCRIPT, FILTERED], false],
  ['a filter before a Script', [all('$.rows[*]'), LIST_SCRIPT], [FILTERED, LIST_SCRIPT], true],
  ['another filter before a field of each row', [all('$.rows[*].payment')], [all('$.rows[?@.ok].payment')], false],
  ['a new filter within one table', [all(`${JAN}.rows[*]`)], [all(`${JAN}.rows[?@.ok]`)], false],
  ['a filter of another table', [all(`${JAN}.rows[*]`)], [all(`${FEB}.rows[*]`)], true],
  ['another table as the one match', [selectRows(`${JAN}.rows`)], [selectRows(`${FEB}.rows`)], true],
  ['another table in a brick of its own', [all(JAN), FIRST, ROWS], [all(FEB), FIRST, ROWS], true],
  ['the last table', [selectRows('$.sheets[*].rows', { take: 'first' })], [selectRows('$.sheets[*].rows', { take: 'last' })], true],
  ['another list', [ROWS], [all('$.other[?@.ok]')], true],
  ['another part of each row', [all('$.rows[*].payment')], [all('$.rows[?@.ok].refund')], true],
  ['another column of ids', [csvRows({ column: 'a', as: 'text', take: 'all' })], [csvRows({ column: 'b', as: 'text', take: 'all' })], true],
])('whether %s changes the ids', (_, was, now, changesIds) => {
  const codes = codesOf(listThrough(was), listThrough(now))
  expect([codes.includes(IDS), codes.includes(ENCODING)]).toEqual([changesIds, false])
})

test('a payday keeps its ids when its allowance is raised', () => {
  const rent = (allowance: string) => {
    const settings = { safe: SAFE, job: 'rent', owedEachTime: true, calls: [{ action: 'pay', to: VAULT, amount: '1', allowance }] }
    return graphOf({ start: ['cron@1', { expression: '0 9 1 * *' }], pay: ['safe-calls@3', settings] }, ['start.run > pay.run'])
  }
  expect(codesOf(rent('2'), rent('3'))).toEqual([])
})
