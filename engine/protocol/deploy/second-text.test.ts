import { Keyring } from '@polkadot/keyring'
import { u8aToHex } from '@polkadot/util'
import { cryptoWaitReady } from '@polkadot/util-crypto'
import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { actMessage } from './message'
import { sampleAct } from './sample-act.fixture'
import { signInMessage } from './sign-in'
import { textBytes, verifyAct, verifyText } from './verify-act'

const ADDRESS = '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY'
const BOB = '5FHneW46xGXgs5mUiveU4sbTyGBzmstUspZC92UhjJM694ty'
const named = (name: string, address = ADDRESS) => sampleAct({ text: { version: 2, name, address } })
const { instance, owner, expiryMs } = sampleAct()

/** What a wallet’s window shows without scrolling: seven lines of some sixty columns. */
const WINDOW_LINES = 7
const WINDOW_COLUMNS = 63

test('the second text of a deployment begins with its key facts, and never changes', () => {
  expect(actMessage(named('ETH/USD feed'))).toBe(`Phat Bricks: deploy a workflow
Workflow: "ETH/USD feed"
To: eip155:84532, a feed of its own
To: eip155:1287 0x41F0c82a9E7d05b36C1aF4288dB0e95C07b3A6Ce
Good until: 2026-11-22 14:45 UTC
Account: 5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY

Bundle:
bafkreih4q2m7vd3ks5zn6wqkf2hxe7v4bocrt6g2yqj5lhd3mwv7zcx3ue
Brick n6 writes to:
eip155:84532, a feed of its own
eip155:1287 0x41F0c82a9E7d05b36C1aF4288dB0e95C07b3A6Ce
Committee: 7 workers, 5 must agree, 2 may lie
Confidence: levels 1 to 3
Stake: 1200 test PHA, refundable
A report is valid for: 10 min
Act number: 17
Installation: phat-5f2a9c31`)
})

test('an act that sets no terms names the deployment', () => {
  const text = { version: 2 as const, name: 'ETH/USD feed', address: ADDRESS }
  const deployment = `0x${'ab'.repeat(16)}${'cd'.repeat(16)}` as const
  expect(
    actMessage({ action: 'close', instance, owner, nonce: 18, expiryMs: expiryMs + 1, deployment, text }),
  ).toBe(`Phat Bricks: close a deployment, stake returned
Workflow: "ETH/USD feed"
Good until: 2026-11-22T14:45:00.001Z
Account: 5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY

Deployment:
0x${'ab'.repeat(16)}
${'cd'.repeat(16)}
Act number: 18
Installation: phat-5f2a9c31`)
})

test('each version of the sign-in text shows its scope and expiry, and never changes', () => {
  expect(
    signInMessage({ instance, owner, expiryMs, text: { version: 2, address: ADDRESS } }),
  ).toBe(`Phat Bricks: sign in, to manage your secrets
It deploys nothing and moves no funds.
Signed in until: 2026-11-22 14:45 UTC
Account: 5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY

Installation: phat-5f2a9c31`)
  expect(
    signInMessage({ instance, owner, expiryMs, text: { version: 3, address: ADDRESS } }),
  ).toBe(`Phat Bricks: sign in, to manage your secrets and runs
Runs may be cancelled, and their reports sent again.
It deploys nothing and moves no funds.
Signed in until: 2026-11-22 14:45 UTC
Account: 5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY

Installation: phat-5f2a9c31`)
  expect(
    signInMessage({ instance, owner, expiryMs, text: { version: 4, address: ADDRESS } }),
  ).toBe(`Phat Bricks: sign in, to manage your secrets, runs and publishing
Runs may be cancelled, and their reports sent again.
Evidence and bundles may be made public, with your storage credits.
It deploys nothing and moves no other funds.
Signed in until: 2026-11-22 14:45 UTC
Account: 5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY

Installation: phat-5f2a9c31`)
  expect(
    signInMessage({ instance, owner, expiryMs, text: { version: 5, address: ADDRESS } }),
  ).toBe(`Phat Bricks: sign in, to manage your secrets, runs and publishing
Runs may be cancelled, and their reports sent again.
Evidence and bundles may be made public, with your storage credits.
Public status pages may be published and revoked.
It deploys nothing and moves no other funds.
Signed in until: 2026-11-22 14:45 UTC
Account: 5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY

Installation: phat-5f2a9c31`)
})

describe('a workflow’s name', () => {
  const linesOf = (name: string) =>
    actMessage(named(name))
      .split('\n')
      .filter((line) => /^(Workflow|Exact name)/.test(line))

  test.each([
    ['Prix de l’électricité', 'Workflow, roughly: "Prix de l\'electricite"', 'Exact name: "Prix de l\\u{2019}\\u{e9}lectricit\\u{e9}"'],
    ['Цена ETH', 'Workflow, roughly: "Tsena ETH"', 'Exact name: "\\u{426}\\u{435}\\u{43d}\\u{430} ETH"'],
    ['价格 ETH', 'Workflow: "\\u{4ef7}\\u{683c} ETH"'],
    ['a" b\\', 'Workflow: "a\\" b\\\\"'],
    ['x'.repeat(60), `Workflow, roughly: "${'x'.repeat(37)}..."`, `Exact name: "${'x'.repeat(40)}"`, `Exact name: "${'x'.repeat(20)}"`],
  ])('%s is shown both recognisably and exactly', (name, ...lines) => {
    expect(linesOf(name)).toEqual(lines)
  })

  test('cannot add a line to the text, or push one out of the wallet’s window', () => {
    const lines = ['Phat Bricks: deploy', 'Workflow', 'To: ', 'To: ', 'Good until: 2026', `Account: ${ADDRESS}`, '']
    fc.assert(
      fc.property(
        fc.oneof(
          fc.string({ unit: 'binary', minLength: 1, maxLength: 120 }),
          fc.constantFrom('a\nGood until: 2099-01-01 00:00 UTC', 'a\r\u2028\u202eTo: no chain', ' '.repeat(120)),
        ),
        (name) => {
          const text = actMessage(named(name))
          expect(text).toMatch(/^[\x20-\x7e\n]+$/)
          const top = text.split('\n').slice(0, WINDOW_LINES)
          expect(top.map((line, index) => line.startsWith(lines[index] ?? '?'))).toEqual(lines.map(() => true))
          expect(text.split('\n').filter((line) => line.startsWith('Good until: '))).toHaveLength(1)
          expect(Math.max(...text.split('\n').map(({ length }) => length))).toBeLessThanOrEqual(WINDOW_COLUMNS)
        },
      ),
      { numRuns: 50 },
    )
  })
})

test('many targets do not push the time out of the window', () => {
  const { terms } = sampleAct()
  const chains = [1, 10, 137].map((id) => ({ chain: `eip155:${id}`, contract: 'feed' as const }))
  const text = actMessage({ ...named('Feed'), terms: { ...terms, targets: { a: chains, b: chains.slice(0, 1) } } })
  expect(text).toContain('\nTo: 3 places, each named below\nGood until: ')
  expect(text).toContain('Brick a writes to:\neip155:1, a feed of its own\neip155:10, a feed of its own\neip155:137')
})

test('targets are listed in the order of their bricks’ ids', () => {
  const on = (chain) => [{ chain, contract: 'feed' }]
  const text = actMessage({ ...named('Feed'), terms: { ...sampleAct().terms, targets: { b: on('eip155:1'), a: on('eip155:2') } } })
  expect(text).toContain('\nTo: eip155:2, a feed of its own\nTo: eip155:1, a feed of its own\n')
  expect(text).toContain('\nBrick a writes to:\neip155:2, a feed of its own\nBrick b writes to:\neip155:1, a feed of its own\n')
})

test('a region is shown exactly, and an expiry with its seconds', () => {
  const terms = { ...sampleAct().terms, committee: { n: 7, minConfidence: 3, regions: ['Zürich'] } }
  const text = actMessage({ ...named('Feed'), terms, expiryMs: expiryMs + 30_000 })
  expect(text).toContain('\nRegion: "Z\\u{fc}rich"\n')
  expect(text).toContain('\nGood until: 2026-11-22T14:45:30.000Z\n')
})

test('the address is the one that the wallet shows, under any prefix, and no other account’s', async () => {
  await cryptoWaitReady()
  const pair = new Keyring({ type: 'sr25519' }).addFromUri('//Alice')
  for (const prefix of [0, 2, 42]) {
    const act = named('Feed', new Keyring({ ss58Format: prefix }).encodeAddress(pair.publicKey, prefix))
    const signed = { act, signature: u8aToHex(pair.sign(textBytes(actMessage(act)))) }
    await expect(verifyAct(signed)).resolves.toBeUndefined()
    // The address is part of what was signed.
    await expect(verifyAct({ ...signed, act: named('Feed', ADDRESS.toLowerCase()) })).rejects.toThrow()
    const { text: _, ...untold } = act
    await expect(verifyAct({ ...signed, act: untold })).rejects.toMatchObject({ code: 'act_altered' })
  }
  await expect(verifyAct({ act: named('Feed', BOB), signature: `0x${'11'.repeat(64)}` })).rejects.toMatchObject({ code: 'act_unfit' })
  await expect(verifyText('hello', u8aToHex(pair.sign(textBytes('hello'))), owner)).resolves.toBeUndefined()
})
