import { expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { catalogueOf } from './catalogue'
import { compile } from './compile'
import { isScheduledTimeAlone, mayRepeatWork, paymentIdOf } from './payment-id'
import { graphOf, payListGraph, payListSettings, SAFE, VAULT } from './safe-calls.fixture'

type Node = Parameters<typeof graphOf>[0][string]

const catalogue = catalogueOf(bricks)
const publicKey = 'f5c09e7e6e2ef82a88ddadb4e0fd613069cf9a4b2e984fa508618f8de392837b'
const webhook = (more = {}): Node => [
  'webhook@2',
  { auth: 'ed25519', publicKey, payload: 'fields', fields: { order: 'text' }, sample: '{"order":"a"}', ...more },
]
const script = (code: string, inputs = {}): Node => ['script@2', { code, inputs, output: 'text' }]
const NODES: Record<string, Node> = {
  cron: ['cron@1', { expression: '0 9 * * *' }],
  manual: ['manual@1'],
  hook: webhook(),
  block: ['new-block@2', { chain: 'eip155:31337' }],
  event: ['chain-event@1', { chain: 'eip155:31337', contract: VAULT, event: 'Ordered(uint256 order)' }],
  fetch: ['http-fetch@6', { url: 'https://pay.test/due' }],
  select: ['json-select@7', { path: '$.id', as: 'text' }],
  all: ['json-select@7', { path: '$', as: 'json' }],
  agree: ['identical@1'],
  hash: ['hash@1', { of: 'json' }],
  fixed: ['constant@1', { type: 'text', value: 'a' }],
  count: ['counter@1'],
  dedupe: ['dedupe@2'],
  day: ['time@1', { mode: 'format', as: 'date' }],
  join: ['text-template@3', { template: '{{a}}-{{b}}', inputs: { a: 'text', b: 'text' } }],
  now: script('return String(Date.now())'),
  dice: script('return String(Math.random())'),
  parse: script('return new Date(inputs.a).toISOString() // not Date.now()', { a: 'text' }),
  pay: ['safe-calls@3', { safe: SAFE, job: 'one', calls: [{ action: 'pay', to: VAULT, amount: '1', allowance: '9' }] }],
}

/** Compiles the nodes that these wires name. */
function compileWires(wires: string, nodes = NODES) {
  const used = Object.entries(nodes).filter(([id]) => wires.includes(`${id}.`))
  const { compiled, diagnostics } = compile(graphOf(Object.fromEntries(used), wires.split(', ')), catalogue)
  if (!compiled) throw new Error(JSON.stringify(diagnostics))
  return {
    id: paymentIdOf(compiled, catalogue, 'pay'),
    codes: diagnostics.filter(({ code }) => code.startsWith('payment_')).map(({ code }) => code),
  }
}

const FIELD = 'cron.run > fetch.run, fetch.body > select.json, select.value > agree.value'
const DAY = 'cron.scheduled > day.value, day.value > join.a'

it.each([
  ['field', 'hook.order'],
  ['field', 'event.order'],
  ['field', `${FIELD}, agree.value`],
  ['field', 'hook.order > dedupe.value, dedupe.value'],
  ['field', 'hook.order > join.a, fixed.value > join.b, join.value'],
  ['field', 'hook.order > parse.a, parse.value'],
  ['action', 'manual.time > day.value, day.value'],
  ['constant', 'cron.run > pay.run, fixed.value'],
  ['block', 'event.block'],
  ['state', 'cron.run > count.run, count.value'],
  ['clock', 'block.block'],
  ['clock', 'hook.time > day.value, day.value > join.a, hook.order > join.b, join.value'],
  ['clock', 'cron.run > now.run, now.value'],
  ['random', 'cron.run > dice.run, dice.value'],
  ['whole', 'cron.run > fetch.run, fetch.text > agree.value, agree.value'],
  ['whole', 'cron.run > fetch.run, fetch.body > all.json, all.value > agree.value, agree.value > hash.value, hash.hash'],
  ['whole', 'hook.payload > hash.value, hash.hash'],
  ['schedule', `${DAY}, fixed.value > join.b, join.value`],
  ['schedule', `${DAY}, ${FIELD}, agree.value > join.b, join.value`],
])('finds the origin “%s” behind %s', (origin, wires) => {
  const { id, codes } = compileWires(`${wires} > pay.onceId`)
  const warning = ['constant', 'block', 'state'].includes(origin) ? 'payment_may_be_skipped' : 'payment_may_repeat'
  expect(codes).toEqual(['field', 'action'].includes(origin) ? [] : [warning])
  expect(id?.main.origin).toBe(origin)
  expect(isScheduledTimeAlone(id)).toBe(origin === 'schedule' && !wires.includes('fetch'))
})

it('takes the ids of a whole response’s rows as fields', () => {
  const { compiled } = compile(payListGraph('https://pay.test/due'), catalogue)
  expect(compiled && paymentIdOf(compiled, catalogue, 'pay')?.main).toEqual({ node: 'fetch', port: 'body', origin: 'field' })
})

it.each([
  ['field', 'json', 'cron.run > fetch.run, fetch.body > agree.value, agree.value'],
  ['state', 'text', 'cron.run > now.run, now.value'],
])('finds the origin “%s” of a list from a stateful script that reads %s', (origin, type, wires) => {
  const keep: Node = ['stateful-script@1', { code: 'return inputs.a', inputs: { a: type }, output: 'json' }]
  const pay: Node = ['safe-calls@3', payListSettings()]
  const result = compileWires(`${wires} > keep.a, keep.value > pay.items`, { ...NODES, keep, pay })
  expect([result.id?.main.origin, JSON.stringify(result)]).toEqual([origin, expect.stringContaining('payment_may_be_skipped')])
})

it.each([
  [{}, 'hook.run', true],
  [{ repeats: 'body' }, 'hook.run', true],
  [{ repeats: 'id', idAt: 'body.order' }, 'hook.run', false],
  [{}, 'hook.order > dedupe.value, dedupe.pass', false],
  [{}, 'hook.payload > dedupe.value, dedupe.pass', true],
])('judges a payment without an id after a webhook with %j and %s', (settings, wires, isWarned) => {
  expect(compileWires(`${wires} > pay.run`, { ...NODES, hook: webhook(settings) }).codes).toEqual(isWarned ? ['payment_may_repeat'] : [])
})

it('warns in every version of a brick that pays from a Safe', () => {
  const payers = [...catalogue.values()].filter(({ settle }) => settle?.account)
  expect(new Set(payers.map(({ settle }) => settle?.warnOfId?.(undefined)?.code))).toEqual(new Set(['payment_may_repeat']))
})

it.each([
  ['row.id', false],
  ['row.id + new Date().getUTCDate()', true],
])('says whether an extra run may pay a list again whose ids are %s', (id, mayRepeat) => {
  const code = `return inputs.a.map((row) => ({ ...row, id: ${id} }))`
  const rows: Node = ['script@2', { code, inputs: { a: 'json' }, output: 'json' }]
  const graph = graphOf(
    {
      start: ['manual@1'],
      fetch: ['http-fetch@6', { url: 'https://pay.test/due' }],
      rows,
      agree: ['identical@1'],
      pay: ['safe-calls@3', payListSettings()],
    },
    ['start.run > fetch.run', 'fetch.body > rows.a', 'rows.value > agree.value', 'agree.value > pay.items'],
  )
  const { compiled } = compile(graph, catalogue)
  expect(compiled && mayRepeatWork(compiled, catalogue)).toBe(mayRepeat)
})

it.each([
  ['random', 'hook.order > join.a, hook.run > dice.run, dice.value > join.b, join.value'],
  ['state', 'hook.order > join.a, hook.run > count.run, count.value > join.b, join.value'],
  ['field', 'event.order > join.a, event.block > join.b, join.value'],
  ['block', 'fixed.value > join.a, event.block > join.b, join.value'],
])('lets the origin “%s” decide an id of two parts', (origin, wires) => {
  const type = origin === 'random' ? 'text' : 'decimal'
  const join: Node = ['text-template@3', { template: '{{a}}-{{b}}', inputs: { a: origin === 'field' ? 'decimal' : 'text', b: type } }]
  expect(compileWires(`${wires} > pay.onceId`, { ...NODES, join }).id?.main.origin).toBe(origin)
})

const tell: Node = ['http-send@1', { url: 'https://hooks.test/a', contentType: 'text/plain' }]
it.each([
  ['a payment under a field', 'hook.order > pay.onceId', false],
  ['one under a fixed id', 'manual.run > pay.run, fixed.value > pay.onceId', false],
  ['one without an id', 'manual.run > pay.run', true],
  ['one under the time of the action', 'manual.time > day.value, day.value > pay.onceId', true],
  ['a feed', 'event.order > feed.value', false],
  ['a message after a payment with an id', 'hook.order > pay.onceId, pay.delivered > tell.run', false],
  ['a message beside it', 'hook.order > pay.onceId, hook.run > tell.run', true],
])('says whether an extra run may repeat %s', (_, wires, expected) => {
  const used = Object.entries({ ...NODES, tell, feed: ['feed-write@1'] }).filter(([id]) => wires.includes(`${id}.`))
  const { compiled, diagnostics } = compile(graphOf(Object.fromEntries(used), wires.split(', ')), catalogue)
  expect(compiled ? mayRepeatWork(compiled, catalogue) : diagnostics).toBe(expected)
})

it('owes a payment at each scheduled time only after a schedule', () => {
  const nodes = { ...NODES, pay: ['safe-calls@3', { ...NODES.pay[1], owedEachTime: true }] }
  expect(compileWires('cron.run > pay.run', nodes).codes).toEqual([])
  expect(() => compileWires('manual.run > pay.run', nodes)).toThrow('payday_invalid')
})

it.each([
  ['summary > tell.body', 'summary'],
  ['delivered > tell.run', undefined],
])('records the outcome port of a payment only if it is wired: %s', (wire, port) => {
  const graph = graphOf({ manual: NODES.manual, pay: ['safe-calls@3', NODES.pay[1]], tell }, ['manual.run > pay.run', `pay.${wire}`])
  expect(compile(graph, catalogue).compiled.settlements[0].outcomePort).toBe(port)
})

it('does not warn of a list that is typed in', () => {
  const nodes = { ...NODES, fixed: ['constant@1', { type: 'json', value: '[]' }], pay: ['safe-calls@3', payListSettings()] }
  expect(compileWires('manual.run > pay.run, fixed.value > pay.items', nodes).codes).toEqual([])
})
