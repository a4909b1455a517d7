import fc from 'fast-check'
import { expect, test } from 'vitest'
import { rosterOf } from '../../simulator/roster'
import type { CommitteePolicy } from '../deploy/act'
import { type DrawTerms, drawCommittee } from './draw'
import { drawProven, makeRoster } from './roster'
import { rosterProofSchema, verifyLeaf } from './roster-tree'

const roster = makeRoster(rosterOf('0x01', 23_000))
const terms: DrawTerms = { policy: { n: 7, minConfidence: 5 }, deployment: '0xaa', epoch: 3, randomness: '0xbb' }
const policies: fc.Arbitrary<CommitteePolicy> = fc.record(
  {
    n: fc.integer({ min: 1, max: 31 }),
    minConfidence: fc.integer({ min: 1, max: 5 }),
    regions: fc.constantFrom<string[]>(['Europe'], ['Asia', 'Oceania'], []),
  },
  { requiredKeys: ['n', 'minConfidence'] },
)

test('a proof gives the same committee as the whole roster', () => {
  fc.assert(
    fc.property(policies, fc.nat(), (policy, epoch) => {
      const drawn = drawCommittee({ ...terms, policy, epoch, roster: roster.entries })
      const proof = roster.prove(drawn)
      expect(drawProven(proof, { ...terms, policy, epoch })).toEqual(drawn)
      expect(proof.leaves.length).toBeLessThanOrEqual(policy.n)
    }),
    { numRuns: 60, seed: 13 },
  )
})

test('a proof fits the smallest rosters too', () => {
  for (const size of [1, 2, 15, 16, 17, 33, 49, 200]) {
    const small = makeRoster(rosterOf('0x02', size).map((entry) => ({ ...entry, region: 'Europe', confidence: 1 })))
    const policy = { n: 1, minConfidence: 1 }
    for (let epoch = 0; epoch < 40; epoch++) {
      const drawn = drawCommittee({ ...terms, policy, epoch, roster: small.entries })
      expect(drawProven(small.prove(drawn), { ...terms, policy, epoch })).toEqual(drawn)
    }
  }
})

test('a proof with a forged stake, position or path, or a missing leaf, is refused', () => {
  const drawn = drawCommittee({ ...terms, roster: roster.entries })
  const proof = () => structuredClone(roster.prove(drawn))
  const [worker] = proof().leaves[0]?.workers ?? []
  const forged: [string, (made: ReturnType<typeof proof>) => void][] = [
    ['stake', ({ leaves: [leaf] }) => void Object.assign(leaf?.workers[0] ?? {}, { stakePha: (worker?.stakePha ?? 0) + 1 })],
    ['place', ({ leaves: [leaf] }) => void Object.assign(leaf ?? {}, { leaf: (leaf?.leaf ?? 0) ^ 1 })],
    ['start', ({ leaves: [leaf] }) => void Object.assign(leaf ?? {}, { fromPha: (leaf?.fromPha ?? 0) + 1 })],
    ['path', ({ leaves: [leaf] }) => void leaf?.path.pop()],
    ['leaf', ({ leaves }) => void leaves.pop()],
    ['group', ({ leaves: [leaf] }) => void Object.assign(leaf ?? {}, { group: 99 })],
  ]
  for (const [what, forge] of forged) {
    const made = proof()
    forge(made)
    expect(() => drawProven(made, terms), what).toThrow(expect.objectContaining({ code: 'draw_unproven' }))
  }
})

test('a roster’s hash depends on its workers, but not on their order', () => {
  const workers = rosterOf('0x03', 500)
  const { hash } = makeRoster(workers)
  expect(makeRoster(workers.toReversed()).hash).toBe(hash)
  expect(makeRoster(workers.slice(1)).hash).not.toBe(hash)
  expect(makeRoster(workers.map((worker, at) => (at === 7 ? { ...worker, city: 'Atlantis' } : worker))).hash).not.toBe(hash)
})

const workerOf = (index, more) => ({ index, city: 'Oslo', region: 'Europe', confidence: 1, stakePha: 1, ...more })

test('a roster leaves out workers without stake, and groups the rest by region and confidence level', () => {
  const workers = [{ confidence: 2 }, { stakePha: 0 }, {}, { region: 'Asia' }, {}].map((more, index) => workerOf(index, more))
  const { entries, prove } = makeRoster(workers)
  expect(entries.map(({ index }) => index)).toEqual([3, 2, 4, 0])
  expect(prove([]).groups.map(({ region, confidence, workers }) => `${region} ${confidence} ${workers}`)).toEqual([
    'Asia 1 1',
    'Europe 1 2',
    'Europe 2 1',
  ])
  expect(prove([workers[1]]).leaves).toEqual([])
})

test('a proof gives the same committee where every point is at the boundary between two workers', () => {
  const small = makeRoster([0, 1, 2, 3].map((index) => workerOf(index, { confidence: index < 2 ? 1 : 2 })))
  const all = { ...terms, policy: { n: 4, minConfidence: 2 } }
  const { groups, leaves } = small.prove(small.entries)
  expect(drawProven({ groups, leaves }, all)).toEqual(drawCommittee({ ...all, roster: small.entries }))
  expect(() => drawProven({ groups, leaves }, { ...all, policy: { n: 3, minConfidence: 1 } })).toThrow(/Only 2 workers/)
})

test.each([1, 16, 17, 33, 80])('in a group of %i workers, a leaf verifies only at its own position and with its exact path', (size) => {
  const small = makeRoster(Array.from({ length: size }, (_, index) => workerOf(index)))
  const {
    groups: [group],
    leaves,
  } = small.prove(small.entries)
  expect(leaves).toHaveLength(Math.ceil(size / 16))
  for (const leaf of leaves) {
    expect([0, 1, 2, 3, 4, 5, 6, 7, 8].filter((at) => verifyLeaf(group, { ...leaf, leaf: at }))).toEqual([leaf.leaf])
    expect(verifyLeaf(group, { ...leaf, path: [...leaf.path, group.root] })).toBe(false)
  }
})

test('the hash of a roster with several leaves never changes', () => {
  expect(makeRoster(Array.from({ length: 33 }, (_, index) => workerOf(index))).hash).toMatchInlineSnapshot(
    `"0x3dc4b359d200615f75aa5c0bdfce5970f12bf65daf0eace703a8b19b4dce6343"`,
  )
})

test.each([
  [{}, {}, true],
  [{ workers: 0 }, {}, false],
  [{ stakePha: 0 }, {}, false],
  [{}, { leaf: -1 }, false],
  [{}, { fromPha: -1 }, false],
  [{}, { workers: [{ index: 0, city: 'Oslo', stakePha: 0 }] }, false],
])('a proof with %j in its group and %j in its leaf is well formed: %s', (group, leaf, isValid) => {
  const { groups, leaves } = makeRoster([workerOf(0)]).prove([workerOf(0)])
  expect(rosterProofSchema.safeParse({ groups: [{ ...groups[0], ...group }], leaves: [{ ...leaves[0], ...leaf }] }).success).toBe(isValid)
})
