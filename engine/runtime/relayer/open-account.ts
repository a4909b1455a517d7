import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { AccountRecord, Chain } from '../../world'
import type { RuntimeWorld } from '../world'
import { lower } from './relay'

type AccountWorld = Pick<RuntimeWorld, 'store' | 'log'>

const lookedBack = 20

/**
 * Compares a chain with what this database knows of it, and stores nothing. A first block that was taken from a wrong node is no longer
 * believed: nothing ever happened there, or what did is on this chain. @throws {Fault} `chain_replaced`.
 */
export async function checkGenesis({ store }: AccountWorld, chain: Chain): Promise<{ genesis: Hex; mistaken: Hex | null }> {
  const { id, name, rpcUrls } = chain.settings
  const genesis = await chain.genesis()
  const standing = await store.account(id, lower(chain.relayer))
  if (!standing || standing.genesis === genesis) return { genesis, mistaken: null }
  const isMistaken = (await store.isUntouched(id)) || (await holdsOurs(store, chain))
  // An engine that runs is on the chain that the database names.
  if (isMistaken && (await store.engines()) === 0) return { genesis, mistaken: standing.genesis }
  throw new Fault(
    'chain_replaced',
    `${name} (${id}) at ${rpcUrls.map(hostOf).join(', ')} begins with block ${genesis}, and this database belongs to a chain that begins with ${standing.genesis}.`,
    {
      remedy: 'Give back the chain’s data or its RPC URL, or start with another database: runs settled there do not exist here.',
    },
  )
}

/** Makes the relayer’s row for a chain that is the right one, or brings it up to date. @throws {Fault} `chain_replaced`. */
export async function openAccount(world: AccountWorld, chain: Chain): Promise<AccountRecord> {
  const { id, name } = chain.settings
  const address = lower(chain.relayer)
  const { genesis, mistaken } = await checkGenesis(world, chain)
  const account = { chain: id, address, genesis, nextNonce: await chain.nonce(address, 'latest') }
  if (mistaken !== null && (await world.store.correctGenesis(account, mistaken)))
    world.log(`${name} (${id}): its first block had been taken from another chain, ${mistaken}. Corrected to ${genesis}; nothing was lost.`)
  return world.store.openAccount(account)
}

/**
 * Makes what was signed for nonces beyond a gap wait no longer, as a node of another chain leaves it behind that counted higher. Only for a
 * start: later a node may lag behind what this process has sent.
 */
export async function closeGap(world: AccountWorld, chain: Chain): Promise<void> {
  const { id, name } = chain.settings
  const address = lower(chain.relayer)
  const taken = await world.store.closeGap({ chain: id, address }, await chain.nonce(address, 'latest'))
  if (taken > 0) world.log(`${name} (${id}): ${taken} transactions waited behind a nonce that was never used. They are signed again.`)
}

/** Whether a block that this database holds as mined is on the chain; the newest may have fallen out. */
async function holdsOurs(store: AccountWorld['store'], chain: Chain): Promise<boolean> {
  for (const { blockNumber, blockHash } of await store.minedNonces(chain.settings.id, lower(chain.relayer), lookedBack))
    if (blockNumber !== null && (await chain.block(blockNumber))?.hash === blockHash) return true
  return false
}

/** A key is often part of an RPC URL’s path, so only the host is shown. */
const hostOf = (url: string): string => new URL(url).host
