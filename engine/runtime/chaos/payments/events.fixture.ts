import { numberToHex } from 'viem'
import type { WallClock } from '../../../interfaces'
import type { ModelChain } from '../model/chain.fixture'
import { sendRequest } from './consumer.fixture'
import type { Job, Order } from './ledger.fixture'
import { substrateChainOf } from './workflows.fixture'

/** These fixtures decode a runtime’s metadata, so they are loaded on first use. */
async function openSubstrate(clock: WallClock) {
  const { simulateSubstrate } = await import('../../chain-triggers/simulated-substrate.fixture')
  const { transferEvent } = await import('../../../../bricks/substrate-event/transfer.fixture')
  const { chain, request } = simulateSubstrate(clock)
  return {
    request,
    emit({ id }: Order) {
      const event = transferEvent(BigInt(id))
      chain.events.set(chain.head() + 1, [event])
      return event.data
    },
    eventsIn: (first: bigint, last: bigint) => JSON.stringify([...chain.events].filter(([block]) => block >= first && block <= last)),
  }
}

/** Creates the sources of the orders that are events: logs, requests, and transfers on a Substrate chain. */
export function createEvents(chain: ModelChain, clock: WallClock) {
  const substrateChains = new Map<string, ReturnType<typeof openSubstrate>>()
  function substrate(id: string) {
    const simulated = substrateChains.get(id) ?? openSubstrate(clock)
    substrateChains.set(id, simulated)
    return simulated
  }

  return {
    substrate,
    async emitOrder(job: Job, order: Order) {
      if (job.workflow.answers) order.alias = await sendRequest(chain, job, order)
      else if (job.workflow.watchesSubstrate) order.alias = (await substrate(substrateChainOf(job.places))).emit(order)
      else await chain.send(job.emitter, numberToHex(order.id, { size: 32 }), true)
    },
    /** Returns the topics and data of a job’s events in a range of blocks. */
    async eventsIn({ workflow, places, emitter }: Job, fromBlock: bigint, toBlock: bigint): Promise<string> {
      if (workflow.watchesSubstrate) return (await substrate(substrateChainOf(places))).eventsIn(fromBlock, toBlock)
      return (await chain.reader.getLogs({ address: emitter, fromBlock, toBlock })).map(({ topics, data }) => [...topics, data]).join()
    },
  }
}
