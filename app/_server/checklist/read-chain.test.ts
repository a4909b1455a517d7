import { numberToHex, zeroAddress } from 'viem'
import { expect, test, vi } from 'vitest'
import * as origins from '../owners/key-origin'
import { stubInstallation } from '../testing/stand-ins.fixture'
import { readChecklistChain } from './read-chain'

const [owner, other, throwaway] = [1, 2, 3].map((n) => numberToHex(n, { size: 20 }))
const feed = (state, fields) => ({ targets: [{ chain: 'c', feed: { now: { state }, ...fields } }] })
const held = (controller) => feed('live', { control: { controller } })
const account = (controller) => ({ substrateAccounts: [{ chain: 'c', controller }] })
const approvers = { threshold: 2 }

function read(fields, controller) {
  const viewFunds = async (_, { including }) => ({ including })
  stubInstallation({ chains: new Map([['c', { settings: {} }]]), viewBudgets: async () => ({ budgets: [] }), viewFunds })
  vi.spyOn(origins, 'isThrowawayKey').mockImplementation(async (key) => key === throwaway)
  return readChecklistChain(
    'c',
    { id: 'd', owner, targets: [], substrateAccounts: [], ...fields },
    { chains: controller && { c: { controller } } },
  )
}

test.each([
  ['the owner, without approvers', held(owner), other, 'set'],
  ['the owner, who could bypass the approvers', { ...held(owner), approvers }, other, 'owner'],
  ['another account, whatever was signed', { ...held(other), approvers }, owner, 'set'],
  ['nobody, whatever was signed', held(null), other, 'none'],
  ['the signed owner, before the feed exists', { ...feed('absent'), approvers }, owner, 'owner'],
  ['nobody, before the feed exists', feed('absent'), zeroAddress, 'none'],
  ['unknown while the chain is silent', feed('unknown'), other, 'unknown'],
  ['unknown for an inherited feed', feed('absent', { isInherited: true }), other, 'unknown'],
  ['unsupported in the first generation', feed('live'), undefined, 'unsupported'],
  ['the owner of a Substrate account, with approvers', { ...account(owner), approvers }, other, 'owner'],
  ['a throwaway key', account(throwaway), other, 'throwaway'],
])('the controller is %s', async (_, fields, signed, expected) => {
  expect((await read(fields, signed)).controllers).toEqual([expected])
})

test('the funds must also cover a deployment that is not running yet', async () => {
  expect((await read({ status: 'paused' })).gas).toEqual({ including: 'd' })
  expect((await read({ status: 'running' })).gas).toEqual({ including: undefined })
})
