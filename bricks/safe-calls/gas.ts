import { type CallSettings, MAX_CALLS, type SafeCallsConfig } from './config'

/** The gas for a call whose settings name none. */
const DEFAULT_GAS = { pay: 40_000, transfer: 70_000, approve: 70_000, function: 250_000 }

/** The most that the module spends itself: once, on each rule, and on each call with its key and allowance. */
const MODULE_GAS = { report: 40_000, rule: 2000, call: 85_000 }

/** The most gas for one report, which is less than half the limit of a transaction (EIP-7825). */
export const MAX_REPORT_GAS = 8_000_000

/** Returns a call’s share of the report’s gas. */
export const gasOf = ({ action, gas }: CallSettings): number => (gas ?? DEFAULT_GAS[action]) + MODULE_GAS.call

/** Returns the gas limit of a report with this many items. */
export const reportGas = ({ calls }: SafeCallsConfig, items: number): number =>
  MODULE_GAS.report + calls.length * MODULE_GAS.rule + items * calls.reduce((sum, call) => sum + gasOf(call), 0)

/** Returns how many items fit in one report, by the number of their calls and by their gas. */
export function maxItemsOf(config: SafeCallsConfig): number {
  const fixedGas = reportGas(config, 0)
  const byGas = Math.floor((MAX_REPORT_GAS - fixedGas) / (reportGas(config, 1) - fixedGas))
  return config.forEach ? Math.max(1, Math.min(byGas, Math.floor(MAX_CALLS / config.calls.length))) : 1
}
