import { expect, test } from 'vitest'
import { clipWords } from './clip-words'

test.each([
  [7, 'One. Two three four five six seven'],
  [6, 'One. Two three four five six…'],
  [5, 'One.'],
])('a text that is clipped to %i words ends with a sentence if that drops at most four', (max, clipped) => {
  expect(clipWords('One. Two three four five six seven', max)).toBe(clipped)
})
