import { encodeFunctionResult, toFunctionSelector, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { oracleAnchorAbi as abi } from '../../contracts/abi.gen'
import { signerSetHash } from '../signer-sets/registered-sets'
import { addressOf } from '../testing/stand-ins.fixture'
import { describeExpiredSet } from './expired-set'

const REGISTERED_MS = 1_800_000_000_000
const setOf = (version, member) => ({ version, members: [{ address: addressOf(member) }] })
const newest = { signersHash: signerSetHash(setOf(2, 7)), registeredAtMs: REGISTERED_MS, expiresAtMs: 0, validityMs: 0 }
const chain = {
  settings: { id: 'eip155:1', name: 'Ethereum' },
  call: async ({ data }) =>
    data.startsWith(toFunctionSelector('currentVersion(bytes32)'))
      ? encodeFunctionResult({ abi, functionName: 'currentVersion', result: 2n })
      : encodeFunctionResult({ abi, functionName: 'setOf', result: newest }),
}

test.for([
  ['another copy has registered the same members again', {}, 'original_runs'],
  ['this copy has given the newest version to other members', { stored: setOf(2, 8) }, 'original_runs'],
  ['this copy has registered the newest set', { stored: setOf(2, 7) }, 'set_expired'],
  ['a restore has lost the newest set', { gaps: [{ fromMs: REGISTERED_MS - 1, toMs: REGISTERED_MS + 1 }] }, 'set_expired'],
  ['the terms name operators', { operators: [{}] }, 'set_expired'],
  ['the owner has replaced the terms', { newestTerms: 2 }, 'set_expired'],
])('an expired set is explained when %s', async ([, { stored = setOf(1, 7), newestTerms = 1, gaps, operators }, code]) => {
  const store = { deployment: async () => ({ version: newestTerms }), signerSets: async () => [stored] }
  const loaded = { deployment: { id: zeroHash }, version: { n: 1 }, terms: { committee: { operators } } }
  const report = { slot: 0, anchor: addressOf(1), receiver: addressOf(2) }
  expect(await describeExpiredSet({ store, gaps }, chain, loaded, report)).toMatchObject({ code })
})
