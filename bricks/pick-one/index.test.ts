import fc from 'fast-check'
import { expect, it } from 'vitest'
import type { Value } from '../kit'
import { agreeWith, committee, inliersOf, policyOf, votesOf } from '../kit/agree/votes.fixture'
import pickOne from '.'

function pick(values: readonly Value[], run: string, policy = policyOf(7)) {
  const outcome = pickOne.agree?.(votesOf(values), {}, policy, undefined, run)
  return outcome?.ok ? outcome.outputs.value : undefined
}

const DIFFERENT = ['a', 'b', 'c', 'd', 'e', 'f', 'g']
const RUNS = Array.from({ length: 140 }, (_, at) => `run ${at}`)

it('takes the value that most workers saw, and counts none of them as an outlier', () => {
  const outcome = agreeWith(pickOne, ['new', 'old', 'old', 'new', 'old', 'old', 'new'])
  expect(outcome).toMatchObject({ ok: true, outputs: { value: 'old' } })
  expect(inliersOf(outcome)).toHaveLength(7)
})

it('needs a quorum of workers that have a value', () => {
  expect(agreeWith(pickOne, ['a', 'b', 'c', 'd', undefined])).toMatchObject({ ok: false, got: 4, need: 5 })
  expect(agreeWith(pickOne, Array(5).fill(null))).toMatchObject({ ok: true, outputs: { value: null } })
})

it('picks a fixed worker for each run', () => {
  expect(RUNS.slice(0, 8).map((run) => pick(DIFFERENT, run))).toEqual(['a', 'f', 'c', 'd', 'a', 'a', 'f', 'b'])
})

it('gives a worker the same runs whatever it sends, and colluding workers no more than their share', () => {
  const wonWith = (lies: string[]) => RUNS.filter((run) => lies.includes(String(pick([...lies, ...DIFFERENT.slice(2)], run))))
  const won = wonWith(['x', 'y'])
  expect(wonWith(['', '~'])).toEqual(won)
  expect(wonWith(['x', 'x'])).toEqual(won)
  expect(won.length / RUNS.length).toBeCloseTo(2 / 7, 1)
})

it('never takes a lie if the honest workers saw the same value', () => {
  fc.assert(
    fc.property(committee(fc.constant('true'), fc.constantFrom('x', 'y')), fc.string(), ({ policy, all }, run) => {
      expect(pick(all, run, policy)).toBe('true')
    }),
  )
})
