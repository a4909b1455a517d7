import { expect, it } from 'vitest'
import { emptyGraph, type Graph } from '@/engine/core'
import { type SampleContract, samplesForTarget, withSampleTarget } from './sample-target'

const LOCAL = 'eip155:31337'
const OWN = `0x${'99'.repeat(20)}` as const
const payout: SampleContract = { chain: LOCAL, name: 'Sample payout', address: `0x${'11'.repeat(20)}`, abi: ['function payout()'] }
const token: SampleContract = { chain: LOCAL, name: 'Sample token', address: `0x${'22'.repeat(20)}`, abi: [] }
const samples = [payout, token]

function writingTo(...targets: Graph['meta']['targets'][string]): Graph {
  const graph = emptyGraph()
  return { ...graph, meta: { ...graph.meta, targets: targets.length > 0 ? { write: targets } : {} } }
}

it('makes a picked sample the target, also in place of another sample', () => {
  for (const graph of [writingTo(), writingTo({ chain: LOCAL, contract: 'feed' }), writingTo({ chain: LOCAL, contract: token.address })]) {
    expect(samplesForTarget(graph, 'write', samples)).toEqual(samples)
    expect(withSampleTarget(graph, 'write', samples, payout).meta.targets).toEqual({ write: [{ chain: LOCAL, contract: payout.address }] })
  }
})

it('offers no sample in place of the user’s own contract or chain', () => {
  expect(samplesForTarget(writingTo({ chain: LOCAL, contract: OWN }), 'write', samples)).toEqual([])
  expect(samplesForTarget(writingTo({ chain: 'eip155:8453', contract: 'feed' }), 'write', samples)).toEqual([])
})

it('removes only a sample target when a function of the user’s own ABI is picked', () => {
  const own = writingTo({ chain: LOCAL, contract: OWN })
  expect(withSampleTarget(own, 'write', samples, undefined)).toBe(own)
  expect(withSampleTarget(writingTo({ chain: LOCAL, contract: payout.address }), 'write', samples, undefined).meta.targets).toEqual({})
})
