import fc from 'fast-check'
import { bytesToHex } from 'viem'
import { expect, test } from 'vitest'
import { buildStateTrie } from './state-trie.fixture'
import { openStorageProof } from './storage-proof'

const key = fc.array(fc.constantFrom(0, 1, 0x10), { minLength: 32, maxLength: 32 }).map((bytes) => bytesToHex(Uint8Array.from(bytes)))
const value = fc.uint8Array({ maxLength: 80, size: 'max' }).map((bytes) => bytesToHex(bytes))

test('a proof gives the values of its state, and an altered one gives no other', () => {
  fc.assert(
    fc.property(fc.dictionary(key, value, { minKeys: 1, maxKeys: 6 }), key, fc.nat(), (state, otherKey, position) => {
      const { stateRoot, proof } = buildStateTrie(state)
      const altered = proof.map((node, at) => (at === position % proof.length ? `${node}00` : node))
      const [read, readAltered] = [openStorageProof(stateRoot, proof), openStorageProof(stateRoot, altered)]
      for (const one of [...Object.keys(state), otherKey]) {
        expect(read(one)).toBe(state[one])
        expect([state[one], undefined]).toContain(readAltered(one))
      }
    }),
    { numRuns: 40 },
  )
})
