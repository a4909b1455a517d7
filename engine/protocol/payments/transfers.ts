import { type Hex, hexToBigInt, size, slice, zeroAddress } from 'viem'
import type { AccountAllowance, SafeCall } from '../../../bricks/kit/definition/account'
import type { Transfer } from './payment'

const TRANSFER_SELECTOR = '0xa9059cbb'
const TRANSFER_SIZE = 68

/** Returns the coins and tokens that calls send from a Safe. The decimals are those of the job’s allowances. */
export function transfersOf(
  calls: readonly Pick<SafeCall, 'to' | 'value' | 'data'>[],
  allowances: readonly Pick<AccountAllowance, 'asset' | 'decimals'>[],
): Transfer[] {
  const transfer = (asset: Hex, to: Hex, amount: bigint): Transfer => ({
    asset,
    to,
    amount: String(amount),
    decimals: allowances.find((allowance) => allowance.asset === asset)?.decimals ?? null,
  })
  return calls.flatMap(({ to, value, data }) => {
    const coins = value > 0n ? [transfer(zeroAddress, to, value)] : []
    const isTokenTransfer = data.startsWith(TRANSFER_SELECTOR) && size(data) === TRANSFER_SIZE
    return isTokenTransfer ? [...coins, transfer(to, slice(data, 16, 36), hexToBigInt(slice(data, 36, 68)))] : coins
  })
}
