import { expect, it } from 'vitest'
import { parseLossless } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import jsonSelect from '.'

const ADDRESS = '0xABcdEFABcdEFabcdEfAbCdefabcdeFABcDEFabCD'
const AMOUNT = '1500000000000000000000'

const run = (config: object, json: string) =>
  runBrick(jsonSelect, { config: { ...('confirmed' in config ? {} : { path: '$.a' }), ...config }, inputs: { json: parseLossless(json) } })
const select = async (config: object, json: string) => (await run(config, json)).outputs.value

it('reads addresses and bytes, and lists of them', async () => {
  expect(await select({ as: 'address' }, `{"a":"${ADDRESS}"}`)).toBe(ADDRESS.toLowerCase())
  expect(await select({ as: 'bytes', path: '$[*]', take: 'all' }, '["0xDEADbeef","0x"]')).toEqual(['0xdeadbeef', '0x'])
})

it('refuses a wrong checksum, a wrong size and a number', async () => {
  await expect(select({ as: 'address' }, `{"a":"${ADDRESS.replace('AB', 'Ab')}"}`)).rejects.toMatchObject({ code: 'address_checksum' })
  await expect(select({ as: 'bytes', size: 32 }, '{"a":"0xdead"}')).rejects.toThrow('“0xdead” at $.a is not 32 bytes of hex')
  await expect(select({ as: 'bytes' }, '{"a":1234}')).rejects.toMatchObject({ code: 'path_type' })
})

it.each([
  [{ as: 'text' }, AMOUNT],
  [{ as: 'text', take: 'all' }, [AMOUNT]],
  [{ confirmed: { value: { path: '$.a', as: 'text', type: 'number' } } }, AMOUNT],
])('keeps the digits of a number as text with %j', async (config, value) => {
  expect(await run(config, `{"a":${AMOUNT}}`)).toMatchObject({ outputs: { value } })
})

it('leaves a text that looks like a number unchanged', async () => {
  expect(await select({ as: 'text' }, '{"a":"1e21"}')).toBe('1e21')
})

it.each([
  [{ as: 'decimal' }, '0x2105', '8453'],
  [{ as: 'decimal', take: 'all' }, '[5000, "3000", 0x7d0]', ['5000', '3000', '2000']],
  [{ as: 'decimal', take: 'all' }, '[]', []],
  [{ as: 'time' }, '2030-01-01', 1_893_456_000_000],
  [{ as: 'time', timeUnit: 's' }, '1893456000', 1_893_456_000_000],
  [{ as: 'address' }, `"${ADDRESS}"`, ADDRESS.toLowerCase()],
  [{ as: 'json' }, '{a: 1}', { a: 1 }],
  [{ as: 'text' }, ' "a" ', ' "a" '],
])('with %j reads the typed default %s', async (config, defaultValue, value) => {
  expect(await select({ ...config, ifNone: 'default', defaultValue }, '{}')).toEqual(value)
})

it.each([
  ['1,000', 'a comma could be'],
  ['[1,000]', 'starts with a zero'],
])('says why the default %s is refused', (defaultValue, why) => {
  const config = jsonSelect.config.parse({ path: '$.a', take: 'all', ifNone: 'default', defaultValue })
  expect(jsonSelect.check?.({ config, inputs: {} })).toMatchObject([{ code: 'bad_default', message: expect.stringContaining(why) }])
})

it('reads a confirmed text as an address or a time, and refuses one that is neither', async () => {
  const confirmed = { value: { path: '$.a', as: 'text', type: 'text' } }
  expect(await select({ confirmed, textAs: 'address' }, `{"a":"${ADDRESS}"}`)).toBe(ADDRESS.toLowerCase())
  expect(await select({ confirmed, textAs: 'time' }, '{"a":"2026-03-01T12:00:00Z"}')).toBe(1_772_366_400_000)
  await expect(select({ confirmed, textAs: 'address' }, '{"a":"nobody"}')).rejects.toThrow('nobody')
  await expect(select({ confirmed, textAs: 'time' }, '{"a":"2026-03-01 12:00"}')).rejects.toMatchObject({ code: 'path_type' })
})
