import { expect, test } from 'vitest'
import { joinSentences } from './finish'

test('a reason ends with a full stop where something follows it, and stays as it is where nothing does', () => {
  const missed = '3 earlier due times were missed while the engine was down.'
  expect(joinSentences(['moved 0.2 % ≥ 0.1 %', missed])).toBe(`moved 0.2 % ≥ 0.1 %. ${missed}`)
  expect(joinSentences(['The price moved.', missed])).toBe(`The price moved. ${missed}`)
  expect(joinSentences(['moved 0.2 % ≥ 0.1 %', ''])).toBe('moved 0.2 % ≥ 0.1 %')
  expect(joinSentences(['', missed])).toBe(missed)
})
