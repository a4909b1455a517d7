import { amountScales, integerFields } from '../kit/abi/amount-fields'
import { readEvent, readFunction } from '../kit/abi/signature'
import { countsItems, eventAmountOf, tokenAmountOf } from '../kit/abi/token-amounts'
import type { TokenAmount } from '../kit/definition/token-amount'
import { checkAnswer } from './check'
import type { EvmReadConfig } from './config'
import { resultsOf } from './result-ports'

type Settings = Readonly<Record<string, unknown>>

/** Lists the token amounts among a call’s results or an event’s fields, each with the output ports that carry it. */
export function amountsOf(config: EvmReadConfig, settings: Settings): TokenAmount[] {
  if (config.mode === 'logs') return amountsInLogs(config, settings)
  // A feed’s answer without decimals already has its own warning.
  return config.mode === 'call' && checkAnswer(config).length === 0 ? amountsInResults(config, settings) : []
}

function amountsInResults(config: EvmReadConfig, settings: Settings): TokenAmount[] {
  const { name, inputs, outputs } = readFunction(config.function)
  const source = { fields: outputs, scales: amountScales(outputs, config), settings }
  const [only] = outputs.length === 1 ? outputs : []
  const results = only ? [{ port: 'value', result: only }] : resultsOf(config)
  return integerFields(outputs).flatMap((field) => {
    const amount = tokenAmountOf(field, source, field === only && field.name === 'value0' ? name : field.name)
    if (!amount || (amount.decimals === undefined && countsItems(inputs))) return []
    const port = results.find(({ result }) => result.name === field.name && result.type === field.type)?.port
    return [
      { ...amount, ...(port === undefined ? {} : { port }), ...(field === only ? {} : { within: { port: 'value', field: field.name } }) },
    ]
  })
}

function amountsInLogs(config: EvmReadConfig, settings: Settings): TokenAmount[] {
  const { name, inputs } = readEvent(config.event)
  const source = { fields: inputs, scales: amountScales(inputs, config), settings }
  return integerFields(inputs).flatMap((field) => {
    const amount = eventAmountOf(name, field, source)
    return amount ? [{ ...amount, within: { port: 'value', field: field.name } }] : []
  })
}
