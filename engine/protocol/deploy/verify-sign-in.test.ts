import { keccak256 } from 'viem'
import { describe, expect, test, vi } from 'vitest'
import { addressOfKey, signDigest } from '../observe/signature'
import { recoveryRequestMessage, recoveryRequestSchema, verifyRecoveryRequest } from './recovery-request'
import { sampleAct } from './sample-act.fixture'
import { scopeOf, signInMessage } from './sign-in'
import { actBytes, checkContext, textBytes, verifyAct, verifyText } from './verify-act'
import { verifySignIn } from './verify-sign-in'

const HOUR_MS = 3_600_000
const secret = new Uint8Array(32).fill(7)
const owner = addressOfKey(secret)
const stranger = `0x${'11'.repeat(20)}`
const sign = (text) => signDigest(keccak256(textBytes(text)), secret)
const codeOf = (promise) => promise.then(() => 'verified').catch((error) => error.code)
const common = { instance: 'phat-here', owner, expiryMs: 48 * HOUR_MS }
const context = { instance: 'phat-here', nowMs: common.expiryMs - 1 }

describe('a sign-in', () => {
  const signIn = { ...common, text: { version: 2, address: owner } }
  const signature = sign(signInMessage(signIn))

  test.each([
    ['just before it expires', {}, {}, 'verified'],
    ['when it expires', {}, { nowMs: 48 * HOUR_MS }, 'act_expired'],
    ['a day before it expires', {}, { nowMs: 24 * HOUR_MS }, 'verified'],
    ['more than a day before it expires', {}, { nowMs: 24 * HOUR_MS - 1 }, 'act_expired'],
    ['on another installation', {}, { instance: 'phat-other' }, 'act_foreign'],
    ['rewritten for another installation', { instance: 'phat-other' }, { instance: 'phat-other' }, 'act_altered'],
    ['with a later expiry', { expiryMs: common.expiryMs + 1 }, {}, 'act_altered'],
    ['with a wider scope', { text: { version: 3, address: owner } }, {}, 'act_altered'],
    ['for another owner than its text shows', { owner: stranger }, {}, 'act_unfit'],
  ])('%s', async (_, change, where, code) => {
    expect(await codeOf(verifySignIn({ ...signIn, ...change }, signature, { ...context, ...where }))).toBe(code)
  })

  test('has the scope of its text’s version', () => {
    const scopes = [undefined, 2, 3, 4, 5].map((version) => scopeOf({ ...common, text: version && { version, address: owner } }))
    expect(scopes).toEqual(['secrets', 'secrets', 'runs', 'publishing', 'status_pages'])
  })

  test('has a text that shows the installation, the owner and the expiry, and never changes', () => {
    expect(signInMessage(common)).toBe(
      `Phat Bricks sign-in, to manage secrets\n\nInstance:    phat-here\nOwner:       ${owner}\nExpires:     1970-01-03T00:00:00.000Z`,
    )
    expect(signInMessage(signIn)).toBe(`Phat Bricks: sign in, to manage your secrets
It deploys nothing and moves no funds.
Signed in until: 1970-01-03 00:00 UTC
Account: ${owner}

Installation: phat-here`)
  })
})

describe('a recovery request', () => {
  const request = recoveryRequestSchema.parse({ ...common, address: owner })
  const signature = sign(recoveryRequestMessage(request))

  test.each([
    ['just before it expires', {}, {}, 'verified'],
    ['when it expires', {}, { nowMs: 48 * HOUR_MS }, 'act_expired'],
    ['on another installation', {}, { instance: 'phat-other' }, 'act_foreign'],
    ['for another owner', { owner: stranger, address: stranger }, {}, 'act_altered'],
    ['for another owner than its text shows', { owner: stranger }, {}, 'act_unfit'],
  ])('%s', async (_, change, where, code) => {
    expect(await codeOf(verifyRecoveryRequest({ request: { ...request, ...change }, signature }, { ...context, ...where }))).toBe(code)
  })
})

test('an act may expire in exactly an hour, and no later', () => {
  expect(() => checkContext(common, { nowMs: 47 * HOUR_MS })).not.toThrow()
  expect(() => checkContext(common, { nowMs: 47 * HOUR_MS - 1 })).toThrow('more than an hour')
})

test('a faster way to recover the signer is trusted only if it finds the owner', async () => {
  const signature = sign('Another text')
  const codes = [owner, stranger, null].map((found) => codeOf(verifyText('A text', signature, owner, () => found)))
  expect(await Promise.all(codes)).toEqual(['verified', 'act_altered', 'act_altered'])
})

test('a faster way to recover the signer gets the digest of the signed bytes, and the signature', async () => {
  const recover = vi.fn(() => owner)
  const [act, request, signature] = [sampleAct({ owner }), { ...common, address: owner }, sign('Another text')]
  await verifyAct({ act, signature }, { recover })
  await verifyRecoveryRequest({ request, signature }, { ...context, recover })
  expect(recover.mock.calls).toEqual([
    [keccak256(actBytes(act)), signature],
    [keccak256(textBytes(recoveryRequestMessage(request))), signature],
  ])
})
