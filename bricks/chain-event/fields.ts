import type { ConfigIssue } from '../kit'
import { amountScales, integerFields } from '../kit/abi/amount-fields'
import { issuesThrownBy, shortenAbiAddress } from '../kit/abi/display'
import { eventAmountOf } from '../kit/abi/token-amounts'
import type { Decimals } from '../kit/abi/values'
import type { TokenAmount } from '../kit/definition/token-amount'
import type { ChainEventConfig } from './config'
import { filterOf, pathsOf } from './filter'
import { layoutOf } from './log'

/** Adds the rule by which Decimals apply only to the event’s amounts. @throws {Fault} `bad_signature`. */
export const scaled = (config: ChainEventConfig): ChainEventConfig & Decimals => ({
  ...config,
  ...amountScales(layoutOf(config.event).inputs, config),
})

/** Checks an event’s signature, filter and decimals. */
export function checkFields(config: ChainEventConfig): ConfigIssue[] {
  const eventIssues = issuesThrownBy('event', () => filterOf({ ...config, where: {} }).sample())
  if (eventIssues.length > 0) return eventIssues
  const numbers = integerFields(layoutOf(config.event).inputs).map(({ name }) => name)
  return [
    ...Object.entries(config.where).flatMap(([path, text]) =>
      issuesThrownBy('where', () => filterOf({ ...scaled(config), where: { [path]: text } })),
    ),
    // A misspelled field name is an error and not a warning, because a filter on the intended field would be off by orders of magnitude.
    ...Object.keys(config.decimalsOf)
      .filter((name) => !numbers.includes(name))
      .map((name) => ({
        code: 'unknown_parameter',
        path: 'decimalsOf',
        message: `The event has no numeric field named “${name}”; it has ${numbers.join(', ') || 'none'}.`,
      })),
  ]
}

/** Describes a filter in words. */
export const whereOf = ({ where }: Pick<ChainEventConfig, 'where'>): string =>
  Object.entries(where)
    .map(([field, text]) => `${field} ${/^\s*[<>=!]/.test(text) ? '' : '= '}${text.trim().replace(/0x[0-9a-f]{40,}/gi, shortenAbiAddress)}`)
    .join(' and ')

/** Lists the event’s token amounts, each with its filter. */
export function amountsOf(config: ChainEventConfig & Decimals, settings: Readonly<Record<string, unknown>>): TokenAmount[] {
  const { name, inputs } = layoutOf(config.event)
  return pathsOf(inputs).flatMap(({ path, ...part }) =>
    integerFields([part]).flatMap((field) => {
      const amount = eventAmountOf(name, field, { fields: inputs, scales: config, settings })
      if (!amount) return []
      const [port = path] = path.split('.')
      const filter = Object.hasOwn(config.where, path) ? config.where[path] : undefined
      const location = port === path && field === part ? { port } : { within: { port, field: field.name } }
      return [{ ...amount, ...location, ...(filter === undefined ? {} : { comparedWith: filter }) }]
    }),
  )
}
