import { setTimeout as sleep } from 'node:timers/promises'
import { type Address, type Hex, hexToBigInt, hexToNumber, type PublicClient, parseTransaction } from 'viem'
import { Fault } from '../../../bricks/kit/fault'
import type { Chain, ChainCall, ChainSettings, GasOffer, Receipt, SignedTransaction } from '../../interfaces/chain'
import { gasLimitFor } from '../../protocol/settle/gas'
import { redactApiKeys } from '../json-rpc/node-urls'
import { chainNumber } from './chain-number'
import { type FeeMarketAtHead, readMarket } from './fee-market'
import { offerFees } from './fees'
import { hashTransaction, type Payer } from './payer'
import { toReceipt } from './receipts'
import { isRevert, revertFault } from './reverts'
import { readRpcError, toChainFault } from './rpc/rpc'

/** Rejections by a Substrate transaction pool, which pallet-revive’s node passes on without their reason. A longer message has its own. */
const NO_REASON = /^(invalid transaction|transaction is temporarily banned)$/i
const MAX_RECEIPT_RETRIES = 5
const RECEIPT_RETRY_DELAY_MS = 40
/**
 * How long gas prices are cached, in ms. Requests to a remote chain’s nodes cost money, so there it is half a block, from 200 ms to 3 s.
 */
const marketTtlMs = ({ local, blockTimeMs }: ChainSettings): number => (local ? 200 : Math.min(Math.max(blockTimeMs / 2, 200), 3_000))

/** Creates the `Chain` methods that price, sign, broadcast and look up the transactions of one relayer account. */
export function createSender(
  settings: ChainSettings,
  rpc: PublicClient,
  account: Payer,
): Pick<Chain, 'nonce' | 'sign' | 'broadcast' | 'receipt' | 'transaction' | 'offer' | 'gasPriceWei'> {
  const ttlMs = marketTtlMs(settings)
  const orChainFault = <T>(request: Promise<T>): Promise<T> =>
    request.catch((error) => {
      throw toChainFault(settings, error)
    })

  async function nonce(sender: Address, tag: 'latest' | 'pending'): Promise<number> {
    return hexToNumber(await orChainFault(rpc.request({ method: 'eth_getTransactionCount', params: [sender, tag] })))
  }

  let cached: { atMs: number; market: Promise<FeeMarketAtHead> } | undefined

  /** Reads the gas prices through a short-lived cache, so that transactions signed close together share one request. */
  function readCachedMarket(): Promise<FeeMarketAtHead> {
    const atMs = performance.now()
    if (cached && atMs - cached.atMs < ttlMs) return cached.market
    const market = orChainFault(readMarket(settings, rpc))
    cached = { atMs, market }
    market.catch(() => {
      cached = undefined
    })
    return market
  }

  async function offer(): Promise<GasOffer> {
    const market = await readCachedMarket()
    return { head: market.head, maxFeePerGasWei: offerFees(settings, market).maxFeePerGasWei }
  }

  async function gasPriceWei(): Promise<bigint> {
    const { baseFeeWei, tipWei } = await readCachedMarket()
    return baseFeeWei + tipWei
  }

  async function estimateGas({ to, data }: ChainCall): Promise<bigint> {
    try {
      const gas = await rpc.request({ method: 'eth_estimateGas', params: [{ from: account.address, to, data }, 'latest'] })
      return gasLimitFor(hexToBigInt(gas), settings.gas.estimateMultiplier)
    } catch (error) {
      const refusal = readRpcError(error)
      throw refusal && isRevert(refusal) ? revertFault(to, refusal, error) : toChainFault(settings, error)
    }
  }

  async function sign(call: ChainCall, nonce: number, bumpOf?: SignedTransaction): Promise<SignedTransaction> {
    const gas = call.gas ?? bumpOf?.gas ?? (await estimateGas(call))
    const fees = offerFees(settings, await readCachedMarket(), bumpOf)
    const { maxFeePerGasWei: maxFeePerGas, maxPriorityFeePerGasWei: maxPriorityFeePerGas } = fees
    const { valueWei = 0n, withinWei } = call
    const availableWei = withinWei === undefined ? valueWei : withinWei - gas * maxFeePerGas
    const sendableWei = availableWei < valueWei ? availableWei : valueWei
    // A replacement is signed even if gas uses up the whole value, because later transactions are blocked until its nonce is mined.
    if (sendableWei < 0n && !bumpOf)
      throw new Fault('withdrawal_short', `Gas on ${settings.name} costs more than is withdrawn.`, { remedy: 'Wait until gas is cheaper.' })
    const common = { chainId: chainNumber(settings), to: call.to, data: call.data, value: sendableWei < 0n ? 0n : sendableWei, nonce, gas }
    const raw =
      settings.fees.kind === 'legacy'
        ? await account.sign({ ...common, type: 'legacy', gasPrice: maxFeePerGas })
        : await account.sign({ ...common, type: 'eip1559', maxFeePerGas, maxPriorityFeePerGas })
    return { hash: hashTransaction(raw), raw, nonce, gas, ...fees }
  }

  async function broadcast(raw: Hex): Promise<void> {
    try {
      await rpc.request({ method: 'eth_sendRawTransaction', params: [raw] })
    } catch (error) {
      const message = readRpcError(error)?.message
      if (message === undefined) throw toChainFault(settings, error)
      if (/already (known|imported|exists)|known transaction/i.test(message)) return
      // A node that is still indexing rejects this lookup. That error is ignored, so that it cannot hide why the transaction was rejected.
      if (await isKnown(hashTransaction(raw)).catch(() => false)) return
      const reason = NO_REASON.test(message) ? await findRefusalReason(raw).catch(() => undefined) : undefined
      throw refusedTransaction(settings.name, account.address, reason ?? redactApiKeys(message, settings.rpcUrls), error)
    }
  }

  /** Finds out from the chain’s state why a transaction was rejected, and words the reason as Geth does. */
  async function findRefusalReason(raw: Hex): Promise<string | undefined> {
    const { nonce: sentNonce = 0, gas = 0n, value = 0n, gasPrice = 0n, maxFeePerGas = gasPrice } = parseTransaction(raw)
    if ((await nonce(account.address, 'latest')) > sentNonce) return 'nonce too low'
    if ((await readMarket(settings, rpc)).baseFeeWei > maxFeePerGas) return 'max fee per gas less than block base fee'
    const balance = await rpc.request({ method: 'eth_getBalance', params: [account.address, 'latest'] })
    return hexToBigInt(balance) < gas * maxFeePerGas + value ? 'insufficient funds' : undefined
  }

  async function isKnown(hash: Hex): Promise<boolean> {
    return (await orChainFault(rpc.request({ method: 'eth_getTransactionByHash', params: [hash] }))) !== null
  }

  /** Reads a receipt, with brief retries: a node may report a transaction as mined shortly before its receipt is available. */
  async function receipt(hash: Hex): Promise<Receipt | null> {
    for (let retriesLeft = MAX_RECEIPT_RETRIES; ; retriesLeft--) {
      const found = await orChainFault(rpc.request({ method: 'eth_getTransactionReceipt', params: [hash] }))
      if (found) return toReceipt(found)
      const transaction = await orChainFault(rpc.request({ method: 'eth_getTransactionByHash', params: [hash] }))
      if (!transaction || transaction.blockHash === null || retriesLeft === 0) return null
      await sleep(RECEIPT_RETRY_DELAY_MS)
    }
  }

  async function transaction(hash: Hex) {
    const found = await orChainFault(rpc.request({ method: 'eth_getTransactionByHash', params: [hash] }))
    return found && { to: found.to ?? null, data: found.input }
  }

  return {
    nonce,
    sign,
    broadcast,
    receipt,
    transaction,
    offer,
    gasPriceWei,
  }
}

function refusedTransaction(name: string, relayer: Address, message: string, cause: unknown): Fault {
  if (/nonce (is )?too low|already been used/i.test(message))
    return new Fault('nonce_taken', `${name} has already mined another transaction of ${relayer} with this nonce.`, {
      remedy: 'Settle again with a new nonce. Do not use the relayer’s key anywhere else.',
      cause,
    })
  if (/underpriced|fee too low|priority is too low|less than block base fee/i.test(message))
    return new Fault('fee_too_low', `${name} rejected the fee as too low: ${message}`, {
      remedy: 'Sign again with a higher fee.',
      retry: true,
      cause,
    })
  if (/insufficient funds/i.test(message))
    return new Fault('relayer_unfunded', `The relayer ${relayer} cannot pay for gas on ${name}.`, {
      remedy: `Send funds to ${relayer}.`,
      retry: true,
      cause,
    })
  return new Fault('transaction_refused', `${name} refused a transaction: ${message}`, {
    remedy: 'Check the chain’s settings and the relayer’s balance.',
    cause,
  })
}
