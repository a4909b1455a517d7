import { expect, test } from 'vitest'
import { describeInverse, describeParity } from './far-values'

const named = (values: readonly unknown[]) => values.map((value, at) => ({ name: `${at}`, value }))

test.each([
  ['far from 1', '142.857', ['0.007', '0.00701'], true],
  ['outside the spread', '0.926', ['1.08', '1.081'], true],
  ['within the spread', '0.9901', ['1.01', '1.0101'], true],
  ['beside one that failed', '142.857', ['0.007', new Error('down')], true],
  ['one of the majority', '0.007', ['0.007', '142.857'], false],
  ['noise around a peg', '0.999', ['1.001', '1.001'], false],
  ['a lagging source near 1', '0.98', ['1.002', '1.003'], false],
  ['another unit', '265000', ['2650', '2651'], false],
  ['zero', '0', ['1', '1'], false],
  ['a negative number', '-2', ['-0.5', '-0.5'], false],
  ['alone', '2', [], false],
])('%s: whether %s is the inverse of %j', (_, value, others, isInverse) => {
  expect(describeInverse({ name: 'own', value }, named(others)) !== undefined).toBe(isInverse)
})

test('values that are too close to 1 to show their direction get a note', () => {
  expect(describeParity(named(['0.999', '1.001']))).toContain('close to 1')
  expect([describeParity(named(['1'])), describeParity(named(['1.01', '1.01']))]).toEqual([undefined, undefined])
})

test('half of the others are too few to call a value inverted, and one value away from 1 shows the direction', () => {
  expect(describeInverse({ name: 'own', value: '2' }, named(['0.5', '2']))).toBeUndefined()
  expect(describeParity(named(['1', '1.01']))).toBeUndefined()
})
