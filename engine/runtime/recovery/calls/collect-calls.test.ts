import { expect, test } from 'vitest'
import { collectCalls } from './collect-calls'

/** Collects from `n` nodes, of which the first `reporting` know of one call. */
function collect(n: number, reporting: number) {
  const operators = Array.from({ length: n }, (_, at) => ({ name: `Node ${at}`, address: `0x${at}` }))
  async function recall({ worker: { address } }) {
    const calls = Number(address) < reporting ? [{ run: { dueMs: 1 }, report: { run: '0xaa', slot: 0 }, signatures: [address] }] : []
    return { deployments: [], callPage: { calls, stateWriters: calls.map(({ report }) => report.run), sinceMs: 0, next: null } }
  }
  const deps = { store: { transferOf: async () => null, newestAct: async () => null }, nodes: { recall }, clock: { monotonicMs: () => 0 } }
  return collectCalls(deps, { deployment: { id: '0xde' }, version: {}, terms: { committee: { operators } } })
}

test.each([
  [4, 1],
  [7, 2],
])('of %i nodes, %i cannot invent a call, and one more is believed', async (n, f) => {
  expect(await collect(n, f)).toMatchObject({ calls: [], stateWriters: [] })
  const { calls, stateWriters } = await collect(n, f + 1)
  expect([calls.map(({ signatures }) => signatures.length), stateWriters]).toEqual([[f + 1], ['0xaa']])
})
