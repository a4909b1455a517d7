import { type Address, isAddress, isHex, keccak256, stringToBytes } from 'viem'
import * as z from 'zod'
import type { SettleAccount } from '../../../../bricks/kit'
import { type SafeTransaction, toBuilderTransaction } from './batch-file'
import { allowTransaction, revokeTransaction, setupTransactions, zeroApprovalTransaction } from './transactions'

const fileSchema = z.object({
  chainId: z.string(),
  meta: z.object({ createdFromSafeAddress: z.string() }),
  transactions: z.array(z.unknown()),
})
const callSchema = z.object({ to: z.string(), contractInputsValues: z.record(z.string(), z.string()) })

/** Whether each transaction of a file either grants `forwarder` what one of `accounts` needs, or takes a permission away. */
export function grantsOnlyWhatIsNeeded(text: string, accounts: readonly SettleAccount[], forwarder: Address): boolean {
  const file = fileSchema.safeParse(JSON.parse(text)).data
  if (!file) return false
  const needed = accounts
    .filter(({ chain, safe }) => chain === `eip155:${file.chainId}` && safe === file.meta.createdFromSafeAddress.toLowerCase())
    .flatMap((account) => setupTransactions(account, forwarder, { module: 'absent', isEnabled: false, allowances: [] }))
  return file.transactions.every((given) =>
    [...needed, ...narrowingLike(given)].some((known) => JSON.stringify(toBuilderTransaction(known)) === JSON.stringify(given)),
  )
}

/** Whether a file revokes the job of this name, and does nothing else. */
export function revokesJob(text: string, jobName: string): boolean {
  const expected = toBuilderTransaction(revokeTransaction(keccak256(stringToBytes(jobName))))
  return JSON.stringify(fileSchema.safeParse(JSON.parse(text)).data?.transactions) === JSON.stringify([expected])
}

/** Builds the transactions that take a permission away, with the job, asset or spender that `given` names. */
function narrowingLike(given: unknown): SafeTransaction[] {
  const call = callSchema.safeParse(given).data
  if (!call) return []
  const { id = '', asset = '', spender = '', periodS = '' } = call.contractInputsValues
  if (isAddress(call.to) && isAddress(spender)) return [zeroApprovalTransaction({ token: call.to, spender })]
  if (!isHex(id) || id.length !== 66) return []
  return isAddress(asset) && /^\d{1,9}$/.test(periodS)
    ? [allowTransaction(id, { asset, limit: 0n, periodS: Number(periodS) })]
    : [revokeTransaction(id)]
}
