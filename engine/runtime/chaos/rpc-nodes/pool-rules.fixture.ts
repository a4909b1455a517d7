import { formatEther, parseEther, parseGwei } from 'viem'
import type { Transaction } from './mined-chain.fixture'
import type { NodeRules } from './sequences.fixture'

/** What a node knows when a transaction arrives. `pool` holds the relayer’s unmined transactions by nonce. */
interface PoolState {
  pool: ReadonlyMap<number, Transaction>
  nonce: number
  balanceWei: bigint
  baseFeeWei: bigint
}

/** Returns the most that a transaction can cost. */
export const maxCostWei = ({ gas, maxFeeWei }: Transaction): bigint => gas * maxFeeWei

/** Returns the first nonce that is neither mined nor in the pool. */
export function pendingNonce({ pool, nonce }: Pick<PoolState, 'pool' | 'nonce'>): number {
  let next = nonce
  while (pool.has(next)) next++
  return next
}

const outbids = (wei: bigint, oldWei: bigint) => wei > oldWei && wei >= (oldWei * 110n) / 100n

/** Applies the checks of geth’s RPC layer and transaction pool. Returns the broken rule and geth’s error, or undefined if none is broken. */
export function findBrokenRule(tx: Transaction, rules: NodeRules, state: PoolState): [rule: string, message: string] | undefined {
  const { feeCap = 1, minTipGwei = 0, gasCap = 2 ** 24, isSequencer = false } = rules
  const { pool, nonce, balanceWei, baseFeeWei } = state
  const [costWei, minTipWei, held] = [maxCostWei(tx), parseGwei(`${minTipGwei}`), pool.get(tx.nonce)]
  const queuedWei = [...pool.values()].reduce((sum, one) => (one === held || one.nonce < nonce ? sum : sum + maxCostWei(one)), 0n)
  if (costWei > parseEther(`${feeCap}`))
    return ['fee cap', `tx fee (${Number(formatEther(costWei)).toFixed(2)} ether) exceeds the configured cap (${feeCap.toFixed(2)} ether)`]
  if (tx.nonce < nonce) return ['used nonce', `nonce too low: next nonce ${nonce}, tx nonce ${tx.nonce}`]
  if (held?.hash === tx.hash) return ['known transaction', 'already known']
  if (tx.gas > gasCap) return ['gas cap', `transaction gas limit too high (cap: ${gasCap}, tx: ${tx.gas})`]
  if (tx.tipWei < minTipWei)
    return ['minimum tip', `transaction gas price below minimum: gas tip cap ${tx.tipWei}, minimum needed ${minTipWei}`]
  if (isSequencer && tx.nonce > pendingNonce(state)) return ['nonce gap', `nonce too high: tx: ${tx.nonce} state: ${nonce}`]
  if (isSequencer && tx.maxFeeWei < baseFeeWei)
    return ['base fee', `max fee per gas less than block base fee: maxFeePerGas: ${tx.maxFeeWei} baseFee: ${baseFeeWei}`]
  if (queuedWei + costWei > balanceWei)
    return ['balance', `insufficient funds for gas * price + value: balance ${balanceWei}, queued cost ${queuedWei}, tx cost ${costWei}`]
  if (held && !(outbids(tx.maxFeeWei, held.maxFeeWei) && outbids(tx.tipWei, held.tipWei)))
    return ['replacement', 'replacement transaction underpriced']
  return undefined
}
