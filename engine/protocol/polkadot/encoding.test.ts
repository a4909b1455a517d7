import { createKeyMulti } from '@polkadot/util-crypto'
import fc from 'fast-check'
import { bytesToHex, encodeFunctionData, type Hex, parseAbi, size } from 'viem'
import { describe, expect, test } from 'vitest'
import { assetHub } from '../../../bricks/kit/substrate/asset-hub.fixture'
import { registry } from '../../../bricks/kit/substrate/polkadot-js.fixture'
import { signerOf } from '../../adapters/vault/keys'
import { lastBlockAt } from './account-state'
import { accountOfKey, addressOfPublicKey, multisigOf, publicKeyOf } from './accounts'
import { countsRelayBlocks } from './dialect'
import { prepareExtrinsic } from './extrinsic'
import { decodeFeedValue, encodeFeedValue, feedAttributeKey, isAfterMark, receiverOf } from './feed-value'
import { callOfIntent, deliveryCallEndMs, LAST_BLOCK_SLACK_MS } from './intent-call'
import { callOfStep } from './step-call'

const word = (digit: string): Hex => `0x${digit.repeat(64)}`
const signers = ['1', '2', '3', '4'].map((digit) => signerOf(word(digit)))
const keys = signers.map(publicKeyOf)
const key = feedAttributeKey('write', { decimals: 8, description: 'DOT / USD' })
const abi = parseAbi(['function write(int256, uint64)'])
const payloadOf = (answer: bigint) => encodeFunctionData({ abi, args: [answer, 1_700_000_000_000n] })

test('a public key belongs to its signer’s address, and bytes that are no point belong to none', () => {
  expect(keys.map(addressOfPublicKey)).toEqual(signers.map(({ address }) => address))
  expect(addressOfPublicKey(`0x05${'00'.repeat(32)}`)).toBeUndefined()
})

test('the multisig account is that of polkadot-js, and differs between deployments of the same members', () => {
  const { address, signatories, threshold } = multisigOf(keys, word('a'))
  expect([threshold, signatories.length, address]).toEqual([3, 5, bytesToHex(createKeyMulti(signatories, 3))])
  expect(multisigOf(keys.toReversed(), word('a')).address).toBe(address)
  expect(multisigOf(keys, word('b')).address).not.toBe(address)
})

test('every answer that Feed write allows fits the 64 bytes of a feed', () => {
  fc.assert(
    fc.property(fc.bigInt({ min: -(2n ** 175n), max: 2n ** 175n - 1n }), (answer) => {
      const value = encodeFeedValue(payloadOf(answer), key, word('c'))
      expect([size(value), decodeFeedValue(value)]).toEqual([64, { answer, decimals: 8, observedAtMs: 1_700_000_000_000, run: word('c') }])
    }),
  )
})

test('runs are ordered by time and then by id, and a run never follows itself', () => {
  const mark = { observedAtMs: 256, run: word('5') }
  const after = (observedAtMs: number, digit: string) => isAfterMark({ observedAtMs, run: word(digit) }, mark)
  expect([after(257, '1'), after(256, '6'), after(256, '4'), after(255, '9'), after(300, '5')]).toEqual([true, true, false, false, false])
})

describe('on Polkadot Asset Hub’s published metadata', () => {
  const runtime = { metadata: assetHub, specVersion: 2_000_000, transactionVersion: 15 }
  const options = { runtime, genesis: word('0'), at: { number: 1_000, hash: word('d') }, signer: accountOfKey(keys[0]), nonce: 70 }

  test('polkadot-js decodes an approval as the update that was meant', () => {
    const report = { receiver: receiverOf(7, key), run: word('c'), observedAt: '1700000000000' }
    const account = { address: word('e'), collection: 7 }
    const intent = { kind: 'deliver', account, counter: 41, lastBlock: 30_000_000, reports: [{ report, payload: payloadOf(-5n) }] }
    const step = { kind: 'approve', intent, timepoint: { height: 9, index: 2 }, maxWeight: { refTime: '5000000000', proofSize: '70000' } }
    const call = callOfStep(assetHub, step, multisigOf(keys, word('a')), options.signer, callOfIntent(intent, { metadata: assetHub }))
    const { digest, withSignature } = prepareExtrinsic(call, options)
    const extrinsic = registry.createType('Extrinsic', withSignature(signers[0].sign(digest)))

    expect([extrinsic.nonce.toNumber(), extrinsic.era.asMortalEra.birth(1_100), extrinsic.method.method]).toEqual([70, 1_000, 'asMulti'])
    const proxy = extrinsic.method.args[3]
    const [expiry, ...calls] = proxy.args[2].args[0]
    expect([proxy.args[0].value.toHex(), expiry.args[1].endBlock.toString()]).toEqual([word('e'), '30000000'])
    expect(calls.map(({ section, method, args }) => `${section}.${method}(${args[0]}, ${args[1]})`)).toEqual([
      ...['nfts.burn(7, 41)', 'nfts.mint(7, 42)', 'nfts.setAttribute(7, )', 'nfts.setAttribute(7, )'],
    ])
    expect(decodeFeedValue(calls[3].args[4].toHex())?.answer).toBe(-5n)
  })

  test.each([600_000, 86_400_000])(
    'a member that measures slower blocks accepts the last block of a report valid for %i ms',
    async (untilMs) => {
      const at = { number: 1_000, hash: word('d'), timeMs: 0 }
      // Without a relay chain’s height, each side counts in the block time that it has measured.
      const chainWith = (blockTimeMs: number) => ({ settings: { blockTimeMs }, runtimeAt: async () => runtime, storage: async () => null })
      const lastBlock = await lastBlockAt(chainWith(6_000), at, deliveryCallEndMs(0, untilMs))
      for (const blockTimeMs of [6_100, 12_000])
        expect(lastBlock).toBeLessThanOrEqual(await lastBlockAt(chainWith(blockTimeMs), at, untilMs + LAST_BLOCK_SLACK_MS))
    },
  )

  test('nfts is taken to count relay blocks', () => {
    expect(countsRelayBlocks(assetHub)).toBe(true)
  })

  test('an unknown extension is left out if its data is optional, and refused otherwise', () => {
    const { decoded, lookup } = assetHub
    const known = decoded.extrinsic.extensionsByVersion[0]
    const idOf = (kind: string) => decoded.lookup.find(({ id }) => lookup(id).type === kind).id
    const lengthWith = (...kinds: string[]) => {
      const unknown = kinds.map((kind) => ({ identifier: 'AsPerson', type: idOf(kind), additionalSigned: idOf('void') }))
      const metadata = { ...assetHub, decoded: { ...decoded, extrinsic: { extensionsByVersion: { 0: [...unknown, ...known] } } } }
      return size(prepareExtrinsic(Uint8Array.of(0, 0, 0), { ...options, runtime: { ...runtime, metadata } }).withSignature('0x00'))
    }
    expect(lengthWith('void', 'option')).toBe(lengthWith() + 1)
    expect(() => lengthWith('primitive')).toThrow(/unknown transaction extension AsPerson/)
  })
})
