import { expect, it } from 'vitest'
import { parseType, type Value } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import list from '.'

const SECONDS = 1_893_456_000
const MS = SECONDS * 1000
const run = (config: Record<string, unknown>, value: Value) => runBrick(list, { config, inputs: { value } })
const resultOf = async (config: Record<string, unknown>, value: Value) => (await run(config, value)).outputs.value
const check = (config: Record<string, unknown>, type = 'list<time>') =>
  list.check?.({ config: list.config.parse(config), inputs: { value: parseType(type) } })

it('reads items in milliseconds as times, and refuses those that could be seconds', async () => {
  expect(await resultOf({ operation: 'max', items: 'time' }, [0, MS])).toBe(MS)
  expect(await resultOf({ operation: 'count', items: 'time' }, [SECONDS])).toBe('1')
  await expect(run({ operation: 'max', items: 'time' }, [MS, SECONDS])).rejects.toMatchObject({
    code: 'time_unit',
    message: expect.stringContaining('value[1] is 2030-01-01T00:00:00Z as Unix seconds'),
  })
})

it('maps Unix seconds to times, and sorts by a time', async () => {
  expect(await resultOf({ operation: 'map', formula: 'fromUnixSeconds(item)' }, [SECONDS])).toEqual([MS])
  expect(await resultOf({ operation: 'sort', items: 'time' }, [MS, 999_000_000_000])).toEqual([999_000_000_000, MS])
})

it('offers Unix seconds for a number in the formula or in “Value if empty”', () => {
  expect(check({ operation: 'filter', items: 'time', formula: `item > ${SECONDS}` })).toMatchObject([
    { code: 'time_unit', choices: [{ value: `item > fromUnixSeconds(${SECONDS})` }, { value: `item > fromUnixMs(${SECONDS})` }] },
  ])
  expect(check({ operation: 'max', items: 'time', emptyValue: `${SECONDS}` })).toMatchObject([{ fix: { value: '2030-01-01T00:00:00Z' } }])
  expect(check({ operation: 'last', items: 'any', emptyValue: `${SECONDS}` })).toMatchObject([{ fix: { value: `${MS}` } }])
})

it('reads “Value if empty” in the usual notations', async () => {
  expect(await resultOf({ operation: 'sum', emptyValue: '0x2105' }, [])).toBe('8453')
  expect(await resultOf({ operation: 'max', items: 'time', emptyValue: '2030-01-01' }, [])).toBe(MS)
})
