import { randomUUID } from 'node:crypto'
import { type Address, formatEther, parseTransaction } from 'viem'
import { Fault } from '../../../bricks/kit'
import { dataWei } from '../../settle/data-fee'
import type { Chain, ChainCall, Clock, Receipt, SignedTransaction, Store } from '../../world'
import { dataPriceOf } from './data-price'
import { lower } from './relay'

/** What is to leave the account that a chain was opened with. */
export interface Withdrawal {
  to: Address
  /** `all`: what is left once this transaction and those that wait are paid for. */
  wei: bigint | 'all'
}

/** A withdrawal that was signed. */
export interface Withdrawing {
  transaction: SignedTransaction
  /** Whether the database has it: an engine then sends it until it is mined. */
  isStored: boolean
  /** What was mined and how much it moved; null until then. */
  mined(): Promise<{ receipt: Receipt; wei: bigint } | null>
}

interface WithdrawWorld {
  store: Pick<Store, 'accounts' | 'openNonces' | 'transactions' | 'reserve'>
  clock: Clock
}

/** With room for a price of bytes that doubles. */
const TRANSFER_BYTES = 256
const PLAIN_GAS = 21_000n
const MAX_TRIES = 30

/** Works out a withdrawal as things stand, and how much would arrive. @throws {Fault} `withdrawal_short`, `withdrawal_refused`. */
export async function planWithdrawal(
  { store }: WithdrawWorld,
  chain: Chain,
  { to, wei }: Withdrawal,
): Promise<{ call: ChainCall; wei: bigint; feeWei: bigint }> {
  const { settings, relayer } = chain
  const priceWei = await priceOfBytes(chain)
  // Before the balance: what is mined between the two is then counted twice, and not left out.
  const promisedWei = await promisedBy(store, chain, priceWei)
  const [balanceWei, { maxFeePerGasWei }] = await Promise.all([chain.balanceWei(relayer), chain.offer()])
  const freeWei = balanceWei - promisedWei - dataWei(priceWei, TRANSFER_BYTES)

  const afford = (gas: bigint, wanted: Withdrawal['wei']): bigint => {
    const mostWei = freeWei - gas * maxFeePerGasWei
    if (mostWei > 0n && (wanted === 'all' || wanted <= mostWei)) return wanted === 'all' ? mostWei : wanted
    const promised = promisedWei > 0n ? ` Transactions that wait may need ${formatEther(promisedWei)}.` : ''
    throw new Fault('withdrawal_short', `${relayer} has ${formatEther(balanceWei)} on ${settings.name}.${promised}`, {
      remedy: mostWei > 0n ? `After gas, ${formatEther(mostWei)} can be withdrawn.` : 'After gas, nothing is left to withdraw.',
    })
  }
  const halfWei = afford(0n, 'all') / 2n
  // Some nodes ask for the gas beside the value even of a simulation.
  const simulated = await chain.simulate({ to, data: '0x', valueWei: wei === 'all' || wei > halfWei ? halfWei : wei })
  if (!simulated.ok)
    throw new Fault('withdrawal_refused', `${to} takes no coin on ${settings.name}: ${simulated.reason}.`, {
      remedy: 'Nothing was sent. Name another address.',
    })
  const margin = simulated.gas === PLAIN_GAS ? 100n : BigInt(Math.ceil(settings.gas.estimateMultiplier * 100))
  const gas = (simulated.gas * margin) / 100n
  const value = wei === 'all' ? { valueWei: freeWei, withinWei: freeWei } : { valueWei: wei }
  return { call: { to, data: '0x', gas, ...value }, wei: afford(gas, wei), feeWei: gas * maxFeePerGasWei }
}

/** The most that the account’s waiting transactions may still take. */
async function promisedBy(store: WithdrawWorld['store'], chain: Chain, priceWei: bigint): Promise<bigint> {
  const at = [chain.settings.id, lower(chain.relayer)] as const
  const [open, mined] = await Promise.all([store.openNonces(...at), chain.nonce(chain.relayer, 'latest')])
  const waiting = open.map(({ nonce }) => nonce).filter((nonce) => nonce >= mined)
  const newest = new Map((await store.transactions(...at, waiting)).map((tx) => [tx.nonce, tx]))
  return [...newest.values()].reduce((sum, tx) => sum + grossOf(tx) + dataWei(priceWei, tx.raw.length / 2), 0n)
}

/**
 * Stores a withdrawal with the relayer’s next nonce, as a settlement is, so engines may run meanwhile.
 * @throws {Fault} `withdrawal_behind`; `withdrawal_unsure` when it may be stored all the same.
 */
async function reserveWithdrawal(world: WithdrawWorld, chain: Chain, withdrawal: Withdrawal): Promise<SignedTransaction> {
  const signedAtBlock = (await chain.head()).number
  let call: ChainCall | undefined
  let offered: SignedTransaction | undefined
  let tries = 0
  async function sign(nonce: number) {
    offered = undefined
    if (++tries > MAX_TRIES) throw behind(`Settlements on ${chain.settings.name} took every nonce first.`)
    // Whoever took the last nonce has promised a part of “all”.
    if (!call || withdrawal.wei === 'all') call = (await planWithdrawal(world, chain, withdrawal)).call
    offered = await chain.sign(call, nonce)
    return offered
  }
  try {
    const at = { chain: chain.settings.id, address: lower(chain.relayer), atMs: world.clock.nowMs(), signedAtBlock }
    const stored = await world.store.reserve({ ...at, purpose: 'withdrawal', ref: randomUUID(), to: withdrawal.to, data: '0x', sign })
    if (stored) return stored
  } catch (cause) {
    if (!offered) throw cause
    throw new Fault('withdrawal_unsure', `The database did not say whether it has stored ${offered.hash}.`, {
      remedy: 'If it has, the engine sends it. Withdraw again only if the chain’s page lists no such withdrawal.',
      cause,
    })
  }
  throw behind('Its nonce was taken.')
}

const behind = (why: string) => new Fault('withdrawal_behind', why, { remedy: 'Nothing was sent. Try again later.', retry: true })

/** For an account that no engine takes nonces of. @throws {Fault} `withdrawal_behind`. */
async function signAlone(world: WithdrawWorld, chain: Chain, withdrawal: Withdrawal): Promise<SignedTransaction> {
  const { settings, relayer } = chain
  if ((await world.store.openNonces(settings.id, lower(relayer))).length > 0)
    throw behind(`Transactions that ${relayer} signed as the relayer are not mined yet.`)
  return chain.sign((await planWithdrawal(world, chain, withdrawal)).call, await chain.nonce(relayer, 'pending'))
}

/** Signs a withdrawal, and sends nothing. */
export async function signWithdrawal(world: WithdrawWorld, chain: Chain, withdrawal: Withdrawal): Promise<Withdrawing> {
  const { store } = world
  const { id } = chain.settings
  const address = lower(chain.relayer)
  const isStored = (await store.accounts()).some((account) => account.chain === id && account.address === address && !account.isFormer)
  const transaction = await (isStored ? reserveWithdrawal : signAlone)(world, chain, withdrawal)
  return {
    transaction,
    isStored,
    async mined() {
      // An engine may have raised its fee.
      for (const tx of isStored ? await store.transactions(id, address, [transaction.nonce]) : [transaction]) {
        const receipt = await chain.receipt(tx.hash)
        if (receipt) return { receipt, wei: weiOf(tx) }
      }
      return null
    },
  }
}

/** What a transaction carries that takes another’s place: the same sum, as far as it can be paid. One that cannot would hold up every later nonce. */
export async function carriedOver(chain: Chain, before: SignedTransaction): Promise<Pick<ChainCall, 'valueWei' | 'withinWei'>> {
  const valueWei = weiOf(before)
  if (valueWei === 0n) return {}
  return { valueWei, withinWei: (await chain.balanceWei(chain.relayer)) - dataWei(await priceOfBytes(chain), TRANSFER_BYTES) }
}

async function priceOfBytes(chain: Chain): Promise<bigint> {
  const priceWei = await dataPriceOf(chain)
  if (priceWei !== null) return priceWei
  throw new Fault('chain_unreachable', `${chain.settings.name} does not say what a transaction costs.`, {
    remedy: 'Try again.',
    retry: true,
  })
}

const weiOf = ({ raw }: SignedTransaction): bigint => parseTransaction(raw).value ?? 0n

/** The most that a transaction takes from its account, for gas and as its value. */
export const grossOf = (tx: SignedTransaction): bigint => weiOf(tx) + tx.gas * tx.maxFeePerGasWei
