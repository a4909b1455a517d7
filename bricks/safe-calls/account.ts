import type { Hex } from 'viem'
import type { AccountAllowance, AccountContext, SettleAccount } from '../kit'
import { readItemField } from '../kit/safe/argument-source'
import { lowerHex } from '../kit/safe/payload'
import { PERIODS_S, type SafeCallsConfig } from './config'
import { hashName } from './item-id'
import { ID_PORT, LIST_PORT, type ListedCall, readCalls } from './listed-calls'
import { hasId } from './payday'
import { roundSourceOf } from './rounds'
import { ruleOf } from './rules'
import { toBaseUnits } from './values'

/** Derives what the Safe must grant. @throws {Fault} if the settings have an error. */
export function accountOf(context: AccountContext<SafeCallsConfig>): SettleAccount {
  const { config, inputs } = context
  const calls = readCalls(config)
  const derived = calls.map((call) => ruleOf(call, context))
  const jobName = config.job.trim()
  const round = roundSourceOf(config)
  return {
    chain: config.chain,
    safe: lowerHex(config.safe),
    job: hashName(jobName),
    jobName,
    rules: derived.map(({ rule }) => rule),
    calls: derived.map(({ permitted }) => permitted),
    allowances: allowancesOf(calls, config),
    ...(config.forEach
      ? { ids: { input: LIST_PORT, field: readItemField(config.idField), ...(round && { round }) } }
      : hasId(config, inputs) && { ids: { input: ID_PORT } }),
  }
}

/** The module meters each asset as a whole, so the allowances of the calls that spend it add up. @throws {Fault} */
export function allowancesOf(calls: readonly ListedCall[], { period }: SafeCallsConfig): AccountAllowance[] {
  const byAsset = new Map<Hex, AccountAllowance>()
  for (const call of calls) {
    if (!call.spends) continue
    const { asset, decimals } = call.spends
    byAsset.set(asset, { asset, limit: (byAsset.get(asset)?.limit ?? 0n) + allowanceOf(call), periodS: PERIODS_S[period], decimals })
  }
  return [...byAsset.values()]
}

/** Returns what a call adds to its asset’s allowance, in base units. @throws {Fault} `not_a_number`, `digits_lost`. */
export const allowanceOf = ({ settings: { allowance }, spends }: ListedCall): bigint =>
  allowance.trim() === '' ? 0n : toBaseUnits('Allowance', allowance, spends?.decimals)
