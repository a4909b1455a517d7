import { type Hex, zeroAddress, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { LOCAL_SUBSTRATE_CHAIN as CHAIN } from '../../../bricks/kit/chains/chain-id'
import { signerOf } from '../../adapters/vault/keys'
import { hashOf } from '../../protocol/observe/witness'
import { publicKeyOf, pureAddress } from '../../protocol/polkadot/accounts'
import { feedAttributeKey, receiverOf } from '../../protocol/polkadot/feed-value'
import { type Evidence, evidenceSchema, sealEvidence } from '../../protocol/record/evidence'
import { readBundle } from '../../workflow/bundle/make-bundle'
import { catalogueOf } from '../../workflow/compile/resolve'
import { makeEvidence } from './evidence.fixture'
import { termsIn } from './verify/replay'
import { checkTargets } from './verify/targets'
import { verifyEvidence } from './verify-evidence'

const catalogue = catalogueOf(bricks)
const operators = ['Ada', 'Ben', 'Cleo', 'Dev', 'Eli', 'Fay', 'Gus']
const keyOf = (name: string) => publicKeyOf(signerOf(hashOf('test-key', name)))
const evm = await makeEvidence({}, undefined, { operators, terms: { chains: { 'eip155:31337': { controller: zeroAddress } } } })
const bundle = readBundle(evm.bundle.text, evm.bundle.id)
const KEY = feedAttributeKey('write', bundle.content.settlements[0]?.feed ?? { decimals: 0, description: '' })
const word = (byte: string): Hex => `0x${byte.repeat(32)}`

/** The run with a Substrate feed after its EVM feed. Its terms are no longer the signed ones, which the check of targets does not notice. */
function mixed() {
  const created = { founderKeys: operators.map(keyOf), height: 5, index: 2 }
  const address = pureAddress(created, evm.deployment.id)
  const target = { chain: CHAIN, anchor: address, receiver: receiverOf(3, KEY), setVersion: 0, feed: true }
  const evidence = evidenceSchema.parse({ ...evm, format: 'phat.evidence/4', accounts: {} })
  const account = { ...created, address, collection: 3 }
  const terms = termsIn(evidence)
  const signed: (typeof terms.targets)[string][number] = { chain: CHAIN, contract: 'feed' }
  evidence.accounts[CHAIN] = account
  evidence.targets.write?.push(target)
  terms.targets.write?.push(signed)
  terms.chains = { ...terms.chains, [CHAIN]: { controller: word('c0') } }
  return { evidence, account, target, signed }
}
const check = (evidence: Evidence) => checkTargets({ evidence, bundle, catalogue, agreement: null, again: new Map(), tail: null })

test('the targets of both families are checked side by side', async () => {
  expect(await check(mixed().evidence)).toMatch(
    new RegExp(`^anchor 0x.*signer set 1; feed ${KEY} on ${CHAIN}, account 5\\w+, collection 3$`),
  )
})

test.each<[string, (run: ReturnType<typeof mixed>) => unknown, RegExp]>([
  ['an account of other keys', ({ account }) => account.founderKeys.splice(0, 1, keyOf('Mallory')), /not the keys of the founders/],
  ['an account from another block', ({ account }) => account.height++, /accounts\..*\.address is/],
  [
    'an account on another chain',
    ({ evidence, account }) => Object.assign(evidence.accounts, { [`polkadot:${'11'.repeat(16)}`]: account }),
    /is not on a Substrate chain that/,
  ],
  ['another account', ({ target }) => Object.assign(target, { anchor: word('11') }), /1\.anchor is/],
  ['another collection', ({ target }) => Object.assign(target, { receiver: receiverOf(4, KEY) }), /1\.receiver is/],
  ['another feed', ({ target }) => Object.assign(target, { receiver: receiverOf(3, word('11')) }), /1\.receiver is/],
  ['a call that the bundle does not have', ({ signed }) => Object.assign(signed, { contract: 'call' }), /neither a feed/],
  [
    'an EVM target without a signer set',
    ({ evidence }) => Object.assign(evidence.targets.write?.[0] ?? {}, { setVersion: 0 }),
    /setVersion/,
  ],
])('%s is a difference', async (_, change, message) => {
  const run = mixed()
  change(run)
  await expect(check(run.evidence)).rejects.toThrow(message)
})

test('a run without an account verifies, unless it claims a delivery', async () => {
  const { evidence, target } = mixed()
  evidence.accounts = {}
  Object.assign(target, { anchor: zeroHash, receiver: receiverOf(0, KEY) })
  expect(await check(evidence)).toContain('no account yet')
  evidence.settlements.push({ slot: 1, chain: CHAIN, status: 'final', txHash: null, blockNumber: null, blockHash: null })
  await expect(check(evidence)).rejects.toThrow('it has no account there')
})

test('a file has accounts exactly if its terms have a Substrate target', async () => {
  const { accounts: _, ...rest } = mixed().evidence
  expect((await verifyEvidence(sealEvidence(rest), catalogue)).checks.at(-1)).toMatchObject({ id: 'owner', ok: false })
  const relabelled = sealEvidence(evidenceSchema.parse({ ...evm, format: 'phat.evidence/4', accounts: {} }))
  expect((await verifyEvidence(relabelled, catalogue)).checks.at(-1)).toMatchObject({ id: 'owner', ok: false })
})
