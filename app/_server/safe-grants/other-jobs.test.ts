import { expect, test, vi } from 'vitest'
import { Fault } from '@/bricks/kit'
import * as core from '@/engine/core'
import * as server from '@/engine/server'
import { stubDatabase, stubInstallation } from '../testing/stand-ins.fixture'
import { otherJobWarnings } from './other-jobs'

const jobOf = (job, fields) => ({
  node: 'pay',
  chain: 'c',
  safe: 's',
  job,
  jobName: job,
  ids: {},
  paymentId: { main: { node: 'list' } },
  ...fields,
})
const contentOf = (accounts, kind = 'observe') => ({ accounts, plan: { steps: [{ id: 'list', kind }] } })
const [ASKS, NOTES, NONE] = [[['safe_paid_by_other_job', true]], [['safe_ids_unchecked', undefined]], []]
const item = { key: '0x01', callsHash: '0xaa' }
const unused = { isSameList: true, keysUsed: 0n }

test.each([
  ['has paid one of its items', { paid: ['0xaa'] }, ASKS],
  ['has paid an item of an earlier dry run', { earlier: [{ key: '0x02', callsHash: '0xbb' }], paid: ['0x00', '0xbb'] }, ASKS],
  ['has paid the same id with other calls', { paid: ['0xbb'] }, NONE],
  ['takes its ids from the same source', { isSameList: true }, ASKS],
  ['has a similar name, and other calls', { hasSimilarName: true, hasSimilarCalls: false }, ASKS],
  ['has another name and other calls', { paid: ['0xaa'], hasSimilarCalls: false }, NONE],
  ['has paid nothing, but is granted and in use', unused, ASKS],
  ['has paid nothing, and is not granted', { ...unused, isGranted: false }, NONE],
  ['has paid nothing, and its deployment is closed', { ...unused, status: 'closed' }, NONE],
  ['has paid nothing, and its version was replaced', { ...unused, newest: 2 }, NONE],
  ['has paid from the same source before it was closed', { isSameList: true, status: 'closed', isGranted: false }, ASKS],
  ['has the same source, and cannot be read', { isSameList: true, isDown: true }, ASKS],
  ['has another source, and cannot be read', { isDown: true }, NOTES],
  ['cannot be compared without a dry run', { calls: {} }, NOTES],
  ['cannot be compared with future messages', { calls: {}, kind: 'trigger' }, NONE],
  ['belongs to another Safe', { isSameList: true, other: { safe: 'other' } }, NONE],
  ['keeps no ids', { isSameList: true, other: { ids: undefined } }, NONE],
  ['is the same job', { isSameList: true, other: { job: 'new' } }, NONE],
  ['is part of the running version', { isSameList: true, running: contentOf([jobOf('old')]) }, NONE],
  ['was already there beside the running job', { isSameList: true, running: contentOf([jobOf('new')]) }, NONE],
])('a job is compared with another that %s', async (_, given, expected) => {
  const { keysUsed = 1n, isGranted = true, paid = [], status = 'running', newest = 1, calls = { pay: '0x' }, earlier = [] } = given
  const deployment = { name: 'Old', status, versions: [{ n: newest }] }
  stubDatabase({ deploymentVersion: { findMany: async () => [{ n: 1, bundle: { text: '' }, deployment }] } })
  stubInstallation({ chains: new Map([['c', {}]]) })
  vi.spyOn(core, 'readBundle').mockReturnValue({ content: contentOf([jobOf('old', given.other)]) })
  vi.spyOn(server, 'listAccounts').mockImplementation(({ accounts }) => accounts)
  vi.spyOn(server, 'hashedItemsOf').mockImplementation((payload) => payload && [item])
  vi.spyOn(server, 'hasSimilarName').mockReturnValue(given.hasSimilarName ?? false)
  vi.spyOn(server, 'makesSimilarCalls').mockReturnValue(given.hasSimilarCalls ?? true)
  vi.spyOn(server, 'derivesSameIds').mockReturnValue(given.isSameList ?? false)
  vi.spyOn(server, 'readJobUse').mockImplementation(async () => {
    if (given.isDown) throw new Fault('chain_unreachable', 'The node is down.', { remedy: '' })
    return { keysUsed, isGranted, records: paid.map((callsHash) => ({ callsHash })) }
  })
  const warnings = await otherJobWarnings(contentOf([jobOf('new')], given.kind), given.running, calls, { pay: earlier })
  expect(warnings.map(({ code, needsConfirmation }) => [code, needsConfirmation])).toEqual(expected)
})
