import { expect, test } from 'vitest'
import { matchesHealth } from './list-order'

test.each([
  ['healthy', 'advice', [undefined, 'healthy']],
  ['healthy', 'degraded', [undefined, 'healthy', 'degraded']],
  ['late', 'degraded', [undefined, 'late']],
])('a %s deployment with a finding of the level %s passes the filters %j', (state, level, expected) => {
  const health = { state, findings: [{ level }] }
  expect([undefined, 'healthy', 'degraded', 'late'].filter((filter) => matchesHealth({ health }, filter))).toEqual(expected)
})
