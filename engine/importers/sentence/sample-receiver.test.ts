import { expect, it } from 'vitest'
import type { Answers } from '../draft'
import { draftSentence } from '.'
import { ADDRESS, catalogue } from './sentence.fixture'

const signature = 'setPrice(uint256 price)'
const draft = (answers: Answers) => draftSentence('call a contract when ETH is above 4000', { catalogue, answers, sampleReceiver: ADDRESS })

it('asks for the contract first, and for the function only if the contract is not the Sample receiver', () => {
  expect(draft({}).questions).toMatchObject([{ id: 'contract', choices: [{ value: 'sample' }, { value: 'later' }] }])
  expect(draft({ contract: 'later' }).questions).toMatchObject([{ id: 'signature', choices: [{ value: signature }] }])
  const { questions, graph } = draft({ contract: 'sample' })
  expect([questions, graph?.nodes.at(-1)?.config.signature]).toEqual([[], signature])
})

it('replaces the function of a sentence only if the Sample receiver is chosen, and says so in the choice', () => {
  const payout = (answers: Answers) =>
    draftSentence('call payout() on my contract when ETH is above 4000', { catalogue, answers, sampleReceiver: ADDRESS })
  expect(payout({}).graph?.nodes.at(-1)?.config.signature).toBe('payout()')
  expect(payout({}).chips.find(({ id }) => id === 'contract')?.choices[0]?.label).toContain('with setPrice')
  expect(payout({ contract: 'sample' })).toMatchObject({ questions: [], notConverted: [] })
  expect(payout({ contract: 'sample' }).graph?.nodes.at(-1)?.config.signature).toBe(signature)
})

it('offers Sample receiver for its function, and never assumes the address', () => {
  const { questions, graph } = draft({ signature })
  expect(questions).toMatchObject([{ id: 'contract', choices: [{ label: 'at the local chain’s Sample receiver' }, { value: 'later' }] }])
  expect(graph?.meta.targets).toEqual({})
  expect(draft({ signature, contract: 'sample' })).toMatchObject({
    questions: [],
    graph: { meta: { targets: { 'contract-write': [{ chain: 'eip155:31337', contract: ADDRESS }] } } },
  })
})

it.each<Answers>([{ signature: 'setValue(int256 value)' }, { signature, chain: 'Base' }])('refuses Sample receiver for %o', (answers) => {
  const result = draft({ ...answers, contract: 'sample' })
  expect(result.questions).toMatchObject([{ id: 'contract', choices: [{ value: 'later' }] }])
  expect(JSON.stringify(result)).not.toContain(ADDRESS)
})
