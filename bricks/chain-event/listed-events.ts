import { type ConfigIssue, checkEvmAddress, type EventSource, Fault, type Hex } from '../kit'
import { integerFields } from '../kit/abi/amount-fields'
import { issuesThrownBy, shortenAbiAddress, signatureName } from '../kit/abi/display'
import { looksLikeAmount } from '../kit/abi/token-amounts'
import { type Decimals, decimalsFor, scaleOfField } from '../kit/abi/values'
import type { ChainEventConfig } from './config'
import { checkFields, scaled } from './fields'
import { filterOf } from './filter'
import { type EventLayout, layoutOf } from './log'
import { formatParameters, readSignatures } from './read-signatures'

/** As many as one log request takes. */
const MAX_EVENTS = 200

/** One event of one contract that the trigger lists. */
export interface ListedEvent extends EventSource {
  /** The index of its row in “More events”. Undefined for the trigger’s own event. */
  row: number | undefined
  label: string
  layout: EventLayout
  /** The signature in a normalized spelling. */
  signature: string
  /** The settings of a trigger that would watch only this event. */
  config: ChainEventConfig & Decimals
}

type Listed = [ListedEvent, ...ListedEvent[]]

const lowerAddress = (address: string): Hex => `0x${address.slice(2).toLowerCase()}`

/** Returns each event of a row as the settings of a trigger of its own. @throws {Fault} as `readSignatures`. */
function configsOfRow({ moreEvents, ...own }: ChainEventConfig, at: number): ChainEventConfig[] {
  const row = moreEvents?.[at]
  if (!row) return []
  const contract = row.contract || own.contract
  // Decimals belong to a token, so they never carry over to another contract.
  const inherited = row.decimals === undefined && lowerAddress(contract) === lowerAddress(own.contract) ? own : undefined
  const scales = { decimals: row.decimals ?? inherited?.decimals ?? 0, decimalsOf: { ...inherited?.decimalsOf, ...row.decimalsOf } }
  return readSignatures(row.events).map((event) => ({ ...own, ...scales, contract, event, where: row.where }))
}

function toListed(settings: ChainEventConfig, row?: number): ListedEvent {
  const config = scaled(settings)
  const layout = layoutOf(config.event)
  const address = lowerAddress(config.contract)
  const signature = `${layout.name}(${formatParameters(layout.inputs)})`
  const { topics, passes } = filterOf(config)
  return { row, layout, signature, config, address, topics, passes, label: `${layout.name} of ${shortenAbiAddress(config.contract)}` }
}

const cache = new WeakMap<ChainEventConfig, Listed>()

/** Lists the events that a trigger watches, its own first. @throws {Fault} for settings that do not compile. */
export function listedEventsOf(config: ChainEventConfig): Listed {
  const cached = cache.get(config)
  if (cached) return cached
  const listed: Listed = [
    toListed(config),
    ...(config.moreEvents ?? []).flatMap((_, at) => configsOfRow(config, at).map((one) => toListed(one, at))),
  ]
  cache.set(config, listed)
  return listed
}

/** Like {@link listedEventsOf}, for display: settings that do not compile yet have no events. */
export function listedEventsIfValid(config: ChainEventConfig): Listed | undefined {
  return issuesThrownBy('moreEvents', () => listedEventsOf(config)).length === 0 ? listedEventsOf(config) : undefined
}

/** Checks the rows of “More events”. */
export function checkMoreEvents(config: ChainEventConfig): ConfigIssue[] {
  const issues = (config.moreEvents ?? []).flatMap((_, at) => checkRow(config, at))
  const listed = listedEventsIfValid(config)
  if (!listed) return issues
  if (listed.length <= MAX_EVENTS)
    return [...issues, ...checkRepeats(listed), ...listed.flatMap((event) => checkSharedDecimals(config, event, listed))]
  const message = `The trigger lists ${listed.length} events, and can watch at most ${MAX_EVENTS}. List only those that you need, or use a second workflow.`
  return [...issues, { code: 'too_many_events', path: 'moreEvents', message }]
}

function checkRow(config: ChainEventConfig, at: number): ConfigIssue[] {
  const { contract = '', decimalsOf = {} } = config.moreEvents?.[at] ?? {}
  const pathOf = (name: string) => `moreEvents.${at}.${name === 'event' ? 'events' : name}`
  const issues = checkEvmAddress(pathOf('contract'), contract, { needed: false })
  try {
    const configs = configsOfRow(config, at)
    // A name under “Decimals by name” need not be in every event of the row.
    for (const one of configs)
      for (const { path = 'event', code, message, ...issue } of checkFields(one))
        if (code !== 'unknown_parameter')
          issues.push({ ...issue, code, path: pathOf(path), message: `${signatureName(one.event)}: ${message}` })
    if (issues.some(({ severity }) => severity !== 'warning')) return issues
    const numbers = configs.flatMap(({ event }) => integerFields(layoutOf(event).inputs).map(({ name }) => name))
    for (const name of Object.keys(decimalsOf).filter((one) => !numbers.includes(one)))
      issues.push({ code: 'unknown_parameter', path: pathOf('decimalsOf'), message: `No event of this row has a numeric field “${name}”.` })
    return issues
  } catch (error) {
    const { code, message } = Fault.from(error)
    return [...issues, { code, path: pathOf('events'), message }]
  }
}

/** Decimals that were chosen for another event would also scale a count, such as the threshold of a Safe. */
function checkSharedDecimals({ moreEvents }: ChainEventConfig, { row: at, layout, config }: ListedEvent, listed: Listed): ConfigIssue[] {
  const row = at === undefined ? undefined : moreEvents?.[at]
  if (!row || (row.decimals !== undefined && listed.filter((one) => one.row === at).length === 1)) return []
  const path = `moreEvents.${at}.decimalsOf`
  return integerFields(layout.inputs)
    .filter(
      (field) => scaleOfField(field, config) > 0 && decimalsFor(field.name, config) === undefined && !looksLikeAmount(field, field.name),
    )
    .map(({ name }) => ({
      code: 'decimals_guessed',
      severity: 'warning',
      path,
      message: `“${name}” of ${layout.name} is read with ${config.decimals} decimals, but may be no amount. Set its decimals under “Decimals by name”.`,
      fix: { title: `Read “${name}” without decimals`, path, value: { ...row.decimalsOf, [name]: 0 } },
    }))
}

const readingOf = ({ signature, layout, config }: ListedEvent): string =>
  `${signature} ${integerFields(layout.inputs).map((field) => scaleOfField(field, config))}`

const isFiltered = ({ config }: ListedEvent): boolean => Object.keys(config.where).length > 0

/** An event may be listed again, to give it a second filter or as part of an ABI, but a log must have only one reading. */
function checkRepeats(listed: Listed): ConfigIssue[] {
  return listed.flatMap((event, index): ConfigIssue[] => {
    const { address, layout, topics, label, row } = event
    const earlier = listed
      .slice(0, index)
      .filter((one) => one.address === address && one.layout.selector === layout.selector && one.topics.length === topics.length)
    const issue = { code: 'event_repeated', path: `moreEvents.${row}.events` }
    if (earlier.some((one) => readingOf(one) !== readingOf(event)))
      return [{ ...issue, message: `${label} is listed twice, with different fields or decimals. Make the two the same, or remove one.` }]
    if (earlier.every((one) => isFiltered(one) === isFiltered(event))) return []
    const message = `${label} is listed both with and without a filter, so the filter has no effect. Remove one of the two.`
    return [{ ...issue, severity: 'warning', message }]
  })
}
