import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { compile } from './compile'
import { hasCopiedIds } from './copied-ids'
import { csvRows, FILTERED, listThrough, SCRIPT, selectRows } from './list-through.fixture'
import { catalogueOf } from './resolve'
import { graphOf, payListSettings, SAFE, VAULT } from './safe-calls.fixture'

const catalogue = catalogueOf(bricks)
const single = { safe: SAFE, job: 'rent', calls: [{ action: 'pay', to: VAULT, amount: '1', allowance: '9' }] }
const form = ['form@1', { fields: { name: 'text' } }]
const paying = (nodes, wires, settings = {}) =>
  graphOf({ start: form, ...nodes, pay: ['safe-calls@3', { ...single, ...settings }] }, ['start.run > pay.run', ...wires])
const inRounds = (nodes, wires) =>
  paying(
    { fetch: ['http-fetch@6', { url: 'https://books.example' }], agree: ['identical@1'], ...nodes },
    ['start.run > fetch.run', 'fetch.body > agree.value', 'agree.value > pay.items', ...wires],
    { ...payListSettings(), rounds: 'form' },
  )
const time = ['time@1', { mode: 'format', as: 'iso' }]
const limit = ['rate-limit@2']
const behind = (gate) => paying({ gate }, ['start.name > gate.value', 'gate.value > pay.onceId'])
const gated = (nodes, wires) =>
  graphOf({ start: form, limit, ...nodes, pay: ['safe-calls@3', single] }, ['start.name > pay.onceId', 'start.run > limit.run', ...wires])

test.each([
  ['a whole list', listThrough([]), true],
  ['a filtered list', listThrough([FILTERED]), true],
  ['the rows of a file', listThrough([csvRows({ where: { status: 'due' } })]), true],
  ['rounds that a column names', listThrough([csvRows()], { rounds: 'column', roundField: 'month' }), true],
  ['rounds that a form names', inRounds({}, ['start.name > pay.round']), true],
  ['a form’s field', paying({}, ['start.name > pay.onceId']), true],
  ['a field beside state that does not affect it', paying({ limit }, ['start.name > pay.onceId', 'start.run > limit.run']), true],
  ['a field behind Only once', behind(['once@2']), false],
  ['a field behind Rate limit', behind(limit), false],
  ['a field behind Dedupe', behind(['dedupe@2']), false],
  ['a payment that state starts', gated({}, ['limit.pass > pay.run']), false],
  ['a payment that state can stop', gated({ stop: ['stop@1'] }, ['start.run > pay.run', 'limit.limited > stop.run']), false],
  ['a list from a Script', listThrough([SCRIPT, selectRows('$.rows')]), false],
  ['a formatted time', paying({ time }, ['start.time > time.value', 'time.value > pay.onceId']), false],
  ['a Counter', paying({ count: ['counter@1'] }, ['start.run > count.run', 'count.value > pay.onceId']), false],
  ['no id', paying({}, []), false],
])('whether the ids of %s are copied', (_, graph, expected) => {
  const { compiled, diagnostics } = compile(graph, catalogue)
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([])
  expect(hasCopiedIds(compiled, catalogue, 'pay')).toBe(expected)
})
