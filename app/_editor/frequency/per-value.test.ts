import { expect, it } from 'vitest'
import { applyFix } from '../edit/apply-fix'
import { builderOf, PAYOUT } from '../edit/plumbing/builder.fixture'
import { canOfferFix } from '../state/can-offer-fix'
import { keyValuesOf, proposeKey } from './key-values'

type Builder = ReturnType<typeof builderOf>
const CALL = 'contract-write'
const RECORD = { signature: 'recordPayment(uint256 invoiceId, uint256 amount)', decimalsOf: { invoiceId: 0, amount: 6 } }

const fetched = () => builderOf().add('http-fetch', { url: 'https://api.example.com/' })
const field = (builder: Builder, path: string, as = 'decimal') => builder.select('http-fetch').add('json-select', { path, as })
const ifPaid = (builder: Builder) => field(builder, '$.status', 'text').add('condition', { right: 'paid' })
const ifLarge = (builder: Builder) => field(builder, '$.total').add('condition', { operator: 'gte', right: '500' })
const answerOf = ({ state }: Builder) => state().compiled.answers?.get(CALL)
const problemsOf = ({ state }: Builder, code: string) => state().compiled.problems.filter((problem) => problem.code === code)

function applyIdleFix(builder: Builder) {
  const [{ fix } = {}] = problemsOf(builder, 'decides_nothing')
  const edit = fix && canOfferFix(builder.state(), fix) && applyFix(builder.graph(), fix, builder.state().catalogue)
  if (!edit) throw new Error(`No fix is offered for ${builder.wires().join(', ')}.`)
  builder.state().add(edit)
  return builder
}

function controlChain(builder: Builder, id = CALL): string[] {
  const [source] = builder.sourceOf(`${id}.run`)?.split('.') ?? []
  return source === undefined || source === 'auto-trigger' ? [] : [...controlChain(builder, source), source]
}

function invoices() {
  const builder = field(ifLarge(fetched()).add(CALL, RECORD), '$.id')
  return builder.wire('json-select-2.value', `${CALL}.invoiceId`).wire('json-select.value', `${CALL}.amount`)
}

function oncePerId(builder: Builder) {
  const { compiled, catalogue } = builder.state()
  return builder.answer(
    CALL,
    'per_value',
    proposeKey(keyValuesOf({ graph: builder.graph(), views: compiled.views, catalogue }, CALL))?.from,
  )
}

it('calls once for each id, on which the workers agree exactly', () => {
  const builder = oncePerId(invoices())
  expect(answerOf(builder)).toMatchObject({ kind: 'per_value', keyName: 'invoiceId', isOpen: false, key: { capacity: 500 } })
  expect(builder.ofKind('agree')).toContain(`${answerOf(builder)?.key?.from.node}:identical`)
  expect([controlChain(builder), builder.errors()]).toEqual([['condition', 'dedupe'], []])
})

it('keeps Dedupe behind a condition that is added later', () => {
  const builder = applyIdleFix(ifPaid(oncePerId(invoices())))
  expect([answerOf(builder)?.kind, controlChain(builder).length, controlChain(builder).at(-1)]).toEqual(['per_value', 3, 'dedupe'])
})

it.each(['every_run', 'on_change', 'once'] as const)('changes from %s to once for each id, and back', (choice) => {
  const builder = oncePerId(invoices().answer(CALL, choice))
  expect(builder.ofKind('state')).toEqual(['dedupe:dedupe'])
  expect([answerOf(builder.answer(CALL, choice))?.kind, builder.errors()]).toEqual([choice, []])
  expect(builder.ofKind('state')).not.toContain('dedupe:dedupe')
})

it('does not promise one call for each id if the call follows the repeated ones', () => {
  const builder = oncePerId(invoices())
  const wires = builder
    .graph()
    .wires.map((wire) => (wire.from.node === 'dedupe' ? { ...wire, from: { ...wire.from, port: 'repeated' } } : wire))
  builder.state().add({ graph: { ...builder.graph(), wires } })
  expect(answerOf(builder)?.kind).toBe('governed')
})

it('warns of an id that is wired into Only once, but not of the value that the editor wires there', () => {
  expect(problemsOf(invoices().answer(CALL, 'once').wire('json-select-2.value', 'once.value'), 'value_not_compared')).toHaveLength(1)
  expect(problemsOf(ifPaid(fetched()).add('once').add(CALL, PAYOUT), 'value_not_compared')).toEqual([])
})

it.each([
  ['both conditions first', () => ifLarge(ifPaid(fetched())).add(CALL, PAYOUT)],
  ['the call between them', () => ifLarge(ifPaid(fetched()).add(CALL, PAYOUT))],
  ['a call without a function', () => ifLarge(ifPaid(fetched())).add(CALL)],
  ['a call with nothing selected', () => applyIdleFix(ifLarge(ifPaid(fetched())).select().add(CALL, PAYOUT))],
])('offers to put the second condition on the call: %s', (_, build) => {
  const builder = applyIdleFix(build()).set(CALL, 'signature', PAYOUT.signature)
  expect([controlChain(builder).toSorted(), builder.errors()]).toEqual([['condition', 'condition-2'], []])
  expect(problemsOf(builder, 'decides_nothing')).toEqual([])
})
