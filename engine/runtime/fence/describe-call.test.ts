import { concatHex, encodeFunctionData, erc20Abi } from 'viem'
import { expect, test, vi } from 'vitest'
import * as batches from '../../protocol/settle/safe-batch/batch'
import * as accounts from '../../workflow/compile/accounts'
import { addressOf, idOf } from '../testing/stand-ins.fixture'
import { describeCall, formatCalldata } from './describe-call'

const [TOKEN, PAYEE] = [0xa, 0xb].map(addressOf)
const coins = (value) => ({ to: PAYEE, value, data: '0x' })
const transfer = { to: TOKEN, value: 0n, data: encodeFunctionData({ abi: erc20Abi, functionName: 'transfer', args: [PAYEE, 12_500_000n] }) }

test.each([
  ['coins', [coins(4n * 10n ** 17n)], `0.4 coins to ${PAYEE}`],
  ['a token', [transfer], `12.5 tokens to ${PAYEE}`],
  ['a token of unknown decimals', [{ ...transfer, to: PAYEE }], `0xa9059cbb(11, 12500000) to ${PAYEE}`],
  ['five payments', Array(5).fill(transfer), `${Array(3).fill(`12.5 tokens to ${PAYEE}`).join(', ')} and 2 more`],
])('a Safe’s batch of %s is described in its own units', (_, calls, text) => {
  vi.spyOn(batches, 'batchOf').mockReturnValue({ safe: 'safe', job: 'job', items: [{ calls }] })
  vi.spyOn(accounts, 'accountOf').mockReturnValue({ allowances: [{ asset: TOKEN, decimals: 6 }], calls: [] })
  expect(describeCall({ settlements: [{ account: { safe: 'safe', job: 'job' } }] }, {}, {})).toBe(text)
})

test('calldata shows its function’s name, addresses in hexadecimal, and at most six words', () => {
  const payee = `0x${'ab'.repeat(20)}`
  const data = encodeFunctionData({ abi: erc20Abi, functionName: 'transfer', args: [payee, 7n] })
  expect(formatCalldata(data, ['approve(address,uint256)', 'transfer(address,uint256)'])).toBe(`transfer(${payee}, 7)`)
  expect(formatCalldata(concatHex(['0x12345678', ...[1, 2, 3, 4, 5, 6, 7].map(idOf)]))).toBe('0x12345678(1, 2, 3, 4, 5, 6, …)')
})
