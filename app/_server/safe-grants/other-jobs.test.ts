import { zeroAddress, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { encodeSafePayload } from '@/bricks/kit/safe/payload'
import { groupOtherJobs, isComparable, isNewJob, isVersionInUse, itemsOf, judgeChangedIds, judgeOtherJob } from './other-jobs'

const accountOf = (job, fields) => ({ chain: 'c', safe: 's', job, jobName: job, ids: {}, paymentId: { main: { node: 'list' } }, ...fields })
const [ASKS, NOTES, NONE] = [[['safe_paid_by_other_job', true]], [['safe_ids_unchecked', undefined]], []]
const items = [
  { key: '0x01', callsHash: '0xaa' },
  { key: '0x02', callsHash: '0xbb' },
]
const paid = (...hashes) => ({ keysUsed: 1n, isGranted: true, records: hashes.map((callsHash) => ({ callsHash })) })
const unused = { keysUsed: 0n, isGranted: true, records: [] }

test.each([
  ['has paid the first of its items', { use: paid('0xaa') }, ASKS],
  ['has paid a later item', { use: paid('0x00', '0xbb') }, ASKS],
  ['has paid the same id with other calls', { use: paid('0xbb') }, NONE],
  ['takes its ids from the same source', { isSameList: true }, ASKS],
  ['has a similar name', { name: 'NEW' }, ASKS],
  ['has paid nothing, but is granted and in use', { isSameList: true, use: unused }, ASKS],
  ['has paid nothing, and is not granted', { isSameList: true, use: { ...unused, isGranted: false } }, NONE],
  ['has paid nothing, and is not in use', { isSameList: true, use: unused, isInUse: false }, NONE],
  ['has paid from the same source before it was closed', { isSameList: true, use: { ...paid(), isGranted: false }, isInUse: false }, ASKS],
  ['has the same source, and cannot be read', { isSameList: true, use: undefined }, ASKS],
  ['has another source, and cannot be read', { use: undefined }, NOTES],
  ['cannot be compared without a dry run', { items: undefined }, NOTES],
  ['cannot be compared with future messages', { items: undefined, kind: 'trigger' }, NONE],
])('a job is compared with another that %s', (_, { name = 'old', kind = 'observe', ...facts }, expected) => {
  const job = { account: accountOf('new'), content: { plan: { steps: [{ id: 'list', kind }] } } }
  const comparison = { items, use: paid(), isSameList: false, isInUse: true, ...facts }
  const warnings = judgeOtherJob(job, { account: accountOf(name), deployment: 'Old' }, comparison)
  expect(warnings.map(({ code, needsConfirmation }) => [code, needsConfirmation])).toEqual(expected)
})

test.each([
  ['a similar name and other calls', 'NEW', 'b', true],
  ['another name and similar calls', 'old', 'a', true],
  ['another name and other calls', 'old', 'b', false],
])('a job with %s is comparable', (_, name, asset, expected) => {
  const jobOf = (name, asset) => ({ account: accountOf(name, { calls: [{ name: 'transfer', asset }] }) })
  expect(isComparable(jobOf('new', 'a'), jobOf(name, asset))).toBe(expected)
})

test.each([
  ['running', 1, true],
  ['paused', 1, true],
  ['closed', 1, false],
  ['running', 2, false],
])('version 1 of a %s deployment whose newest is %i is in use: %s', (status, n, expected) => {
  expect(isVersionInUse(1, { status, versions: [{ n }] })).toBe(expected)
})

test.each([
  ['is another job of the Safe', accountOf('old'), 1],
  ['belongs to another Safe', accountOf('old', { safe: 'other' }), 0],
  ['keeps no ids', accountOf('old', { ids: undefined }), 0],
  ['is the same job', accountOf('new'), 0],
  ['is part of the running version', accountOf('running'), 0],
])('the versions of a job that %s', (_, account, groups) => {
  const versions = [{ account }, { account }]
  expect(groupOtherJobs(versions, accountOf('new'), [accountOf('new'), accountOf('running')])).toEqual(Array(groups).fill(versions))
})

test('only a job that keeps ids and is not running yet is new', () => {
  const accounts = [accountOf('new'), accountOf('running'), accountOf('new', { ids: undefined })]
  expect(accounts.map((account) => isNewJob(account, [accountOf('running')]))).toEqual([true, false, false])
})

test('the items of earlier dry runs are compared too, but do not replace a missing dry run', () => {
  const pay = encodeSafePayload({ safe: zeroAddress, job: zeroHash, run: zeroHash, rules: [], items: [{ key: zeroHash, calls: [] }] })
  expect(itemsOf('pay', { pay }, { pay: items })).toMatchObject([{ key: zeroHash }, ...items])
  expect(itemsOf('pay', {}, { pay: items })).toBeUndefined()
})

test('a new deployment of a job needs a confirmation only while the job’s last version has a changed brick', () => {
  const account = accountOf('pay', { node: 'pay' })
  const versionWith = (change) => {
    const steps = [
      { id: 'list', inputs: {}, change },
      { id: 'pay', inputs: { items: { node: 'list' } } },
    ]
    return { account, deployment: 'Old', content: { plan: { steps } } }
  }
  const [today, changed] = [versionWith(undefined), versionWith('It spells ids differently.')]
  expect(judgeChangedIds(today, [changed])).toMatchObject([{ code: 'safe_paid_by_other_job', needsConfirmation: true }])
  expect(judgeChangedIds(today, [today, changed])).toEqual([])
  expect(judgeChangedIds(today, [{ ...changed, account: accountOf('other', { node: 'pay' }) }])).toEqual([])
})
