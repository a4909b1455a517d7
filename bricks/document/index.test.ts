import fc from 'fast-check'
import { expect, test } from 'vitest'
import { parseLossless, type Value } from '../kit'
import { agreeWith, committee, inliersOf, policyOf } from '../kit/agree/votes.fixture'
import brick from '.'

const of4 = (values: (Value | undefined)[], config = {}) => agreeWith(brick, values, { policy: policyOf(4), config })
const ticker = (price: number, status = 'open') => ({ data: [{ price, bid: `${price}.50`, tags: [] }], status, id: '007', lot: '1.10' })

test('numbers at any depth are the median of those who agree in all else', () => {
  const outcome = of4([ticker(101), ticker(100), ticker(102), ticker(100, 'closed')])
  expect(outcome).toMatchObject({ outputs: { value: { ...ticker(101), data: [{ price: 101, bid: '101.5', tags: [] }] } } })
  expect(inliersOf(outcome)).toEqual(['w0', 'w1', 'w2'])
})

test('a refusal names the place, which can be left out', () => {
  const replies = ['a', 'b', 'c', 'd'].map((id, at) => ({ meta: { 'request id': id, took: at + 1 }, value: 5 }))
  expect(of4(replies)).toMatchObject({ ok: false, message: expect.stringContaining('$.meta["request id"]') })
  expect(of4(replies, { without: ['request id'] })).toMatchObject({ ok: false, message: expect.stringContaining('$.meta.took') })
  expect(of4(replies, { without: ['request id', 'took'] })).toHaveProperty('outputs.value', { meta: {}, value: 5 })
  expect(of4([1, 1, undefined, undefined])).toMatchObject({ message: '2 of 4 workers had a value; 3 are needed.' })
})

test('no digit is lost, and no liar’s spelling or shape is taken', () => {
  expect(of4(Array(4).fill(parseLossless('[12345678901234567890123]')))).toHaveProperty('outputs.value', ['12345678901234567890123'])
  expect(of4(['100.000', 99, 101, 101])).toHaveProperty('outputs.value', 100)
  expect(inliersOf(of4([{ 0: 1 }, [1], [1], [1]]))).toEqual(['w1', 'w2', 'w3'])
})

test('a minority moves no number out of the honest range, whatever it states and wherever it stands', () => {
  const within = (min: number, max: number) => fc.integer({ min, max }).map((n): Value => ({ a: [{ n }], b: 'x' }))
  const numberOf = (value: unknown) => (value as { a: [{ n: number }] }).a[0].n
  fc.assert(
    fc.property(committee(within(1000, 1010), fc.oneof(within(980, 1030), fc.json().map(JSON.parse))), ({ policy, honest, all }) => {
      const outcome = agreeWith(brick, all, { policy })
      if (!outcome.ok) throw new Error(outcome.message)
      expect(numberOf(outcome.outputs.value)).toBeGreaterThanOrEqual(Math.min(...honest.map(numberOf)))
      expect(numberOf(outcome.outputs.value)).toBeLessThanOrEqual(Math.max(...honest.map(numberOf)))
      expect(agreeWith(brick, all.toReversed(), { policy })).toHaveProperty('outputs', outcome.outputs)
    }),
  )
})
