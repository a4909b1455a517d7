import fc from 'fast-check'
import { concat, encodeFunctionData, getAddress, type Hex, keccak256, maxUint256, parseAbi, size, slice, zeroAddress, zeroHash } from 'viem'
import { describe, expect, it } from 'vitest'
import { safeCallsAbi } from '../../engine/contracts/abi.gen'
import { type CallRule, Fault, type InputTypes, type PortValues, parseLossless, parseType, type Value } from '../kit'
import { decodeSafePayload } from '../kit/safe/payload'
import brick from '.'
import { canonicalId, hashName } from './item-id'

const address = (byte: string): Hex => `0x${byte.repeat(20)}`
const [SAFE, TOKEN, VAULT, ADA, BOB] = [address('5a'), address('70'), address('7a'), address('a1'), address('b2')]
const RUN: Hex = `0x${'11'.repeat(32)}`
const transfer = { action: 'transfer', contract: TOKEN, decimals: 6, allowance: '1000' }
const fn = (signature: string, more: object = {}) => ({ action: 'function', contract: VAULT, signature, ...more })
const LIST = { forEach: true, idField: 'id', calls: [transfer] }

const configOf = (settings: object) => brick.config.parse({ safe: SAFE, job: 'payouts', ...settings })
const typesOf = (types: Record<string, string>): InputTypes =>
  Object.fromEntries(Object.entries(types).map(([port, type]) => [port, parseType(type)]))
const { settle } = brick
if (!settle?.account) throw new Error('The brick has no account.')
const { account } = settle

function callWith(settings: object, inputs: PortValues, types: Record<string, string> = { items: 'json' }) {
  const ids = { deployment: RUN, bundle: RUN, run: RUN, nowMs: 0 }
  const call = settle?.call({ config: configOf(settings), inputs, inputTypes: typesOf(types), ...ids })
  const payload = call && decodeSafePayload(call.data)
  if (!call || !payload) throw new Error('The call cannot be decoded.')
  return { ...call, payload, lines: settle?.describe?.(configOf(settings), call.data)?.args.map(({ value }) => value) }
}
const payList = (items: Value, settings: object = LIST) => callWith(settings, { items })

function faultOf(work: () => unknown): string {
  try {
    work()
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    return `${code}: ${message} ${remedy}`
  }
  return 'no fault'
}

describe('the report', () => {
  it('is a call of the module’s execute', () => {
    const { data, payload } = payList([{ id: 1, to: ADA, amount: 1.5 }])
    const { safe, job, run, rules, items } = payload
    expect(encodeFunctionData({ abi: safeCallsAbi, functionName: 'execute', args: [safe, job, run, rules, items] })).toBe(data)
    expect({ safe, job, run }).toEqual({ safe: SAFE, job: hashName('payouts'), run: RUN })
    const sent = encodeFunctionData({ abi: parseAbi(['function transfer(address, uint256)']), args: [ADA, 1_500_000n] })
    expect(items).toEqual([{ key: hashName('1'), calls: [{ rule: 0n, to: TOKEN, value: 0n, data: sent, gas: 177_904 }] }])
  })
  it('keeps the order of items and calls, and reads JSON as an API sends it', () => {
    const list = parseLossless(
      `[{"id":"b","user":{"wallet":"${getAddress(BOB)}"},"amount":"2","tip":0.100000000000000001},
        {"id":"a","user":{"wallet":"0x${'A1'.repeat(20)}"},"amount":1e1,"tip":1}]`,
    )
    const to = '{{item.user.wallet}}'
    const calls = [
      { ...transfer, to },
      { action: 'pay', to, amount: '{{item.tip}}', allowance: '2' },
    ]
    expect(payList(list, { ...LIST, calls }).lines).toEqual([
      `Send 2 of the token ${TOKEN} to ${BOB}`,
      `Send 0.100000000000000001 coins to ${BOB}`,
      `Send 10 of the token ${TOKEN} to ${ADA}`,
      `Send 1 coin to ${ADA}`,
    ])
  })
  it('pays a list of plain addresses an amount from an input', () => {
    const settings = { ...LIST, idField: 'item', calls: [{ ...transfer, to: '{{item}}', amount: '{{each}}' }] }
    const { payload, lines } = callWith(settings, { items: [ADA], each: '3' }, { items: 'list<address(evm)>', each: 'decimal' })
    expect([payload.items[0]?.key, lines]).toEqual([hashName(ADA), [`Send 3 of the token ${TOKEN} to ${ADA}`]])
  })
  it('takes a number for a time only if its type says so', () => {
    const settings = { ...LIST, calls: [fn('mark(uint256 at)')] }
    const lineFor = (items: string) => callWith(settings, { items: [{ id: '1', at: 5000 }] }, { items }).lines
    expect([lineFor('json'), lineFor('list<record{at:time,id:text}>')]).toEqual([
      [`Call mark(at: 5000) on ${VAULT}`],
      [`Call mark(at: 5) on ${VAULT}`],
    ])
  })
  it('has a key without a list only if an id is wired', () => {
    const settings = { calls: [{ action: 'pay', to: ADA, amount: '1', allowance: '1' }] }
    expect(callWith(settings, {}, {}).payload.items[0]?.key).toBe(zeroHash)
    expect(callWith(settings, { onceId: '7' }, { onceId: 'decimal' }).payload.items[0]?.key).toBe(hashName('7'))
    expect(faultOf(() => callWith(settings, { onceId: '' }, { onceId: 'text' }))).toMatch(/^item_id_invalid: The input Id/)
  })
  it('leaves out a repeated item and a payment of zero, and is not due without any other', () => {
    const [paid, zero] = [
      { id: 7, to: ADA, amount: 1 },
      { id: 8, to: BOB, amount: 0 },
    ]
    expect(payList([paid, zero, { ...paid, id: '7', amount: '1.0' }]).payload.items.map(({ key }) => key)).toEqual([hashName('7')])
    expect([payList([]).nothingDue, payList([zero]).nothingDue, payList([paid]).nothingDue]).toEqual([
      expect.any(String),
      expect.any(String),
      undefined,
    ])
  })
  it('holds 16 token transfers by default and 50 at most, within the gas that it declares', () => {
    const items = Array.from({ length: 51 }, (_, id) => ({ id, to: ADA, amount: 1 }))
    const longest = { ...LIST, maxItems: 50 }
    expect(payList(items.slice(0, 16)).deliveryGas).toBe(settle.deliveryGas(configOf(LIST)))
    expect(payList(items.slice(1), longest).deliveryGas).toBe(settle.deliveryGas(configOf(longest)))
    expect([payList(items), payList(items, longest)].map(({ payload }) => payload.items.length)).toEqual([16, 50])
  })
  it.each<[Value, RegExp]>([
    [{ to: ADA, amount: 1 }, /^item_field_missing: Item 2 of the list: .*“id”.*has: amount, to/],
    [{ id: 2, amount: 1 }, /^item_field_missing: Item “2”, call 1 \(transfer\): .*“to”/],
    [{ id: 1, to: ADA, amount: 2 }, /^item_id_repeated: .*“1”.*more than once/],
    [{ id: 2, to: ADA, amount: '1.0000001' }, /^digits_lost: Item “2”.*more than 6 decimals/],
    [{ id: 2, to: ADA, amount: -1 }, /^overflow: Item “2”/],
    [{ id: 2, to: ADA, amount: '1,000' }, /^amount_format: Item “2”/],
    [{ id: 2, to: ADA, amount: true }, /^bad_input: Item “2”.*not a number/],
    [{ id: 2, to: zeroAddress, amount: 1 }, /^recipient_invalid: Item “2”.*zero address/],
    [{ id: 2, to: SAFE, amount: 1 }, /^recipient_invalid: .*Safe itself/],
    [{ id: 2, to: TOKEN, amount: 1 }, /^recipient_invalid: .*token’s own/],
    [{ id: 2, to: 'ada.eth', amount: 1 }, /^bad_input: Item “2”.*not an address/],
    [{ id: 2, to: `0xA${ADA.slice(3)}`, amount: 1 }, /^bad_input: Item “2”.*invalid checksum/],
  ])('refuses the item %j, and names it', (item, expected) => {
    const { code, message, remedy } = payList([{ id: 1, to: ADA, amount: 1 }, item]).list?.rows[1]?.refusal ?? {}
    expect(`${code}: ${message} ${remedy}`).toMatch(expected)
  })
  it('lists the keys of a list that it cannot encode', () => {
    const keysOf = (items: Value) =>
      settle.listedKeys?.({ config: configOf(LIST), inputs: { items }, inputTypes: typesOf({ items: 'json' }) })
    expect([keysOf([{ id: 1, amount: -1 }, { to: ADA }]), keysOf({})]).toEqual([[hashName('1'), undefined], []])
  })
  it('says how to reach a list inside an object', () => {
    expect(faultOf(() => payList({ count: 0, payouts: [] }))).toMatch(/^not_a_list: .*\$\.payouts/)
  })
})

describe('ids', () => {
  it.each([
    ['7', '7'],
    ['7.0', '7'],
    ['0.7e1', '7'],
    ['"7"', '7'],
    ['-0', '0'],
    ['9007199254740991', '9007199254740991'],
    ['"007"', '007'],
    ['"7.0"', '7.0'],
    ['" Inv-7"', ' Inv-7'],
    ['"0xAB"', '0xab'],
    ['"12345678901234567890"', '12345678901234567890'],
  ])('%s is the id %j', (json, id) => expect(canonicalId(parseLossless(json))).toBe(id))
  it.each(['7.5', '9007199254740992', '1e21', '" "', 'true', 'null', '[7]', '"\\ud800"'])('%s is refused', (json) => {
    expect(faultOf(() => canonicalId(parseLossless(json)))).toMatch(/^item_id_invalid/)
  })
  it('are stored under the Keccak-256 of their UTF-8', () => {
    expect(hashName('abc')).toBe('0x4e03657aea45a94fc7d47ba826c8d667c0d1e6e33a64a036ec44f58fa12d6c45')
  })
})

describe('the account', () => {
  const accountOf = (calls: object[], types: Record<string, string> = {}, constants = {}) =>
    account({ config: configOf({ calls }), inputs: typesOf(types), constants })
  /** The module’s check of a call’s data. */
  function permits({ pinned, pinnedHash, size: length }: CallRule, data: Hex): boolean {
    const words = Array.from({ length: 32 }, (_, at) => at).filter((at) => (pinned >>> at) & 1)
    const pins = concat(words.map((at) => slice(data, 4 + 32 * at, 36 + 32 * at)))
    return (length === 0 || length === size(data)) && (pinned === 0 || keccak256(pins) === pinnedHash)
  }

  it('adds up allowances by asset, and says what is fixed and free', () => {
    const { allowances, calls, rules } = accountOf([
      { ...transfer, action: 'approve', to: VAULT },
      { ...transfer, allowance: '0.5' },
      { action: 'pay', to: ADA, amount: '2', allowance: '4' },
      fn('topUp(address account) payable returns (bool)', { args: { account: ADA }, allowance: '1' }),
    ])
    expect(allowances).toEqual([
      { asset: TOKEN, limit: 1_000_500_000n, periodS: 86_400, decimals: 6 },
      { asset: zeroAddress, limit: 5n * 10n ** 18n, periodS: 86_400, decimals: 18 },
    ])
    expect(calls).toMatchObject([
      { spender: VAULT, free: ['amount'] },
      { free: ['to', 'amount'] },
      { recipient: ADA, free: [] },
      { free: ['coins'] },
    ])
    expect(rules).toMatchObject([
      { to: TOKEN, selector: '0x095ea7b3', maxValue: 0n, pinned: 1, size: 68 },
      { to: TOKEN, selector: '0xa9059cbb', maxValue: 0n, pinned: 0 },
      { to: ADA, selector: '0x00000000', maxValue: 2n * 10n ** 18n },
      { to: VAULT, maxValue: maxUint256, pinned: 1, returnsTrue: true },
    ])
  })
  it('pins a constant at an input like a fixed value', () => {
    const typed = accountOf([transfer], { to: 'address(evm)', amount: 'decimal' }, { to: getAddress(ADA) })
    expect(typed).toEqual(accountOf([{ ...transfer, to: ADA }]))
  })
  it('permits its own calls, and no other value of an argument that it does not list as free', () => {
    const values: Record<string, [string, string]> = {
      uint256: ['1', '2'],
      address: [ADA, BOB],
      string: ['a', 'b'.repeat(40)],
      bytes: ['0x01', '0x02'],
      'uint8[]': ['[1]', '[1,2]'],
      'uint8[2]': ['[1,2]', '[1,3]'],
      '(bool a, uint8 b)': ['{"a":true,"b":1}', '{"a":true,"b":2}'],
      '(string a, uint8 b)': ['{"a":"x","b":1}', '{"a":"y","b":1}'],
    }
    const parameters = fc.array(fc.record({ type: fc.constantFrom(...Object.keys(values)), isFixed: fc.boolean() }), {
      minLength: 1,
      maxLength: 5,
    })
    fc.assert(
      fc.property(parameters, (all) => {
        const signature = `f(${all.map(({ type }, at) => `${type} p${at}`).join(', ')})`
        const argsWith = (changed: number) => all.map(({ type }, at) => [`p${at}`, values[type]?.[Number(at === changed)]])
        const dataWith = (changed: number) =>
          callWith({ calls: [fn(signature, { args: Object.fromEntries(argsWith(changed)) })] }, {}, {}).payload.items[0]?.calls[0]?.data ??
          '0x'
        const { rules, calls } = accountOf([fn(signature, { args: Object.fromEntries(argsWith(-1).filter((_, at) => all[at]?.isFixed)) })])
        const isPermitted = (changed: number) => rules.every((rule) => permits(rule, dataWith(changed)))
        expect(isPermitted(-1)).toBe(true)
        expect(all.flatMap((_, at) => (isPermitted(at) ? `p${at}` : []))).toEqual(calls[0]?.free)
      }),
      { numRuns: 40 },
    )
  })
  it.each([
    ['uint8[2][2]', '[[1,2],[3,4]]'],
    ['(bool a, uint8 b)[2]', '[{"a":true,"b":1},{"a":true,"b":2}]'],
  ])('pins a fixed recipient after all four words of a free %s', (type, list) => {
    const callOf = (args: object) => fn(`f(${type} list, address to)`, { args })
    const dataTo = (to: Hex) => callWith({ calls: [callOf({ list, to })] }, {}, {}).payload.items[0]?.calls[0]?.data ?? '0x'
    const { rules } = accountOf([callOf({ to: ADA })])
    expect(rules).toMatchObject([{ pinned: 0b10000, size: 4 + 5 * 32 }])
    expect([ADA, BOB].map((to) => rules.every((rule) => permits(rule, dataTo(to))))).toEqual([true, false])
  })
  it('takes an unverified value only as bytes or text', () => {
    expect(
      settle.unverifiedInputs?.(configOf({ calls: [transfer, fn('update(bytes proof, bytes32 key)'), fn('onReport(bytes a, bytes b)')] })),
    ).toEqual(['proof'])
  })
})

describe('the settings', () => {
  const issuesOf = (settings: object, types: Record<string, string> = {}) =>
    brick
      .check?.({ config: configOf({ calls: [transfer], ...settings }), inputs: typesOf(types) })
      .map(({ code, path }) => `${code} ${path}`)
  it.each<[object, string]>([
    [{ chain: 'eip155:420420419' }, 'safe_unsupported chain'],
    [{ safe: '' }, 'setting_missing safe'],
    [{ calls: [transfer, { ...transfer, to: ADA }] }, 'rule_too_wide calls.1.allowance'],
    [{ calls: [transfer, fn('wrap(address to)', { contract: TOKEN })] }, 'rule_too_wide calls.1.signature'],
    [{ calls: [fn('swap((address to, uint8 fee) order)')] }, 'rule_too_wide calls.0.args.order'],
    [{ calls: [fn('f(bytes a, string b)', { args: { b: 'x' } })] }, 'rule_too_wide calls.0.args.b'],
    [{ job: ' ' }, 'setting_missing job'],
    [{ job: 'Sample payouts' }, 'setting_missing job'],
    [{ calls: [fn('a()', { gas: 5_000_000 }), fn('b()', { gas: 5_000_000 })] }, 'too_many_calls calls'],
    [{ calls: [transfer, fn('f(bool to)')] }, 'argument_invalid calls.1.args.to'],
    [{ calls: [transfer, { ...transfer, decimals: 18 }] }, 'bad_config calls.1.decimals'],
  ])('%j is %s', (settings, issue) => expect(issuesOf(settings)).toEqual([issue]))
  it.each<[object, string]>([
    [{ ...LIST, maxItems: 26, calls: [transfer, transfer] }, 'too_many_calls maxItems'],
    [{ forEach: true }, 'setting_missing idField'],
  ])('the list %j is %s', (settings, issue) => expect(issuesOf(settings)).toEqual([issue, 'list_unconfirmed confirmedList']))
  it.each<[object, string]>([
    [{ ...transfer, contract: '{{item.token}}' }, 'target_variable calls.0.contract'],
    [{ ...transfer, contract: SAFE }, 'target_forbidden calls.0.contract'],
    [{ ...transfer, decimals: undefined }, 'setting_missing calls.0.decimals'],
    [{ ...transfer, allowance: '' }, 'allowance_missing calls.0.allowance'],
    [{ ...transfer, allowance: '-1' }, 'allowance_invalid calls.0.allowance'],
    [{ ...transfer, allowance: '1e40' }, 'allowance_invalid calls.0.allowance'],
    [{ ...transfer, to: '{{item.to}}' }, 'argument_invalid calls.0.to'],
    [{ ...transfer, to: '{{run}}' }, 'argument_invalid calls.0.to'],
    [{ ...transfer, to: zeroAddress }, 'recipient_invalid calls.0.to'],
    [{ ...transfer, amount: '{{a}} tokens' }, 'argument_invalid calls.0.amount'],
    [{ ...transfer, action: 'approve' }, 'target_variable calls.0.to'],
    [{ ...transfer, action: 'approve', to: VAULT, amount: '1e60' }, 'allowance_invalid calls.0.allowance'],
    [fn('topUp() payable'), 'allowance_missing calls.0.allowance'],
    [fn('f('), 'bad_signature calls.0.signature'],
    [fn('deposit(uint256 assets)'), 'decimals_unset calls.0.decimalsOf.assets'],
    [fn('f((uint256 amount, uint24 fee)[] orders)'), 'decimals_unset calls.0.decimalsOf'],
    [fn('f((uint256 size) order)', { decimalsOf: { 'order.sise': 6 } }), 'unknown_parameter calls.0.signature'],
    [fn('f((uint256 size) order)', { decimalsOf: { order: 6 } }), 'unknown_parameter calls.0.signature'],
    [fn('f((string memo) order)', { args: { order: '{"memo":"{{item.id}}"}' } }), 'argument_invalid calls.0.args.order'],
    [fn('f(bool a)', { args: { b: 'true' } }), 'unknown_parameter calls.0.signature'],
    [fn('f(uint8[32] a, bool b)', { args: { b: 'true' } }), 'pin_out_of_range calls.0.signature'],
  ])('the call %j is %s', (call, issue) => expect(issuesOf({ calls: [call] })).toEqual([issue]))
  it.each([
    'transfer(address a, uint256 b)',
    'transferFrom(address a, address b, uint256 c)',
    // These two share the selectors of transferFrom and of a plain payment.
    'gasprice_bit_ether(int128 a)',
    'wycpnbqcyf()',
    'approve(address a, address b, uint160 c, uint48 d)',
    'multicall(bytes[] a)',
    'transferShares(address a, uint256 b)',
  ])('%s is refused', (signature) => expect(issuesOf({ calls: [fn(signature)] })).toEqual(['function_refused calls.0.signature']))
  it('accepts an approval of 0 without an allowance of its own before another', () => {
    const approve = { ...transfer, action: 'approve', to: VAULT }
    expect(issuesOf({ calls: [{ ...approve, amount: '0', allowance: '' }, approve] })).toEqual([])
  })
})
