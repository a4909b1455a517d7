import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { graphSchema } from '../../graph/graph'
import { compile } from '../compile'
import { catalogueOf } from '../resolve'

const CHAIN = 'eip155:31337'
const contract = `0x${'12'.repeat(20)}`

test.for([
  ['at the message’s time', 'final-at-time', CHAIN, ['read']],
  ['in the newest final block', 'finalized', CHAIN, []],
  ['of another chain than the call’s', 'final-at-time', 'eip155:1', []],
])('a read %s', ([, block, called, warned]) => {
  const nodes = [
    { id: 'in', brick: 'webhook', version: 2, config: { auth: 'ed25519', publicKey: '11'.repeat(32) } },
    {
      id: 'read',
      brick: 'evm-read',
      version: 3,
      config: { chain: CHAIN, mode: 'call', contract, function: 'count() returns (uint256)', block },
    },
    { id: 'agree', brick: 'identical', version: 1, config: {} },
    { id: 'dedupe', brick: 'dedupe', version: 2, config: {} },
    { id: 'pay', brick: 'contract-write', version: 4, config: { mode: 'function', signature: 'pay(uint256 value)' } },
  ].map((node) => ({ ...node, position: { x: 0, y: 0 } }))
  const wires = nodes.slice(1).map(({ id }, at) => {
    const port = at === 0 ? 'run' : 'value'
    return { from: { node: nodes[at].id, port }, to: { node: id, port } }
  })
  const meta = { summary: '', tags: [], targets: { pay: [{ chain: called, contract }] } }
  const { diagnostics } = compile(graphSchema.parse({ format: 'phat.graph/1', name: 'Top up', nodes, wires, meta }), catalogueOf(bricks))
  expect(diagnostics.flatMap(({ code, node, severity }) => (code === 'read_before_call' || severity === 'error' ? node : []))).toEqual(
    warned,
  )
})
