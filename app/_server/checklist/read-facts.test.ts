import { expect, test } from 'vitest'
import { countLostSources, feedsOnChains, operatorFactsOf } from './read-facts'

test('only feeds on the checked chains have a consumer', () => {
  expect(feedsOnChains([{ chain: 'real' }, { chain: 'embedded' }], ['real'])).toEqual([{ chain: 'real' }])
})

test('sources that are only apart are not lost', () => {
  expect(countLostSources({ lostSources: ['sources_apart', 'source_gone', 'source_gone'].map((code) => ({ code })) })).toBe(2)
})

test.each([
  [['confirmed', 'confirmed', 'missing'], true, true],
  [['confirmed', 'pending', 'missing'], false, true],
  [['confirmed', 'missing', 'missing'], false, false],
])('two of the copies %j are needed, and only pending work is under way', (states, hasCopies, copies) => {
  const recovery = { needed: 2, problems: [], nodes: states.map((copy) => ({ copy })) }
  const handovers = ['pending', 'unknown', 'done'].map((state) => ({ state, chainName: state }))
  const operators = operatorFactsOf({ operators: [], recovery, handovers, isRegistering: true })
  expect(operators).toMatchObject({ hasCopies, pendingChains: ['pending', 'unknown'], underWay: { chains: ['pending'], copies } })
  expect(operatorFactsOf({ operators: [], recovery, handovers }).underWay).toBeUndefined()
})
