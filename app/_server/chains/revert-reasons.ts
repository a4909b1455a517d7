import { Fault } from '@/bricks/kit'
import type { Chain } from '@/engine/server'
import type { Nonce } from '@/prisma/client/client'

/** Revert reasons are cached, because they never change and each takes two RPC requests. */
const reasonCache = new Map<string, string | null>()
const MAX_CACHED_REASONS = 1_000

/** Returns the revert reasons of transactions, by nonce. Each call is replayed at the block before its own. */
export async function findRevertReasons(chain: Chain, rows: readonly Nonce[]): Promise<Map<number, string>> {
  const reverted = rows.filter(({ status }) => status === 'reverted')
  const reasons = await Promise.all(
    reverted.map(async (row): Promise<[number, string][]> => {
      const reason = await reasonOf(chain, row)
      return reason === null ? [] : [[row.nonce, reason]]
    }),
  )
  return new Map(reasons.flat())
}

async function reasonOf(chain: Chain, { txHash, blockNumber, to, data }: Nonce): Promise<string | null> {
  if (txHash === null || blockNumber === null) return null
  const cached = reasonCache.get(txHash)
  if (cached !== undefined) return cached
  try {
    const before = await chain.block(blockNumber - 1n)
    if (!before) return null
    await chain.call({ to: `0x${to.slice(2)}`, data: `0x${data.slice(2)}` }, before)
    return cacheReason(txHash, null)
  } catch (error) {
    const { revertReason } = Fault.from(error).facts
    return revertReason === undefined ? null : cacheReason(txHash, `${revertReason}.`)
  }
}

function cacheReason(hash: string, reason: string | null): string | null {
  reasonCache.set(hash, reason)
  const [oldest] = reasonCache.keys()
  if (reasonCache.size > MAX_CACHED_REASONS && oldest !== undefined) reasonCache.delete(oldest)
  return reason
}
