import { describe, expect, it } from 'vitest'
import { type InputTypes, parseType, type Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import condition from '.'

const typesOf = (left: string, right?: string): InputTypes => ({ left: parseType(left), ...(right && { right: parseType(right) }) })
const check = (config: object, left: string, right?: string) =>
  condition.check?.({ config: condition.config.parse(config), inputs: typesOf(left, right) })

it.each<[string, Value, string, string, string]>([
  ['list<decimal>', ['50', '30', '20'], 'ne', '[50, 30, 20]', 'false'],
  ['text', '1.10', 'eq', '1.1', 'false'],
  ['time', 1_800_000_000_000, 'gte', '2030-01-01', 'false'],
  ['decimal?', '5', 'gt', '3', 'true'],
  ['json', '5', 'gt', '3', 'true'],
  ['json', '0.00000000', 'ne', '0', 'false'],
  ['json', 'true', 'is_true', '', 'true'],
  ['json', 1, 'is_true', '', 'true'],
  ['json', '0', 'is_false', '', 'true'],
])('the %s %j %s %s takes the branch %s', async (type, left, operator, right, branch) => {
  expect(check({ operator, right }, type)).toEqual([])
  const { outputs } = await runBrick(condition, { config: { operator, right }, inputs: { left }, types: { left: type } })
  expect(outputs).toEqual({ [branch]: true })
})

it.each<[Value]>([['yes'], [2], [null], [[true]], ['']])('takes no branch for whether %j is true or false', async (left) => {
  for (const operator of ['is_true', 'is_false'])
    await expect(runBrick(condition, { config: { operator }, inputs: { left }, types: { left: 'json' } })).rejects.toThrow('neither true')
})

describe('a number beside a time', () => {
  it('is refused if it is typed in seconds, and can be replaced by its date', () => {
    expect(check({ right: '1893456000' }, 'time')).toMatchObject([{ code: 'time_unit', fix: { value: '2030-01-01T00:00:00Z' } }])
  })
  it('is refused if it is wired, and its port wants a time', () => {
    expect(check({}, 'time', 'decimal')).toMatchObject([{ port: 'right', wants: 'time' }])
    expect(check({}, 'decimal', 'time')).toMatchObject([{ port: 'left', wants: 'time' }])
    expect(check({ right: '2030-01-01' }, 'decimal')).toMatchObject([{ port: 'left', wants: 'time' }])
  })
})
