import { expect, test } from 'vitest'
import { compileFormula } from '../../formula/compile'
import { comparableForm, lowerCase, upperCase } from './mappings'
import { unicodePattern } from './pattern'

const SIGN = unicodePattern(/^-\p{Sc}[\p{N}.]+$/u)

test.each([
  ['the riyal sign', () => SIGN.test('-\u20c1120.50'), true],
  ['a new letter', () => unicodePattern(/[^\p{L}\]]/u).test('\u{10d50}'), false],
  ['a letter that changed its class', () => unicodePattern(/\p{Ll}/u).test('ʕ'), false],
  ['a new capital', () => lowerCase('A\ua7cb'), 'aɤ'],
  ['a letter that gained a capital', () => upperCase('ßɤ'), 'SS\ua7cb'],
  ['that letter in a formula', () => compileFormula('[a].exists(b, b.upperAscii() == a)', { a: 'text' }).evaluate({ a: 'ɤ' }), false],
  ['a new composition', () => comparableForm('\u{105c9}') === comparableForm('\u{105d2}\u0307'), true],
])('%s follows Unicode 17', (_, read, pinned) => {
  expect(read()).toBe(pinned)
})

test('older characters keep their results, and later ones have no class', () => {
  const results = [SIGN.test('-₹١٢'), SIGN.test('-\u20c312'), lowerCase('ΟΔΟΣ İ'), comparableForm('e\u0301')]
  expect(results).toEqual([true, false, 'οδος i\u0307', 'é'])
})
