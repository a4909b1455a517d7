import { expect, it } from 'vitest'
import { compilePath } from '../../../../bricks/kit'
import { catalogue } from '../../../analysis/consequences/version'
import { fixesOf } from '../../graph/diagnostic'
import { compile } from '../compile'
import { graphOf, payListSettings } from '../safe-calls.fixture'

const CANCELLED = '$.payouts[?@.status != "cancelled"]'
const SCRIPT = { code: 'function main({ value }) { return value }', inputs: { value: 'list<json>' }, output: 'json' }

function warningsOf(path: string, { pay = {}, isScripted = false } = {}) {
  const graph = graphOf(
    {
      start: ['manual@1'],
      fetch: ['http-fetch@6', { url: 'https://books.example/payouts' }],
      read: ['json-select@6', { path, as: 'json', take: 'all' }],
      next: isScripted ? ['script@2', SCRIPT] : ['list@2', { operation: 'slice', items: 'any' }],
      agree: ['identical@1'],
      pay: ['safe-calls@3', { ...payListSettings(), ...pay }],
    },
    ['start.run > fetch.run', 'fetch.body > read.json', 'read.value > next.value', 'next.value > agree.value', 'agree.value > pay.items'],
  )
  const { diagnostics } = compile(graph, catalogue)
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([])
  return diagnostics.filter(({ code }) => code === 'filter_passes_missing')
}

it.each([
  ['@.status != "cancelled"', ['status']],
  ['!(@.status == "cancelled")', ['status']],
  ['!@.cancelled', ['cancelled']],
  ['!match(@.state, "cancel.*")', ['state']],
  ['!(@.risk > 5 || @.kind != "bill")', ['risk']],
  ['@.amount > 0 && @.invoice.status != "void"', ['invoice.status']],
  ['count(@.holds[*]) == 0', ['holds']],
  ['@.paid != @.amount', ['paid', 'amount']],
  ['@[3] != "cancelled"', ['3']],
  ['$.state != "draft"', ['$.state']],
  ['@.status == "due" || @.amount <= 5', []],
  ['@.status && @.status != "cancelled"', []],
  ['!(!@.status || @.status == "cancelled")', []],
  ['@.status != "cancelled" && @.status.code == 1', []],
  ['@ != null', []],
  ['!@.flags[?@.type == "cancelled"]', ['flags', 'flags[*].type']],
  ['count(@.flags[?@.type == "cancelled"]) == 0', ['flags', 'flags[*].type']],
  ['!@.flags[*].cancelled', ['flags', 'flags[*].cancelled']],
  ['count(@.flags..cancelled) == 0', ['flags', 'flags[*].cancelled']],
  ['@.flags[*].approved', []],
  ['@.flags && !@.flags[*].cancelled', ['flags[*].cancelled']],
  ['@.flags && !@.flags[*].holds[*]', ['flags[*].holds']],
  ['@.flags && !@.flags[*]["cancelled","void"]', ['flags[*].cancelled', 'flags[*].void']],
  ['@.flags[*].status && value(@.flags[*].status) != "cancelled"', []],
  ['@.flags[*].approval.id && !@.flags[*].hold.id', ['flags[*].id']],
  ['@.flags && count(@.flags[*].cancelled) < count(@.flags[*])', ['flags[*].cancelled']],
  ['@.flags[*].approved && !@.flags[*].cancelled', ['flags[*].cancelled']],
  ['@.invoice.id && !@.invoice..cancelled', ['invoice[*].cancelled']],
  ['@.approvals[?@.status != "rejected"]', ['approvals[*].status']],
  ['@.steps[?!@.votes[?@.is == "no"]]', ['steps[*].votes', 'steps[*].votes[*].is']],
  ['@.approvals[?@.status == "given"]', []],
  ['!@.approvals[?@.status != "given"]', ['approvals']],
  ['!@.flags[?!@.type || @.type == "cancelled"]', ['flags']],
])('%s passes items without %j', (condition, names) =>
  expect(
    compilePath(`$[?${condition}]`)
      .absentFields()
      .map(({ name }) => name),
  ).toEqual(names),
)

it('needs no warning where a run holds the rows without the field', () => expect(warningsOf(CANCELLED)).toEqual([]))

it.each([
  ['a Script lies in between', CANCELLED, { isScripted: true }],
  ['the filter tests their parent', '$.batches[? (@.status != "cancelled")].rows[*]', {}],
])('warns with a fix if %s', (_, path, options) => {
  const warnings = warningsOf(path, options)
  expect(warnings).toMatchObject([{ severity: 'warning', node: 'read', message: expect.stringContaining('without “status”') }])
  const [fix] = warnings.flatMap(fixesOf)
  const stricter = path.replace(/\? ?/, '?@.status && ')
  expect(fix).toMatchObject({ node: 'read', path: 'path', value: stricter })
  expect(warningsOf(stricter, options)).toEqual([])
})

it.each(['!@.cancelled', '@.kind == "bonus" || @.status != "cancelled"'])('does not rewrite %s, which may want such items', (condition) =>
  expect(warningsOf(`$[?${condition}]`, { isScripted: true }).map(fixesOf)).toMatchObject([[{ path: 'optionalFields' }]]),
)

it('asks about a flag that all good rows lack, before a run holds them', () => {
  const path = '$.payouts[?!@.cancelled]'
  expect(warningsOf(path)).toMatchObject([{ choices: [{ node: 'pay', path: 'optionalFields', value: ['cancelled'] }] }])
  expect(warningsOf(path, { pay: { optionalFields: ['cancelled'] } })).toEqual([])
})

it('warns of a nested filter’s field, which a run does not check, even if its list is optional', () => {
  const warnings = warningsOf('$[?!@.flags[?@.type == "cancelled"]]', { pay: { optionalFields: ['flags'] } })
  expect(warnings).toMatchObject([{ message: expect.stringContaining('without “flags[*].type”') }])
  const [fix] = warningsOf('$[?@.approvals[?@.status != "rejected"]]').flatMap(fixesOf)
  expect(fix).toMatchObject({ value: '$[?@.approvals[?@.status && @.status != "rejected"]]' })
})

it('still warns of an unchecked field whose parent is optional', () =>
  expect(warningsOf('$[?@.invoice.status != "void"]', { isScripted: true, pay: { optionalFields: ['invoice'] } })).toHaveLength(1))

it('analyses deeply nested filters without doubling the work for each level', () => {
  const filter = `${'@.a==value(@.b[?'.repeat(40)}@.c${'])'.repeat(40)}`
  expect(compilePath(`$[?${filter}]`).absentFields()).toContainEqual(expect.objectContaining({ name: `${'b[*].'.repeat(39)}a` }))
})
