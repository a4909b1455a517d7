import { describe, expect, it } from 'vitest'
import { parseType, type Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const ADDRESS = '0xab5801a7d398351b8be11c439e05c5b3259aec9b'
const check = (type: string, config: object) => brick.check?.({ config: brick.config.parse(config), inputs: { value: parseType(type) } })

describe('a key', () => {
  it.each<[string, Value, string, boolean]>([
    ['decimal', '0.5', '0.50', true],
    ['decimal', '8453', '0x2105', true],
    ['text', '0.5', '0.50', false],
    ['time', 1_893_456_000_000, '2030-01-01', true],
    ['json', 0.5, '0.50', true],
    ['json', '0.50', '0.5', true],
    ['json', '1.10', '"1.1"', false],
    ['address(evm)', ADDRESS, ADDRESS.replace('ab', 'Ab'), true],
  ])('of type %s, %j finds %s: %s', async (type, value, key, found) => {
    const table = { other: 'no', [key]: 'hit' }
    for (const given of [
      { config: { table }, inputs: { value } },
      { config: {}, inputs: { value, table } },
    ]) {
      const { outputs } = await runBrick(brick, { ...given, config: { ...given.config, missing: 'default' }, types: { value: type } })
      expect(outputs.found).toBe(found)
    }
  })
  it('is reported if it is the same value as another, or is never found', () => {
    const table = { '0.5': 'a', '0.50': 'b', other: 'c' }
    expect(check('decimal', { table })).toMatchObject([
      { code: 'bad_value', severity: 'warning', path: 'table.other' },
      { code: 'duplicate_key', path: 'table.0.50' },
    ])
    expect(check('text', { table })).toEqual([])
  })
  it('in seconds is refused, and its fix renames the entry', async () => {
    const table = { 1893456000: 'a' }
    const fix = { path: 'table', value: { '2030-01-01T00:00:00Z': 'a' } }
    expect(check('time', { table })).toMatchObject([{ code: 'time_unit', severity: 'error', fix }])
    const wired = { config: { missing: 'default' }, inputs: { value: 1_893_456_000_000, table }, types: { value: 'time' } }
    await expect(runBrick(brick, wired)).rejects.toMatchObject({ code: 'time_unit' })
  })
})

describe('a value', () => {
  const wired = (as: string, entry: Value) => runBrick(brick, { config: { as }, inputs: { value: 'k', table: { k: entry } } })
  it('in seconds is not taken as a time', async () => {
    expect(check('text', { as: 'time', table: { k: '1893456000' }, missing: 'default', otherwise: '1893456000' })).toMatchObject([
      { code: 'time_unit', fix: { path: 'table.k', value: '2030-01-01T00:00:00Z' } },
      { code: 'time_unit', fix: { path: 'otherwise' } },
    ])
    await expect(wired('time', 1_893_456_000)).rejects.toMatchObject({ code: 'time_unit' })
    expect((await wired('time', 1_893_456_000_000)).outputs.value).toBe(1_893_456_000_000)
  })
  it('keeps its digits as text', async () => {
    expect((await wired('text', 1e21)).outputs.value).toBe('1000000000000000000000')
  })
})
