import { type Address, type Hex, hexToBigInt, hexToNumber, type PublicClient, parseTransaction } from 'viem'
import type { Chain, ChainSettings } from '../../interfaces/chain'
import { hideNodeHosts } from '../../protocol/record/hide-node-hosts'
import type { RejectionClass } from '../../protocol/settle/rejections/classes'
import { type NodeRejection, TransactionRejected } from '../../protocol/settle/rejections/rejected'
import { classifyRejection } from '../../protocol/settle/rejections/table'
import { redactApiKeys } from '../json-rpc/node-urls'
import { readMarket } from './fee-market'
import { hashTransaction } from './payer'
import { readRpcError, toChainFault } from './rpc/rpc'

/** The settings that sending a transaction needs. */
export type SenderSettings = Pick<ChainSettings, 'id' | 'name' | 'rpcUrls' | 'local' | 'blockTimeMs' | 'fees' | 'gas'>

/** Rejections by a Substrate transaction pool, which pallet-revive’s node passes on without their reason. A longer message has its own. */
const NO_REASON = /^(invalid transaction|transaction is temporarily banned)$/i
/** A node’s words are stored and sent in alerts, so they are cut off here. */
const MAX_SAID_LENGTH = 300
/** A proxy or a forwarding node may name the node behind it, with its API key. */
const URL_OR_IP = /\b(?:https?|wss?):\/\/[^\s"']+|\b\d{1,3}(?:\.\d{1,3}){3}(?::\d+)?/gi

/** Classifies a node’s error, and makes its words safe to show to any viewer. */
export function toNodeRejection(message: string, rpcUrls: readonly string[]): NodeRejection {
  const redacted = hideNodeHosts(redactApiKeys(message, rpcUrls).replace(URL_OR_IP, '[hidden]'), rpcUrls)
  return { ...classifyRejection(message), said: redacted.slice(0, MAX_SAID_LENGTH) }
}

/**
 * Creates `Chain.broadcast`. It offers a transaction to each of `nodes` in turn until one accepts it, and keeps every node’s answer, because
 * nodes have different limits.
 */
export function createBroadcast(settings: SenderSettings, nodes: readonly PublicClient[], account: Address): Chain['broadcast'] {
  /** Finds out from the chain’s state why a transaction was rejected. */
  async function findReason(node: PublicClient, raw: Hex): Promise<RejectionClass> {
    const { nonce = 0, gas = 0n, value = 0n, gasPrice = 0n, maxFeePerGas = gasPrice } = parseTransaction(raw)
    if (hexToNumber(await node.request({ method: 'eth_getTransactionCount', params: [account, 'latest'] })) > nonce) return 'nonce_used'
    if ((await readMarket(settings, node)).baseFeeWei > maxFeePerGas) return 'fee_too_low'
    const balance = await node.request({ method: 'eth_getBalance', params: [account, 'latest'] })
    return hexToBigInt(balance) < gas * maxFeePerGas + value ? 'unfunded' : 'unknown'
  }

  /** Reads a node’s error. Returns null if the node has the transaction after all. */
  async function readRejection(node: PublicClient, raw: Hex, message: string): Promise<NodeRejection | null> {
    const rejection = toNodeRejection(message, settings.rpcUrls)
    // A node that is still indexing rejects this lookup. That error is ignored, so that it cannot hide why the transaction was rejected.
    if (await node.request({ method: 'eth_getTransactionByHash', params: [hashTransaction(raw)] }).catch(() => null)) return null
    return NO_REASON.test(message) ? { ...rejection, class: await findReason(node, raw).catch(() => rejection.class) } : rejection
  }

  return async (raw) => {
    const rejections: { rejection: NodeRejection; error: unknown }[] = []
    let failure: unknown
    let isHeld = false
    for (const node of nodes) {
      try {
        await node.request({ method: 'eth_sendRawTransaction', params: [raw] })
        return 'accepted'
      } catch (error) {
        failure = error
        const message = readRpcError(error)?.message
        if (message === undefined) continue
        const rejection = await readRejection(node, raw, message)
        if (rejection) rejections.push({ rejection, error })
        // A node that already had the transaction may be failing to pass it on, so the others get it too.
        else isHeld = true
      }
    }
    if (isHeld) return 'accepted'
    if (rejections.some(({ rejection }) => rejection.class === 'known')) return 'unconfirmed'
    const [first, ...others] = rejections
    if (!first) throw toChainFault(settings, failure)
    const sender = { chain: settings.name, account }
    throw new TransactionRejected(sender, [first.rejection, ...others.map(({ rejection }) => rejection)], first.error)
  }
}
