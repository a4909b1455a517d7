import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import { storedAt } from '../kit/stored-at.fixture'
import brick from '.'
import { migrate } from './migrate'

const NOW = 1_800_000_000_000
const types = { now: 'time', last: 'time', times: 'list<time>', x: 'decimal' }
const inputs = { now: NOW, last: NOW - 400_000, times: [NOW], x: '1893456000' }
const migrated = (expression: string) => migrate(storedAt(2, { expression, inputs: types }))

it('writes out the default formula of version 1', () => {
  expect(migrate(storedAt(1, {}))).toEqual({ verdict: 'same', settings: { expression: 'value * 1.02' } })
})

it.each<[string, unknown]>([
  ['last < now', true],
  ['now', '1800000000000'],
  ['now - last', '400000'],
  ['now - last > 3600000', false],
  ['(now - last) / 1000 >= 300', true],
  ['now >= x * 1000', false],
  ['now - 2592000000', '1797408000000'],
  ['times.map(now, now + 1000)', ['1800000001000']],
])('keeps the result of %s', async (expression, result) => {
  const { verdict, settings } = migrated(expression)
  expect([verdict, (await runBrick(brick, { config: settings, inputs })).outputs]).toEqual(['same', { result }])
})

it.each(['now + 3600', 'now - 2592000', 'now > 1893456000', 'now >= x', 'now - x * 1000 > 3600'])(
  'leaves the unit of %s to the owner',
  (expression) => {
    expect(migrated(expression)).toMatchObject({ verdict: 'reinterpreted', settings: { expression } })
  },
)
