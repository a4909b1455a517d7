import { concatHex, encodeFunctionData, erc20Abi } from 'viem'
import { expect, test } from 'vitest'
import { encodeSafePayload } from '../../../bricks/kit/safe/payload'
import { SAFE_CALLS_ADDRESS } from '../../contracts/addresses.gen'
import { catalogue } from '../../protocol/delivery/workflows.fixture'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { payListGraph, TOKEN } from '../../workflow/compile/safe-calls.fixture'
import { addressOf, idOf } from '../testing/stand-ins.fixture'
import { describeCall, formatCalldata } from './describe-call'

const PAYEE = addressOf(0xb)
const { content } = makeBundle(compile(payListGraph('https://source.example/list'), catalogue).compiled)
const coins = (value) => ({ to: PAYEE, value, data: '0x' })
const transfer = { to: TOKEN, value: 0n, data: encodeFunctionData({ abi: erc20Abi, functionName: 'transfer', args: [PAYEE, 12_500_000n] }) }

test.each([
  ['coins', [coins(4n * 10n ** 17n)], `0.4 coins to ${PAYEE}`],
  ['a token', [transfer], `12.5 tokens to ${PAYEE}`],
  ['a token of unknown decimals', [{ ...transfer, to: PAYEE }], `transfer(11, 12500000) to ${PAYEE}`],
  ['five payments', Array(5).fill(transfer), `${Array(3).fill(`12.5 tokens to ${PAYEE}`).join(', ')} and 2 more`],
])('a Safe’s batch of %s is described in its own units', (_, calls, text) => {
  const { safe, job } = content.settlements[0].account
  const items = [{ key: idOf(1), calls: calls.map((call) => ({ ...call, rule: 0n, gas: 1 })) }]
  const payload = encodeSafePayload({ safe, job, run: idOf(2), rules: [], items })
  expect(describeCall(content, catalogue, { receiver: SAFE_CALLS_ADDRESS, payload })).toBe(text)
})

test('calldata shows its function’s name, addresses in hexadecimal, and at most six words', () => {
  const payee = `0x${'ab'.repeat(20)}`
  const data = encodeFunctionData({ abi: erc20Abi, functionName: 'transfer', args: [payee, 7n] })
  expect(formatCalldata(data, ['approve(address,uint256)', 'transfer(address,uint256)'])).toBe(`transfer(${payee}, 7)`)
  expect(formatCalldata(concatHex(['0x12345678', ...[1, 2, 3, 4, 5, 6, 7].map(idOf)]))).toBe('0x12345678(1, 2, 3, 4, 5, 6, …)')
})
