import { setTimeout as sleep } from 'node:timers/promises'
import { decodeFunctionResult, encodeFunctionData, type Hex, keccak256, stringToHex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { chainNumber } from '../../attest/evaluate-tail'
import { type ReportBody, reportDigest, signerSetDigest } from '../../attest/report-digest'
import { oracleAnchorAbi, phatFeedAbi } from '../../contracts/abi.gen'
import {
  encodeCreateFeed,
  encodeFeedWrite,
  encodeRegisterSet,
  encodeSettle,
  type FeedKey,
  feedAddress,
  signersHash,
} from '../../settle/encode'
import { firstGas, settleGas } from '../../settle/gas'
import type { Chain, ChainCall, Receipt, Signer } from '../../world'

const VALIDITY_MS = 3_600_000
/** The gas limit for delivering a value to the feed, in Ethereum’s gas units. */
const DELIVERY_GAS = 120_000
/** Multipliers of `DELIVERY_GAS` to try in order. Chains that measure gas in a different unit need a higher limit. */
const GAS_MULTIPLIERS = [1, 4, 16, 64, 256, 1_024, 4_096, 16_384]
const TEST_VALUE = 42n
const RAISE_FEE_EVERY_POLLS = 10
const MAX_SEND_ATTEMPTS = 6

/** The result of the test settlement on a new chain. */
export interface SmokeTestResult {
  hash: Hex
  /** The factor by which a delivery’s gas limit must exceed its limit on Ethereum. */
  deliveryMultiplier: number
  /** The gas that the settlement used, divided by the gas it would use on Ethereum. */
  gasRatio: number
}

/**
 * Smoke-tests a chain: settles a report to a dedicated test feed, signed by the registrars, and reads the value back. The chain’s relayer
 * pays. A feed or signer set created by an earlier attempt is reused.
 * @throws {Fault} `trial_failed`, and the chain’s own faults.
 */
export async function smokeTestChain(chain: Chain, registrars: readonly Signer[]): Promise<SmokeTestResult> {
  const { id, anchor, feedFactory: factory, name } = chain.settings
  const deployment = keccak256(stringToHex(`phat.trial/1 ${anchor.toLowerCase()}`))
  const key: FeedKey = { deployment, nodeKey: keccak256(stringToHex('trial')), decimals: 0, description: 'Trial' }
  const receiver = feedAddress({ factory, anchor, ...key })
  const signers = registrars.map(({ address }) => address)
  const signAll = (digest: Hex) => registrars.map((registrar) => ({ signer: registrar.address, signature: registrar.sign(digest) }))
  const domain = { chainId: chainNumber(id), anchor }

  const feedDecimals = await chain.call({ to: receiver, data: encodeFunctionData({ abi: phatFeedAbi, functionName: 'decimals' }) })
  if (feedDecimals === null) await send(chain, { to: factory, data: encodeCreateFeed(key) })

  const version = await chain.call({
    to: anchor,
    data: encodeFunctionData({ abi: oracleAnchorAbi, functionName: 'currentVersion', args: [deployment] }),
  })
  if (version === null || BigInt(version) === 0n) {
    const set = { deployment, version: 1n, signersHash: signersHash(signers), validityMs: BigInt(VALIDITY_MS) }
    const authority = { addresses: signers, signatures: signAll(signerSetDigest(set, domain)) }
    await send(chain, {
      to: anchor,
      data: encodeRegisterSet({ deployment, version: 1n, signers, validityMs: BigInt(VALIDITY_MS), authority }),
    })
  }

  const { timeMs, hash: block } = await chain.head()
  const payload = encodeFeedWrite(TEST_VALUE, BigInt(timeMs))
  const settleCall = (multiplier: number): ChainCall => {
    const report: ReportBody = {
      ...{ deployment, receiver, slot: 0, setVersion: 1n, bundle: deployment, setHash: deployment },
      run: keccak256(block),
      payloadHash: keccak256(payload),
      deliveryGas: DELIVERY_GAS * multiplier,
      observedAt: BigInt(timeMs),
      validUntil: BigInt(timeMs + VALIDITY_MS),
    }
    return { to: anchor, data: encodeSettle({ report, payload, signers, signatures: signAll(reportDigest(report, domain)) }) }
  }
  const usualGas = (await readFeed(chain, receiver)) === null ? firstGas(signers.length).settlement : settleGas(signers.length)
  for (const deliveryMultiplier of GAS_MULTIPLIERS) {
    const call = settleCall(deliveryMultiplier)
    if (!(await delivers(chain, call))) continue
    const { hash, gasUsed } = await send(chain, call)
    // Retry the read, because the node that serves it may be a block behind the node that returned the receipt.
    for (let left = 3; left > 0; left--, await waitForNextPoll(chain))
      if ((await readFeed(chain, receiver)) === TEST_VALUE) return { hash, deliveryMultiplier, gasRatio: ratioOf(gasUsed, usualGas) }
    throw new Fault('trial_failed', `${name} mined a report, and its feed does not have the value.`, {
      remedy: 'It is tried again. If this goes on, its nodes do not agree: use others.',
      retry: true,
    })
  }
  throw new Fault('trial_failed', `${name} delivers no report to a feed, however much gas it gets.`, {
    remedy: 'Ask who runs the chain whether it runs contracts by the Prague rules.',
  })
}

/** Returns `gasUsed / usualGas`. A ratio within 25 % of 1 is within the error of the estimate, and is treated as exactly 1. */
function ratioOf(gasUsed: bigint, usualGas: number): number {
  const ratio = Number(gasUsed) / usualGas
  return ratio === 0 || (ratio > 0.75 && ratio < 1.25) ? 1 : Number(ratio.toPrecision(3))
}

const waitForNextPoll = ({ settings }: Chain) => sleep(Math.min(Math.max(settings.blockTimeMs, 1_000), 6_000))

/** Returns a `catch` handler that turns the Fault with this code into null, meaning “not available yet”, and rethrows other errors. */
const nullFor = (code: string) => (error: unknown) => {
  if (Fault.from(error).code === code) return null
  throw error
}

async function delivers(chain: Chain, call: ChainCall): Promise<boolean> {
  const data = await chain.call(call)
  return data !== null && decodeFunctionResult({ abi: oracleAnchorAbi, functionName: 'settle', data }) === 1
}

async function readFeed(chain: Chain, feed: Hex): Promise<bigint | null> {
  const data = await chain
    .call({ to: feed, data: encodeFunctionData({ abi: phatFeedAbi, functionName: 'latestRoundData' }) })
    .catch(nullFor('call_reverted'))
  return data === null ? null : decodeFunctionResult({ abi: phatFeedAbi, functionName: 'latestRoundData', data })[1]
}

/**
 * Sends a transaction and polls until it is mined. A transaction that stays pending is replaced with one that pays a higher fee.
 * @throws {Fault} `trial_failed` if the transaction reverts or is never mined.
 */
async function send(chain: Chain, call: ChainCall): Promise<Receipt> {
  const { name } = chain.settings
  const nonce = await chain.nonce(chain.relayer, 'latest')
  let sent = await chain.sign(call, nonce)
  const hashes = [sent.hash]
  await chain.broadcast(sent.raw)
  for (let polls = 1; ; polls++) {
    await waitForNextPoll(chain)
    for (const hash of hashes) {
      const receipt = await chain.receipt(hash).catch(nullFor('chain_refused'))
      if (receipt?.status === 'success') return receipt
      if (receipt) throw new Fault('trial_failed', `${name} reverted ${hash}.`, { remedy: 'It is tried again.', retry: true })
    }
    if (polls % RAISE_FEE_EVERY_POLLS !== 0) continue
    if (hashes.length === MAX_SEND_ATTEMPTS)
      throw new Fault('trial_failed', `${name} does not mine ${sent.hash}.`, { remedy: 'It is tried again.', retry: true })
    sent = await chain.sign(call, nonce, sent)
    hashes.push(sent.hash)
    await chain.broadcast(sent.raw)
  }
}
