import { expect, test } from 'vitest'
import { catalogue, type Node, workflow } from '../../../analysis/backtest/workflows.fixture'
import { compile } from '../compile'

function warnedWrites(nodes: Record<string, Node>, wires: string[], targets = {}) {
  const graph = workflow({ a: ['feed-write'], b: ['feed-write'], ...nodes }, ['agree.value first.value', 'first.value a.value', ...wires])
  const { compiled, diagnostics } = compile({ ...graph, meta: { ...graph.meta, targets } }, catalogue)
  expect(compiled).toBeTruthy()
  return diagnostics.flatMap(({ code, node }) => (code === 'write_not_tracked' ? node : []))
}

test('a write gets a warning if its delivery would count for a brick that it does not depend on', () => {
  expect(warnedWrites({ first: ['once'] }, ['agree.value b.value'])).toEqual(['b'])
  const limits: Record<string, Node> = { first: ['jump-limit'], second: ['jump-limit'] }
  expect(warnedWrites(limits, ['agree.value second.value', 'second.value b.value'])).toEqual([])
  const custom = { b: [{ chain: 'eip155:31337', contract: `0x${'11'.repeat(20)}` }] }
  expect(warnedWrites(limits, ['agree.value second.value', 'second.value b.value'], custom)).toEqual(['a'])
  const call: Node = ['contract-write', { mode: 'function', signature: 'pay(uint256 value)', decimalsOf: { value: 8 } }]
  expect(warnedWrites({ ...limits, b: call }, ['agree.value second.value', 'second.value b.value'])).toEqual(['a'])
})

test('a write gets none after the brick, or beside a single Jump limit', () => {
  expect(warnedWrites({ first: ['once'] }, ['first.value b.value'])).toEqual([])
  expect(warnedWrites({ first: ['jump-limit'] }, ['agree.value b.value'])).toEqual([])
})
