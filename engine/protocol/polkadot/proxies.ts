import type { Hex } from 'viem'
import { CONTROLLER_DELAY_BLOCKS } from './dialect'
import { decodeRecord, isRecordEntry, type ProxyRecord } from './proxy-record'

/** An account that may act for another. `type` is the name of the proxy type, such as `Any`. */
export interface ProxyEntry {
  delegate: Hex
  type: string
  delay: number
}

/** Who may act for a deployment’s account: the committee’s multisig account at once, and the controller after its delay. */
export interface Holders {
  committee: Hex | undefined
  controller: Hex | undefined
  /** The record that an account without a collection keeps among its proxies. */
  record?: ProxyRecord
}

/** Returns an account’s holders, or undefined if it has any other proxy than one committee, one controller and one record. */
export function holdersOf(proxies: readonly ProxyEntry[]): Holders | undefined {
  const withDelay = (blocks: number) => proxies.find(({ type, delay }) => type === 'Any' && delay === blocks)?.delegate
  const holders = { committee: withDelay(0), controller: withDelay(CONTROLLER_DELAY_BLOCKS) }
  const record = decodeRecord(proxies)
  const others = proxies.filter((entry) => !(record && entry.type === 'Any' && isRecordEntry(entry)))
  return Object.values(holders).filter(Boolean).length === others.length ? { ...holders, ...(record && { record }) } : undefined
}
