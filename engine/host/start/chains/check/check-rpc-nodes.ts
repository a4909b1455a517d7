import { createEvmChain, probeChain } from '../../../../adapters/evm'
import type { Chain, Receipt } from '../../../../interfaces'
import type { RejectionClass } from '../../../../protocol/settle/rejections/classes'
import { TransactionRejected } from '../../../../protocol/settle/rejections/rejected'
import { awaitTrialValue } from '../trial-deployment'
import { emptyTransfer } from './check-account'
import { checkEvent, type StepContext } from './check-deliveries'
import { checkFault, describeFailure, throwIfStopped } from './check-fault'
import { checkFinality } from './check-finality'

/** How long a node may take to report as final a block that another node already reports so. */
const MAX_FINALITY_DELAY_MS = 120_000
/** The rejections that do not show that a node has examined a transaction, as it does before it accepts one. */
const UNEXAMINED: readonly RejectionClass[] = ['unknown', 'refused', 'busy']

interface NodeCheckOptions {
  /** It must call the node that it is given, even one that has just failed. */
  fetch: typeof fetch
  /** The receipt of the feed’s write, unless that step failed. */
  write: Receipt | undefined
  isFinal: boolean
  finalityTimeoutMs: number
}

/** Asks each RPC node by itself, because the chain’s client fails over, and so hides a broken node for as long as another one works. */
export async function checkRpcNodes(context: StepContext, options: NodeCheckOptions): Promise<string> {
  const { rpcUrls } = context.chain.settings
  if (rpcUrls.length === 1) return 'The chain has one RPC node, which the other steps have tested.'
  const problems = await Promise.all(
    rpcUrls.map((url, index) =>
      checkRpcNode(context, url, options).then(
        () => [],
        (error: unknown) => [`Node ${index + 1}: ${describeFailure(error)}`],
      ),
    ),
  )
  throwIfStopped(context.signal)
  if (problems.flat().length > 0) throw checkFault(problems.flat().join(' '))
  return `Each of the ${rpcUrls.length} RPC nodes ${options.write ? 'also works' : 'responds'} by itself.`
}

async function checkRpcNode(context: StepContext, url: string, { fetch, write, isFinal, finalityTimeoutMs }: NodeCheckOptions) {
  const { chain, trial, signal } = context
  const settings = { ...chain.settings, rpcUrls: [url] }
  const sign = () => Promise.reject(new Error('This step signs nothing.'))
  const node = createEvmChain({ settings, fetch, payer: { address: chain.relayer, sign } })
  await probeChain(settings, { fetch })
  await Promise.all([node.gasPriceWei(), node.nonce(node.relayer, 'pending'), node.simulate(emptyTransfer(node))])
  if (!write) return
  await awaitTrialValue(node, trial.feed)
  await checkEvent({ ...context, chain: node }, write)
  await checkBroadcast(chain, node)
  if (isFinal) await checkFinality(node, write, { timeoutMs: Math.min(finalityTimeoutMs, MAX_FINALITY_DELAY_MS), signal, onProgress() {} })
}

/** Offers a node an empty transfer whose nonce the account has already used. It cannot be mined, so it costs nothing. */
async function checkBroadcast(chain: Chain, node: Chain): Promise<void> {
  const { raw } = await chain.sign(emptyTransfer(chain), 0)
  await node.broadcast(raw).catch((error: unknown) => {
    if (!(error instanceof TransactionRejected) || UNEXAMINED.includes(error.rejection.class)) throw error
  })
}
