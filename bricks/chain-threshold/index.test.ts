import { concat, maxUint256, pad, parseEther, toHex } from 'viem'
import { expect, it } from 'vitest'
import template from '../../public/templates/liquidation-alert.json'
import { readSighting } from '../kit'
import { runBrick } from '../kit/run-brick.fixture'
import brick from '.'

const ACCOUNT = '0xf39fd6e51aad88f6f4ce6ab8827279cfffb92266'
const AAVE = { ...template.nodes[0]?.config, args: { user: ACCOUNT } }
const call = (signature: string) => ({ mode: 'call', contract: ACCOUNT, function: signature })
const configOf = (settings: object) => brick.config.parse({ account: ACCOUNT, ...settings })
const issuesOf = (settings: object) => brick.check?.({ config: configOf(settings), inputs: {} })
const words = (...all: bigint[]) => concat(all.map((one) => toHex(one, { size: 32 })))
function watchOf(settings: object) {
  const watch = brick.trigger?.watch?.(configOf(settings))
  if (watch?.kind !== 'state') throw new Error('It watches no state.')
  return watch
}

it('tells the sides of a health factor to the last digit; without a loan it is the largest number', () => {
  const { read, side } = watchOf(AAVE)
  expect(read).toMatchObject({ method: 'eth_call', params: [{ data: concat(['0xbf92857c', pad(ACCOUNT)]) }] })
  const factors = [parseEther('1.05') - 1n, parseEther('1.05'), parseEther('1.1') - 1n, parseEther('1.1'), maxUint256]
  expect(factors.map((factor) => side(words(0n, 0n, 0n, 0n, 0n, factor)))).toEqual(['beyond', 'between', 'between', 'back', 'back'])
})

it('reads a balance in whole coins, whatever is left of a call’s settings', () => {
  const { read, side } = watchOf({ when: 'above', line: '10', decimals: 6, result: 'answer', function: '(' })
  expect(read).toEqual({ method: 'eth_getBalance', params: [ACCOUNT] })
  expect([0n, 1n].map((more) => side(words(parseEther('10') + more)))).toEqual(['back', 'beyond'])
})

it('takes no empty or short answer for zero', () => {
  expect(() => watchOf(AAVE).side('0x')).toThrow('returned nothing')
  expect(() => watchOf(AAVE).side(words(1n))).toThrow('does not fit')
})

it.each([
  [{ line: '10' }, '9.9'],
  [{ ...call('paused() returns (bool)'), when: 'above', line: '0' }, '1'],
  [{ ...call('f() returns (uint8)'), when: 'above', line: '254' }, '255'],
  [{ ...call('f() returns (string, (int24 tick, bool on) slot)'), result: 'tick', line: '-5' }, '-6'],
])('the sample of %j is beyond the line', async (settings, value) => {
  const config = configOf(settings)
  const trigger = brick.trigger?.sample?.(config, 5000) ?? null
  expect(issuesOf(settings)).toEqual([])
  expect(watchOf(settings).side(readSighting('state', trigger).reading)).toBe('beyond')
  expect((await runBrick(brick, { config, trigger })).outputs).toMatchObject({ run: true, value, time: 5000 })
})

it.each([
  ['account', 'Enter the address of the account', { account: '' }],
  ['line', 'never be below 0', { line: '0' }],
  ['rearm', 'still below', { rearm: '0.5' }],
  ['rearm', 'never return to', { when: 'above', rearm: '-1' }],
  ['result', 'ltv, healthFactor', { ...AAVE, result: '' }],
  ['result', 'no number', call('name() returns (string)')],
  ['args', '“user”', { ...AAVE, args: {} }],
  ['args', 'checksum', { ...AAVE, args: { user: ACCOUNT.replace('f', 'F') } }],
  ['decimals', 'as an integer', { ...AAVE, decimals: 0 }],
  ['function', 'no return types', call('f()')],
])('says of %s: %s', (path, why, settings) => {
  expect(issuesOf(settings)).toMatchObject([{ path, message: expect.stringContaining(why) }])
})

it('refuses more return data than the signature lists', () => {
  const settings = call('latestRoundData() returns (int256 answer)')
  const round = words(7n, 0n, 1n, 1n, 7n)
  expect(() => watchOf(settings).side(round)).toThrow('returned 5 words')
})
