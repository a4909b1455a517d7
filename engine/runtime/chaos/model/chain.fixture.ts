import { type Hex, numberToHex, parseEther, parseGwei } from 'viem'
import { postLoopback } from '../../../adapters/evm/rpc/post-loopback'
import { createRpc } from '../../../adapters/evm/rpc/rpc'
import { feedAbi } from '../../../contracts/abi.gen'
import { chainOf } from '../../deps'
import type { TestCoordinator } from '../../member/coordinator.fixture'
import { placeReceiver } from '../../testing/receivers.fixture'
import { minerOf, testKey } from '../../testing/saved-chain.fixture'
import { compilePayroll, readPayments } from '../payroll.fixture'

export const CHAIN = 'eip155:31337'
export const CONFIRMATIONS = 2
export const VALIDITY_MS = 60_000
/** The transport that the engine uses for a local chain. It takes much less CPU time than one `fetch` for each request. */
export const BATCHED = { batch: true, post: postLoopback, timeoutMs: 60_000 }
const BLOCK_MS = 2_000
/** The outsider’s accounts. The first pays to be mined before the relayer, and the second is mined after it. */
const OUTSIDERS = [parseGwei('100'), 1n].map((tip, at) => ({ tip, from: `0x${testKey(`outsider ${at}`).slice(-40)}` as const }))

export type ModelChain = Awaited<ReturnType<typeof openModelChain>>

/** Takes over a coordinator’s chain, which from then on makes a block only when the model says so. */
export async function openModelChain({ installation, clock, deps }: TestCoordinator, blockTimeMs = BLOCK_MS) {
  const [miner, payrollCode] = [minerOf(installation.anvil.url), compilePayroll()]
  const reader = createRpc(chainOf(deps, CHAIN).settings, BATCHED)
  for (const { from } of OUTSIDERS) {
    await miner.setBalance({ address: from, value: parseEther('100000') })
    await miner.impersonateAccount({ address: from })
  }
  await miner.setIntervalMining({ interval: 0 })

  async function mine(blocks: number, skippedMs = 0, blockMs = blockTimeMs) {
    clock.shiftWallClock(skippedMs)
    for (let block = 0; block < blocks; block++) {
      clock.shiftWallClock(blockMs)
      await miner.setNextBlockTimestamp({ timestamp: BigInt(Math.floor(clock.nowMs() / 1000)) })
      await miner.mine({ blocks: 1, interval: 0 })
    }
  }

  return {
    mine,
    reader,
    setAutomine: (isOn: boolean) => miner.setAutomine(isOn),
    placePayroll: async () => (await placeReceiver(installation, payrollCode)).address,
    /** Replaces the newest blocks, none of which is final, and drops their transactions. */
    async reorg(depth: number, blockMs = blockTimeMs) {
      await miner.request<{ Method: 'anvil_rollback'; Parameters: [number]; ReturnType: null }>({
        method: 'anvil_rollback',
        params: [depth],
      })
      await mine(depth, 0, blockMs)
    },
    /** Delays the relayer’s pending transactions until it broadcasts them again. */
    dropPending: () =>
      miner.request<{ Method: 'anvil_dropAllTransactions'; Parameters: []; ReturnType: null }>({
        method: 'anvil_dropAllTransactions',
        params: [],
      }),
    /** Sends a transaction of the outsider, which is mined before or after the relayer’s. */
    async send(to: Hex, data: Hex, isFirst: boolean) {
      const { from, tip } = OUTSIDERS[isFirst ? 0 : 1] ?? { tip: 0n }
      const fees = { maxPriorityFeePerGas: numberToHex(tip), maxFeePerGas: numberToHex(tip + parseGwei('20')) }
      await miner.request({ method: 'eth_sendUnsignedTransaction', params: [{ from, to, data, gas: numberToHex(900_000), ...fees }] })
    },
    /** Returns the ids that a payroll has paid, oldest first. */
    paidIds: async (payroll: Hex) => (await readPayments(reader, payroll)).map(({ id }) => id),
    /** Returns a feed’s rounds, oldest first. It must keep all of them. */
    async rounds(address: Hex) {
      const feed = { address, abi: feedAbi } as const
      const [last] = await reader.readContract({ ...feed, functionName: 'latestRoundData' }).catch((error: unknown) => {
        if (String(error).includes('No data present')) return [0n]
        throw error
      })
      const read = (_: unknown, at: number) => reader.readContract({ ...feed, functionName: 'getRoundData', args: [BigInt(at + 1)] })
      const rounds = await Promise.all(Array.from({ length: Number(last) }, read))
      return rounds.map(([, id, startedAt, updatedAt]) => ({
        id: Number(id),
        startedMs: Number(startedAt) * 1_000,
        updatedMs: Number(updatedAt) * 1_000,
      }))
    },
  }
}
