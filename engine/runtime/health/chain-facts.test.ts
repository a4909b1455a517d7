import { expect, test } from 'vitest'
import { CHAINS } from '../../protocol/delivery/workflows.fixture'
import { loadChainFacts } from './chain-facts'

test.each([
  ['an EVM chain', CHAINS.A, true, { problem: null, finalityTimeoutMs: 7 }],
  ['a removed chain that it writes to', CHAINS.B, true, { problem: 'removed' }],
  ['a chain without a client that it only watches', CHAINS.B, false, { problem: null }],
  ['a Substrate chain that it writes to', CHAINS.S, true, { problem: null, writeMs: 180_000, finalityTimeoutMs: 300_000 }],
  ['a Substrate chain that it only watches', CHAINS.S, false, { finalityTimeoutMs: 0 }],
])('what a deployment knows of %s', async (_, chain, isWritten, facts) => {
  const chains = new Map([[CHAINS.A, { settings: { finality: { timeoutMs: 7 } } }]])
  const factsOf = await loadChainFacts({
    store: { gasBudgets: async () => [] },
    chains,
    substrateChains: new Map([[CHAINS.S, { settings: {} }]]),
  })
  expect(factsOf(chain, { targetChains: isWritten ? [chain] : [] })).toMatchObject(facts)
})
