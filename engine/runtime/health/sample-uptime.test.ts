import { expect, test } from 'vitest'
import { uptimeSampleOf } from './sample-uptime'

test.each([
  ['healthy', 'advice', true, false],
  ['healthy', 'degraded', true, true],
  ['late', 'degraded', false, false],
  ['failing', 'failing', false, false],
])('a %s deployment with a finding of the level %s is up: %s, and degraded: %s', (state, level, isUp, isDegraded) => {
  expect(uptimeSampleOf({ state, findings: [{ level }] })).toEqual({ isUp, isDegraded })
})
