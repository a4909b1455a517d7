import { expect, test, vi } from 'vitest'
import { CHAINS, catalogue, workflowOf } from '../../protocol/delivery/workflows.fixture'
import * as health from '../../protocol/health/health-of'
import * as due from '../../protocol/schedule/due'
import * as bundles from '../../workflow/bundle/make-bundle'
import { idOf } from '../testing/stand-ins.fixture'
import { assessDeployments } from './assess-deployments'

test.each([
  ['an engine', {}, { isEngineUp: true, isOnHold: false }],
  ['no engine', { engines: 0 }, { isEngineUp: false, isOnHold: false }],
  ['a restored copy on hold', { engines: 0, restore: { state: 'held' } }, { isEngineUp: false, isOnHold: true }],
  ['such a copy with an engine', { restore: { state: 'held' } }, { isOnHold: false }],
  ['three stalled chains, of which it writes one and reads one', {}, { stalls: [{ chain: CHAINS.A }, { chain: CHAINS.B }] }],
  ['a stored problem', {}, { checked: [{ check: 'funds' }] }],
  ['a stored problem, after a pause', { status: 'paused' }, { checked: undefined, chains: [] }],
])('the facts of a deployment with %s', async (_, { engines = 1, restore = null, status = 'running' }, facts) => {
  const { content, terms } = workflowOf('interval call')
  vi.spyOn(bundles, 'readBundle').mockReturnValue({ content: { ...content, permissions: { chainsRead: [CHAINS.B] } } })
  vi.spyOn(due, 'triggerOf').mockReturnValue(null)
  const healthOf = vi.spyOn(health, 'healthOf').mockReturnValue({})
  const activity = { id: idOf(1), status, terms, targetChains: [CHAINS.A], checked: [{ check: 'funds' }] }
  const none = async () => []
  const store = {
    nodeLags: none,
    failovers: none,
    gasBudgets: none,
    committeePresence: none,
    bundleText: async () => '',
    ...Object.fromEntries(['newestStates', 'releases', 'idleRuns'].map((name) => [name, async () => new Map()])),
    deploymentActivity: async () => [activity],
    engines: async () => engines,
    chainStalls: async () => Object.values(CHAINS).map((chain) => ({ chain })),
    lastRestore: async () => restore,
  }
  await assessDeployments({
    store,
    catalogue,
    chains: new Map(),
    substrateChains: new Map(),
    clock: { nowMs: () => 0, monotonicMs: () => 0 },
  })
  expect(healthOf.mock.lastCall[0]).toMatchObject(facts)
})
