import { LOCAL_CHAIN } from '../../../../bricks/kit/chains/chain-id'
import { defaultFeeCapOf, minChargedShareOf } from '../gas'
import { profileOf } from '../profiles/table'
import { type ForkGas, MAX_DELIVERY_GAS, STORAGE_PRICE_FACTOR } from './multiplier'

/** The times of Glamsterdam on Ethereum, Sepolia and Hoodi, from geth 1.17.12. A node’s own announcement takes precedence. */
export const GLAMSTERDAM_MS: ReadonlyMap<string, number> = new Map([
  ['eip155:1', 1_800_974_423_000],
  ['eip155:11155111', 1_791_294_816_000],
  ['eip155:560048', 1_797_361_944_000],
])

/** The multiplier that a chain’s setup measures under Glamsterdam. */
export const GLAMSTERDAM_MULTIPLIER = 4
/** What a settlement needs besides its receiver’s gas, with a margin. */
const SETTLEMENT_OVERHEAD = { gas: 400_000, factor: 1.1 }
/** Chains without a profile that charge for unused gas: Monad, its testnet, and Sonic. */
const CHARGING_UNUSED_GAS = ['eip155:143', 'eip155:10143', 'eip155:146']

/** The settings that decide what a chain needs for the fork. */
export interface ForkSettings {
  id: string
  local: boolean
  gas: { deliveryMultiplier?: number }
}

/** Whether a chain may get Glamsterdam and does not charge for unused gas, as far as its settings tell. */
export const mayReserveForFork = ({ id, local }: ForkSettings): boolean =>
  !local && id !== LOCAL_CHAIN && minChargedShareOf(id) === 0 && !CHARGING_UNUSED_GAS.includes(id)

/**
 * Returns the multiplier of a first-generation write, which no owner signs. Unless the chain has one in its settings, a feed gets enough
 * for Glamsterdam on Ethereum and its testnets. Another chain may charge for unused gas, so its admin decides.
 */
export function firstGenerationMultiplier(settings: ForkSettings, isFeed: boolean): number {
  const { id, gas } = settings
  const isRaised = isFeed && mayReserveForFork(settings) && GLAMSTERDAM_MS.has(id)
  return gas.deliveryMultiplier ?? (isRaised ? GLAMSTERDAM_MULTIPLIER : 1)
}

/**
 * Returns what new terms should sign. While a chain has no date for the fork, the extra gas must also stay within the nodes’ fee cap at the
 * peak gas price, because a fee spike is then the likelier cause of a failed call.
 */
export function forkGasOf(
  { id, gas: { deliveryMultiplier = 1 } }: ForkSettings,
  { blockGasLimit, glamsterdamMs }: { blockGasLimit: number | null; glamsterdamMs: number | null },
  gasPriceWei: bigint | null,
): ForkGas {
  const profile = profileOf(id)
  const peakWei = profile ? profile.peakBaseFeeWei.value + profile.minTipWei.value : 4n * (gasPriceWei ?? 0n)
  const capWei = glamsterdamMs === null && peakWei > 0n ? defaultFeeCapOf(id) : null
  const limit = Math.min(blockGasLimit ?? Number.POSITIVE_INFINITY, capWei === null ? Number.POSITIVE_INFINITY : Number(capWei / peakWei))
  return {
    callMultiplier: STORAGE_PRICE_FACTOR,
    groupMultiplier: glamsterdamMs !== null && deliveryMultiplier <= STORAGE_PRICE_FACTOR ? 1 : deliveryMultiplier,
    maxDeliveryGas: Math.min(MAX_DELIVERY_GAS, Math.max(0, Math.floor(limit / SETTLEMENT_OVERHEAD.factor) - SETTLEMENT_OVERHEAD.gas)),
  }
}
