import { expect, test, vi } from 'vitest'
import * as needs from '../../workflow/bundle/secret-needs'
import * as load from '../runs/load'
import { OPERATOR_TERMS, SIMULATED_TERMS } from '../testing/stand-ins.fixture'
import { memberTask } from './member-task'

test.each([
  ['simulated workers', SIMULATED_TERMS, ['SOURCE', 'NOTIFY']],
  ['operators, who read sources with keys of their own', OPERATOR_TERMS, ['NOTIFY']],
])('the installation’s secrets that are loaded for a run of %s', async (_, terms, secrets) => {
  vi.spyOn(load, 'deploymentOfTask').mockResolvedValue({})
  vi.spyOn(load, 'ciphertextsOfTask').mockResolvedValue({})
  vi.spyOn(needs, 'secretNeeds').mockImplementation((_content, _catalogue, holder) => [
    { name: holder === 'installation' ? 'NOTIFY' : 'SOURCE' },
  ])
  const store = { newestAct: async () => null, workerFaults: async () => null, secrets: async (_owner, names) => names }
  const loaded = { run: {}, deployment: {}, version: {}, terms, bundle: { content: { permissions: { secrets: ['SOURCE', 'NOTIFY'] } } } }
  expect((await memberTask({ store }, loaded, { state: {} })).secrets).toEqual(secrets)
})
