import { numberToHex, zeroAddress } from 'viem'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { recordKeyOrigin } from '../owners/key-origin'
import { serveInstallation } from '../testing/installed.fixture'
import { readChecklistChain, uncountedIdOf } from './read-chain'

const CHAIN = 'eip155:31337'
const [owner, other, throwaway] = [1, 2, 3].map((n) => numberToHex(n, { size: 20 }))
const feed = (state, fields) => ({ targets: [{ chain: CHAIN, feed: { now: { state }, ...fields } }] })
const held = (controller) => feed('live', { control: { controller } })
const account = (controller) => ({ substrateAccounts: [{ chain: CHAIN, controller }] })
const approvers = { threshold: 2 }

let served: Awaited<ReturnType<typeof serveInstallation>>
beforeAll(async () => {
  served = await serveInstallation({ isRunning: false })
  await recordKeyOrigin(throwaway, true)
})
afterAll(() => served?.close())

function read(fields, controller) {
  return readChecklistChain(
    CHAIN,
    { id: 'd', status: 'running', owner, targets: [], substrateAccounts: [], ...fields },
    { chains: controller && { [CHAIN]: { controller } } },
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

test('the funds must also cover a deployment that is not running yet', () => {
  expect(['paused', 'running'].map((status) => uncountedIdOf({ id: 'd', status }))).toEqual(['d', undefined])
})
