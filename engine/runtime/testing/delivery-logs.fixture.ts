import { concatHex, type Hex, pad } from 'viem'
import { Fault } from '../../../bricks/kit'
import { DELIVERY_SELECTORS, type DeliveryEvent } from '../../protocol/settle/delivery-event'
import { idOf } from './stand-ins.fixture'
import { ANCHOR, CHAIN, RECEIVER, RELAYER } from './stored-deployments.fixture'

/** Returns an anchor’s `Settled` event in block 120. */
export const settledLog = (event: Pick<DeliveryEvent, 'deployment' | 'run'> & Partial<DeliveryEvent>) => {
  const { deployment, run, slot = 0, receiver = RECEIVER, delivered = true } = event
  const data = concatHex([idOf(slot), pad(receiver), idOf(Number(delivered))])
  return { address: ANCHOR, topics: [DELIVERY_SELECTORS[0] as Hex, deployment, run], data, hash: idOf(0xe0), block: 120n }
}

/**
 * A chain whose head is block 200, and whose final block is 150. Every search returns `logs`, or is refused if that is null. `searched`
 * lists the ranges of blocks that were requested. Its nodes keep no transactions.
 */
export function chainWithLogs(logs: ReturnType<typeof settledLog>[] | null = [], { blockTimeMs = 12_000, finalMs = 0 } = {}) {
  const searched: string[] = []
  return {
    searched,
    settings: { id: CHAIN, name: 'Ethereum', anchor: ANCHOR, blockTimeMs },
    relayer: RELAYER,
    head: async () => ({ number: 200n, timeMs: finalMs }),
    final: async () => ({ number: 150n, timeMs: finalMs }),
    block: async (number: bigint) => ({ number, timeMs: 0 }),
    nonce: async () => 1,
    transaction: async () => null,
    async logs({ from, to }: { from: bigint; to: bigint }) {
      searched.push(`${from}-${to}`)
      if (!logs) throw new Fault('chain_refused', 'Method not found.', { remedy: 'Add another RPC node.' })
      return logs
    },
  }
}
