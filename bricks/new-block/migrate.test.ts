import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it.each([
  [{ chain: 'eip155:1' }, 'finalized'],
  [{ chain: 'eip155:1', finality: 'safe' }, 'safe'],
  [{ chain: 'eip155:31337', finality: 'usual' }, 'usual'],
  [{}, undefined],
])('gives %j the finality %s', (settings, finality) => {
  expect(migrate(storedAt(1, settings))).toEqual({ verdict: 'same', settings: { ...settings, finality } })
})
