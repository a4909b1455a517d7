import { formatUnits, type Hex, zeroAddress } from 'viem'
import type { AccountAllowance, SafeCall } from '../../../bricks/kit/definition/account'
import { hashCalls } from '../settle/safe-batch/batch'
import type { PaymentRequest, Transfer } from './payment'
import { transfersOf } from './transfers'

/** A row of a list, or an item of a report. It has no calls if they are unknown or cannot be encoded. */
interface Item {
  key: Hex
  id?: string | undefined
  round?: string | undefined
  calls: readonly SafeCall[]
}

/** Returns what an item asks a Safe to pay. Without a `description`, its transfers describe it. */
export function requestOf({ key, id, round, calls }: Item, allowances: readonly AccountAllowance[], description?: string): PaymentRequest {
  const transfers = calls.length > 0 ? transfersOf(calls, allowances) : null
  return {
    key,
    id: id ?? null,
    round: round ?? null,
    transfers,
    callsHash: calls.length > 0 ? hashCalls(calls) : null,
    description: description ?? transfers?.map(describeTransfer).join('; ') ?? '',
  }
}

function describeTransfer({ asset, to, amount, decimals }: Transfer): string {
  const number = decimals === null ? `${amount} base units` : formatUnits(BigInt(amount), decimals)
  return `Send ${number} of ${asset === zeroAddress ? 'the chain’s coin' : `the token ${asset}`} to ${to}`
}
