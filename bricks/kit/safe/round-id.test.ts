import { expect, test } from 'vitest'
import { idInRound, roundOfId } from './round-id'

test('an id gives back its round, even if the row’s own id has the separator', () => {
  const ids = [idInRound('0xAB', 'january 2027'), idInRound('ann @ work', 'may'), 'ann@example.com']
  expect(ids.map(roundOfId)).toEqual(['january 2027', 'may', undefined])
})
