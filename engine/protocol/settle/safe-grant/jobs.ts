import { type Address, encodeAbiParameters, getAbiItem, type Hex, keccak256, zeroAddress } from 'viem'
import type { PermittedCall, SettleAccount } from '../../../../bricks/kit'
import { safeCallsAbi } from '../../../contracts/abi.gen'
import type { BundleContent } from '../../../workflow/bundle/bundle'
import { accountOf } from '../../../workflow/compile/accounts'
import type { Catalogue } from '../../../workflow/compile/catalogue'
import { type PaymentId, paymentIdOf } from '../../../workflow/compile/payment-id'

/** A step that makes calls from a Safe. */
export interface StepAccount extends SettleAccount {
  node: string
  paymentId?: PaymentId | undefined
}

/** A job that some version of a deployment has. */
export interface SafeJob {
  /** What its newest version needs. */
  account: StepAccount
  /** False if the deployment is closed, or has dropped the job. */
  isInUse: boolean
  /** What its earlier versions needed, newest first. Any of it may still be granted. */
  earlier: StepAccount[]
}

/** A token, and an account that may be approved to spend it. */
export interface Approval {
  token: Address
  spender: Address
}

/** Lists the steps of a version that make calls from a Safe. */
export const listAccounts = (content: Pick<BundleContent, 'plan' | 'types' | 'settlements'>, catalogue: Catalogue): StepAccount[] =>
  content.settlements.flatMap((point) => {
    const account = point.account && accountOf(content, catalogue, point.node)
    return account ? { ...account, node: point.node, paymentId: paymentIdOf(content, catalogue, point.node) } : []
  })

export const isSameSafe = (a: SettleAccount, b: SettleAccount): boolean => a.chain === b.chain && a.safe === b.safe
export const isSameJob = (a: SettleAccount, b: SettleAccount): boolean => isSameSafe(a, b) && a.job === b.job

/** The module cannot list a Safe’s jobs or assets, so everything that may be granted is collected from the versions, newest first. */
export function listSafeJobs(inUse: readonly StepAccount[], earlier: readonly StepAccount[]): SafeJob[] {
  const all = [...inUse, ...earlier]
  return all.flatMap((account, index) => {
    if (all.findIndex((other) => isSameJob(other, account)) < index) return []
    return { account, isInUse: index < inUse.length, earlier: all.slice(index + 1).filter((other) => isSameJob(other, account)) }
  })
}

/** The hash of an account’s rules, as the module stores it. */
export const rulesHashOf = ({ rules }: { rules: readonly SettleAccount['rules'][number][] }): Hex =>
  keccak256(encodeAbiParameters([getAbiItem({ abi: safeCallsAbi, name: 'grant' }).inputs[2]], [rules]))

/** The approvals that an account’s calls can make. They outlast the grant. */
export const approvalsOf = ({ calls }: SettleAccount): Approval[] =>
  calls.flatMap(({ asset, spender }) => (asset && spender ? { token: asset, spender } : []))

export const isSameApproval = (a: Approval, b: Approval): boolean => a.token === b.token && a.spender === b.spender

/** The contracts whose functions an account may call. */
export const targetsOf = ({ rules, calls }: SettleAccount): Address[] => [
  ...new Set(rules.filter((_, index) => calls[index]?.signature !== undefined).map(({ to }) => to)),
]

/** Whether a call is a token’s `transfer` or `approve`, which the module meters. */
export const isTokenCall = ({ asset }: PermittedCall): boolean => asset !== undefined && asset !== zeroAddress

/** The contracts on which an account may call other functions than those two. */
export const functionTargetsOf = ({ rules, calls }: SettleAccount): Address[] =>
  calls.flatMap((call, index) => (call.signature === undefined || isTokenCall(call) ? [] : (rules[index]?.to ?? [])))
