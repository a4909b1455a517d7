import { expect, test, vi } from 'vitest'
import { deploymentSchema } from '@/app/_schemas'
import * as core from '@/engine/core'
import * as deployments from '../deployments/deployments'
import * as consumers from '../deployments/warnings/consumer-warnings'
import * as installation from '../installation'
import * as origins from '../owners/key-origin'
import * as rows from '../queries/deployment-rows'
import { stubInstallation } from '../testing/stand-ins.fixture'
import * as chains from './read-chain'
import { readChecklistFacts } from './read-facts'
import * as trials from './source-trial'

function factsOf(fields) {
  const lists = { chains: ['real', 'embedded'], operators: [], handovers: [], notices: [] }
  const content = { plan: { steps: [] }, settlements: [], types: {}, permissions: { hosts: [], chainsRead: [] } }
  vi.spyOn(deployments, 'viewDeployment').mockResolvedValue({
    ...lists,
    hasChecklist: true,
    versions: [{ signed: {} }],
    health: {},
    ...fields,
  })
  vi.spyOn(deploymentSchema, 'parse').mockImplementation((deployment) => deployment)
  vi.spyOn(rows, 'withTerms').mockReturnValue({ terms: {} })
  vi.spyOn(core, 'readBundle').mockReturnValue({ content })
  vi.spyOn(installation, 'isEmbeddedChain').mockImplementation((id) => id === 'embedded')
  vi.spyOn(consumers, 'listConsumedFeeds').mockReturnValue([{ chain: 'real' }, { chain: 'embedded' }])
  vi.spyOn(chains, 'readChecklistChain').mockResolvedValue({})
  vi.spyOn(origins, 'isThrowawayKey').mockResolvedValue(false)
  vi.spyOn(trials, 'readSourceTrial').mockResolvedValue({})
  stubInstallation({ safeguards: async () => ({}), listDestinations: async () => [] })
  return readChecklistFacts('0x01')
}

test('feeds on the embedded chain have no consumer, and sources that are only apart are not lost', async () => {
  const facts = await factsOf({ health: { lostSources: ['sources_apart', 'source_gone', 'source_gone'].map((code) => ({ code })) } })
  expect(facts).toMatchObject({ feeds: [{ chain: 'real' }], sources: { lost: 2 } })
})

test.each([
  [['confirmed', 'confirmed', 'missing'], true, true],
  [['confirmed', 'pending', 'missing'], false, true],
  [['confirmed', 'missing', 'missing'], false, false],
])('two of the copies %j are needed, and only pending work is under way', async (states, hasCopies, copies) => {
  const recovery = { needed: 2, problems: [], nodes: states.map((copy) => ({ copy })) }
  const handovers = ['pending', 'unknown', 'done'].map((state) => ({ state, chainName: state }))
  const { operators } = await factsOf({ recovery, handovers, isRegistering: true })
  expect(operators).toMatchObject({ hasCopies, pendingChains: ['pending', 'unknown'], underWay: { chains: ['pending'], copies } })
  expect((await factsOf({ recovery, handovers })).operators.underWay).toBeUndefined()
})
