import { setTimeout as sleep } from 'node:timers/promises'
import type { Address, Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { PoolLocation } from '../../../adapters/nodes/protocol'
import type { Chain, ChainCall } from '../../../interfaces'
import { type PoolBond, readBond } from '../../../protocol/settle/pool'
import { errorMessage } from '../../supervisor/errors'
import { openNodeChains } from '../chains'
import type { NodeFolder } from '../folder'
import type { NodeSettings } from '../settings'

const RECEIPT_TIMEOUT_MS = 5 * 60_000
/** More than any of the pool’s functions uses. It only sizes the amount that an account is asked to hold for gas. */
const GAS_RESERVE = 500_000n

/** The node’s key as an account on a pool’s chain. */
export interface PoolAccount {
  pool: PoolLocation
  chain: Chain
  address: Address
  /** @throws {Fault} `node_pool_unknown` unless the pool’s address proves that it holds the known Pool code. */
  bondOf(node: Address): Promise<PoolBond>
  /** Returns the balance, and what it must be to send `valueWei` to the pool. */
  funds(valueWei: bigint): Promise<{ balanceWei: bigint; neededWei: bigint }>
  /** Sends a transaction and waits until it is mined. @throws {Fault} `node_pool_refused`. */
  send(call: ChainCall): Promise<Hex>
}

/** Connects to a pool’s chain over the operator’s own RPC URLs. @throws {Fault} `chain_unknown`, `chain_unreachable`, `chain_id_mismatch`. */
export async function openPoolAccount(folder: NodeFolder, { rpc }: NodeSettings, pool: PoolLocation): Promise<PoolAccount> {
  const chain = await openNodeChains(rpc, { payerKey: folder.privateKey }).survey(pool.chain)
  const { address } = folder.signer
  const call = (request: ChainCall) =>
    chain.call(request).then(
      (data) => data ?? '0x',
      (error: unknown): Hex => {
        if (error instanceof Fault && error.code === 'call_reverted') return '0x00'
        throw error
      },
    )
  return {
    pool,
    chain,
    address,
    bondOf: (node) =>
      readBond(call, pool.address, node).catch((cause: unknown) => {
        if (cause instanceof Fault) throw cause
        throw new Fault('node_pool_unknown', `${pool.chain}: ${errorMessage(cause)}`, { remedy: 'Nothing was sent.', cause })
      }),
    async funds(valueWei) {
      const [balanceWei, { maxFeePerGasWei }] = await Promise.all([chain.balanceWei(address), chain.offer()])
      return { balanceWei, neededWei: valueWei + GAS_RESERVE * maxFeePerGasWei }
    },
    send: (request) => send(chain, address, request),
  }
}

/** Builds the fault for a pool transaction that cannot be sent, or that failed. */
export const poolRefusal = (message: string, remedy: string): Fault => new Fault('node_pool_refused', message, { remedy })

async function send(chain: Chain, from: Address, call: ChainCall): Promise<Hex> {
  const { id, blockTimeMs } = chain.settings
  const nonce = await chain.nonce(from, 'latest')
  if ((await chain.nonce(from, 'pending')) > nonce)
    throw poolRefusal(`An earlier transaction of ${from} is still pending on ${id}.`, 'Run the command again once it is mined.')
  const simulated = await chain.simulate(call, from)
  if (!simulated.ok) throw poolRefusal(`The transaction would fail on ${id}: ${simulated.reason}`, 'Nothing was sent.')
  const { raw, hash } = await chain.sign({ ...call, gas: (simulated.gas * 5n) / 4n }, nonce)
  await chain.broadcast(raw).catch((error: unknown) => {
    if (!(error instanceof Fault && error.code === 'relayer_unfunded')) throw error
    throw poolRefusal(`${from} cannot pay for gas on ${id}.`, 'Send some coins to that address, and run the command again.')
  })
  for (const startMs = performance.now(); performance.now() - startMs < RECEIPT_TIMEOUT_MS; ) {
    const receipt = await chain.receipt(hash).catch(() => null)
    if (receipt?.status === 'success') return hash
    if (receipt) throw poolRefusal(`The transaction ${hash} reverted on ${id}.`, 'Run the command again to see the current state.')
    await sleep(Math.min(blockTimeMs / 4, 2_000))
  }
  throw poolRefusal(`The transaction ${hash} is not mined on ${id} yet.`, 'It may still succeed. Run the command again later to find out.')
}
