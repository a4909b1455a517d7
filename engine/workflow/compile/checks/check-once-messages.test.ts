import { expect, test } from 'vitest'
import { catalogue, graphOf, type Nodes } from '../../../analysis/stress/stress.fixture'
import { compile } from '../compile'

const BRICKS: Nodes = {
  fetch: ['http-fetch', { url: 'https://weather.example/rain' }],
  rain: ['json-select', { path: '$.rainfall', as: 'decimal' }],
  agree: ['identical'],
  above: ['condition', { operator: 'gt', right: '50' }],
  due: ['json-select', { path: '$.due', as: 'bool' }],
  agreedDue: ['identical'],
  time: ['json-select', { path: '$.time', as: 'time' }],
  agreedTime: ['identical'],
  keeper: ['perform-once'],
  once: ['once'],
  final: ['once'],
  old: ['once', {}, 1],
  fresh: ['dedupe'],
  tell: ['notify', { url: 'https://chat.example/hook', message: 'It rains.' }],
  quote: ['notify', { url: 'https://chat.example/hook', message: '{{value}}' }],
  feed: ['feed-write', { decimals: 0, description: 'Rainfall' }],
  pay: ['contract-write', { mode: 'function', signature: 'pay()' }],
}
const READING = 'trigger.run>fetch.run fetch.body>rain.json rain.value>agree.value agree.value>above.left'
const MESSAGE = 'above.true>once.run once.pass>tell.run'
const FINAL_FEED = 'agree.value>final.value final.value>feed.value'
const KEEPER =
  'fetch.body>due.json due.value>agreedDue.value agreedDue.value>keeper.due ' +
  'fetch.body>time.json time.value>agreedTime.value agreedTime.value>keeper.time'

/** Compiles the bricks that `wires` mention. */
function warningsOf(wires: string) {
  const all = `${READING} ${wires}`
  const used = new Set(all.split(/[ >]/).map((end) => end.split('.')[0]))
  const { diagnostics } = compile(graphOf(Object.fromEntries(Object.entries(BRICKS).filter(([id]) => used.has(id))), all), catalogue)
  expect(diagnostics.filter(({ severity }) => severity === 'error')).toEqual([])
  return diagnostics.filter(({ code }) => code === 'message_may_repeat')
}

test.each([
  ['a feed behind another Only once', `${MESSAGE} ${FINAL_FEED}`],
  ['a feed behind Only once 1', `${MESSAGE} agree.value>old.value old.value>feed.value`],
  ['a feed behind the same Only once', `${MESSAGE} agree.value>once.value once.value>feed.value`],
  ['a call behind Perform once', `${MESSAGE} ${KEEPER} keeper.pass>pay.run`],
  ['a call beside Perform once', `${MESSAGE} ${KEEPER} above.true>pay.run`],
  ['a feed behind Perform once', `${MESSAGE} ${KEEPER} keeper.pass>feed.run agree.value>feed.value`],
])('a message behind Only once gets a warning beside %s', (_, wires) => {
  expect(warningsOf(wires)).toMatchObject([{ severity: 'warning', node: 'tell' }])
})

test('the warning names the write, its brick and the way out', () => {
  expect(warningsOf(`${MESSAGE} ${KEEPER} keeper.pass>pay.run`)[0]?.message).toBe(
    'Notify can send again in spite of Only once (“once”). If the write of pay is lost, Perform once (“keeper”) needs the next run to repeat it, and that run repeats this message too. Move the message, behind Only once, to a workflow of its own.',
  )
})

test.each([
  ['in a workflow of its own', MESSAGE],
  ['beside a plain feed and a plain call', `${MESSAGE} agree.value>feed.value above.true>pay.run`],
  ['beside a feed behind Dedupe', `${MESSAGE} agree.value>fresh.value fresh.value>feed.value`],
  ['beside a call behind another Only once', `${MESSAGE} above.true>final.run final.pass>pay.run`],
  ['if the write is on the other branch of its Condition', `${MESSAGE} ${FINAL_FEED} above.false>final.run`],
  ['without Only once', `above.true>tell.run ${FINAL_FEED}`],
  ['after the delivery of the call', `${KEEPER} keeper.pass>once.run once.pass>pay.run pay.delivered>tell.run`],
])('a message gets no warning %s', (_, wires) => {
  expect(warningsOf(wires)).toEqual([])
})

test('a message that waits for a call gets a warning, unless its Only once counts that call', () => {
  const waiting = 'above.true>once.run agree.value>once.value once.value>quote.value pay.delivered>quote.run'
  expect(warningsOf(`${waiting} above.true>pay.run`)).toMatchObject([{ node: 'quote', message: expect.stringContaining('cannot count') }])
  expect(warningsOf(`${waiting} once.pass>pay.run`)).toEqual([])
})
