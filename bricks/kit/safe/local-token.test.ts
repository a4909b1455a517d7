import { expect, test } from 'vitest'
import { TEST_TOKEN } from '../../../engine/contracts/sample-addresses'
import { TEST_TOKEN_ADDRESS } from './local-token'

test('bricks know the address at which the local chain has its test token', () => {
  expect(TEST_TOKEN_ADDRESS).toBe(TEST_TOKEN.address)
})
