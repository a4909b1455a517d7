import { readFunction } from '../kit/abi/signature'
import { countsItems, looksLikeAmount } from '../kit/abi/token-amounts'
import type { TokenAmount } from '../kit/definition/token-amount'
import type { ThresholdConfig } from './config'
import { pickResult, scaleOf } from './gauge'

/** Describes the watched number if it is a token amount. A Decimals of 0 that is written in the graph asks for base units. */
export function amountsOf(config: ThresholdConfig, settings: Readonly<Record<string, unknown>>): TokenAmount[] {
  const amount = { port: 'value', comparedWith: config.line, withDecimals: (value: number) => ({ path: 'decimals', value }) }
  if (config.mode === 'balance') return [{ ...amount, name: 'balance', decimals: scaleOf(config) }]
  const fn = readFunction(config.function)
  const result = pickResult(fn, config.result.trim())
  if (result.type === 'bool') return []
  const name = /^value\d+$/.test(result.path) ? fn.name : result.path
  if (config.decimals > 0 || settings.decimals !== undefined) return [{ ...amount, name, decimals: config.decimals }]
  const isAmount = /^[A-Z]{2}|[A-Z]{3}/.test(config.unit) || (looksLikeAmount(result, name) && !countsItems(fn.inputs))
  return isAmount ? [{ ...amount, name, decimals: undefined }] : []
}
