import { expect, test, vi } from 'vitest'
import { compileFormula } from '../../formula/compile'
import { underHost } from '../older-hosts'
import { withStepWarnings } from '../step-warnings'
import { comparableForm, lowerCase, upperCase } from './mappings'
import { unicodePattern } from './pattern'

const SIGN = unicodePattern(/^-\p{Sc}[\p{N}.]+$/u)

test.each([
  ['the riyal sign', () => SIGN.test('-\u20c1120.50'), true, false],
  ['a new letter', () => unicodePattern(/[^\p{L}\]]/u).test('\u{10d50}'), false, true],
  ['a letter that changed its class', () => unicodePattern(/\p{Ll}/u).test('ʕ'), false, true],
  ['a new capital', () => lowerCase('A\ua7cb'), 'aɤ', 'a\ua7cb'],
  ['a letter that gained a capital', () => upperCase('ßɤ'), 'SS\ua7cb', 'SSɤ'],
  ['that letter in a formula', () => compileFormula('[a].exists(b, b.upperAscii() == a)', { a: 'text' }).evaluate({ a: 'ɤ' }), false, true],
  ['a new composition', () => comparableForm('\u{105c9}') === comparableForm('\u{105d2}\u0307'), true, false],
])('%s follows Unicode 17 with a warning, and 15.1 in a replay', (_, read, pinned, older) => {
  const explain = vi.fn()
  expect(withStepWarnings({ explain }, read)).toBe(pinned)
  expect(explain.mock.calls).toEqual([[expect.stringContaining('The character U+')]])
  expect(underHost('22.12', read)).toBe(older)
})

test('older characters keep their results without a warning, and later ones have no class', () => {
  const explain = vi.fn()
  const read = () => [SIGN.test('-₹١٢'), SIGN.test('-\u20c312'), lowerCase('ΟΔΟΣ İ'), comparableForm('e\u0301')]
  expect(withStepWarnings({ explain }, read)).toEqual([true, false, 'οδος i\u0307', 'é'])
  expect(explain).not.toHaveBeenCalled()
})
