import { describe, expect, it } from 'vitest'
import decode from './decode'
import encode from './encode'
import graphql from './graphql'
import httpSend from './http-send'
import jsonSelect from './json-select'
import { type Brick, formatType, mismatchOf, outputTypes, parseType, type Value } from './kit'
import { fakeHttp, runBrick } from './kit/run-brick.fixture'
import notify from './notify'
import parseNumber from './parse-number'
import respond from './respond'
import textTemplate from './text-template'
import time from './time'

const ADDRESS = '0xABcdEFABcdEFabcdEfAbCdefabcdeFABcDEFabCD'
const AMOUNT = '1500000000000000000000'

describe('an offered conversion', () => {
  const bricks: Brick[] = [decode, encode, jsonSelect, parseNumber, textTemplate, time]
  const bridgesOf = (from: string, to: string) => mismatchOf(parseType(from), parseType(to))?.bridges ?? []

  /** Runs the first brick that is offered between two types. */
  async function convert(from: string, to: string, value: Value) {
    const [bridge] = bridgesOf(from, to)
    const brick = bricks.find(({ id }) => id === bridge?.brick)
    if (!bridge || !brick) throw new Error(`Nothing converts ${from} to ${to}.`)
    const port = brick === jsonSelect ? 'json' : 'value'
    const [type = ''] = Object.values(outputTypes(brick, brick.config.parse(bridge.config), { [port]: parseType(from) }))
    expect(mismatchOf(parseType(type), parseType(to)), formatType(parseType(type))).toBeUndefined()
    return Object.values((await runBrick(brick, { config: bridge.config, inputs: { [port]: value } })).outputs)[0]
  }

  it.each<[string, string, Value, Value]>([
    ['text', 'bytes', '0xdeadbeef', '0xdeadbeef'],
    ['text', 'bytes(4)', '0xDEADBEEF', '0xdeadbeef'],
    ['json', 'bytes', '0xdeadbeef', '0xdeadbeef'],
    ['json', 'list<bytes(2)>', ['0xdead', '0xbeef'], ['0xdead', '0xbeef']],
    ['text', 'address(evm)', ADDRESS, ADDRESS.toLowerCase()],
    ['json', 'address(evm)', ADDRESS, ADDRESS.toLowerCase()],
    ['json', 'list<address(evm)>', [ADDRESS], [ADDRESS.toLowerCase()]],
    ['json', 'list<address(evm)>', [], []],
    ['json', 'text', 2.5e-7, '0.00000025'],
    ['decimal', 'text', AMOUNT, AMOUNT],
    ['text', 'decimal', AMOUNT, AMOUNT],
    ['bytes', 'text', '0xdeadbeef', '0xdeadbeef'],
    ['decimal', 'time', '1893456000', 1_893_456_000_000],
    ['time', 'decimal', 1_893_456_000_000, '1893456000'],
  ])('from %s to %s keeps the meaning of %j', async (from, to, value, converted) => {
    expect(await convert(from, to, value)).toEqual(converted)
  })

  it.each<[string, string, Value]>([
    ['text', 'bytes', 'hello'],
    ['text', 'address(evm)', ADDRESS.replace('AB', 'Ab')],
    ['json', 'list<address(evm)>', ADDRESS],
    ['json', 'list<address(evm)>', null],
    ['json', 'list<address(evm)>', [ADDRESS, null]],
    ['text', 'decimal', '0x2105'],
  ])('from %s to %s refuses %j', async (from, to, value) => {
    await expect(convert(from, to, value)).rejects.toMatchObject({ name: 'Fault' })
  })

  it('says in its title what the value then means', () => {
    expect(bridgesOf('text', 'bytes').map(({ choice }) => choice)).toEqual([
      'Read the text as hex',
      'Use the text’s characters as UTF-8 bytes',
    ])
    expect(bridgesOf('time', 'decimal')).toMatchObject([{ fixTitle: 'Write it as Unix seconds' }])
    expect(bridgesOf('decimal(ms)', 'time')).toMatchObject([{ fixTitle: 'Read it as Unix milliseconds' }])
    expect(bridgesOf('decimal(USD)', 'time')).toEqual([])
  })
})

describe('a JSON number that leaves the workflow', () => {
  const url = 'https://api.example.com/'
  const form = { url, contentType: 'application/x-www-form-urlencoded' }
  const template = (text: string) => ({ template: text, inputs: { a: 'json' } })

  async function write(brick: Brick, config: Record<string, unknown>, inputs: Record<string, Value>) {
    const { http, asked } = fakeHttp(() => ({ body: '{"data":{}}' }))
    const { outputs } = await runBrick(brick, { config, inputs, http })
    const parsed = brick.config.parse(config)
    const sent = brick.effect?.answer?.of(parsed, inputs).body ?? brick.effect?.describe({ config: parsed, inputs }).content
    return sent ?? asked[0]?.body ?? outputs.value
  }

  it.each<[string, Brick, Record<string, unknown>, Record<string, Value>]>([
    ['Text template', textTemplate, template('/swap/{{a}}'), { a: 1.5e21 }],
    ['Text template as JSON', textTemplate, template('{{a:json}}'), { a: { b: [1.5e21] } }],
    ['Notify', notify, { url, message: 'Sent {{a}}' }, { a: 1.5e21 }],
    ['HTTP send as a form', httpSend, form, { body: { a: 1.5e21 } }],
    ['HTTP send as JSON', httpSend, { url }, { body: { a: 1.5e21 } }],
    ['Respond', respond, {}, { body: { a: 1.5e21 } }],
    ['GraphQL', graphql, { url, query: '{ a }' }, { variables: { a: 1.5e21 } }],
  ])('keeps its digits in %s', async (_, brick, config, inputs) => {
    expect(await write(brick, config, inputs)).toContain(AMOUNT)
  })

  it('keeps its digits in the request that HTTP send performs', async () => {
    const { http, asked } = fakeHttp(() => ({}))
    const run = { deployment: '0x01', run: '0x02', idempotencyKey: 'key', nowMs: 0 } as const
    await httpSend.effect?.perform({ ...run, config: httpSend.config.parse(form), inputs: { body: { a: 1.5e21 } }, host: { http } })
    expect(asked[0]?.body).toBe(`a=${AMOUNT}`)
  })

  it('stays as RFC 8785 writes it in the format “canonical”', async () => {
    expect(await write(textTemplate, template('{{a:canonical}}'), { a: 1.5e21 })).toBe('1.5e+21')
  })
})
