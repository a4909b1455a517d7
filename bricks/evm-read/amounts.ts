import { amountScales } from '../kit/abi/amount-fields'
import { readFunction } from '../kit/abi/signature'
import { countsItems, tokenAmountOf } from '../kit/abi/token-amounts'
import type { TokenAmount } from '../kit/definition/token-amount'
import type { EvmReadConfig } from './config'
import { checkAnswer, resultsOf } from './result-ports'

/** Lists the results of a call that are token amounts, each with its output port. */
export function amountsOf(config: EvmReadConfig, settings: Readonly<Record<string, unknown>>): TokenAmount[] {
  // A feed’s answer without decimals already has its own warning.
  if (config.mode !== 'call' || checkAnswer(config).length > 0) return []
  const { name, inputs, outputs } = readFunction(config.function)
  const scales = amountScales(outputs, config)
  const isSingle = outputs.length === 1
  const results = isSingle ? outputs.map((result) => ({ port: 'value', result })) : resultsOf(config)
  return results.flatMap(({ port, result }) => {
    const amount = tokenAmountOf(result, scales, settings, isSingle && result.name === 'value0' ? name : result.name)
    return !amount || (amount.decimals === undefined && countsItems(inputs)) ? [] : [{ ...amount, port }]
  })
}
