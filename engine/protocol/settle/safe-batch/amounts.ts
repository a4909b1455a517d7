import { formatUnits } from 'viem'
import type { SettleAccount } from '../../../../bricks/kit'
import type { SafeCall } from '../../../../bricks/kit/safe/payload'
import { nameUnit, type TokenSymbols } from '../../../../bricks/kit/safe/unit'
import { costOf } from './fit-rows'

/** Adds up what these calls transfer, in the workflow’s decimals: “0.4 ETH and 12 USDC”. The text is empty if they transfer nothing. */
export const describeTotal = (
  { allowances }: Pick<SettleAccount, 'allowances'>,
  calls: readonly SafeCall[],
  coin: string,
  symbols: TokenSymbols = new Map(),
): string =>
  allowances
    .flatMap(({ asset, decimals }) => {
      const total = costOf({ kind: 'balance', asset }, calls)
      return total === 0n ? [] : `${formatUnits(total, decimals)} ${nameUnit(asset, coin, symbols)}`
    })
    .join(' and ')
