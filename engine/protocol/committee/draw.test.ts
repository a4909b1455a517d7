import { expect, test } from 'vitest'
import { rosterOf } from '../../simulator/roster'
import { isOperator, operatorCards, quorumOf } from './committee'
import { type DrawInput, drawCommittee, isEligible, upperBoundIndex } from './draw'

const base: DrawInput = {
  roster: rosterOf('0x01', 23_000),
  policy: { n: 7, minConfidence: 5 },
  deployment: '0xaa',
  epoch: 3,
  randomness: '0xbb',
}

test('a committee has n different members and is the same wherever it is drawn', () => {
  const members = drawCommittee(base)
  expect(new Set(members.map(({ index }) => index)).size).toBe(7)
  expect(drawCommittee({ ...base })).toEqual(members)
})

test('another epoch, deployment or randomness draws another committee', () => {
  const members = drawCommittee(base)
  for (const other of [{ epoch: 4 }, { deployment: '0xab' }, { randomness: '0xbc' }])
    expect(drawCommittee({ ...base, ...other })).not.toEqual(members)
})

test('stake decides: a worker with nine times the stake is drawn about nine times as often', () => {
  const worker = { city: 'Oslo', region: 'Europe', confidence: 1 }
  const roster = [
    { ...worker, index: 0, stakePha: 9_000 },
    { ...worker, index: 1, stakePha: 1_000 },
  ]
  const rich = Array.from({ length: 2_000 }, (_, epoch) => drawCommittee({ ...base, roster, policy: { n: 1, minConfidence: 5 }, epoch }))
  const share = rich.filter(([member]) => member?.index === 0).length / 2_000
  expect(share).toBeGreaterThan(0.87)
  expect(share).toBeLessThan(0.93)
})

test('every member meets the owner’s conditions, and a draw fails if too few workers do', () => {
  const policy = { n: 31, minConfidence: 2, regions: ['Oceania'] }
  for (const { confidence, region } of drawCommittee({ ...base, policy })) {
    expect(confidence).toBeLessThanOrEqual(2)
    expect(region).toBe('Oceania')
  }
  expect(() => drawCommittee({ ...base, policy: { ...policy, regions: ['Atlantis'] } })).toThrow(/Only 0 workers/)
})

test('f and q follow from n, and two quorums always share an honest worker', () => {
  expect([1, 4, 7, 31].map((n) => quorumOf(n))).toEqual([
    { n: 1, f: 0, q: 1 },
    { n: 4, f: 1, q: 3 },
    { n: 7, f: 2, q: 5 },
    { n: 31, f: 10, q: 21 },
  ])
  for (let n = 1; n <= 31; n++) {
    const { f, q } = quorumOf(n)
    expect(2 * q - n).toBeGreaterThan(f)
    expect(q).toBeLessThanOrEqual(n - f)
  }
})

test('a draw never changes', () => {
  expect(drawCommittee(base).map(({ index }) => index)).toMatchInlineSnapshot(`
    [
      20834,
      9682,
      15449,
      7696,
      15246,
      2390,
      7403,
    ]
  `)
})

test('a draw needs at least n eligible workers', () => {
  expect(drawCommittee({ ...base, roster: base.roster.slice(0, 7) })).toHaveLength(7)
  expect(() => drawCommittee({ ...base, roster: base.roster.slice(0, 6) })).toThrow(/Only 6 workers/)
})

test.each([
  [{ minConfidence: 3 }, true],
  [{ minConfidence: 2 }, false],
  [{ minConfidence: 3, regions: [] }, true],
  [{ minConfidence: 3, regions: ['Asia', 'Europe'] }, true],
  [{ minConfidence: 3, regions: ['Asia'] }, false],
])('the policy %j admits a European worker of level 3: %s', (policy, isAdmitted) => {
  expect(isEligible({ confidence: 3, region: 'Europe' }, { n: 1, ...policy })).toBe(isAdmitted)
})

test('each worker owns exactly as many points as it has stake', () => {
  expect([0, 1, 2, 3, 4, 5].map((point) => upperBoundIndex([1, 3, 6], point))).toEqual([0, 1, 1, 2, 2, 2])
})

test('named operators are told apart from the workers of a roster, including its first', () => {
  const cards = operatorCards([
    { name: 'North', address: '0x01' },
    { name: 'South', address: '0x02' },
  ])
  expect(cards).toMatchObject([{ index: -1, operator: 'North', address: '0x01' }, { index: -2 }])
  expect([...cards, { index: 0 }].map(isOperator)).toEqual([true, true, false])
})
