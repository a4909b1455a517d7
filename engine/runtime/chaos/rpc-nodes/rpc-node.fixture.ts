import { type Hex, isHex, numberToHex, parseGwei } from 'viem'
import * as z from 'zod'
import { decodeTransaction, type MinedChain, type RpcReply, type Transaction } from './mined-chain.fixture'
import { findBrokenRule, pendingNonce } from './pool-rules.fixture'
import { MAX_LAG_BLOCKS, type NodeFault, type NodeRules, type SendFault, SUGGESTED_TIP_GWEI } from './sequences.fixture'

/** What the nodes of one sequence have in common. */
export interface Surroundings {
  chain: MinedChain
  /** The part of the relayer’s balance that is gone for now. */
  missingWei: bigint
  /** Every transaction that any node has been sent, in the order of arrival. */
  received: Map<Hex, Transaction>
  /** The transactions that were leaked to the miner. */
  leaked: Map<Hex, Transaction>
  /** Returns the fault that hits this transaction because of its deployment. */
  victimFault(tx: Transaction): SendFault | undefined
  /** Counts a fault that has had an effect. */
  count(situation: string): void
  log(line: string): void
}

const hexSchema = z.custom<Hex>(isHex)
const logFilterSchema = z.looseObject({ toBlock: hexSchema })
const failure = (message: string, code = -32_000): RpcReply => ({ error: { code, message } })

/** Creates an RPC node with a transaction pool of its own. It passes nothing on to the other node, and the miner reads both pools. */
export function createRpcNode(name: string, rules: NodeRules, around: Surroundings) {
  const { chain, received, count, log } = around
  const pool = new Map<number, Transaction>()
  const startBlock = Number(chain.head().header.number)
  let fault: NodeFault | undefined

  const head = () => chain.head(fault?.kind === 'lags' ? fault.blocks : 0)
  const height = () => Number(head().header.number)
  const baseFeeWei = () => BigInt(head().header.baseFeePerGas ?? 0)
  const balanceWei = () => (head().balanceWei > around.missingWei ? head().balanceWei - around.missingWei : 0n)
  const sendFaultOf = (tx: Transaction) => around.victimFault(tx) ?? fault

  function findMined(hash: unknown) {
    const found = chain.minedAfter(startBlock - MAX_LAG_BLOCKS).find(({ transaction }) => transaction.hash === hash)
    return found && Number(found.receipt.blockNumber) <= height() ? found : undefined
  }

  function admit(tx: Transaction): RpcReply {
    const state = { pool, nonce: head().nonce, balanceWei: balanceWei(), baseFeeWei: baseFeeWei() }
    const broken = findBrokenRule(tx, fault?.kind === 'stricter rules' ? { ...rules, ...fault.rules } : rules, state)
    if (broken) count(`rule: ${broken[0]}`)
    else pool.set(tx.nonce, tx)
    return broken ? failure(broken[1]) : { result: tx.hash }
  }

  /** Returns undefined if the request times out. */
  function receive(tx: Transaction): RpcReply | undefined {
    const own = sendFaultOf(tx)
    if (!own || own.kind === 'lags' || own.kind === 'stricter rules') return admit(tx)
    if (own.kind === 'rejects but leaks') around.leaked.set(tx.hash, tx)
    const isKept = ['rejects but keeps', 'times out but keeps', 'accepts and withholds'].includes(own.kind)
    const reply = isKept ? admit(tx) : { result: tx.hash }
    if ('error' in reply) return reply
    count(`node ${own.kind}`)
    if (own !== fault) count('faults of one deployment')
    if (!('error' in own)) return own.kind === 'times out but keeps' ? undefined : reply
    count(`error: ${own.error.class}`)
    return failure(own.error.message, own.error.code)
  }

  function send(raw: Hex): RpcReply {
    const tx = decodeTransaction(raw)
    // An empty transfer with the long-used first nonce only asks for the node’s fee cap.
    const isQuestion = tx.nonce === 0 && tx.data === '0x' && chain.head().nonce > 0
    if (!isQuestion && !received.has(tx.hash)) received.set(tx.hash, tx)
    const reply = receive(tx)
    const what = `nonce ${tx.nonce} ${tx.hash.slice(0, 8)} (${tx.data.slice(0, 10)}, gas ${tx.gas}, fee ${tx.maxFeeWei}, tip ${tx.tipWei})`
    log(`${name} node, ${what}: ${reply ? ('error' in reply ? reply.error.message : 'accepted') : 'timeout'}`)
    if (!reply) throw new DOMException('The node did not respond in time.', 'TimeoutError')
    return reply
  }

  /** Runs a request on anvil, with the node’s own head as the latest block. */
  async function readState(method: string, params: unknown[]): Promise<RpcReply> {
    const [subject, block = 'latest', ...rest] = params
    const isHead = block === 'latest' || block === 'pending'
    return chain.forward(method, [subject, isHead ? head().header.number : block, ...rest])
  }

  async function answer(method: string, params: unknown[]): Promise<RpcReply> {
    const [first, second] = params
    switch (method) {
      case 'eth_sendRawTransaction':
        return send(hexSchema.parse(first))
      case 'eth_getBlockByNumber': {
        const number = first === 'latest' ? height() : Number(first)
        const header = number > height() ? null : chain.blockAt(number)?.header
        return header === undefined ? chain.forward(method, params) : { result: header }
      }
      case 'eth_getTransactionCount':
        return { result: numberToHex(second === 'pending' ? pendingNonce({ pool, nonce: head().nonce }) : head().nonce) }
      case 'eth_getBalance':
        return { result: numberToHex(balanceWei()) }
      case 'eth_maxPriorityFeePerGas':
        return { result: numberToHex(parseGwei(`${SUGGESTED_TIP_GWEI}`)) }
      case 'eth_getTransactionReceipt':
        return { result: findMined(first)?.receipt ?? null }
      case 'eth_getTransactionByHash': {
        if (findMined(first)) return chain.forward(method, params)
        const pending = [...pool.values()].find(({ hash, nonce }) => hash === first && nonce >= head().nonce)
        return { result: pending ? { hash: pending.hash, input: pending.data, blockHash: null } : null }
      }
      case 'eth_getLogs':
        return Number(logFilterSchema.parse(first).toBlock) > height()
          ? failure('invalid block range params')
          : chain.forward(method, params)
      case 'eth_call':
      case 'eth_estimateGas':
      case 'eth_getCode':
        return readState(method, params)
      case 'eth_chainId':
        return chain.forward(method, params)
      default:
        return failure(`the method ${method} does not exist/is not available`, -32_601)
    }
  }

  return {
    pool,
    setFault(next: NodeFault | undefined) {
      fault = next
    },
    /** Returns the transaction that this node offers to the miner for a nonce. */
    offer(nonce: number): Transaction | undefined {
      const tx = pool.get(nonce)
      return tx && sendFaultOf(tx)?.kind !== 'accepts and withholds' ? tx : undefined
    },
    /** Answers one request. @throws as `fetch` does if the node is down or the request times out. */
    answer(method: string, params: unknown[]): Promise<RpcReply> {
      if (fault?.kind === 'down' || fault?.kind === 'lags') count(`node ${fault.kind}`)
      return fault?.kind === 'down' ? Promise.reject(new TypeError('fetch failed')) : answer(method, params)
    },
  }
}
