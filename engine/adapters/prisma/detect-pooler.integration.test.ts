import { expect, test } from 'vitest'
import { connect } from './connect'
import { isBehindTransactionPooler } from './detect-pooler'

const url = process.env.PHAT_TEST_DATABASE_URL ?? ''

test('connections straight to Postgres have sessions of their own', async () => {
  expect(await isBehindTransactionPooler(url)).toBe(false)
})

test('two that are given one session are found out', async () => {
  const session = connect(url)
  expect(await isBehindTransactionPooler(url, () => session)).toBe(true)
})
