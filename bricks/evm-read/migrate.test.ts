import { expect, it } from 'vitest'
import { storedAt } from '../kit/stored-at.fixture'
import { migrate } from './migrate'

const call = (signature: string, more = {}) => ({ mode: 'call', block: 'safe', function: signature, ...more })

it('writes out the former defaults', () => {
  expect(migrate(storedAt(1, { mode: 'call' })).settings.function).toBe('latestAnswer() returns (int256)')
  expect(migrate(storedAt(1, { mode: 'logs' })).settings.blocks).toBe(100)
  expect(migrate(storedAt(3, {}))).toEqual({ verdict: 'same', guessedInputTypes: true, settings: { finality: 'finalized' } })
  expect(migrate(storedAt(4, {}))).toEqual({ verdict: 'same', guessedInputTypes: true, settings: {} })
})

it('keeps the decimals of an id in version 2, unless a parameter has its name', () => {
  const results = 'returns (uint256 id, uint256 amount)'
  expect(migrate(storedAt(2, call(`f() ${results}`, { decimals: 6 })))).toMatchObject({
    verdict: 'same',
    settings: { decimalsOf: { id: 6 } },
  })
  const shared = migrate(storedAt(2, call(`f(uint256 id) ${results}`, { decimals: 6 })))
  expect([shared.verdict, shared.settings.decimalsOf]).toEqual(['corrected', undefined])
})

it('corrects a read by the worker’s clock', () => {
  expect(migrate(storedAt(2, {})).verdict).toBe('corrected')
})

it.each([
  ['string[]', { args: { x: '[1e3]' } }, {}, 'reinterpreted'],
  ['string[]', { args: { x: '["1e3", 7]' } }, {}, 'same'],
  ['uint256[]', { args: { x: '[1e3]' } }, {}, 'same'],
  ['uint256', { decimalsOf: { x: 6 } }, { inputs: { x: 'time' } }, 'reinterpreted'],
  ['uint256', { decimalsOf: { x: 3 } }, { inputs: { x: 'time' } }, 'same'],
])('judges a %s with %j and %j as %s', (type, settings, wiring, verdict) => {
  expect(migrate(storedAt(4, call(`f(${type} x) returns (bool)`, settings), wiring)).verdict).toBe(verdict)
})
