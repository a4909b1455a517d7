import type { Hex } from 'viem'
import type { Chain, ChainSettings } from '../../world/chain'
import { createBlockReader } from './blocks'
import { createCaller } from './calls'
import { createLogReader } from './logs'
import { type Payer, payerOf } from './payer'
import { createRpc, type RpcOptions } from './rpc'
import { createSender } from './transactions'

/** What one EVM chain needs to be used: who pays there is given by its key, or as what signs for it. */
export type EvmChainOptions = RpcOptions & { settings: ChainSettings } & ({ relayerKey: Hex } | { payer: Payer })

/** One EVM chain, reached over JSON-RPC. Nothing it reads is cached, but for the price of gas for a moment. */
export function createEvmChain({ settings, ...options }: EvmChainOptions): Chain {
  const rpc = createRpc(settings, options)
  const account = 'payer' in options ? options.payer : payerOf(options.relayerKey)
  return {
    settings,
    relayer: account.address,
    ...createBlockReader(settings, rpc),
    ...createLogReader(settings, rpc),
    ...createCaller(settings, rpc, account.address),
    ...createSender(settings, rpc, account),
  }
}
