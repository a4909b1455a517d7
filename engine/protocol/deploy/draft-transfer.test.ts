import { getAddress, type Hex, keccak256, zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { addressOfKey, signDigest } from '../observe/signature'
import { ownerActSchema } from './act'
import { deploymentIdOf } from './deployment-id'
import { draftTransfer } from './draft-transfer'
import { sampleAct } from './sample-act.fixture'
import { isKeptBy } from './transfer'
import { actBytes } from './verify-act'

const secret = new Uint8Array(32).fill(7)
const owner = addressOfKey(secret)
const operator: Hex = `0x${'11'.repeat(20)}`
const terms = {
  bundleId: `bafkrei${'a'.repeat(52)}`,
  targets: { feed: [{ chain: 'eip155:1', contract: 'feed' }] },
  committee: { operators: [{ name: 'Ada', address: operator }] },
  chains: { 'eip155:1': { controller: zeroAddress } },
  stakePha: 1,
  validityMs: 60_000,
}
const common = { text: { version: 3, name: 'Feed', address: owner }, instance: 'phat-old', owner, nonce: 0, expiryMs: 0 }
const act = ownerActSchema.parse({ action: 'deploy', ...common, founders: [operator], terms })
const signedAct = { act, signature: signDigest(keccak256(actBytes(act)), secret) }
const offer = { id: deploymentIdOf(act), name: 'Feed', move: 1, status: 'paused', signedAct } as const
const request = { instance: 'phat-new', owner, address: getAddress(owner), expiryMs: 0 }
const next = { nonce: 5, expiryMs: 60_000 }

test('a transfer keeps the act that the owner signed', async () => {
  const transfer = await draftTransfer(offer, request, next)
  expect(transfer).toMatchObject({
    instance: 'phat-new',
    owner,
    deployment: offer.id,
    nonce: 5,
    expiryMs: 60_000,
    move: 1,
    status: 'paused',
  })
  expect(transfer.text).toEqual({ version: 2, name: 'Feed', address: getAddress(owner) })
  expect(await draftTransfer({ ...offer, move: 3, status: 'running' }, request, next)).toMatchObject({ move: 3, status: 'running' })
  expect(isKeptBy(transfer, act)).toBe(true)
})

test.each([
  ['another deployment', { id: `0x${'22'.repeat(32)}` }],
  ['another name', { name: 'Test feed' }],
  ['other terms', { signedAct: { ...signedAct, act: { ...act, terms: { ...terms, stakePha: 2 } } } }],
  ['no act', { signedAct: null }],
  ['an act that names no workflow', { signedAct: { ...signedAct, act: sampleAct({ owner }) } }],
  ['an invalid move', { move: 0 }],
])('an offer with %s is refused', async (_, change) => {
  await expect(draftTransfer({ ...offer, ...change }, request, next)).rejects.toMatchObject({ code: 'reply_unexpected' })
})

function signedBy(key, fields) {
  const address = addressOfKey(key)
  const version = 'terms' in fields ? 3 : 2
  const act = ownerActSchema.parse({ ...common, owner: address, text: { version, name: 'Feed', address }, ...fields })
  return { act, signature: signDigest(keccak256(actBytes(act)), key) }
}
const upgrade = { action: 'upgrade', deployment: offer.id, terms }

test('a transfer keeps an upgrade of its deployment', async () => {
  const signed = signedBy(secret, upgrade)
  expect(isKeptBy(await draftTransfer({ ...offer, signedAct: signed }, request, next), signed.act)).toBe(true)
})

test.each([
  ['an upgrade by another owner', new Uint8Array(32).fill(8), upgrade],
  ['an upgrade of another deployment', secret, { ...upgrade, deployment: `0x${'22'.repeat(32)}` }],
  ['an act without terms', secret, { action: 'pause', deployment: offer.id }],
])('an offer with %s is refused, although its signature is valid', async (_, key, fields) => {
  await expect(draftTransfer({ ...offer, signedAct: signedBy(key, fields) }, request, next)).rejects.toMatchObject({
    code: 'reply_unexpected',
  })
})
