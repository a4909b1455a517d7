import { setTimeout as sleep } from 'node:timers/promises'
import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { FeeMeter } from '../../../adapters/evm'
import type { Chain, ChainCall, Receipt, SignedTransaction } from '../../../interfaces'
import { broadcastToFit } from '../../../protocol/settle/rejections/broadcast-to-fit'

const RAISE_FEE_EVERY_POLLS = 10
const MAX_SEND_ATTEMPTS = 6

/** Waits for about one block. */
export const waitForNextPoll = ({ settings }: Chain) => sleep(Math.min(Math.max(settings.blockTimeMs, 1_000), 6_000))

/** Returns a `catch` handler that turns the Fault with this code into null, meaning “not available yet”, and rethrows other errors. */
export const nullFor = (code: string) => (error: unknown) => {
  if (Fault.from(error).code === code) return null
  throw error
}

/** Builds the fault of a test transaction that may succeed in another attempt. */
export const smokeTestFault = (message: string): Fault =>
  new Fault('trial_failed', message, { remedy: 'If this persists, add the chain with another RPC URL.', retry: true })

/**
 * Sends a transaction from the relayer and polls until it is mined. A transaction that stays pending is replaced with one that pays a
 * higher fee.
 * @throws {Fault} `trial_failed` if the transaction reverts or is never mined, and the faults of `meter`.
 */
export async function sendSetupTransaction(chain: Chain, call: ChainCall, meter: FeeMeter): Promise<Receipt> {
  const { name } = chain.settings
  const nonce = await chain.nonce(chain.relayer, 'latest')
  const hashes: Hex[] = []
  async function record(tx: SignedTransaction) {
    await meter.reserve(nonce, tx.gas * tx.maxFeePerGasWei)
    hashes.push(tx.hash)
  }
  async function send(bumpOf?: SignedTransaction) {
    const signed = await chain.sign(call, nonce, bumpOf)
    await record(signed)
    return broadcastToFit(chain, signed, record)
  }
  let sent = await send()
  for (let polls = 1; ; polls++) {
    await waitForNextPoll(chain)
    for (const hash of hashes) {
      const receipt = await chain.receipt(hash).catch(nullFor('chain_refused'))
      if (!receipt) continue
      await meter.record(nonce, receipt.gasUsed * receipt.effectiveGasPriceWei)
      if (receipt.status === 'success') return receipt
      throw smokeTestFault(`Transaction ${hash} reverted on ${name}.`)
    }
    if (polls % RAISE_FEE_EVERY_POLLS !== 0) continue
    if (polls === MAX_SEND_ATTEMPTS * RAISE_FEE_EVERY_POLLS) throw smokeTestFault(`${name} has not mined transaction ${sent.hash}.`)
    sent = await send(sent)
  }
}
