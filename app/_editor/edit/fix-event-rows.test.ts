import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, compile, graphSchema } from '@/engine/core'
import { applyFix } from './apply-fix'

const catalogue = catalogueOf(bricks)
const position = { x: 0, y: 0 }

it('warns of base units in a row of “More events”, and its fix sets that row’s decimals', () => {
  const moreEvents = [{ events: 'Paused()\nReceived(uint256 value)' }]
  const config = { contract: `0x${'1'.repeat(40)}`, event: 'Paused()', moreEvents }
  const graph = graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Alerts',
    nodes: [
      { id: 'start', brick: 'chain-event', version: 4, config, position },
      { id: 'notify', brick: 'notify', version: 7, config: { url: 'https://example.com/hook', message: '{{value}}' }, position },
    ],
    wires: [{ from: { node: 'start', port: 'arguments' }, to: { node: 'notify', port: 'value' } }],
    meta: {},
  })
  const [{ code, choices }] = compile(graph, catalogue).diagnostics
  expect(code).toBe('base_units')
  const fixed = applyFix(graph, choices[0], catalogue).graph
  expect(fixed.nodes[0].config.moreEvents).toEqual([{ ...moreEvents[0], decimalsOf: { value: 18 } }])
  expect(compile(fixed, catalogue).diagnostics).toEqual([])
})
