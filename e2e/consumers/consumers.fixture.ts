import { execFile } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { Abi, Hex } from 'viem'

/** The contracts of `@chainlink/contracts` that tests deploy. `Operator` and `LinkToken` are what `BasicConsumer` needs. */
export type ConsumerName =
  | 'BasicConsumer'
  | 'EthBalanceMonitor'
  | 'FeedConsumer'
  | 'FunctionsClientExample'
  | 'KeystoneFeedsConsumer'
  | 'LinkToken'
  | 'Operator'
  | 'VRFV2PlusConsumerExample'

/** Safe’s contracts in version 1.5.0, and with the suffix in 1.4.1. */
type SafeName = `${'Safe' | 'SafeL2' | 'SafeProxyFactory' | 'MultiSendCallOnly'}${'' | '141'}`

export type Consumers = Record<ConsumerName | SafeName, { abi: Abi; bytecode: Hex }>

/**
 * Returns Chainlink’s example consumers, compiled from their unchanged sources, and Safe’s published multisig. The first call in a checkout
 * installs and compiles them, which needs the npm registry and takes about 20 s. A child process does that, so that the compilers neither
 * block nor stay in this one.
 */
export async function loadConsumers(): Promise<Consumers> {
  const { stdout } = await promisify(execFile)(process.execPath, [fileURLToPath(new URL('build.mjs', import.meta.url))])
  return JSON.parse(await readFile(stdout.trim(), 'utf8'))
}
