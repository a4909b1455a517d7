import { encodeFunctionResult, toFunctionSelector, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { oracleAnchorAbi as abi } from '../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { addressOf } from '../testing/stand-ins.fixture'
import { checkExpiredSet } from './check-expired-set'

const REGISTERED_MS = 1_800_000_000_000
const FIRST_ANCHOR = addressOf(1)

/** The anchor’s newest set has version 2. */
const chain = {
  settings: { id: 'eip155:1', name: 'Ethereum' },
  call: async ({ data }) =>
    data.startsWith(toFunctionSelector('currentVersion(bytes32)'))
      ? encodeFunctionResult({ abi, functionName: 'currentVersion', result: 2n })
      : encodeFunctionResult({
          abi,
          functionName: 'setOf',
          result: { signersHash: zeroHash, registeredAtMs: REGISTERED_MS, expiresAtMs: 0, validityMs: 0 },
        }),
}

test.for([
  ['another copy has registered the newest set', {}, 'original_runs'],
  ['another copy has registered it on the v1 anchor', { anchor: FIRST_ANCHOR }, 'original_runs'],
  ['this copy has registered it', { storedSet: 2 }, 'set_expired'],
  ['this copy has registered it on the v1 anchor', { storedSet: 2, anchor: FIRST_ANCHOR }, undefined],
  ['a restore has lost it', { gaps: [{ fromMs: REGISTERED_MS - 1, toMs: REGISTERED_MS + 1 }] }, 'set_expired'],
  ['the terms name operators', { operators: [{}] }, 'set_expired'],
  ['the owner has replaced the terms', { newestTerms: 2 }, 'set_expired'],
])(
  'an expired set is explained when %s',
  async ([, { anchor = ANCHOR_ADDRESS, storedSet = 1, newestTerms = 1, gaps, operators }, code]) => {
    const store = { deployment: async () => ({ version: newestTerms }), signerSets: async () => [{ version: storedSet }] }
    const loaded = { deployment: { id: zeroHash }, version: { n: 1 }, terms: { committee: { operators } } }
    const error = await checkExpiredSet({ store, gaps }, chain, loaded, { slot: 0, anchor, receiver: addressOf(2) }).catch(
      (thrown) => thrown,
    )
    expect(error && (error.failure?.code ?? error)).toBe(code)
  },
)
