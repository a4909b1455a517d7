import { expect, test, vi } from 'vitest'
import * as core from '@/engine/core'
import * as sessions from '../access/owner-session'
import { stubDatabase, stubInstallation } from '../testing/stand-ins.fixture'
import { reviewHeldCalls } from './held-calls'
import * as limits from './limits'

test.each([
  ['owner', { version: 2, secrets: ['owner', 'KEY'] }],
  ['stranger', { code: 'act_foreign' }],
])('only the owner’s review of held calls opens the secrets: %s', async (caller, expected) => {
  stubDatabase({ deploymentVersion: { findFirst: async () => ({ n: 2, bundle: {}, deployment: { ownerKey: 'owner' } }) } })
  stubInstallation({ openSecrets: async (owner, names) => [owner, ...names] })
  vi.spyOn(sessions, 'requireOwnerOfRuns').mockResolvedValue(caller)
  vi.spyOn(core, 'readBundle').mockReturnValue({ content: { permissions: { secrets: ['KEY'] } } })
  vi.spyOn(limits, 'runDryRunJob').mockImplementation(async (job) => job)
  expect(await reviewHeldCalls({ params: { id: 'd' } }, {}).catch((error) => error)).toMatchObject(expected)
})
