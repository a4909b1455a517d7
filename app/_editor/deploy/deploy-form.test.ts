import { expect, test } from 'vitest'
import { emptyGraph, type SettlementPoint } from '@/engine/core'
import { initialForm, readStake, readTargets, readTerms } from './deploy-form'
import { presetForm } from './sections/preset-form'

const feed: SettlementPoint = { slot: 0, node: 'n6', interface: 'write(int256,uint64)', feed: { decimals: 8, description: 'ETH / USD' } }
const call: SettlementPoint = { slot: 1, node: 'n7', interface: 'set(uint256)' }
const LOCAL = 'eip155:31337'
const first = { chains: [{ id: LOCAL, name: 'Local chain', state: 'up' as const, secondAnchor: null, deliveryMultiplier: 1 }] }
const bundleId = `b${'a'.repeat(58)}`
const address = `0x${'ab'.repeat(20)}`

test('a feed is offered on the first chain; a contract waits for its address', () => {
  const form = initialForm(emptyGraph(), [feed, call], first.chains)
  expect(form.targets).toEqual({ n6: [{ chain: LOCAL, contract: 'feed' }], n7: [{ chain: LOCAL, contract: '' }] })
  expect(readTerms(form, first, { bundleId, freePha: undefined })).toEqual({ ok: false, missing: 'Enter the contract address for n7.' })
})

test('the graph’s own targets win where this installation has the chain', () => {
  const graph = {
    ...emptyGraph(),
    meta: {
      summary: '',
      tags: [],
      targets: {
        n7: [
          { chain: 'eip155:1', contract: address },
          { chain: LOCAL, contract: address },
        ],
      },
    },
  }
  expect(initialForm(graph, [call], first.chains).targets).toEqual({ n7: [{ chain: LOCAL, contract: address }] })
})

test('an upgrade starts from the terms in force', () => {
  const terms = {
    bundleId,
    targets: { n6: [{ chain: LOCAL, contract: 'feed' as const }] },
    committee: { n: 13, minConfidence: 1 },
    stakePha: 1200,
    validityMs: 120_000,
  }
  const form = initialForm(emptyGraph(), [feed], first.chains, terms)
  expect(readTerms(form, first, { bundleId, freePha: 5000 })).toEqual({ ok: true, terms })
})

test('an upgrade keeps the regions that were signed, and without regions the terms are as they always were', () => {
  const terms = {
    bundleId,
    targets: { n6: [{ chain: LOCAL, contract: 'feed' as const }] },
    committee: { n: 7, minConfidence: 3, regions: ['Europe', 'Asia'] },
    stakePha: 1200,
    validityMs: 120_000,
  }
  const form = initialForm(emptyGraph(), [feed], first.chains, terms)
  expect(readTerms(form, first, { bundleId, freePha: 5000 })).toEqual({ ok: true, terms })
  const anywhere = readTerms({ ...form, regions: [] }, first, { bundleId, freePha: 5000 })
  expect(anywhere.ok && JSON.stringify(anywhere.terms.committee)).toBe('{"n":7,"minConfidence":3}')
})

test('the same target twice is refused', () => {
  const form = {
    ...initialForm(emptyGraph(), [call], first.chains),
    targets: {
      n7: [
        { chain: LOCAL, contract: address },
        { chain: LOCAL, contract: address.toUpperCase().replace('0X', '0x') },
      ],
    },
  }
  expect(readTargets(form)).toMatchObject({ ok: false })
})

test('a stake is a whole number within the balance', () => {
  expect(['1,200', ' 5 ', '0', '1.5', '', '-3', '99999999999'].map(readStake)).toEqual([
    1200,
    5,
    undefined,
    undefined,
    undefined,
    undefined,
    undefined,
  ])
  const form = initialForm(emptyGraph(), [feed], first.chains)
  expect(readTerms({ ...form, stake: '10,001' }, first, { bundleId, freePha: 10_000 })).toMatchObject({ ok: false })
  expect(readTerms({ ...form, stake: '10,000' }, first, { bundleId, freePha: 10_000 })).toMatchObject({ ok: true })
})

test('a link moves every write to its chain without a contract’s address, unless the chain is unknown', () => {
  const chains = [...first.chains, { id: 'eip155:1', name: 'Ethereum' }]
  const form = initialForm(emptyGraph(), [feed, call], chains)
  form.targets.n7 = [{ chain: LOCAL, contract: address }]
  const targetsOn = (chain: string) => presetForm(form, { chains: [chain], hasOperators: false }, [feed, call], chains).targets
  expect(targetsOn('eip155:1')).toEqual({ n6: [{ chain: 'eip155:1', contract: 'feed' }], n7: [{ chain: 'eip155:1', contract: '' }] })
  expect(targetsOn('eip155:2')).toEqual(form.targets)
})
