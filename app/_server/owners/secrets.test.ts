import { numberToHex } from 'viem'
import { expect, test, vi } from 'vitest'
import { Fault } from '@/bricks/kit'
import * as core from '@/engine/core'
import * as hidden from '../access/hidden'
import * as sessions from '../access/owner-session'
import * as bundles from '../bundles/bundles'
import * as rows from '../queries/deployment-rows'
import { stubDatabase, stubInstallation } from '../testing/stand-ins.fixture'
import { copySecrets } from './secrets'
import { findUsage } from './used-by'

const [owner, receiver] = [1, 2].map((n) => numberToHex(n, { size: 20 }))

test.each([
  ['its receiver, with the owner’s signature', receiver, 'valid', [[owner, receiver, ['KEY']]]],
  ['its receiver, without that signature', receiver, 'invalid', ['bad_signature']],
  ['another account than its receiver', owner, 'valid', ['act_foreign']],
])('a copy of secrets is requested by %s', async (_, caller, signature, expected) => {
  const steps = []
  stubInstallation({ instance: async () => ({ id: 'here' }), copySecrets: async (...copied) => steps.push(copied) })
  vi.spyOn(sessions, 'requireOwner').mockResolvedValue(caller)
  vi.spyOn(core, 'verifySecretCopy').mockImplementation(async (_, signed, { instance }) => {
    if (signed !== 'valid' || instance !== 'here') throw new Fault('bad_signature', 'The signature is invalid.', { remedy: '' })
  })
  await copySecrets({ body: { copy: { owner, receiver, names: ['KEY'] }, signature } }, {}).catch(({ code }) => steps.push(code))
  expect(steps).toEqual(expected)
})

test.each([
  ['simulated workers', { n: 4 }, ['HOOK', 'KEY'], []],
  ['operators', { operators: [] }, ['HOOK'], ['KEY']],
])('with %s, a source’s secret is listed where it is held', async (_, committee, used, held) => {
  const id = numberToHex(1, { size: 32 })
  const secretsOn = { installation: [{ name: 'HOOK', hosts: [] }], nodes: [{ name: 'KEY', hosts: [] }] }
  stubDatabase({ deployment: { findMany: async () => [{ id }] } })
  vi.spyOn(hidden, 'visibleDeploymentsFilter').mockResolvedValue([])
  vi.spyOn(rows, 'newestVersions').mockResolvedValue(new Map([[id, { bundleId: 'b', act: { terms: { committee } } }]]))
  vi.spyOn(bundles, 'bundleFacts').mockResolvedValue(new Map([['b', { secrets: ['HOOK', 'KEY'], hosts: [], secretsOn }]]))
  const usage = await findUsage(owner, {})
  expect([[...usage.secrets.keys()], [...usage.held.keys()]]).toEqual([used, held])
})
