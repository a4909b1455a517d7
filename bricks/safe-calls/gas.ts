import { type CallSettings, MAX_CALLS, type SafeCallsConfig } from './config'

/** The gas for a call whose settings name none. */
const DEFAULT_GAS = { pay: 60_000, transfer: 90_000, approve: 90_000, function: 250_000 }

/** The most that the module spends itself: once, on each rule, and on each call with its key and allowance. */
const MODULE_GAS = { report: 40_000, rule: 2000, call: 85_000 }

/** The most gas for one report. It holds 50 token transfers. */
export const MAX_REPORT_GAS = 9_000_000

/** The gas that a list gets without “Items per transaction”. Five times as much, which storage costs after Glamsterdam, still fits in a transaction. */
const DEFAULT_LIST_GAS = 3_000_000

/** Returns a call’s share of the report’s gas. The Safe’s proxy and the Safe each keep 1/64 of what they pass on (EIP-150). */
export const gasOf = ({ action, gas = DEFAULT_GAS[action] }: CallSettings): number => gas + Math.ceil(gas / 31) + MODULE_GAS.call

/** Returns the gas limit of a report with this many items. */
export const reportGas = ({ calls }: SafeCallsConfig, items: number): number =>
  MODULE_GAS.report + calls.length * MODULE_GAS.rule + items * calls.reduce((sum, call) => sum + gasOf(call), 0)

/** Returns how many items fit in one report, by the number of their calls and within `gas`. */
export function itemsThatFit(config: SafeCallsConfig, gas = MAX_REPORT_GAS): number {
  const fixedGas = reportGas(config, 0)
  const byGas = Math.floor((gas - fixedGas) / (reportGas(config, 1) - fixedGas))
  return Math.max(1, Math.min(byGas, Math.floor(MAX_CALLS / config.calls.length)))
}

/** Returns the most items that a run may have. */
export const maxItemsOf = (config: SafeCallsConfig): number =>
  config.forEach ? Math.min(config.maxItems ?? itemsThatFit(config, DEFAULT_LIST_GAS), itemsThatFit(config)) : 1
