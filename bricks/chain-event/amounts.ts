import { integerFields } from '../kit/abi/amount-fields'
import { eventAmountOf } from '../kit/abi/token-amounts'
import type { Decimals } from '../kit/abi/values'
import type { TokenAmount } from '../kit/definition/token-amount'
import type { ChainEventConfig } from './config'
import { pathsOf } from './filter'
import { layoutOf } from './log'

/** Lists the event’s token amounts, each with its filter. */
export function amountsOf(config: ChainEventConfig & Decimals, settings: Readonly<Record<string, unknown>>): TokenAmount[] {
  const { name, inputs } = layoutOf(config.event)
  return pathsOf(inputs).flatMap(({ path, ...part }) =>
    integerFields([part]).flatMap((field) => {
      const amount = eventAmountOf(name, field, { fields: inputs, scales: config, settings })
      if (!amount) return []
      const [port = path] = path.split('.')
      const filter = Object.hasOwn(config.where, path) ? config.where[path] : undefined
      const place = port === path && field === part ? { port } : { within: { port, field: field.name } }
      return [{ ...amount, ...place, ...(filter === undefined ? {} : { comparedWith: filter }) }]
    }),
  )
}
