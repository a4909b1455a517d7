import { formatEther, type Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { Chain, ChainCall, Purpose, Reservation, TxRecord } from '../../world'
import { crashAfter } from '../runs/crash-point'
import type { RuntimeWorld } from '../world'
import { getGasPrice, invalidateGasPrice } from './gas-price'

/** A call that the relayer is to make once. */
export interface Relayed extends Pick<Reservation, 'settlement' | 'events' | 'change'> {
  purpose: Purpose
  /** Names what it is for; taken once. */
  ref: string
  call: ChainCall
  /** What must follow, or this would be in vain: its gas in parts of this call’s own, whose unit not all chains share. */
  followedBy?: number
}

/**
 * Simulates a call, signs it for the next nonce and stores the signed bytes with it: only what is stored is ever sent. Null when another process
 * was first. @throws {Fault} `simulation_reverted`, `relayer_empty`, `chain_unreachable`; before any nonce is taken.
 */
export async function relay(
  world: RuntimeWorld,
  chain: Chain,
  { purpose, ref, call, followedBy = 0, ...rest }: Relayed,
): Promise<TxRecord | null> {
  const { settings, relayer } = chain
  const [simulated, { head, balanceWei, maxFeePerGasWei }] = await Promise.all([chain.simulate(call), getGasPrice(chain)])
  if (!simulated.ok) {
    throw new Fault('simulation_reverted', `${settings.name} would refuse the ${purpose.replace('_', ' ')}: ${simulated.reason}.`, {
      remedy: 'Nothing was sent. It is tried again until the report expires.',
      retry: true,
    })
  }
  const gas = (simulated.gas * BigInt(Math.ceil(settings.gas.estimateMultiplier * 100))) / 100n
  const neededWei = ((gas * BigInt(Math.ceil(100 * (1 + followedBy)))) / 100n) * maxFeePerGasWei
  if (balanceWei < neededWei) {
    invalidateGasPrice(chain)
    throw relayerEmpty(chain, balanceWei, neededWei)
  }
  const tx = await world.store.reserve({
    chain: settings.id,
    address: lower(relayer),
    purpose,
    ref,
    to: call.to,
    data: call.data,
    atMs: world.clock.nowMs(),
    signedAtBlock: head.number,
    sign: (nonce) => chain.sign({ ...call, gas }, nonce),
    ...rest,
  })
  if (tx === null) return null
  for (const { type } of rest.change?.events ?? []) crashAfter(type)
  crashAfter(`${purpose}.signed`)
  return tx
}

/** Sends what is stored, and notes when: the chain’s watcher sends again what was not. */
export async function send(world: RuntimeWorld, chain: Chain, { hash, raw }: Pick<TxRecord, 'hash' | 'raw'>): Promise<void> {
  noteSent(world, hash)
  try {
    await chain.broadcast(raw)
  } catch (error) {
    // It was mined meanwhile, or another was in its place: the next look at the chain tells which.
    if (Fault.from(error).code !== 'nonce_taken') throw error
  }
}

const forgetAfterMs = 600_000

/** Notes that this process sends a transaction now; what was sent long ago is forgotten. */
export function noteSent({ sent }: RuntimeWorld, hash: Hex, atMs = performance.now()): void {
  sent.delete(hash)
  sent.set(hash, atMs)
  for (const [old, sentMs] of sent) {
    if (atMs - sentMs < forgetAfterMs) break
    sent.delete(old)
  }
}

/** The relayer’s address as the tables spell it. */
export const lower = (address: string): `0x${string}` => `0x${address.slice(2).toLowerCase()}`

/** Says how much the relayer lacks. */
export function relayerEmpty({ settings, relayer }: Chain, balanceWei: bigint, neededWei: bigint): Fault {
  const missing = formatEther(neededWei - balanceWei)
  return new Fault(
    'relayer_empty',
    `The relayer ${relayer} has ${formatEther(balanceWei)} on ${settings.name}, and this settlement may need ${formatEther(neededWei)}.`,
    {
      remedy: `Send it ${missing} or more of the chain’s coin; the settlement then goes on by itself.`,
      retry: true,
    },
  )
}
