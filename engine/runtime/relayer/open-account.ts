import { type Hex, zeroHash } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { AccountRecord, Chain } from '../../interfaces'
import type { RuntimeDeps } from '../deps'
import { lowerAddress } from './relay'

type AccountDeps = Pick<RuntimeDeps, 'store' | 'log'>

const RECENT_NONCES = 20
/** The stored hash of a chain whose nodes had pruned its first block. Only the chain id and the contracts identify such a chain. */
const UNKNOWN_GENESIS = zeroHash

/**
 * Checks, without writing, that the chain’s genesis hash matches the stored one. A mismatch is accepted if the stored hash evidently came
 * from a wrong node: the database has no activity for the chain, or its mined transactions are on this chain. `mistaken` is then that hash.
 * @throws {Fault} `chain_replaced`.
 */
export async function checkGenesis({ store }: AccountDeps, chain: Chain): Promise<{ genesis: Hex; mistaken: Hex | null }> {
  const { id, name, rpcUrls } = chain.settings
  const genesis = await chain.genesis()
  const stored = await store.account(id, lowerAddress(chain.relayer))
  // A new relayer must get the hash of the one that it replaces, or that one’s pending transactions would no longer be followed.
  const known = stored ?? (await store.accounts()).find((account) => account.chain === id)
  if (genesis === null || known?.genesis === UNKNOWN_GENESIS) return { genesis: known?.genesis ?? UNKNOWN_GENESIS, mistaken: null }
  if (!stored || stored.genesis === genesis) return { genesis, mistaken: null }
  const isMistaken = (await store.isChainUnused(id)) || (await hasOurTransactions(store, chain))
  // A running engine is connected to the chain that the database records, so the stored hash is only corrected while none runs.
  if (isMistaken && (await store.engines()) === 0) return { genesis, mistaken: stored.genesis }
  throw new Fault(
    'chain_replaced',
    `${name} (${id}) at ${rpcUrls.map(hostOf).join(', ')} begins with block ${genesis}, and this database belongs to a chain that begins with ${stored.genesis}.`,
    {
      remedy: 'Restore the chain’s data or its RPC URL, or start with another database: runs settled there do not exist here.',
    },
  )
}

/** Verifies the chain’s genesis hash, then creates or updates the relayer’s account row. @throws {Fault} `chain_replaced`. */
export async function openAccount(deps: AccountDeps, chain: Chain): Promise<AccountRecord> {
  const { id, name } = chain.settings
  const address = lowerAddress(chain.relayer)
  const { genesis, mistaken } = await checkGenesis(deps, chain)
  const account = { chain: id, address, genesis, nextNonce: await chain.nonce(address, 'latest') }
  if (mistaken !== null && (await deps.store.correctGenesis(account, mistaken)))
    deps.log(`${name} (${id}): its first block had been taken from another chain, ${mistaken}. Corrected to ${genesis}; nothing was lost.`)
  return deps.store.openAccount(account)
}

/**
 * Closes a nonce gap: transactions signed for nonces beyond the gap can never be mined, so they are released to be signed again. A gap
 * arises when the next nonce was read from a node of another chain. Call this only at startup, because later a node may simply lag behind
 * the transactions that this process has sent.
 */
export async function closeNonceGap(deps: AccountDeps, chain: Chain): Promise<void> {
  const { id, name } = chain.settings
  const address = lowerAddress(chain.relayer)
  const releasedCount = await deps.store.closeGap({ chain: id, address }, await chain.nonce(address, 'latest'))
  if (releasedCount > 0)
    deps.log(`${name} (${id}): ${releasedCount} transactions waited behind a nonce that was never used. They are signed again.`)
}

/** Whether any recently mined transaction of the relayer has its block on this chain. Several are checked, in case of a reorg. */
async function hasOurTransactions(store: AccountDeps['store'], chain: Chain): Promise<boolean> {
  for (const { blockNumber, blockHash } of await store.minedNonces(chain.settings.id, lowerAddress(chain.relayer), RECENT_NONCES))
    if (blockNumber !== null && (await chain.block(blockNumber))?.hash === blockHash) return true
  return false
}

/** Returns only the host of an RPC URL, because the path often contains an API key. */
const hostOf = (url: string): string => new URL(url).host
