import { numberToHex, type PublicClient } from 'viem'
import type { Chain, ChainSettings } from '../../world/chain'
import { toChainFault } from './rpc'

/** Creates `Chain.callThatLogged`, which finds the transaction that emitted an event and returns its calldata. */
export const createLogReader = (settings: ChainSettings, rpc: PublicClient): Pick<Chain, 'callThatLogged'> => ({
  async callThatLogged({ address, topics, from, to }) {
    try {
      const filter = { address, topics, fromBlock: numberToHex(from), toBlock: numberToHex(to) }
      const [log] = await rpc.request({ method: 'eth_getLogs', params: [filter] })
      if (!log?.transactionHash) return null
      return (await rpc.request({ method: 'eth_getTransactionByHash', params: [log.transactionHash] }))?.input ?? null
    } catch (error) {
      throw toChainFault(settings, error)
    }
  },
})
