import { expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import { graphSchema } from '../../graph/graph'
import { compile } from '../compile'
import { catalogueOf } from '../resolve'

const contract = '0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48'
const position = { x: 0, y: 0 }

it.each([
  ['chain-event', { contract }, ['wakes_itself']],
  ['chain-event', { contract, chain: 'eip155:1' }, []],
  ['chain-event', { contract: `0x${'1'.repeat(40)}` }, []],
  ['chain-event', { contract, where: { value: '1,000' } }, ['bad_filter']],
  ['chain-event', { contract, event: 'Half(' }, ['bad_signature']],
  ['new-block', { everyBlocks: 1 }, ['wakes_itself']],
  ['new-block', { everyBlocks: 2 }, []],
  ['chain-threshold', { account: contract }, []],
])('%s with %j before a write to that contract: %j', (brick, config, codes) => {
  const targets = [{ chain: 'eip155:31337', contract }]
  const graph = graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Loop',
    nodes: [
      { id: 'start', brick, version: 1, config, position },
      { id: 'write', brick: 'feed-write', version: 1, config: { decimals: 0, description: 'Height' }, position },
    ],
    wires: [{ from: { node: 'start', port: 'block' }, to: { node: 'write', port: 'value' } }],
    meta: { targets: { write: targets, removed: targets } },
  })
  const found = compile(graph, catalogueOf(bricks)).diagnostics.map(({ code }) => code)
  expect(found).toEqual(codes)
})
