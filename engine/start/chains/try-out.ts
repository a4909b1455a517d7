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

const validityMs = 3_600_000
/** What a feed gets to write, in Ethereum’s gas. */
const deliveryGas = 120_000
/** Chains that count gas in a unit of their own need more of it. */
const multipliers = [1, 4, 16, 64, 256, 1_024, 4_096, 16_384]
const answer = 42n
const raisedAfterLooks = 10
const maxOffers = 6

/** What a trial found out. */
export interface Trial {
  hash: Hex
  /** How much more gas than on Ethereum a delivery needs to get. */
  deliveryMultiplier: number
  /** The gas that it took, over what it takes on Ethereum. */
  gasRatio: number
}

/**
 * Settles a report on a chain and reads it back: a feed of its own, whose signers are the registrars. The chain’s relayer pays. What an earlier
 * attempt has done stands. @throws {Fault} `trial_failed`, and what the chain says.
 */
export async function tryOut(chain: Chain, registrars: readonly Signer[]): Promise<Trial> {
  const { id, anchor, feedFactory: factory, name } = chain.settings
  const deployment = keccak256(stringToHex(`phat.trial/1 ${anchor.toLowerCase()}`))
  const key: FeedKey = { deployment, nodeKey: keccak256(stringToHex('trial')), decimals: 0, description: 'Trial' }
  const receiver = feedAddress({ factory, anchor, ...key })
  const signers = registrars.map(({ address }) => address)
  const signAll = (digest: Hex) => registrars.map((registrar) => ({ signer: registrar.address, signature: registrar.sign(digest) }))
  const domain = { chainId: chainNumber(id), anchor }

  const stands = await chain.call({ to: receiver, data: encodeFunctionData({ abi: phatFeedAbi, functionName: 'decimals' }) })
  if (stands === null) await send(chain, { to: factory, data: encodeCreateFeed(key) })

  const version = await chain.call({
    to: anchor,
    data: encodeFunctionData({ abi: oracleAnchorAbi, functionName: 'currentVersion', args: [deployment] }),
  })
  if (version === null || BigInt(version) === 0n) {
    const set = { deployment, version: 1n, signersHash: signersHash(signers), validityMs: BigInt(validityMs) }
    const authority = { addresses: signers, signatures: signAll(signerSetDigest(set, domain)) }
    await send(chain, {
      to: anchor,
      data: encodeRegisterSet({ deployment, version: 1n, signers, validityMs: BigInt(validityMs), authority }),
    })
  }

  const { timeMs, hash: block } = await chain.head()
  const payload = encodeFeedWrite(answer, BigInt(timeMs))
  const settling = (multiplier: number): ChainCall => {
    const report: ReportBody = {
      ...{ deployment, receiver, slot: 0, setVersion: 1n, bundle: deployment, setHash: deployment },
      run: keccak256(block),
      payloadHash: keccak256(payload),
      deliveryGas: deliveryGas * multiplier,
      observedAt: BigInt(timeMs),
      validUntil: BigInt(timeMs + validityMs),
    }
    return { to: anchor, data: encodeSettle({ report, payload, signers, signatures: signAll(reportDigest(report, domain)) }) }
  }
  const usualGas = (await read(chain, receiver)) === null ? firstGas(signers.length).settlement : settleGas(signers.length)
  for (const deliveryMultiplier of multipliers) {
    const call = settling(deliveryMultiplier)
    if (!(await delivers(chain, call))) continue
    const { hash, gasUsed } = await send(chain, call)
    // The node that is asked may be a block behind the one that had the receipt.
    for (let left = 3; left > 0; left--, await nextLook(chain))
      if ((await read(chain, receiver)) === answer) return { hash, deliveryMultiplier, gasRatio: ratioOf(gasUsed, usualGas) }
    throw new Fault('trial_failed', `${name} mined a report, and its feed does not have the value.`, {
      remedy: 'It is tried again. If this goes on, its nodes do not agree: use others.',
      retry: true,
    })
  }
  throw new Fault('trial_failed', `${name} delivers no report to a feed, however much gas it gets.`, {
    remedy: 'Ask who runs the chain whether it runs contracts by the Prague rules.',
  })
}

/** What differs by less than the estimates themselves do is Ethereum’s unit. */
function ratioOf(gasUsed: bigint, usualGas: number): number {
  const ratio = Number(gasUsed) / usualGas
  return ratio === 0 || (ratio > 0.75 && ratio < 1.25) ? 1 : Number(ratio.toPrecision(3))
}

const nextLook = ({ settings }: Chain) => sleep(Math.min(Math.max(settings.blockTimeMs, 1_000), 6_000))

/** Takes one kind of failure for “not yet”. */
const nullFor = (code: string) => (error: unknown) => {
  if (Fault.from(error).code === code) return null
  throw error
}

async function delivers(chain: Chain, call: ChainCall): Promise<boolean> {
  const data = await chain.call(call)
  return data !== null && decodeFunctionResult({ abi: oracleAnchorAbi, functionName: 'settle', data }) === 1
}

async function read(chain: Chain, feed: Hex): Promise<bigint | null> {
  const data = await chain
    .call({ to: feed, data: encodeFunctionData({ abi: phatFeedAbi, functionName: 'latestRoundData' }) })
    .catch(nullFor('call_reverted'))
  return data === null ? null : decodeFunctionResult({ abi: phatFeedAbi, functionName: 'latestRoundData', data })[1]
}

/** Sends a call and waits until it is mined; one that waits for long offers more. @throws {Fault} `trial_failed` for one that reverted or is not mined. */
async function send(chain: Chain, call: ChainCall): Promise<Receipt> {
  const { name } = chain.settings
  const nonce = await chain.nonce(chain.relayer, 'latest')
  let sent = await chain.sign(call, nonce)
  const hashes = [sent.hash]
  await chain.broadcast(sent.raw)
  for (let looks = 1; ; looks++) {
    await nextLook(chain)
    for (const hash of hashes) {
      const receipt = await chain.receipt(hash).catch(nullFor('chain_refused'))
      if (receipt?.status === 'success') return receipt
      if (receipt) throw new Fault('trial_failed', `${name} reverted ${hash}.`, { remedy: 'It is tried again.', retry: true })
    }
    if (looks % raisedAfterLooks !== 0) continue
    if (hashes.length === maxOffers)
      throw new Fault('trial_failed', `${name} does not mine ${sent.hash}.`, { remedy: 'It is tried again.', retry: true })
    sent = await chain.sign(call, nonce, sent)
    hashes.push(sent.hash)
    await chain.broadcast(sent.raw)
  }
}
