import { toFunctionSelector } from 'viem'
import { describe, expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { type Brick, type PortValues, parseType } from '../../../bricks/kit'
import { REQUEST_TYPES } from '../../../bricks/kit/requests/protocol'
import { decodePayload, exampleCall } from './example-call'

const catalogue: readonly Brick[] = bricks
const nowMs = 1_795_357_920_214

function example(id: string, settings: Record<string, unknown>, types: Record<string, string>, seen: PortValues = {}) {
  const brick = catalogue.find((one) => one.id === id)
  if (!brick) throw new Error(`There is no brick ${id}.`)
  const inputTypes = Object.fromEntries(Object.entries(types).map(([port, type]) => [port, parseType(type)]))
  return exampleCall(brick, brick.config.parse(settings), inputTypes, seen, nowMs)
}

describe('an example of a call', () => {
  it('shows ids as they are and amounts with their decimals', () => {
    const signature = 'result(uint256 gameId, uint8 score, uint256 price)'
    const types = { gameId: 'decimal', score: 'decimal', price: 'price(ETH/USD)' }
    expect(example('contract-write', { signature, decimalsOf: { price: 8 } }, types)).toMatchObject({
      ok: true,
      call: 'result(1234, 12, 348224000000)',
    })
    expect(example('contract-write', { signature }, types)).toMatchObject({ ok: true, call: 'result(1234, 12, 1234)' })
  })
  it('uses the values that were seen, and explains why they cannot be encoded', () => {
    const settings = { signature: 'setPrice(uint256 price)' }
    expect(example('contract-write', settings, { price: 'decimal' }, { price: '7' })).toMatchObject({ call: 'setPrice(7)' })
    expect(example('contract-write', settings, { price: 'decimal' }, { price: '7.5' })).toMatchObject({
      ok: false,
      fault: { code: 'decimals_unset' },
    })
    expect(example('feed-write', {}, { value: 'decimal' }, { value: '0.0000000049' })).toMatchObject({
      ok: false,
      fault: { code: 'value_lost' },
    })
  })
  it('keeps the values that were seen, and fills the other inputs with examples', () => {
    const to = `0x${'11'.repeat(20)}`
    const types = { to: 'address(evm)', value: 'decimal' }
    expect(example('contract-write', { signature: 'mint(address to, uint256 value)' }, types, { to })).toMatchObject({
      call: `mint(${to}, 1234)`,
    })
  })
  it('decodes the values inside a report', () => {
    const settings = { mode: 'onReport', report: 'uint256 gameId, (bool ok, string note)[] rows' }
    const types = { gameId: 'decimal', rows: 'list<record{ok:bool,note:text}>' }
    expect(example('contract-write', settings, types)).toMatchObject({ call: 'onReport(1234, [[true, text]])' })
  })
  it.each([
    [{ kind: 'time' }, nowMs],
    [{ kind: 'bytes', size: 2 }, '0x0000'],
    [{ kind: 'address', chain: 'substrate' }, `0x${'00'.repeat(32)}`],
    [{ kind: 'optional', of: { kind: 'bool' } }, true],
    [{ kind: 'decimal' }, '1234'],
    [{ kind: 'decimal', unit: 'USD' }, '3482.24'],
    [
      { kind: 'price', base: 'BTC', quote: 'EUR' },
      { amount: '3482.24', base: 'BTC', quote: 'EUR', timeMs: nowMs, sources: [] },
    ],
    [parseType('record{error:text}'), { error: 'text' }],
    [parseType(REQUEST_TYPES.functions), { callbackGas: '1234', error: null, id: `0x${'00'.repeat(32)}` }],
  ])('fills an input of the type %j with %j', (type, value) => {
    const settle = { interface: () => 'f()', signature: () => 'f()', call: () => ({ data: '0x' }) }
    expect(exampleCall({ settle }, {}, { value: type }, {}, nowMs)?.inputs).toEqual({ value })
  })
  it('is undefined if the settings are invalid, or the brick makes no call', () => {
    expect(example('contract-write', { signature: 'f(' }, {})).toBeUndefined()
    expect(example('round', {}, { value: 'decimal' })).toBeUndefined()
  })
})

it.each([
  ['the brick’s own description', { describe: () => ({ args: [{ name: 'own' }] }) }, 'own'],
  ['its signature', {}, 'price'],
  ['its signature, if the last argument packs no values', { inside: () => 'uint8 inner' }, 'price'],
  ['its interface, if the signature does not match', { signature: () => 'g()' }, undefined],
])('a payload is decoded by %s', (_, change, name) => {
  const settle = { interface: () => 'f(bool)', signature: () => 'f(bool price)', ...change }
  const { args } = decodePayload(settle, {}, `${toFunctionSelector('f(bool)')}${'00'.repeat(32)}`)
  expect(args.map((argument) => argument.name)).toEqual([name])
})
