import { type Hex, parseEther, parseGwei } from 'viem'
import * as z from 'zod'
import type { MinedChain, Transaction } from './mined-chain.fixture'
import { maxCostWei } from './pool-rules.fixture'
import { createRpcNode, type Surroundings } from './rpc-node.fixture'
import { type SendFault, type Sequence, type Step, USUAL_BASE_FEE_GWEI } from './sequences.fixture'

/** The faults that are in force. A field that is missing has no fault. */
export type Conditions = Partial<Pick<Step, 'nodes' | 'baseFeeGwei' | 'balance'>> & { victim?: { id: Hex; fault: SendFault } | undefined }

const NODE_NAMES = ['first', 'second']
const requestSchema = z.object({ id: z.unknown(), method: z.string(), params: z.array(z.unknown()).default([]) })

/** Returns the URLs of the two nodes. They are paths on anvil’s port, but only the network’s `fetch` serves them. */
export const nodeUrlsOf = (anvilUrl: string): string[] => NODE_NAMES.map((name) => `${anvilUrl}/${name}`)

/** Creates the two RPC nodes of a sequence, and the miner behind them. */
export function createNetwork(
  chain: MinedChain,
  { rules, minerPrefers }: Pick<Sequence, 'rules' | 'minerPrefers'>,
  { count, log }: Pick<Surroundings, 'count' | 'log'>,
) {
  let conditions: Conditions = {}
  let prefersOldest = minerPrefers === 'oldest'
  const victimFault = ({ data }: Transaction) =>
    data.includes(conditions.victim?.id.slice(2) ?? 'none') ? conditions.victim?.fault : undefined
  const around: Surroundings = { chain, missingWei: 0n, received: new Map(), leaked: new Map(), victimFault, count, log }
  const nodes = NODE_NAMES.map((name, at) => createRpcNode(name, rules[at] ?? {}, around))

  /** Picks transactions in the order of their nonces, for as long as the next one pays the base fee and can be afforded. */
  function fillBlock(baseFeeWei: bigint): Transaction[] {
    const signed = [...around.received.values()]
    const picked: Transaction[] = []
    let leftWei = chain.head().balanceWei - around.missingWei
    for (let { nonce } = chain.head(); ; nonce++) {
      const pooled = nodes.flatMap((node) => node.offer(nonce) ?? [])
      const leaked = [...around.leaked.values()].filter((tx) => tx.nonce === nonce && pooled.length > 0)
      const offers = signed.filter(({ hash }) => [...pooled, ...leaked].some((tx) => tx.hash === hash))
      const tx = offers.filter((one) => one.maxFeeWei >= baseFeeWei && maxCostWei(one) <= leftWei).at(prefersOldest ? 0 : -1)
      if (offers.some(({ maxFeeWei }) => maxFeeWei < baseFeeWei)) count('transactions priced out by a spike')
      if (!tx) return picked
      if (pooled[0]?.hash !== pooled.at(-1)?.hash) count('pools that disagree about a nonce')
      const later = signed.slice(signed.indexOf(tx) + 1).filter((one) => one.nonce === nonce)
      if (later.length > 0) count('replaced transactions that were mined')
      if (tx.data === '0x') count('empty transfers')
      else if (later.some(({ data }) => data === '0x')) count('cancelled calls that were mined')
      picked.push(tx)
      leftWei -= maxCostWei(tx)
    }
  }

  return {
    received: around.received,
    /** Whether a node has been sent a transaction of the victim whose nonce is still unused. */
    isVictimPending: () => [...around.received.values()].some((tx) => tx.nonce >= chain.head().nonce && victimFault(tx)),
    /** Serves the nodes’ URLs, and passes any other request to `fallback`. */
    fetchOr:
      (fallback: typeof fetch): typeof fetch =>
      async (input, init) => {
        const node = nodes[NODE_NAMES.findIndex((name) => String(input).endsWith(`/${name}`))]
        if (!node) return fallback(input, init)
        const { id, method, params } = requestSchema.parse(JSON.parse(String(init?.body)))
        return Response.json({ ...(await node.answer(method, params)), jsonrpc: '2.0', id })
      },
    /** Replaces the faults that are in force. */
    set(next: Conditions) {
      conditions = next
      around.missingWei = next.balance === undefined ? 0n : chain.head().balanceWei - parseEther(`${next.balance}`)
      for (const [at, node] of nodes.entries()) node.setFault(next.nodes?.[at])
    },
    async mine() {
      const { baseFeeGwei = USUAL_BASE_FEE_GWEI } = conditions
      const baseFeeWei = parseGwei(`${baseFeeGwei}`)
      const picked = fillBlock(baseFeeWei)
      await chain.mine(picked, baseFeeWei, Math.floor(Date.now() / 1_000))
      const contents = picked.map(({ nonce, hash }) => `, nonce ${nonce} ${hash.slice(0, 8)}`).join('')
      log(`block ${Number(chain.head().header.number)} at ${baseFeeGwei} gwei${contents}`)
    },
    clearPools() {
      if (nodes.some(({ pool }) => [...pool.keys()].some((nonce) => nonce >= chain.head().nonce))) count('pools that lost transactions')
      for (const { pool } of nodes) pool.clear()
    },
    async reorg({ depth, keepsTransactions }: NonNullable<Step['reorg']>) {
      const dropped = await chain.reorg(depth)
      prefersOldest = !prefersOldest
      log(`reorg of ${depth} blocks, with the nonces [${dropped.map(({ nonce }) => nonce)}]`)
      if (dropped.length > 0) count('reorgs that undid a transaction')
      for (const tx of dropped)
        for (const { pool } of nodes)
          if (keepsTransactions) pool.set(tx.nonce, tx)
          else pool.delete(tx.nonce)
    },
  }
}
