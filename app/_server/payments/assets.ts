import { formatUnits, type Hex, zeroAddress } from 'viem'
import { unitOf } from '@/app/_format/results/payments'
import { coinOf } from '@/app/_format/results/step-outputs'
import type { StepAccount } from '@/engine/server'
import { findTokenSymbols } from '../queries/results/token-symbols'

const COIN_DECIMALS = 18

/** An amount as the record stores it, in base units. */
interface StoredAmount {
  asset: Hex
  amount: string
  decimals: number | null
}

/**
 * Returns a function that writes amounts of a deployment’s assets. `accounts` are those of all versions, newest first. An asset has the decimals
 * of the newest version that pays it, so that rows and totals agree even if an upgrade has corrected them.
 */
export async function loadAmountWriter(accounts: readonly StepAccount[]) {
  const oldestFirst = accounts.flatMap(({ chain, allowances }) => allowances.map((allowance) => ({ chain, allowance }))).reverse()
  const newest = new Map(oldestFirst.map((one) => [`${one.chain} ${one.allowance.asset}`, one]))
  const known = [...newest.values()]
  const { symbolOf } = await findTokenSymbols(known.map(({ chain, allowance }) => ({ chain, allowances: [allowance] })))
  const assetOf = (chain: string, asset: Hex) => ({
    coin: coinOf(chain),
    ...(asset !== zeroAddress && { token: asset, symbol: symbolOf(chain, asset) }),
  })
  const assets = known.map(({ chain, allowance }) => assetOf(chain, allowance.asset))

  return (chain: string, { asset, amount, decimals: stored }: StoredAmount) => {
    const isCoin = asset === zeroAddress
    const decimals = isCoin ? COIN_DECIMALS : (newest.get(`${chain} ${asset}`)?.allowance.decimals ?? stored)
    return {
      amount: decimals === null ? null : formatUnits(BigInt(amount), decimals),
      baseUnits: amount,
      token: isCoin ? null : asset,
      unit: unitOf(assetOf(chain, asset), assets),
    }
  }
}
