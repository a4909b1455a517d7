import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

it.each([
  [
    { chain: 'eip155:1', confirmations: 9 },
    { finality: 'confirmations', confirmations: 3 },
  ],
  [{ chain: 'eip155:137' }, { finality: 'confirmations', confirmations: 32 }],
  [{ chain: 'eip155:1', finality: 'safe' }, {}],
  [{}, {}],
])('writes out the former default for %j as %j', (settings, former) => {
  expect(migrate(storedAt(1, settings))).toEqual({ verdict: 'same', settings: { ...settings, ...former } })
})
