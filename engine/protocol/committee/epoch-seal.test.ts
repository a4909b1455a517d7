import { expect, test } from 'vitest'
import { addressOfKey, recoverSigner, signDigest } from '../observe/signature'
import { drawCommittee } from './draw'
import { epochDigest, redrawCommittee, registrarsNeeded, sealedBy } from './epoch-seal'
import { makeRoster } from './roster'

const workers = [0, 1, 2, 3, 4].map((index) => ({ index, city: 'Oslo', region: 'Europe', confidence: 1, stakePha: index + 1 }))
const roster = makeRoster(workers)
const proof = roster.prove(workers)
const epoch = { network: '0x01', epoch: 3, randomness: '0xbb' }
const secret = new Uint8Array(32).fill(7)
const address = addressOfKey(secret)
const sealOf = (hash) => ({ address, signature: signDigest(epochDigest({ ...epoch, roster: hash }), secret) })
const seal = sealOf(roster.hash)

test('the hash of a roster and the digest of an epoch never change', () => {
  expect([roster.hash, epochDigest({ ...epoch, roster: roster.hash })]).toMatchInlineSnapshot(`
    [
      "0xe56b8e6a07223784c0f1afd8491878216aab06ca93ba379ac49bf44335c85feb",
      "0xe139385679a618aad0684cdbe0185fc4d084be521b2d6f20016e3b539e45af0a",
    ]
  `)
})

test('a seal needs more than half of the registrars', () => {
  expect([1, 2, 3, 4, 5].map(registrarsNeeded)).toEqual([1, 2, 2, 3, 3])
})

test('a registrar counts once, and only under its own address', () => {
  const gatekeepers = [seal, seal, { ...seal, address: `0x${'11'.repeat(20)}` }]
  expect(sealedBy({ gatekeepers, roster: proof }, epoch, recoverSigner)).toEqual([address])
  expect(sealedBy({ gatekeepers: [sealOf(null)], roster: null }, epoch, recoverSigner)).toEqual([address])
})

test.each([
  ['network', { network: '0x02' }, proof],
  ['epoch', { epoch: 4 }, proof],
  ['randomness', { randomness: '0xbc' }, proof],
  ['roster', {}, makeRoster(workers.slice(1)).prove([])],
  ['epoch without a roster', {}, null],
])('a seal does not count for another %s', (_, change, other) => {
  expect(sealedBy({ gatekeepers: [seal], roster: other }, { ...epoch, ...change }, recoverSigner)).toEqual([])
})

test('a committee is drawn again from the signed roster, and from the fallback only without one', () => {
  const terms = { ...epoch, deployment: '0xaa', policy: { n: 2, minConfidence: 1 } }
  const fallback = workers.map((worker) => ({ ...worker, city: 'Lima' }))
  expect(redrawCommittee({ roster: proof }, terms, () => fallback)).toEqual(drawCommittee({ ...terms, roster: workers }))
  expect(redrawCommittee({ roster: null }, terms, () => fallback)).toEqual(drawCommittee({ ...terms, roster: fallback }))
})
