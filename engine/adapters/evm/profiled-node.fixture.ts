import {
  type Address,
  createPublicClient,
  createTestClient,
  formatEther,
  type Hex,
  http,
  isHex,
  numberToHex,
  parseTransaction,
  publicActions,
  recoverTransactionAddress,
  serializeTransaction,
} from 'viem'
import * as z from 'zod'
import type { ChainProfile } from '../../protocol/settle/profiles/profile'
import { callOracle, GAS_PRICE_ORACLE, l1FeeWei, type OpStackFees, operatorFeeWei, receiptFields } from './op-stack-fees.fixture'
import { type Answer, type PublicNode, refuse, startPublicNode } from './public-node.fixture'

/** What the chain charged for a mined transaction. It is computed here, without any of the engine’s code. */
export interface Charge {
  hash: Hex
  from: Address
  gasLimit: bigint
  gasUsed: bigint
  wei: bigint
  isSuccess: boolean
}

/** A public node that enforces a chain’s profile. */
export interface ProfiledNode extends PublicNode {
  charges: Charge[]
  /** The error of each transaction that the profile’s rules rejected. */
  rejections: string[]
  /** Mines blocks with this base fee from now on. It starts at the profile’s usual one. */
  setBaseFee(wei: bigint): Promise<void>
  /** Mines three blocks, unless transactions are held. */
  mine(): Promise<void>
  /** `hold(true)` leaves transactions pending until `hold(false)`. */
  hold(isHeld: boolean): Promise<void>
}

const HISTORY_BLOCKS = 20
const hex = z.custom<Hex>((value) => isHex(value))
const callSchema = z.object({ to: z.string(), data: hex })
const rangeSchema = z.object({ fromBlock: hex, toBlock: hex })
const coins = (wei: bigint) => Number(formatEther(wei)).toFixed(2)

/** Returns the error with which Geth and its forks reject a transaction that breaks the profile’s rules. */
function findViolation({ feeCapWei, gasCap, minTipWei }: ChainProfile, raw: Hex): string | undefined {
  const { gas = 0n, gasPrice = 0n, maxFeePerGas = gasPrice, maxPriorityFeePerGas: tip = gasPrice } = parseTransaction(raw)
  if (feeCapWei.value !== null && gas * maxFeePerGas > feeCapWei.value)
    return `tx fee (${coins(gas * maxFeePerGas)} ether) exceeds the configured cap (${coins(feeCapWei.value)} ether)`
  if (gasCap.value !== null && gas > gasCap.value) return `transaction gas limit too high (cap: ${gasCap.value}, tx: ${gas})`
  if (tip < minTipWei.value) return `transaction gas price below minimum: gas tip cap ${tip}, minimum needed ${minTipWei.value}`
  return undefined
}

/**
 * Starts a chain with a profile’s id, behind a node that enforces its fee cap, minimum tip, gas cap and log range, and charges for unused
 * gas as it does. The node suggests half of the minimum tip. The chain’s history has the profile’s block time, but a new transaction is
 * mined at once and followed by two empty blocks, which finalize it.
 */
export async function startProfiledNode(profile: ChainProfile, opStack?: OpStackFees): Promise<ProfiledNode> {
  const answers: Record<string, Answer> = {}
  const blockTimeS = profile.blockTimeMs.value / 1_000
  const nowS = Math.floor(Date.now() / 1_000)
  const finalityLag = { noneBecause: 'Every block is mined singly to set its base fee, and fees do not depend on finality.' }
  const node = await startPublicNode(
    { chainId: profile.chainId, finalityLag, startedAtS: nowS - Math.ceil(HISTORY_BLOCKS * blockTimeS) },
    answers,
  )
  const anvil = createTestClient({ mode: 'anvil', transport: http(node.anvil.url), cacheTime: 0 }).extend(publicActions)
  const reader = createPublicClient({ transport: http(node.anvil.url) })
  const charges: Charge[] = []
  const rejections: string[] = []
  const pending = new Map<Hex, Hex>()
  const extraFields = new Map<unknown, object>()
  let baseFeePerGas = profile.usualBaseFeeWei.value
  let isHeld = false
  let queue: Promise<unknown> = Promise.resolve()

  /** Runs one task at a time, so that no request sees a transaction that is mined but not charged yet. */
  function inTurn<Result>(task: () => Promise<Result>): Promise<Result> {
    const result = queue.then(task)
    queue = result.catch(() => {})
    return result
  }

  const surchargeWei = (raw: Hex, gas: bigint) => (opStack ? l1FeeWei(opStack, raw) + operatorFeeWei(opStack, gas) : 0n)

  /** Takes from the sender what the chain charges beyond anvil’s fee. As on Avalanche, the receipt’s `gasUsed` is the gas that was charged. */
  async function charge(hash: Hex, raw: Hex) {
    const receipt = await reader.request({ method: 'eth_getTransactionReceipt', params: [hash] })
    if (!receipt) return
    pending.delete(hash)
    const { from, status } = receipt
    const [gasLimit, gasUsed, price] = [parseTransaction(raw).gas ?? 0n, BigInt(receipt.gasUsed), BigInt(receipt.effectiveGasPrice)]
    const gas = BigInt(Math.max(Number(gasUsed), Math.ceil(Number(gasLimit) * profile.minChargedShare.value)))
    const wei = gas * price + surchargeWei(raw, gas)
    const extraWei = wei - gasUsed * price
    if (extraWei > 0n) await anvil.setBalance({ address: from, value: (await anvil.getBalance({ address: from })) - extraWei })
    extraFields.set(hash, { gasUsed: numberToHex(gas), ...(opStack && receiptFields(opStack, raw)) })
    charges.push({ hash, from, gasLimit, gasUsed, wei, isSuccess: status === '0x1' })
  }

  async function mine() {
    for (let blocks = 0; blocks < 3 && !isHeld; blocks++) {
      await anvil.mine({ blocks: 1, interval: 0 })
      await anvil.setNextBlockBaseFeePerGas({ baseFeePerGas })
      for (const [hash, raw] of pending) await charge(hash, raw)
    }
  }

  /** Returns Geth’s error if the sender cannot pay a transaction’s surcharges too, which anvil does not know. */
  async function findShortfall(raw: Hex): Promise<string | undefined> {
    if (!opStack) return undefined
    const transaction = parseTransaction(raw)
    const { gas = 0n, value = 0n, gasPrice = 0n, maxFeePerGas = gasPrice } = transaction
    const address = await recoverTransactionAddress({ serializedTransaction: serializeTransaction(transaction) })
    const [balance, cost] = [await anvil.getBalance({ address }), gas * maxFeePerGas + value + surchargeWei(raw, gas)]
    if (cost <= balance) return undefined
    return `insufficient funds for gas * price + value: balance ${balance}, tx cost ${cost}, overshot ${cost - balance}`
  }

  answers.eth_sendRawTransaction = ([param]) =>
    inTurn(async () => {
      const raw = hex.parse(param)
      const rejection = findViolation(profile, raw) ?? (await findShortfall(raw))
      if (rejection) {
        rejections.push(rejection)
        return refuse(rejection)()
      }
      const hash = await anvil.sendRawTransaction({ serializedTransaction: raw }).catch(({ details }) => refuse(details)())
      pending.set(hash, raw)
      await mine()
      return hash
    })
  answers.eth_getTransactionReceipt = (params, pass) =>
    inTurn(async () => {
      const receipt = await pass(params)
      return receipt && { ...receipt, ...extraFields.get(params[0]) }
    })
  answers.eth_maxPriorityFeePerGas = () => numberToHex(profile.minTipWei.value / 2n)
  answers.eth_gasPrice = () => numberToHex(baseFeePerGas + profile.minTipWei.value / 2n)
  answers.eth_call = ([call]) => {
    const { data } = callSchema.safeParse(call)
    return opStack && data?.to === GAS_PRICE_ORACLE ? callOracle(opStack, data.data) : undefined
  }
  answers.eth_getLogs = ([filter]) => {
    const { data } = rangeSchema.safeParse(filter)
    const isTooWide = data && Number(data.toBlock) - Number(data.fromBlock) > profile.logRange.value
    return isTooWide ? refuse(`exceed maximum block range ${profile.logRange.value}`, -32_602)() : undefined
  }

  const setBaseFee = (wei: bigint) =>
    inTurn(async () => {
      baseFeePerGas = wei
      await anvil.setNextBlockBaseFeePerGas({ baseFeePerGas })
      await mine()
    })
  await anvil.setAutomine(false)
  await anvil.mine({ blocks: HISTORY_BLOCKS - 3, interval: Math.floor(blockTimeS) })
  await anvil.setNextBlockTimestamp({ timestamp: BigInt(Math.floor(Date.now() / 1_000)) })
  await setBaseFee(baseFeePerGas)
  const hold = (next: boolean) =>
    inTurn(() => {
      isHeld = next
      return mine()
    })
  return { ...node, charges, rejections, setBaseFee, hold, mine: () => inTurn(mine) }
}
