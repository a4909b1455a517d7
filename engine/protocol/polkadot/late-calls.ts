// Only `nfts` can give a call a last block, and only a relay chain’s blocks come at a fixed rate. Any other call may be executed after its
// report has expired, for as long as approvals that honest members signed in time can still be used. A workflow’s state must not move on
// before that, or the next run could repeat the call.

import type { Hex } from 'viem'
import { encodeSs58 } from '../../../bricks/kit/chains/ss58'
import type { SubstrateBlock, SubstrateChain } from '../../interfaces/substrate-chain'
import { readCountedRelayHeight, readOperation, readProxies, type StateReader } from './account-state'
import { hasLastBlock } from './dialect'
import { ERA_BLOCKS } from './extrinsic'

/** Dishonest members need more than f approvals of others to complete a call, so one member cannot block a workflow by opening its own. */
const MIN_USABLE_APPROVALS = 2
const MAX_OPERATIONS = 256

/**
 * Whether the calls of an account with this collection fail at a known time. A last block that is counted in the chain’s own blocks rests on a
 * measured block time, and comes late if the chain slows down after the call was signed.
 */
export const expiresOnTime = async (chain: StateReader, collection: number, block: Hex): Promise<boolean> =>
  hasLastBlock((await chain.runtimeAt(block)).metadata, collection) && (await readCountedRelayHeight(chain, block)) !== null

/**
 * Whether the account’s committee has an open multisig operation that dishonest members could complete. The chain stores only a call’s hash,
 * so every operation counts, whichever run it is for.
 */
export async function hasOpenApprovals(chain: StateReader, account: Hex, block: Hex): Promise<boolean> {
  const { keys } = (await chain.runtimeAt(block)).metadata.build.buildStorage('Multisig', 'Multisigs')
  for (const { delegate } of (await readProxies(chain, account, block)).filter(({ delay }) => delay === 0)) {
    const found = await chain.storageKeys(keys.enc(encodeSs58(delegate)), MAX_OPERATIONS, block)
    if (found.length === MAX_OPERATIONS) return true
    for (const key of found) {
      // The key ends with the call’s hash.
      const operation = await readOperation(chain, delegate, `0x${key.slice(-64)}`, block)
      if (operation && operation.approvals.length >= MIN_USABLE_APPROVALS) return true
    }
  }
  return false
}

/**
 * Whether a block after `final` could include an extrinsic that was signed by `signedByMs` and then withheld. An era is counted in blocks, so
 * it does not pass while a chain is halted. The local chain is exempt, because the coordinator controls it anyway.
 */
export async function isEraOpen(chain: Pick<SubstrateChain, 'block' | 'settings'>, final: SubstrateBlock, signedByMs: number) {
  if (chain.settings.local) return false
  // The oldest block whose era reaches beyond `final`. A node that keeps 256 blocks still has it.
  const oldest = await chain.block(final.number - ERA_BLOCKS + 2)
  return !oldest || oldest.timeMs <= signedByMs
}
