import { concatHex } from 'viem'
import { expect, test, vi } from 'vitest'
import { anchorAbi } from '../../../contracts/abi.gen'
import { signersHash } from '../../../protocol/settle/signers'
import { addressOf, idOf, OPERATOR_TERMS, resultOrCode, SIMULATED_TERMS } from '../../testing/stand-ins.fixture'
import { readCommitteeState } from './read-committee'

const NOW_MS = 1_000_000_000
const [NAMED, DRAWN, STRANGERS] = [
  [1, 2, 3, 4],
  [5, 6, 7, 8],
  [9, 10, 11, 12],
].map((numbers) => numbers.map(addressOf))
const setOf = (members, change) => ({ signersHash: signersHash(members), registeredAtMs: BigInt(NOW_MS - 5), expiresAtMs: 0n, ...change })
const [valid, expired] = [{ expiresAtMs: BigInt(NOW_MS) }, { expiresAtMs: BigInt(NOW_MS - 1) }]

test.each([
  ['no set, and its operators as founders', [], {}, 'own'],
  ['no set, and other founders', [], { founders: STRANGERS }, 'founders'],
  ['its operators', [setOf(NAMED)], {}, 'own'],
  ['strangers', [setOf(STRANGERS)], {}, 'foreign'],
  ['an earlier committee that can still sign', [setOf(DRAWN, valid), setOf(NAMED)], {}, 'earlier'],
  ['strangers who can still sign', [setOf(STRANGERS, valid), setOf(DRAWN, valid), setOf(NAMED)], {}, 'foreign'],
  ['strangers who no longer can', [setOf(STRANGERS, expired), setOf(NAMED)], {}, 'own'],
  ['its simulated workers', [setOf(DRAWN)], { terms: SIMULATED_TERMS }, 'own'],
  ['too many handovers to read', Array(21).fill(setOf(NAMED)), {}, 'foreign'],
  ['a set that the node does not show yet', [setOf(NAMED, { registeredAtMs: 0n })], {}, 'not_mined_yet'],
])('the committee of a deployment with %s', async (_, sets, { founders = NAMED, terms = OPERATOR_TERMS }, state) => {
  vi.spyOn(Date, 'now').mockReturnValue(NOW_MS)
  const fields = anchorAbi.find(({ name }) => name === 'setOf').outputs[0].components
  const wordsOf = (set) => concatHex(fields.map(({ name }) => idOf(BigInt(set[name] ?? 0))))
  // Only `setOf` has a second argument, which is the version.
  const call = async ({ data }) => (data.length === 74 ? idOf(sets.length) : wordsOf(sets[Number(`0x${data.slice(74)}`) - 1]))
  const store = {
    deployment: async () => ({ founders }),
    signerSets: async () => sets.map((_, at) => ({ version: at + 1, members: DRAWN.map((address) => ({ address })) })),
  }
  expect(await resultOrCode(readCommitteeState({ store }, { settings: {}, call }, idOf(1), terms))).toBe(state)
})
