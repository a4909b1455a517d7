import { expect, test } from 'vitest'
import { connect } from './connect'
import { sharesSessions } from './shared-sessions'

const url = process.env.PHAT_TEST_DATABASE_URL ?? ''

test('connections straight to Postgres have sessions of their own', async () => {
  expect(await sharesSessions(url)).toBe(false)
})

test('two that are given one session are found out', async () => {
  const session = connect(url)
  expect(await sharesSessions(url, () => session)).toBe(true)
})
