import { zeroAddress } from 'viem'
import type { AccountAllowance } from '@/bricks/kit'
import { readAssetSymbol, type StepAccount } from '@/engine/server'
import { installation, waitForChains } from '../../installation'
import { createRecentReads } from '../recent-read'

/** A token without a known symbol is asked again after this long, because it or its chain may have been missing. */
const SYMBOL_RETRY_MS = 30_000

const symbols = createRecentReads<string>(1_000)

async function readSymbol(id: string, allowance: AccountAllowance): Promise<string | undefined> {
  if (!installation().chains.has(id)) await waitForChains()
  const chain = installation().chains.get(id)
  return chain && readAssetSymbol(chain, allowance)
}

/** Looks up the symbols of the tokens that some jobs pay. A process reads each symbol once, however many runs and deployments pay the token. */
export async function findTokenSymbols(accounts: readonly Pick<StepAccount, 'chain' | 'allowances'>[]) {
  const tokens = accounts.flatMap(({ chain, allowances }) =>
    allowances.flatMap((one) => (one.asset === zeroAddress ? [] : { chain, ...one })),
  )
  const found = await Promise.all(
    tokens.map(async ({ chain, ...allowance }) => ({
      chain,
      token: allowance.asset,
      symbol: await symbols(
        `${chain} ${allowance.asset} ${allowance.decimals}`,
        () => readSymbol(chain, allowance),
        (symbol) => (symbol === undefined ? SYMBOL_RETRY_MS : Number.POSITIVE_INFINITY),
      ),
    })),
  )
  return {
    missing: found.filter(({ symbol }) => symbol === undefined).length,
    symbolOf(chain: string, token: string): string | undefined {
      // Two steps may give one token different decimals, and only one of them can be right.
      const own = found.filter((one) => one.chain === chain && one.token === token)
      return own.every(({ symbol }) => symbol !== undefined) ? own[0]?.symbol : undefined
    },
  }
}
