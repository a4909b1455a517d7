import { expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import { listDiscardedState } from '../../upgrade/discarded-state'
import { catalogueOf } from '../catalogue'
import { compile } from '../compile'
import { graphOf, SAFE } from '../safe-calls.fixture'

type Node = Parameters<typeof graphOf>[0][string]

const catalogue = catalogueOf(bricks)
const calls = [{ action: 'pay', to: '{{item.address}}', allowance: '9' }]
const script = (code: string, inputs = {}): Node => ['script@2', { code, inputs: { rows: 'json', ...inputs }, output: 'json' }]
const NODES: Record<string, Node> = {
  cron: ['cron@1', { expression: '0 9 1 * *' }],
  form: ['form@1', { fields: { name: 'text' } }],
  fetch: ['http-fetch@6', { url: 'https://pay.test/due' }],
  agree: ['identical@1'],
  fixed: ['constant@1', { type: 'text', value: 'May' }],
  day: ['time@1', { mode: 'format', as: 'date' }],
  tidy: script('return inputs.rows'),
  now: script('return inputs.rows.map((row) => ({ ...row, month: Date.now() }))'),
  dice: script('return inputs.rows.map((row) => ({ ...row, month: Math.random() }))'),
  stamp: script('return inputs.rows.map((row) => ({ ...row, month: inputs.at }))', { at: 'time' }),
}
const FORM = { rounds: 'form' }
const COLUMN = { rounds: 'column', roundField: 'month' }
const read = (trigger: string) => `${trigger}.run > fetch.run, fetch.body > agree.value`
const direct = (trigger: string) => `${read(trigger)}, agree.value > pay.items`
const through = (id: string) => `${read('cron')}, agree.value > ${id}.rows, ${id}.value > pay.items`

function compileWires(wires: string, settings: object) {
  const pay: Node = ['safe-calls@3', { safe: SAFE, job: 'one', forEach: true, idField: 'address', calls, ...settings }]
  const used = Object.entries(NODES).filter(([id]) => wires.includes(`${id}.`))
  return compile(graphOf({ ...Object.fromEntries(used), pay }, wires.split(', ')), catalogue)
}
const errorsOf = (wires: string, settings: object) =>
  compileWires(wires, settings).diagnostics.flatMap(({ severity, code }) => (severity === 'error' ? code : []))

it.each([
  [`${direct('form')}, form.name > pay.round`, FORM],
  [direct('cron'), COLUMN],
  [through('tidy'), COLUMN],
])('accepts the round in %s', (wires, settings) => {
  expect(errorsOf(wires, settings)).toEqual([])
})

it.each([
  [`${direct('cron')}, cron.scheduled > day.value, day.value > pay.round`, FORM],
  [`${direct('form')}, form.time > day.value, day.value > pay.round`, FORM],
  [`${direct('cron')}, fixed.value > pay.round`, FORM],
  [direct('form'), { ...FORM, $inputs: { round: 'May' } }],
  [through('now'), COLUMN],
  [through('dice'), COLUMN],
  [`${through('stamp')}, cron.scheduled > stamp.at`, COLUMN],
])('refuses the round in %s', (wires, settings) => {
  expect(errorsOf(wires, settings)).toEqual(['round_source_invalid'])
})

it.each([
  [direct('cron'), {}, true],
  [direct('cron'), { idField: 'item.Address' }, true],
  [direct('cron'), { idField: 'item', calls: [{ ...calls[0], to: '{{item}}', amount: '1' }] }, true],
  [direct('cron'), { idField: 'invoice' }, false],
  [direct('cron'), COLUMN, false],
  [direct('form'), {}, false],
])('%s, %j: warns that each address is paid only once: %s', (wires, settings, expected) => {
  const { compiled, diagnostics } = compileWires(wires, settings)
  expect(compiled).toBeDefined()
  expect(diagnostics.some(({ code }) => code === 'payment_may_be_skipped')).toBe(expected)
})

it('warns of an upgrade that gives paid rows new ids', () => {
  function versionOf(settings: object, wires = direct('form')) {
    const { compiled } = compileWires(wires, settings)
    if (!compiled) throw new Error('The workflow does not compile.')
    return { content: compiled, calls: ['pay'] }
  }
  const [plain, column, form] = [versionOf({}), versionOf(COLUMN), versionOf(FORM, `${direct('form')}, form.name > pay.round`)]
  const causes = (running: typeof plain, next: typeof plain) =>
    listDiscardedState(running, next, catalogue, { isChangeover: false }).map(({ cause }) => cause)
  expect(causes(plain, form)).toEqual(['ids'])
  expect(causes(plain, column)).toEqual(['ids'])
  expect(causes(form, plain)).toEqual(['ids'])
  expect(causes(column, versionOf({ ...COLUMN, roundField: 'week' }))).toEqual(['ids'])
  expect(causes(form, form)).toEqual([])
})
