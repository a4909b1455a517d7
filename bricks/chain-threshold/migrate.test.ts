import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

const call = (type: string, x: string) => ({ mode: 'call', function: `f(${type} x) returns (uint256)`, args: { x } })

it('writes out the former defaults', () => {
  expect(migrate(storedAt(2, { chain: 'eip155:1' })).settings).toEqual({ chain: 'eip155:1', line: '1', finality: 'finalized' })
  expect(migrate(storedAt(3, { chain: 'eip155:1' })).settings).toEqual({ chain: 'eip155:1' })
})

it('keeps watching a listed address whose checksum was not verified', () => {
  const list = '["0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB49"]'
  expect(migrate(storedAt(3, call('address[]', list)))).toEqual({ verdict: 'same', settings: call('address[]', list.toLowerCase()) })
})

it('asks for a confirmation where a text was respelled', () => {
  expect(migrate(storedAt(3, call('string[]', '[1e3]'))).verdict).toBe('reinterpreted')
})
