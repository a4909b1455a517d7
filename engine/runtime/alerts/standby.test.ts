import { expect, test, vi } from 'vitest'
import { NODE_DOWN } from '../testing/stand-ins.fixture'
import { createStandbyPoll } from './standby'

test.each([
  ['three minutes without an engine', [0, 0, 0, 0], {}, 1],
  ['a restart', [0, 0, 0, 1, 0, 0, 0], {}, 0],
  ['an outage of the database', [0, 0, 0, NODE_DOWN, 0], {}, 0],
  ['a restored copy on hold', [0, 0, 0, 0], { lastRestore: async () => ({ state: 'held' }) }, 0],
  ['three minutes in which another process leads', [0, 0, 0, 0], { tryLead: async () => null }, 0],
])('the scans of the web app after %s', async (_, counts, change, scans) => {
  const [scan, release, engines] = [vi.fn(async () => {}), vi.fn(), vi.fn()]
  const poll = createStandbyPoll({ engines, lastRestore: async () => null, tryLead: async () => ({ release }), ...change }, scan)
  for (const count of counts) {
    engines.mockImplementation(async () => (count === NODE_DOWN ? Promise.reject(count) : count))
    await poll()
  }
  expect([scan.mock.calls.length, release.mock.calls.length]).toEqual([scans, scans])
})
