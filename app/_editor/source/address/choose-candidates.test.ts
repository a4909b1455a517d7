import { expect, test } from 'vitest'
import { withAnswer } from './choose-candidates'

const answers = { token: '0xaa', quote: 'USD', decimals: 6 }

test.each([
  ['token', '0xbb', { token: '0xbb' }],
  ['quote', ' eth ', { ...answers, quote: 'ETH' }],
  ['quote', ' ', { token: '0xaa', decimals: 6 }],
  ['decimals', '0', { ...answers, decimals: 0 }],
  ['decimals', '', { token: '0xaa', quote: 'USD' }],
])('answering %s with “%s” keeps only the answers that still apply', (field, text, expected) => {
  expect(withAnswer(answers, field, text)).toEqual(expected)
})
