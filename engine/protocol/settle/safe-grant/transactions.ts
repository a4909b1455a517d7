import { type Address, encodeFunctionData, erc20Abi, getAbiItem, type Hex } from 'viem'
import type { SettleAccount } from '../../../../bricks/kit'
import { safeCallsAbi as abi } from '../../../contracts/abi.gen'
import { SAFE_CALLS_ADDRESS } from '../../../contracts/addresses.gen'
import { createSafeCallsCall } from '../safe-calls-module'
import type { SafeTransaction } from './batch-file'
import { type GrantState, safeAbi } from './facts'
import type { Approval } from './jobs'

type Allowance = GrantState['allowances'][number]

const callModule = (name: 'grant' | 'allow' | 'revoke', data: Hex): SafeTransaction => ({
  to: SAFE_CALLS_ADDRESS,
  data,
  method: getAbiItem({ abi, name }),
})

export const allowTransaction = (job: Hex, { asset, limit, periodS }: Allowance): SafeTransaction =>
  callModule('allow', encodeFunctionData({ abi, functionName: 'allow', args: [job, asset, limit, periodS] }))

export const revokeTransaction = (job: Hex): SafeTransaction =>
  callModule('revoke', encodeFunctionData({ abi, functionName: 'revoke', args: [job] }))

export const zeroApprovalTransaction = ({ token, spender }: Approval): SafeTransaction => ({
  to: token,
  data: encodeFunctionData({ abi: erc20Abi, functionName: 'approve', args: [spender, 0n] }),
  method: getAbiItem({ abi: erc20Abi, name: 'approve' }),
})

/**
 * Returns the transactions after which a Safe grants a forwarder exactly what an account needs. Creating and enabling the module revert if
 * they are repeated, so they depend on `state`.
 * @example setupTransactions(account, forwarder, { module: 'absent', isEnabled: false, allowances: [] })
 */
export function setupTransactions(
  { safe, job, rules, allowances }: Pick<SettleAccount, 'safe' | 'job' | 'rules' | 'allowances'>,
  forwarder: Address,
  state: Pick<GrantState, 'module' | 'isEnabled' | 'allowances'>,
): SafeTransaction[] {
  const enable = {
    to: safe,
    data: encodeFunctionData({ abi: safeAbi, functionName: 'enableModule', args: [SAFE_CALLS_ADDRESS] }),
    method: getAbiItem({ abi: safeAbi, name: 'enableModule' }),
  }
  const unused = state.allowances.filter(({ asset, limit }) => limit > 0n && !allowances.some((one) => one.asset === asset))
  return [
    ...(state.module === 'absent' ? [createSafeCallsCall()] : []),
    ...(state.isEnabled ? [] : [enable]),
    ...[...unused.map((allowance) => ({ ...allowance, limit: 0n })), ...allowances].map((allowance) => allowTransaction(job, allowance)),
    callModule('grant', encodeFunctionData({ abi, functionName: 'grant', args: [job, forwarder, rules] })),
  ]
}
