import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { graphqlConfig } from './config'
import { migrate } from './migrate'

it.each([
  [1, {}, 'same'],
  [3, { onFailure: 'value' }, 'corrected'],
  [4, { onFailure: 'value' }, 'same'],
])('version %i with %j is %s', (version, settings, verdict) => {
  expect(migrate(storedAt(version, settings)).verdict).toBe(verdict)
})

it('writes out the examples of the versions that ran with them', () => {
  const { url, query } = graphqlConfig.parse({})
  expect(migrate(storedAt(2, {})).settings).toEqual({ url, query })
  expect(migrate(storedAt(3, {})).settings).toEqual({})
})
