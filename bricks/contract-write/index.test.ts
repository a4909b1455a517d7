import { decodeAbiParameters, decodeFunctionData, parseAbi, parseAbiParameters, toFunctionSelector } from 'viem'
import { describe, expect, it } from 'vitest'
import { type InputTypes, inputPorts, type PortValues, parseType } from '../kit'
import contractWrite from '.'

const nowMs = 1_795_357_920_214
const ids = { deployment: `0x${'11'.repeat(32)}`, bundle: `0x${'22'.repeat(32)}`, run: `0x${'33'.repeat(32)}` } as const
const parse = (config: Record<string, unknown>) => contractWrite.config.parse(config)
const call = (config: Record<string, unknown>, inputs: PortValues) => {
  const made = contractWrite.settle?.call({ config: parse(config), inputs, inputTypes: {}, nowMs, ...ids })
  if (!made) throw new Error('Contract write cannot settle')
  return made.data
}
/** The arguments that a contract with this function gets. */
const args = (signature: string, inputs: PortValues, config: Record<string, unknown> = {}) =>
  decodeFunctionData({ abi: parseAbi([`function ${signature}`] as readonly string[]), data: call({ signature, ...config }, inputs) }).args
const issues = (config: Record<string, unknown>, types: Record<string, string> = {}) => {
  const inputs: InputTypes = Object.fromEntries(Object.entries(types).map(([port, type]) => [port, parseType(type)]))
  return contractWrite.check?.({ config: parse(config), inputs })
}

describe('integers', () => {
  it('are written as they are: an id is no amount', () => {
    expect(args('result(uint256 gameId, uint8 homeScore)', { gameId: '1234', homeScore: '2' })).toEqual([1234n, 2])
  })
  it('are scaled where decimals are set', () => {
    const signature = 'setPrice(uint256 id, int256 price, uint64 at)'
    const price = { amount: '3482.24', base: 'ETH', quote: 'USD', timeMs: 1, sources: [] }
    expect(args(signature, { id: '7', price, at: nowMs }, { decimalsOf: { price: 8 } })).toEqual([7n, 348_224_000_000n, 1_795_357_920n])
    expect(args('f(uint64 at)', { at: nowMs }, { timeUnit: 'ms' })).toEqual([BigInt(nowMs)])
  })
  it.each<[PortValues, Record<string, number>, string, RegExp]>([
    [{ v: '3482.24' }, {}, 'decimals_unset', /2 decimals or more/],
    [{ v: '0.0000000049' }, { v: 8 }, 'value_lost', /10 decimals or more/],
    [{ v: '1.5' }, { v: 0 }, 'value_lost', /1 decimal or more/],
    [{ v: '-1' }, {}, 'overflow', /signed/],
    [{ v: 'many' }, {}, 'bad_input', /wired/],
    [{}, {}, 'input_missing', /Wire/],
  ])('are refused for %j with the decimals %j: %s', (inputs, decimalsOf, code, remedy) => {
    expect(() => call({ signature: 'f(uint256 v)', decimalsOf }, inputs)).toThrow(
      expect.objectContaining({ code, remedy: expect.stringMatching(remedy) }),
    )
  })
  it('keep a true 0', () => expect(args('f(uint256 v)', { v: '0' }, { decimalsOf: { v: 8 } })).toEqual([0n]))
})

describe('functions of contracts that people have', () => {
  it.each<[string, string, PortValues, Record<string, number>, unknown[]]>([
    [
      'function transfer(address to, uint256 value) external returns (bool);',
      'transfer(address,uint256)',
      { to: ids.run.slice(0, 42), value: '1.5' },
      { value: 18 },
      [expect.any(String), 15n * 10n ** 17n],
    ],
    ['function resolve(uint256 _id, uint8 outcome) external;', 'resolve(uint256,uint8)', { _id: '12', outcome: '1' }, {}, [12n, 1]],
    [
      'deposit(uint256 assets, address receiver)',
      'deposit(uint256,address)',
      { assets: '2', receiver: ids.run.slice(0, 42) },
      { assets: 6 },
      [2_000_000n, expect.any(String)],
    ],
    [
      'reportPayouts(bytes32 questionId, uint[] payouts)',
      'reportPayouts(bytes32,uint256[])',
      { questionId: ids.run, payouts: ['1', '0'] },
      {},
      [ids.run, [1n, 0n]],
    ],
    [
      'settle((uint256 id, int256 price)[] orders, uint16[2] legs)',
      'settle((uint256,int256)[],uint16[2])',
      { orders: [{ id: '9', price: '1.25' }], legs: ['1', '2'] },
      { 'orders.price': 2 },
      [[{ id: 9n, price: 125n }], [1, 2]],
    ],
    ['poke()', 'poke()', {}, {}, []],
  ])('%s', (signature, selector, inputs, decimalsOf, expected) => {
    expect(contractWrite.settle?.interface(parse({ signature }))).toBe(selector)
    expect(call({ signature, decimalsOf }, inputs).slice(0, 10)).toBe(toFunctionSelector(selector))
    expect(args(signature.replace(/^function /, '').replace(/;$/, ''), inputs, { decimalsOf }) ?? []).toEqual(expected)
    expect(issues({ signature, decimalsOf })).toEqual([])
  })
  it.each([
    'setPrice',
    'setPrice(uint256 price',
    'setPrice(float price)',
    'set(uint256 a, uint256 a)',
    'set(uint256 run)',
    'get(uint256 id) view returns (uint256)',
    '',
  ])('refuses %s', (signature) => {
    expect(() => inputPorts(contractWrite, parse({ signature }))).toThrow(expect.objectContaining({ code: 'bad_signature' }))
  })
})

it('gives a receiver of reports the ids and time as metadata and the values as report', () => {
  const config = { mode: 'onReport', report: 'uint256 gameId, int256 price', decimalsOf: { price: 8 } }
  const { args: sent } = decodeFunctionData({
    abi: parseAbi(['function onReport(bytes metadata, bytes report)']),
    data: call(config, { gameId: '1234', price: '3482.24' }),
  })
  expect(decodeAbiParameters(parseAbiParameters('bytes32, bytes32, bytes32, uint64'), sent[0])).toEqual([
    ids.deployment,
    ids.bundle,
    ids.run,
    BigInt(nowMs),
  ])
  expect(decodeAbiParameters(parseAbiParameters('uint256, int256'), sent[1])).toEqual([1234n, 348_224_000_000n])
})

describe('the choice of decimals', () => {
  const signature = 'setPrice(uint256 gameId, uint256 price)'
  it.each([
    ['price(ETH/USD)', undefined],
    ['decimal(USD)', undefined],
    ['decimal(USDC,6)', { price: 6 }],
  ])('is asked for where %s arrives, but not at an id, with a click that sets %j', (price, decimals) => {
    const found = issues({ signature }, { gameId: price, price })
    expect(found).toMatchObject([{ code: 'decimals_unset', severity: 'warning', port: 'price', path: 'decimalsOf.price' }])
    expect(found?.[0]?.fix?.value).toEqual(decimals)
  })
  it('is not asked for again, nor for ids, counts and times', () => {
    expect(issues({ signature, decimalsOf: { price: 0 } }, { gameId: 'decimal', price: 'price' })).toEqual([])
    expect(issues({ signature }, { gameId: 'decimal', price: 'time' })).toEqual([])
  })
  it('is doubted where it scales an id, or what cannot hold an amount', () => {
    expect(issues({ signature, decimalsOf: { gameId: 8, price: 8 } })).toMatchObject([
      { code: 'id_scaled', severity: 'warning', port: 'gameId', fix: { path: 'decimalsOf', value: { price: 8 } } },
    ])
    expect(issues({ signature: 'f(uint8 score)', decimalsOf: { score: 8 } })).toMatchObject([{ code: 'id_scaled' }])
    expect(issues({ signature: 'f(uint256 paid)', decimalsOf: { paid: 8 } })).toEqual([])
  })
  it('is asked for where a token is moved, whose 25 would be 25 of its smallest part', () => {
    const signature = 'mint(address to, uint256 value)'
    expect(issues({ signature }, { value: 'decimal' })).toMatchObject([
      { code: 'decimals_unset', severity: 'warning', fix: { path: 'decimalsOf', value: { value: 18 } } },
    ])
    expect(issues({ signature, decimalsOf: { value: 0 } }, { value: 'decimal' })).toEqual([])
    expect(issues({ signature: 'transferFrom(address from, address to, uint256 tokenId)' }, { tokenId: 'decimal' })).toEqual([])
  })
  it('has no effect on what is not there', () => {
    expect(issues({ decimalsOf: { prize: 2 } })).toMatchObject([{ code: 'unknown_parameter', severity: 'warning' }])
  })
})
