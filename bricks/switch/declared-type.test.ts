import { expect, it } from 'vitest'
import { parseType, type Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const configOf = (by: string, ...whens: string[]) => ({ by, type: 'time', cases: whens.map((when, at) => ({ name: `case${at}`, when })) })
const check = (type: string, config: object) => brick.check?.({ config: brick.config.parse(config), inputs: { value: parseType(type) } })

it.each<[string, Value, string, string[]]>([
  ['text', '1.10', 'value', ['1.1', '1.10']],
  ['list<decimal>', ['50', '30'], 'value', ['[50]', '[50, 30]']],
  ['time', 1_893_456_000_000, 'value', ['2029-01-01', '2030-01-01']],
  ['decimal?', null, 'value', ['0', 'null']],
  ['time', 1_800_000_000_000, 'formula', ['value >= fromUnixSeconds(1893456000)', 'value < time("2030-01-01")']],
])('the %s %j takes the second case by %s', async (type, value, by, whens) => {
  const config = configOf(by, ...whens)
  expect(check(type, config)).toEqual([])
  expect((await runBrick(brick, { config, inputs: { value }, types: { value: type } })).outputs).toEqual({ case1: true })
})

it('reports two cases that are the same value of the type', () => {
  expect(check('time', configOf('value', '2030-01-01', '1893456000000'))).toMatchObject([{ code: 'duplicate_case', path: 'cases.1.when' }])
})

it.each([
  ['value', '1893456000', '2030-01-01T00:00:00Z'],
  ['formula', 'value >= 1893456000', 'value >= fromUnixSeconds(1893456000)'],
])('by %s, refuses the seconds in %s', (by, when, value) => {
  const [issue] = check('time', configOf(by, when)) ?? []
  expect([issue?.code, issue?.fix ?? issue?.choices?.[0]]).toMatchObject(['time_unit', { path: 'cases.0.when', value }])
})
