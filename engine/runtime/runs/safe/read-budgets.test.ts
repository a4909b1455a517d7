import { encodeAbiParameters, encodeFunctionData, encodeFunctionResult, erc20Abi, pad, toHex, zeroAddress, zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { bricks } from '../../../../bricks'
import { Fault } from '../../../../bricks/kit'
import { safeCallsAbi as abi } from '../../../contracts/abi.gen'
import { fitRows } from '../../../protocol/settle/safe-batch/fit-rows'
import { rulesHashOf } from '../../../protocol/settle/safe-grant/jobs'
import { accountOf } from '../../../workflow/compile/accounts'
import { catalogueOf } from '../../../workflow/compile/resolve'
import { payListGraph, payListSettings } from '../../../workflow/compile/safe-calls.fixture'
import { bundleOf } from '../../testing/installation.fixture'
import { chainWithModule } from './module.fixture'
import { readAssetSymbol, readBudgets } from './read-budgets'

const [safe, token, forwarder] = (['0x51', '0x52', '0x53'] as const).map((one) => pad(one, { size: 20 }))
const transfer = (amount: bigint) => encodeFunctionData({ abi: erc20Abi, functionName: 'transfer', args: [safe, amount] })
const rowOf = (amount: bigint, index: number) => ({
  index,
  id: `${index}`,
  key: pad(toHex(index + 1)),
  calls: [{ to: token, value: 0n, data: transfer(amount) }],
})

test('a row that exceeds the Safe’s tokens holds no other row, and choosing them reads no symbol', async () => {
  const account = accountOf(
    bundleOf(payListGraph('https://example.com', payListSettings({ safe, token }))).content,
    catalogueOf(bricks),
    'pay',
  )
  const grantQuery = encodeFunctionData({ abi, functionName: 'grantOf', args: [account.safe, account.job] })
  const grant = encodeFunctionResult({ abi, functionName: 'grantOf', result: [forwarder, rulesHashOf(account), 0n] })
  const call = async ({ data }) => (data === grantQuery ? grant : null)
  let symbolReads = 0
  async function tryCall({ data }) {
    if (data !== encodeFunctionData({ abi: erc20Abi, functionName: 'symbol' }))
      return { ok: true, data: encodeAbiParameters([{ type: 'uint256' }], [5n]) }
    symbolReads++
    throw new Fault('chain_unreachable', 'The node is down.', { remedy: 'Try again.' })
  }
  const chain = { call, tryCall, settings: { id: 'eip155:1' }, balanceWei: async () => 0n }
  const budgets = await readBudgets(chain, account, forwarder, 'latest', 0)
  const choose = (amounts: bigint[]) =>
    fitRows(amounts.map(rowOf), { rowsPerReport: 5, budgets, simulate: async () => undefined, free: new Set() })
  expect([(await choose([5n])).due.length, symbolReads]).toEqual([1, 0])
  const { due, held } = await choose([5n, 1n, 1n])
  expect([due.length, held.map(({ refusal }) => refusal.code), symbolReads]).toEqual([1, Array(2).fill('safe_short_of_funds'), 0])
})

test.each([
  ['USDC', 6, 'USDC'],
  ['USDC', 18, undefined],
  ['USDC. Visit x.io', 6, undefined],
])('the symbol %j of a token with %i decimals names amounts with 6 as %j', async (symbol, decimals, expected) => {
  const tryCall = async ({ data }) => {
    const functionName = data === encodeFunctionData({ abi: erc20Abi, functionName: 'symbol' }) ? 'symbol' : 'decimals'
    return { ok: true, data: encodeFunctionResult({ abi: erc20Abi, functionName, result: { symbol, decimals }[functionName] }) }
  }
  expect(await readAssetSymbol({ tryCall }, { asset: token, decimals: 6 })).toBe(expected)
})

const FULL = ['allowance 10', 'balance 7']

test.each([
  ['within its period', {}, ['allowance 6', 'balance 7']],
  ['whose period has ended', { nowMs: 160_000 }, FULL],
  ['that never refills', { nowMs: 160_000, periodS: 0 }, ['allowance 6', 'balance 7']],
  ['that also pays a token', { nowMs: 160_000, calls: [{}, { signature: 'transfer(address,uint256)', asset: token }] }, FULL],
  ['whose other function may bring in funds', { calls: [{}, { signature: 'withdraw(uint256)' }] }, ['allowance 6']],
  ['that is granted to another forwarder', { grant: { forwarder: safe } }, undefined],
  ['that is granted with other rules', { grant: { rulesHash: zeroHash } }, undefined],
])('the budgets of a job %s', async (_, { nowMs = 159_999, periodS = 60, calls = [{}], grant }, expected) => {
  const account = { safe, job: zeroHash, rules: [], calls, allowances: [{ asset: zeroAddress, decimals: 18 }] }
  const allowance = { limit: 10n, spent: 4n, periodS, sinceS: 100 }
  const chain = {
    ...chainWithModule({ grant: { forwarder, rulesHash: rulesHashOf(account), ...grant }, allowance }),
    balanceWei: async () => 7n,
  }
  const budgets = await readBudgets(chain, account, forwarder, 'latest', nowMs)
  expect(budgets?.map(({ kind, left }) => `${kind} ${left}`)).toEqual(expected)
})
