import { formatUnits } from 'viem'
import { evmAddress } from '@/app/_schemas'
import { readCoin, readSafeSetup, readToken } from '@/engine/server'
import type { Call, Reply } from '../http/use-case'
import { findChain } from './chain-reads'

/** Formats a token’s balance. Returns null for a contract that is no token. */
export const presentToken = ({ symbol, decimals, balance }: Awaited<ReturnType<typeof readToken>>) =>
  balance === null ? null : { symbol, decimals, balance: formatUnits(balance, decimals ?? 0) }

/** Reads a Safe and some contracts before a workflow names them. @throws {Fault} `chain_unknown`, `chain_unreachable`. */
export async function getSafe({ params: { chain: id, safe }, query }: Call<'getSafe'>): Reply<'getSafe'> {
  const chain = findChain(id)
  const addresses = [...new Set(query.contracts?.toLowerCase().split(','))].map((address) => evmAddress.parse(address))
  const [{ isSafe }, coin, contracts] = await Promise.all([
    readSafeSetup(chain, safe),
    readCoin(chain, safe),
    Promise.all(
      addresses.map(async (address) => {
        if ((await chain.code(address)) === '0x') return { address, hasCode: false, token: null }
        return { address, hasCode: true, token: presentToken(await readToken(chain, address, safe)) }
      }),
    ),
  ])
  return { isSafe, coin: { symbol: coin.symbol, decimals: coin.decimals, balance: formatUnits(coin.balance, coin.decimals) }, contracts }
}
