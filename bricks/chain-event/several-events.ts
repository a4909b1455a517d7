// With rows under “More events”, only the fields that all events have keep their ports, so that no brick is skipped because an event
// lacks its input.

import { type BrickRow, Fault, type PortValues, type SightedLog, type Value } from '../kit'
import { shortenAbiAddress } from '../kit/abi/display'
import { wireOf } from '../kit/abi/values'
import { chainName } from '../kit/chains/chain-names'
import { eventSourceOf } from '../kit/chains/event-sources'
import type { TokenAmount } from '../kit/definition/token-amount'
import type { ChainEventConfig as Config } from './config'
import { amountsOf, whereOf } from './fields'
import { type ListedEvent, listedEventsIfValid, listedEventsOf } from './listed-events'
import { layoutOf, readLog } from './log'

/** The number of a contract’s events that a summary names. */
const NAMED_EVENTS = 3

/** Whether the trigger has rows under “More events”. */
export const hasMore = ({ moreEvents = [] }: Config): boolean => moreEvents.length > 0

/** Returns the outputs that describe whichever event has started the run. */
export const portsOfSeveral = (config: Config): Record<string, string> => ({
  ...identityPorts(config, ['text', 'address(evm)', 'json', 'text']),
  ...sharedPortsOf(config),
})

/** Returns the values of {@link portsOfSeveral}. @throws {Fault} `bad_trigger`, `abi_mismatch`. */
export function readListedEvent(config: Config, log: SightedLog): PortValues {
  const [first, ...more] = listedEventsOf(config)
  const listed = eventSourceOf<ListedEvent>({ ...first, more }, log)
  if (!listed)
    throw new Fault('bad_trigger', `The trigger does not list this event of ${log.address}.`, {
      remedy: 'Choose another event, or add this one under “More events”.',
    })
  const fields = readLog(listed.layout, log, listed.config)
  const shared = sharedPortsOf(config)
  return {
    ...identityPorts<Value>(config, [listed.layout.name, listed.address, fields, listed.signature]),
    ...Object.fromEntries(Object.entries(fields).filter(([name]) => Object.hasOwn(shared, name))),
  }
}

/** Names the ports that tell events apart. A field of the first event keeps its name, so that adding a row never changes what a wire carries. */
function identityPorts<T>(config: Config, [event, contract, args, signature]: [T, T, T, T]): Record<string, T> {
  const taken = layoutOf(config.event).inputs.map(({ name }) => name)
  const free = (name: string): string => (taken.includes(name) ? free(`${name}_`) : name)
  return Object.fromEntries(Object.entries({ event, contract, arguments: args, signature }).map(([name, value]) => [free(name), value]))
}

/** Returns the fields that every event has with the same wire type. While a row is invalid, those of the first event keep their wires. */
function sharedPortsOf(config: Config): Record<string, string> {
  const listed = listedEventsIfValid(config) ?? []
  const ports = layoutOf(config.event).inputs.map((field): [string, string] => [field.name, wireOf(field)])
  return Object.fromEntries(
    ports.filter(([name, type]) => listed.every(({ layout }) => layout.inputs.some((one) => one.name === name && wireOf(one) === type))),
  )
}

/** Lists the token amounts of all events. Each is in the arguments, and also has its port if all events share it. */
export function amountsOfAll(config: Config, settings: Readonly<Record<string, unknown>>): TokenAmount[] {
  const shared = sharedPortsOf(config)
  const [, , args = ''] = Object.keys(identityPorts(config, [0, 0, 0, 0]))
  const listed = listedEventsIfValid(config) ?? []
  return listed.flatMap(({ config: own, row: at, address, layout, signature }, index, [first]) => {
    const isRepeat = listed.slice(0, index).some((one) => one.address === address && one.signature === signature)
    if (isRepeat && whereOf(own) === '') return []
    const row = at === undefined ? undefined : config.moreEvents?.[at]
    const chosen = row ? { decimals: row.decimals ?? (address === first?.address ? settings.decimals : undefined) } : settings
    return amountsOf(own, chosen).map(({ port, within, ...amount }) => ({
      ...amount,
      name: `${layout.name}.${amount.name}`,
      ...(port !== undefined && Object.hasOwn(shared, port) && { port }),
      within: within && Object.hasOwn(shared, within.port) ? within : { port: args, field: amount.name },
      withDecimals: (decimals: number) =>
        row
          ? { path: `moreEvents.${at}.decimalsOf`, value: { ...row.decimalsOf, [amount.name]: decimals } }
          : amount.withDecimals(decimals),
    }))
  })
}

/** Describes the events of each contract, or returns undefined unless there are several valid ones. */
export function describeSeveral(config: Config): string | undefined {
  const listed = hasMore(config) ? listedEventsIfValid(config) : undefined
  if (!listed) return undefined
  const clauses = [...new Set(listed.map(({ address }) => address))].map((address) => {
    const events = listed.filter((one) => one.address === address)
    const names = [...new Set(events.map((one) => `${one.layout.name}${whereOf(one.config) && ` with ${whereOf(one.config)}`}`))]
    const named = names.length > NAMED_EVENTS + 1 ? [...names.slice(0, NAMED_EVENTS), `${names.length - NAMED_EVENTS} more events`] : names
    return `${address === '0x' ? 'a contract' : shortenAbiAddress(address)} emits ${named.join(' or ')}`
  })
  return `when, on ${chainName(config.chain)}, ${clauses.join(', or ')}`
}

/** Returns the card’s row with the number of events, if there are several valid ones. */
export function countRows(config: Config): BrickRow[] {
  const listed = hasMore(config) ? listedEventsIfValid(config) : undefined
  return listed ? [{ label: 'Events', value: String(new Set(listed.map(({ address, signature }) => address + signature)).size) }] : []
}
