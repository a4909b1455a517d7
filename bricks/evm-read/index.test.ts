import { encodeAbiParameters, encodeFunctionData, parseAbi, parseAbiParameters } from 'viem'
import { expect, it } from 'vitest'
import contractWrite from '../contract-write'
import { type Host, inputPorts, outputTypes, type PortValues, parseType } from '../kit'
import { chainDefaultOf, FINALITY_METHOD } from '../kit/chains/chain-finality'
import { runBrick } from '../kit/run-brick.fixture'
import { eventAt } from '../kit/sighting.fixture'
import evmRead from '.'

const contract = `0x${'ab'.repeat(20)}`
const hash = `0x${'0b'.repeat(32)}`
const parse = (config: Record<string, unknown>) => evmRead.config.parse({ mode: 'call', contract, ...config })
const codesOf = (config: Record<string, unknown>) => evmRead.check?.({ config: parse(config), inputs: {} }).map(({ code }) => code)

/** A chain of one block, on which every call returns the same. */
const chainOf = (returned: string): Host['chain'] => ({
  request: async ({ method }) =>
    method === 'eth_call' ? returned : method === FINALITY_METHOD ? chainDefaultOf() : { number: '0x64', hash, timestamp: '0x1' },
})
const read = async (config: Record<string, unknown>, types: string, values: readonly unknown[]) =>
  (
    await runBrick(evmRead, {
      config: { mode: 'call', contract, ...config },
      chain: chainOf(encodeAbiParameters(parseAbiParameters(types), values as never)),
      nowMs: 1_795_357_920_214,
    })
  ).outputs

const SLOT0 = 'slot0() returns (uint160 sqrtPriceX96, int24 tick, bool unlocked)'

it('gives each result of a call with several at a port of its own', async () => {
  const outputs = await read({ function: SLOT0 }, 'uint160, int24, bool', [79_228_162_514n, -5, true])
  expect(outputs).toMatchObject({
    sqrtPriceX96: '79228162514',
    tick: '-5',
    unlocked: true,
    value: { sqrtPriceX96: '79228162514', tick: '-5', unlocked: true },
  })
  expect(outputTypes(evmRead, parse({ function: SLOT0 }), {})).toMatchObject({
    sqrtPriceX96: 'decimal',
    tick: 'decimal',
    unlocked: 'bool',
    value: 'record{sqrtPriceX96:decimal,tick:decimal,unlocked:bool}',
  })
})
it('keeps its own ports where a result has the name of one', async () => {
  const signature = 'f() returns (uint256 value, uint256 block)'
  expect(await read({ function: signature }, 'uint256, uint256', [7n, 8n])).toMatchObject({ value_: '7', block_: '8', block: '100' })
})
it('gives a single result as it is', async () => {
  expect(Object.keys(await read({ function: 'totalAssets() returns (uint256 assets)' }, 'uint256', [7n])).sort()).toEqual([
    'block',
    'hash',
    'time',
    'value',
  ])
})
it('begins with a function that feeds have, and asks for the decimals of its answer', async () => {
  const round = [1n, 348_224_000_000n, 1n, 2n, 1n]
  expect(await read({ decimalsOf: { answer: 8 } }, 'uint80, int256, uint256, uint256, uint80', round)).toMatchObject({
    answer: '3482.24',
    roundId: '1',
  })
  expect(evmRead.check?.({ config: parse({}), inputs: {} })).toMatchObject([
    { code: 'answer_unscaled', severity: 'warning', fix: { path: 'decimalsOf', value: { answer: 8 } } },
  ])
  expect(codesOf({ decimalsOf: { answer: 0 } })).toEqual([])
  expect(codesOf({ function: SLOT0 })).toEqual([])
})

it('searches for events as far as free plans of nodes do', () => {
  expect(parse({ mode: 'logs' }).blocks).toBe(5)
})

it.each([
  ['latestRoundData() returns (int256 answer)', 'uint80, int256, uint256, uint256, uint80', [1n, 2n, 3n, 4n, 1n], 'returned 5 words'],
  ['getPrices() returns (uint256)', 'uint256[]', [[3000n, 15n]], 'returned 4 words'],
])('refuses data that is longer than %s', async (signature, types, values, message) => {
  await expect(read({ function: signature }, types, values)).rejects.toMatchObject({
    code: 'abi_mismatch',
    message: expect.stringContaining(message),
  })
})
it('applies decimals to amounts only', async () => {
  const outputs = await read({ decimals: 8 }, 'uint80, int256, uint256, uint256, uint80', [7n, 348_224_000_000n, 1n, 2n, 7n])
  expect(outputs.value).toEqual({ roundId: '7', answer: '3482.24', startedAt: '1', updatedAt: '2', answeredInRound: '7' })
})
it('warns if whole tokens are passed as base units', () => {
  const vault = { function: 'convertToAssets(uint256 shares) returns (uint256)', decimals: 18 }
  expect(codesOf({ ...vault, args: { shares: '1' } })).toEqual(['argument_unscaled'])
  expect(codesOf({ ...vault, args: { shares: '1' }, decimalsOf: { shares: 18 } })).toEqual([])
  expect(codesOf({ ...vault, args: { shares: '1000000000000000000' } })).toEqual([])
  const observe = 'observe(uint32[] ages) returns (int56[] ticks, uint160[] liquidities)'
  expect(codesOf({ ...vault, function: observe, args: { ages: '[1800, 0]' } })).toEqual(['pool_unguarded'])
})

/** A chain whose block n has the time n seconds, and whose finalized block is 1000. */
const timedChain: Host['chain'] = {
  async request({ method, params: [id] }) {
    if (method === FINALITY_METHOD) return chainDefaultOf()
    const number = id === 'finalized' ? '0x3e8' : String(id)
    return { number, hash, timestamp: number }
  },
}
it.each([
  ['the due time of a schedule', { trigger: { scheduledAtMs: 620_000 } }, '620'],
  ['a wired time', { trigger: { scheduledAtMs: 620_000 }, inputs: { at: 5000 } }, '5'],
  ['a coarse grid', { trigger: { scheduledAtMs: 620_000 }, config: { gridMs: 300_000 } }, '600'],
  ['the block of an event, though it is not finalized', { trigger: eventAt(1_005_000, 1005), triggerChain: 'eip155:31337' }, '1005'],
  ['the time of an event on another chain', { trigger: eventAt(610_000, 7), triggerChain: 'eip155:1' }, '610'],
  ['the rounded clock without a trigger', {}, '600'],
])('reads at %s', async (_, given, block) => {
  expect((await runBrick(evmRead, { chain: timedChain, nowMs: 621_000, ...given })).outputs.block).toBe(block)
})

it.each([
  [{ function: 'totalSupply() returns (uint256)' }, [{ name: 'totalSupply', port: 'value', decimals: undefined }]],
  [{ function: 'f() returns (uint112 reserve0, uint32 timestamp)', decimals: 6 }, [{ port: 'reserve0', decimals: 6 }]],
  [{ function: 'counter() returns (uint256)' }, []],
])('declares the token amounts of %j', (settings, amounts) => {
  expect(evmRead.source?.tokenAmounts?.(parse(settings), settings)).toMatchObject(amounts)
})

const CHECK_LOG = 'checkLog((uint256,uint256,bytes32,uint256,bytes32,address,bytes32[],bytes),bytes)'

async function calldataOf(config: Record<string, unknown>, inputs: PortValues = {}): Promise<unknown> {
  let data: unknown
  const { request } = chainOf(`0x${'00'.repeat(32)}`)
  const chain: Host['chain'] = {
    request(call) {
      if (call.method === 'eth_call') data = Reflect.get(Object(call.params[0]), 'data')
      return request(call)
    },
  }
  await runBrick(evmRead, { config: { mode: 'call', contract, ...config }, inputs, chain, nowMs: 1_795_357_920_214 })
  return data
}

it('takes a tuple as the record that Contract write takes, or as JSON under Arguments', async () => {
  const config = { function: `${CHECK_LOG} returns (bool)` }
  const written = inputPorts(contractWrite, contractWrite.config.parse({ mode: 'function', signature: CHECK_LOG })).arg0
  expect(inputPorts(evmRead, parse(config)).arg0?.accepts.map(parseType)).toEqual(written?.accepts.map(parseType))
  const fields = ['1', '2', hash, '3', hash, contract, [hash], '0x01']
  const record = Object.fromEntries(fields.map((field, index) => [`item${index}`, field]))
  const args = [[1n, 2n, hash, 3n, hash, contract, [hash], '0x01'], '0x']
  const expected = encodeFunctionData({ abi: parseAbi([`function ${CHECK_LOG}` as string]), args })
  expect(await calldataOf(config, { arg0: record, arg1: '0x' })).toBe(expected)
  for (const arg0 of [record, [1, 2, ...fields.slice(2)]])
    expect(await calldataOf({ ...config, args: { arg0: JSON.stringify(arg0), arg1: '0x' } })).toBe(expected)
})
it('scales a field of a list of tuples by its path', async () => {
  const signature = 'quote((uint256 id, uint256 price)[] orders) returns (bool)'
  const config = { function: signature, args: { orders: '[{"id": 7, "price": 1.5}]' }, decimalsOf: { 'orders.price': 2 } }
  expect(await calldataOf(config)).toBe(encodeFunctionData({ abi: parseAbi([`function ${signature}`]), args: [[{ id: 7n, price: 150n }]] }))
})
it.each([
  ['(uint256 a, bool b)', '{"a": 1}', 'has no field “b”'],
  ['(uint256 a, bool b)', '[1, true, 3]', 'needs 2 values, but has 3'],
  ['(uint256 a, bytes32 b)', '[1, "0xab"]', 'at x.b'],
  ['bytes32', `0x${'ab'.repeat(31)}`, 'it has 31 bytes, not 32'],
])('refuses the %s %s before any run', (type, x, cause) => {
  const config = parse({ function: `f(${type} x) returns (bool)`, args: { x } })
  expect(evmRead.check?.({ config, inputs: {} })).toMatchObject([{ code: 'bad_value', message: expect.stringContaining(cause) }])
})

const callOf = (parameter: string, value: unknown) =>
  encodeFunctionData({ abi: parseAbi([`function f(${parameter})` as string]), args: [value] })

it.each([
  ['uint256 x', '0x2105', 8453n],
  ['uint256[] x', '[5000, "3000", 0x7d0]', [5000n, 3000n, 2000n]],
  ['(address, uint8)[] x', `[(${contract}, 7)]`, [[contract, 7]]],
  ['(uint256 _id, uint256) x', '{id: 1, item1: 2}', [1n, 2n]],
])('passes the %s typed as %s', async (parameter, x, value) => {
  expect(await calldataOf({ function: `f(${parameter}) returns (bool)`, args: { x } })).toBe(callOf(parameter, value))
})

it('passes a time as Unix seconds, and refuses the decimals of an amount on it', async () => {
  const config = { function: 'f(uint256 x) returns (bool)' }
  expect(await calldataOf(config, { x: 1_893_456_000_500 })).toBe(callOf('uint256', 1_893_456_000n))
  expect(await calldataOf({ ...config, decimalsOf: { x: 3 } }, { x: 1_893_456_000_000 })).toBe(callOf('uint256', 1_893_456_000_000n))
  await expect(calldataOf(config, { x: 1_893_456_000 })).rejects.toMatchObject({ code: 'time_unit' })
  const scaled = parse({ ...config, decimalsOf: { x: 6 } })
  const inputs = { x: parseType('time') }
  expect(evmRead.check?.({ config: scaled, inputs })).toMatchObject([{ code: 'time_unit', fix: { value: { x: 0 } } }])
})

it('refuses an address with a wrong checksum', () => {
  const configOf = (type: string, x: string) => parse({ function: `f(${type} x) returns (bool)`, args: { x } })
  const mistyped = configOf('address', '0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB49')
  expect(evmRead.check?.({ config: mistyped, inputs: {} })).toMatchObject([{ code: 'address_checksum' }])
})
