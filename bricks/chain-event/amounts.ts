import { countsItems, tokenAmountOf } from '../kit/abi/token-amounts'
import type { Decimals } from '../kit/abi/values'
import type { TokenAmount } from '../kit/definition/token-amount'
import type { ChainEventConfig } from './config'
import { pathsOf } from './filter'
import { layoutOf } from './log'

/** Lists the event’s token amounts, each with its filter. */
export function amountsOf(config: ChainEventConfig & Decimals, settings: Readonly<Record<string, unknown>>): TokenAmount[] {
  const { inputs } = layoutOf(config.event)
  return pathsOf(inputs).flatMap((field) => {
    const amount = tokenAmountOf(field, config, settings)
    if (!amount || (amount.decimals === undefined && countsItems(inputs))) return []
    const filter = Object.hasOwn(config.where, field.path) ? config.where[field.path] : undefined
    return [{ ...amount, port: field.path, ...(filter === undefined ? {} : { comparedWith: filter }) }]
  })
}
