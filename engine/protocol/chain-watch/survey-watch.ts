import { type ChainWatch, Fault, type Host } from '../../../bricks/kit'
import { contractsOf } from '../../../bricks/kit/chains/event-sources'
import { finalBlock, requireBlock } from './blocks'
import { readerOf } from './reader'
import { findRuntimeChange } from './substrate-events'
import { diagnoseSilentWatch } from './why-silent'

/** The timeout is short, because a user is waiting for the result. */
const REQUEST_LIMITS = { timeoutMs: 5_000, maxBytes: 1_000_000 }
const MEASURED_BLOCKS = 100

/** The result of checking a watch against its chain before it is deployed. */
export interface WatchSurvey {
  /** The time between the chain’s newest blocks. */
  blockMs?: number
  /** True if the value is already beyond the threshold. */
  isBeyond?: boolean
  /** Why the trigger could not start a run at present. */
  problem?: Fault
}

/** Checks a watch against its chain, by making each request that the engine would poll once. */
export async function surveyWatch(host: Host['chain'], watch: ChainWatch): Promise<WatchSurvey> {
  const { chain } = watch
  const reader = readerOf({ request: (request) => host.request({ ...request, timeoutMs: REQUEST_LIMITS.timeoutMs }) }, chain)
  try {
    const [head] = await Promise.all([requireBlock(reader, 'latest'), typeof watch.finality === 'string' && finalBlock(reader, watch)])
    if (watch.kind === 'substrate-event') {
      const problem = await findRuntimeChange(reader, watch, head.hash)
      return problem ? { problem } : {}
    }
    if (watch.kind === 'event') {
      for (const address of contractsOf(watch))
        if ((await host.request({ ...REQUEST_LIMITS, chain, method: 'eth_getCode', params: [address, 'latest'] })) === '0x')
          throw new Fault('no_contract', `There is no contract at ${address} on ${chain}.`, {
            remedy: 'Check the trigger’s chain and address.',
          })
      const problem = await diagnoseSilentWatch(reader, watch, head.number)
      return problem ? { problem } : {}
    }
    const [earlier, isBeyond] = await Promise.all([
      // The genesis block’s timestamp is arbitrary, and a node may have pruned old blocks.
      reader.header(Math.max(1, head.number - MEASURED_BLOCKS)).catch(() => null),
      watch.kind === 'state' && reader.read(watch, head).then((reading) => watch.side(reading) === 'beyond'),
    ])
    if (!earlier || earlier.timeMs >= head.timeMs) return { isBeyond }
    return { isBeyond, blockMs: (head.timeMs - earlier.timeMs) / (head.number - earlier.number) }
  } catch (error) {
    return { problem: Fault.from(error) }
  }
}
