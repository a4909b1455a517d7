import { expect, test } from 'vitest'
import { minConnections, planConnections, readConnectionPlan } from './connection-plan'

test('no plan exceeds its cap, and each has room for five sessions and for a statement beside a transaction', () => {
  for (const threads of [1, 2, 8, 32])
    for (let max = minConnections(threads); max < 200; max++) {
      const { enginePool, journalPool, webPool, jobs } = planConnections(max, threads)
      expect(5 + enginePool + threads * journalPool + webPool + jobs).toBeLessThanOrEqual(max)
      expect(Math.min(enginePool, webPool, jobs, 2 * journalPool)).toBeGreaterThanOrEqual(2)
    }
})

test('15 connections are enough, and there is no cap unless one is set', () => {
  expect(readConnectionPlan({ PHAT_DB_CONNECTIONS: '15' })).toEqual({ enginePool: 3, journalPool: 1, webPool: 3, jobs: 2 })
  expect(readConnectionPlan({ PHAT_DB_CONNECTIONS: '' })).toBeUndefined()
})

test.each(['12', 'many', '15.5'])('the cap %s is refused with the minimum', (text) => {
  expect(() => readConnectionPlan({ PHAT_DB_CONNECTIONS: text })).toThrow(
    expect.objectContaining({ code: 'settings_invalid', remedy: expect.stringContaining('at least 13') }),
  )
})

test('the minimum itself is accepted, and a generous cap gives every share its full size', () => {
  expect(readConnectionPlan({ PHAT_DB_CONNECTIONS: '13' })).toEqual({ enginePool: 2, journalPool: 1, webPool: 2, jobs: 2 })
  expect(planConnections(57, 2)).toEqual({ enginePool: 16, journalPool: 2, webPool: 20, jobs: 12 })
})
