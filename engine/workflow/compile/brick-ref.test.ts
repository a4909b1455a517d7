import { expect, test } from 'vitest'
import round from '../../../bricks/round'
import { migrateTry } from '../../analysis/dry-run/migrate-try'
import { tryBrick } from '../../analysis/dry-run/try-brick'
import { findBrickByRef } from './brick-ref'
import { catalogueOf } from './catalogue'

const find = (ref) => findBrickByRef(catalogueOf([round]), ref, 'brick_unknown')

test.each([
  ['round', '1.23456'],
  ['round@2', '1.23456'],
  ['round@1', '1.23'],
])('%s rounds 1.23456 to %s with its defaults', async (ref, value) => {
  const result = await tryBrick({ brick: round, ...migrateTry(find(ref), {}), inputs: { value: '1.23456' }, nowMs: 0, http: {} })
  expect(result).toMatchObject({ ok: true, outputs: { value } })
})

test.each(['round@9', 'round@', 'round@latest', 'round@1@2'])('%s is refused with today’s version', (ref) => {
  expect(() => find(ref)).toThrow(expect.objectContaining({ code: 'brick_unknown', remedy: 'Use round@2.' }))
})

test('a corrected version runs with a warning, and a reinterpreted one is refused with the change', () => {
  const named = (verdict) => ({
    brick: { ...round, migrate: ({ settings }) => ({ verdict, change: 'It differs.', settings }) },
    version: 1,
  })
  const message = 'Round has changed since version 1. It differs.'
  expect(migrateTry(named('corrected'), {})).toEqual({ config: {}, changes: [message] })
  expect(() => migrateTry(named('reinterpreted'), {})).toThrow(expect.objectContaining({ code: 'brick_changed', message }))
})

test('an unknown id is named without its version', () => {
  expect(() => find('nope@1')).toThrow('There is no brick “nope”.')
})
