import { expect, test } from 'vitest'
import { installationFactsOf } from './assess-deployments'

test.each([
  ['an engine', 1, null, { isEngineUp: true, isOnHold: false }],
  ['no engine', 0, null, { isEngineUp: false, isOnHold: false }],
  ['a restored copy on hold', 0, { state: 'held' }, { isEngineUp: false, isOnHold: true }],
  ['such a copy with an engine', 1, { state: 'held' }, { isEngineUp: true, isOnHold: false }],
])('the facts of an installation with %s', (_, engines, restore, facts) => {
  expect(installationFactsOf(engines, restore)).toEqual({ ...facts, restore })
})
