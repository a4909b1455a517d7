import { randomUUID } from 'node:crypto'
import { type Address, formatEther, parseTransaction } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { Store } from '../../adapters/prisma/store'
import type { Chain, ChainCall, Receipt, SignedTransaction, WallClock } from '../../interfaces'
import { type Surcharges, surchargeWei } from '../../protocol/settle/surcharges'
import { lowerAddress } from './relay'
import { surchargesOf } from './surcharges-of'

/** A request to transfer native coin out of the account `chain.relayer`. */
export interface Withdrawal {
  to: Address
  /** The amount. `all` is the balance that remains after paying for this transaction and for all pending ones. */
  wei: bigint | 'all'
}

/** A signed withdrawal. */
export interface SignedWithdrawal {
  transaction: SignedTransaction
  /** Whether the transaction is stored in the database. If so, an engine rebroadcasts it until it is mined. */
  isStored: boolean
  /** Returns the receipt and the amount transferred, or null while the withdrawal is not mined. */
  mined(): Promise<{ receipt: Receipt; wei: bigint } | null>
}

interface WithdrawDeps {
  store: Pick<Store, 'accounts' | 'openNonces' | 'transactions' | 'reserve'>
  clock: WallClock
}

/** The size assumed for a transfer’s data fee. It is about twice the real size, in case the data price doubles. */
const TRANSFER_BYTES = 256
const PLAIN_TRANSFER_GAS = 21_000n
const MAX_TRIES = 30

/** Returns what a transaction may cost besides gas. A node requires the operator fee of the whole gas limit in advance. */
const reservedWei = (surcharges: Surcharges, gas: bigint, bytes = TRANSFER_BYTES): bigint =>
  surchargeWei(surcharges, { gas: Number(gas), bytes, transactions: 1 })

/**
 * Computes a withdrawal’s transaction, the amount that would arrive and the maximum fee, from the current balance and gas price.
 * @throws {Fault} `withdrawal_short`, `withdrawal_refused`.
 */
export async function planWithdrawal(
  { store }: WithdrawDeps,
  chain: Chain,
  { to, wei }: Withdrawal,
): Promise<{ call: ChainCall; wei: bigint; feeWei: bigint }> {
  const { settings, relayer } = chain
  const surcharges = await requireSurcharges(chain)
  // Read pending costs before the balance. A transaction mined between the two reads is then counted twice instead of being missed.
  const pendingWei = await pendingCostWei(store, chain, surcharges)
  const [balanceWei, { maxFeePerGasWei }] = await Promise.all([chain.balanceWei(relayer), chain.offer()])
  const freeWei = (gas: bigint) => balanceWei - pendingWei - reservedWei(surcharges, gas)

  const affordableWei = (gas: bigint, requestedWei: Withdrawal['wei']): bigint => {
    const maxWei = freeWei(gas) - gas * maxFeePerGasWei
    if (maxWei > 0n && (requestedWei === 'all' || requestedWei <= maxWei)) return requestedWei === 'all' ? maxWei : requestedWei
    const pendingNote = pendingWei > 0n ? ` Pending transactions may need ${formatEther(pendingWei)}.` : ''
    throw new Fault('withdrawal_short', `${relayer} has ${formatEther(balanceWei)} on ${settings.name}.${pendingNote}`, {
      remedy: maxWei > 0n ? `After gas, ${formatEther(maxWei)} can be withdrawn.` : 'After gas, nothing is left to withdraw.',
    })
  }
  const halfWei = affordableWei(0n, 'all') / 2n
  // Simulate with at most half the funds, because some nodes require the balance to cover value plus gas even in a simulation.
  const simulated = await chain.simulate({ to, data: '0x', valueWei: wei === 'all' || wei > halfWei ? halfWei : wei })
  if (!simulated.ok)
    throw new Fault('withdrawal_refused', `${to} does not accept funds on ${settings.name}: ${simulated.reason}.`, {
      remedy: 'Nothing was sent. Name another address.',
    })
  const margin = simulated.gas === PLAIN_TRANSFER_GAS ? 100n : BigInt(Math.ceil(settings.gas.estimateMultiplier * 100))
  const gas = (simulated.gas * margin) / 100n
  const value = wei === 'all' ? { valueWei: freeWei(gas), withinWei: freeWei(gas) } : { valueWei: wei }
  return {
    call: { to, data: '0x', gas, ...value },
    wei: affordableWei(gas, wei),
    feeWei: gas * maxFeePerGasWei + reservedWei(surcharges, gas),
  }
}

/** Returns the maximum that the account’s pending transactions can still cost, in wei. */
async function pendingCostWei(store: WithdrawDeps['store'], chain: Chain, surcharges: Surcharges): Promise<bigint> {
  const at = [chain.settings.id, lowerAddress(chain.relayer)] as const
  const [open, mined] = await Promise.all([store.openNonces(...at), chain.nonce(chain.relayer, 'latest')])
  const waiting = open.map(({ nonce }) => nonce).filter((nonce) => nonce >= mined)
  const newest = new Map((await store.transactions(...at, waiting)).map((tx) => [tx.nonce, tx]))
  return [...newest.values()].reduce((sum, tx) => sum + maxCostWei(tx) + reservedWei(surcharges, tx.gas, tx.raw.length / 2), 0n)
}

/**
 * Signs and stores a withdrawal with the relayer’s next nonce. It reserves the nonce as a settlement does, so engines may keep running.
 * @throws {Fault} `withdrawal_behind`; or `withdrawal_unsure` if the withdrawal may have been stored despite an error.
 */
async function reserveWithdrawal(deps: WithdrawDeps, chain: Chain, withdrawal: Withdrawal): Promise<SignedTransaction> {
  const signedAtBlock = (await chain.head()).number
  let call: ChainCall | undefined
  let signedTx: SignedTransaction | undefined
  let tries = 0
  async function sign(nonce: number) {
    signedTx = undefined
    if (++tries > MAX_TRIES) throw behindFault(`Settlements on ${chain.settings.name} took every nonce first.`)
    // Plan an `all` withdrawal again on every attempt: the transaction that won the previous nonce has committed part of the balance.
    if (!call || withdrawal.wei === 'all') call = (await planWithdrawal(deps, chain, withdrawal)).call
    signedTx = await chain.sign(call, nonce)
    return signedTx
  }
  try {
    const at = { chain: chain.settings.id, address: lowerAddress(chain.relayer), atMs: deps.clock.nowMs(), signedAtBlock }
    const stored = await deps.store.reserve({
      ...at,
      purpose: 'withdrawal',
      deployment: null,
      ref: randomUUID(),
      to: withdrawal.to,
      data: '0x',
      sign,
    })
    if (stored) return stored
  } catch (cause) {
    if (!signedTx) throw cause
    throw new Fault('withdrawal_unsure', `The database did not say whether it has stored ${signedTx.hash}.`, {
      remedy: 'If it has, the engine sends it. Withdraw again only if the chain’s page lists no such withdrawal.',
      cause,
    })
  }
  throw behindFault('Its nonce was taken.')
}

const behindFault = (why: string) => new Fault('withdrawal_behind', why, { remedy: 'Nothing was sent. Try again later.', retry: true })

/** Signs a withdrawal without storing it, for an account that is not the current relayer. @throws {Fault} `withdrawal_behind`. */
async function signUnstored(deps: WithdrawDeps, chain: Chain, withdrawal: Withdrawal): Promise<SignedTransaction> {
  const { settings, relayer } = chain
  if ((await deps.store.openNonces(settings.id, lowerAddress(relayer))).length > 0)
    throw behindFault(`Transactions that ${relayer} signed as the relayer are not mined yet.`)
  return chain.sign((await planWithdrawal(deps, chain, withdrawal)).call, await chain.nonce(relayer, 'pending'))
}

/** Signs a withdrawal without broadcasting it. */
export async function signWithdrawal(deps: WithdrawDeps, chain: Chain, withdrawal: Withdrawal): Promise<SignedWithdrawal> {
  const { store } = deps
  const { id } = chain.settings
  const address = lowerAddress(chain.relayer)
  const isStored = (await store.accounts()).some((account) => account.chain === id && account.address === address && !account.isFormer)
  const transaction = await (isStored ? reserveWithdrawal : signUnstored)(deps, chain, withdrawal)
  return {
    transaction,
    isStored,
    async mined() {
      // Check every transaction of the nonce, because an engine may have replaced the original to raise its fee.
      for (const tx of isStored ? await store.transactions(id, address, [transaction.nonce]) : [transaction]) {
        const receipt = await chain.receipt(tx.hash)
        if (receipt) return { receipt, wei: valueWeiOf(tx) }
      }
      return null
    },
  }
}

/**
 * Returns the value for a transaction that replaces `before`: the same amount, capped at what the account can pay. An unaffordable
 * transaction would block every later nonce.
 */
export async function replacementValue(chain: Chain, before: SignedTransaction): Promise<Pick<ChainCall, 'valueWei' | 'withinWei'>> {
  const valueWei = valueWeiOf(before)
  if (valueWei === 0n) return {}
  return { valueWei, withinWei: (await chain.balanceWei(chain.relayer)) - reservedWei(await requireSurcharges(chain), before.gas) }
}

async function requireSurcharges(chain: Chain): Promise<Surcharges> {
  const surcharges = await surchargesOf(chain)
  if (surcharges) return surcharges
  throw new Fault('chain_unreachable', `${chain.settings.name} does not say what a transaction costs.`, {
    remedy: 'Try again.',
    retry: true,
  })
}

const valueWeiOf = ({ raw }: SignedTransaction): bigint => parseTransaction(raw).value ?? 0n

/** Returns the maximum that a transaction can cost its sender: its value plus its gas at the maximum fee. */
export const maxCostWei = (tx: SignedTransaction): bigint => valueWeiOf(tx) + tx.gas * tx.maxFeePerGasWei
