import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { emptyGraph } from '../graph/graph'
import { catalogueOf, newestBrick } from './catalogue'
import { migrateNodes } from './migrate-nodes'

const catalogue = catalogueOf(bricks)
const nodeOf = (id, brick, config = {}, version = newestBrick(catalogue, brick).version) => ({
  id,
  brick,
  version,
  config,
  position: { x: 0, y: 0 },
})
const NODES = [
  nodeOf('trigger', 'manual'),
  nodeOf('api', 'http-fetch', { url: 'https://prices.example/a' }),
  // Version 3 read -999 as a number, which today’s refuses.
  nodeOf('old', 'json-select', { path: '$.p', as: 'decimal' }, 3),
  nodeOf('spare', 'constant', { value: '5', type: 'decimal' }, 1),
  nodeOf('fallback', 'fallback'),
  nodeOf('failure', 'on-failure'),
  nodeOf('call', 'contract-write', { mode: 'function', signature: 'pay(uint256 value)' }),
  nodeOf('feed', 'feed-write'),
]
const [FIRST, SECOND] = Object.keys(newestBrick(catalogue, 'fallback').inputs(newestBrick(catalogue, 'fallback').config.parse({})))
const TO_FALLBACK = [`old.value fallback.${FIRST}`, `spare.value fallback.${SECOND}`]

test.each([
  ['leads straight to a call', ['old.value call.value'], ['same', false]],
  ['has a fallback before a call', [...TO_FALLBACK, 'fallback.value call.value'], ['corrected', true]],
  ['has a fallback before a feed', [...TO_FALLBACK, 'fallback.value feed.value'], ['corrected', false]],
  ['leads to a call, and its failure is only reported', ['old.value call.value', 'old.value failure.value'], ['same', false]],
])('an earlier version that refused less and %s', (_, texts, expected) => {
  const wires = ['trigger.run api.run', 'api.body old.json', ...texts].map((text) => {
    const [from, to] = text.split(' ').map((end) => ({ node: end.split('.')[0], port: end.split('.')[1] }))
    return { from, to }
  })
  const migrations = migrateNodes({ ...emptyGraph(), nodes: NODES, wires }, catalogue)
  expect(Object.fromEntries(migrations.map(({ node, verdict, needsConfirmation }) => [node, [verdict, needsConfirmation]]))).toEqual({
    old: expected,
    spare: ['same', false],
  })
})
