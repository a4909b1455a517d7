import { type ConfigIssue, checkEvmAddress, defineBrick, readSighting } from '../kit'
import { integerFields } from '../kit/abi/amount-fields'
import { issuesThrownBy, shortenAbiAddress, signatureName } from '../kit/abi/display'
import type { NamedAbiParameter } from '../kit/abi/signature'
import { eventAmountOf } from '../kit/abi/token-amounts'
import { type Decimals, wireOf } from '../kit/abi/values'
import { chainName } from '../kit/chains/chain-names'
import type { TokenAmount } from '../kit/definition/token-amount'
import { blockValues, CHAIN_TRIGGER_SPEC, sampleSightedBlock } from '../kit/watch/block'
import { baseWatchOf, checkFinality, watchRows } from '../kit/watch/settings'
import { type ChainEventConfig, chainEventConfig } from './config'
import { filterOf, pathsOf } from './filter'
import type { LiteralReader } from './literal'
import { LOCATION_PORTS, layoutOf, readLog } from './log'

/** Chooses the fields of an event that Decimals applies to. */
type ScalesOf = (fields: readonly NamedAbiParameter[], settings: Decimals) => Decimals

/** Defines one version of the brick. */
export function chainEventAt(version: number, scalesOf: ScalesOf, reader: LiteralReader) {
  const scaled = (config: ChainEventConfig) => ({ ...config, ...scalesOf(layoutOf(config.event).inputs, config) })
  return defineBrick({
    id: 'chain-event',
    version,
    kind: 'trigger',
    title: 'Chain event',
    summary: 'Starts a run for each contract event that matches a filter.',
    keywords: [
      'log',
      'emit',
      'listen',
      'subscribe',
      'watch',
      'transfer',
      'large transfer',
      'erc20',
      'eth_getlogs',
      'whale',
      'governance',
      'onchain',
      'on-chain',
    ],
    icon: 'radio',
    needs: [],
    config: chainEventConfig,
    settingConditions: { confirmations: { finality: ['confirmations'] } },
    inputs: {},
    outputs: ({ config }) => ({
      run: 'signal',
      ...Object.fromEntries(layoutOf(config.event).inputs.map((field) => [field.name, wireOf(field)])),
      ...LOCATION_PORTS,
    }),
    check: ({ config }) => [
      ...checkEvmAddress('contract', config.contract),
      ...checkFields(config, scaled, reader),
      ...checkFinality(config),
    ],
    source: { tokenAmounts: (config, settings) => amountsOf(scaled(config), settings) },
    permissions: ({ chain }) => ({ chainsRead: [chain] }),
    data: { givesContractValues: true, origins: () => ({ block: 'block', time: 'block', hash: 'block' }) },
    summaryPhrase: (config) =>
      `when ${config.contract === '' ? 'a contract' : shortenAbiAddress(config.contract)} on ${chainName(config.chain)} emits ${signatureName(config.event)}${whereOf(config) && ` with ${whereOf(config)}`}`,
    editor: {
      fixedPorts: { outputs: Object.keys(LOCATION_PORTS) },
      autoWireHints: { first: 'value', numbersFirst: true, aside: Object.keys(LOCATION_PORTS) },
      subtitle: ({ event, contract }) => `${signatureName(event)} of ${shortenAbiAddress(contract)}`,
      rows: (config) => watchRows(config, whereOf(config) ? [{ label: 'Filter', value: whereOf(config) }] : []),
    },
    codes: {
      anonymous_event: {
        title: 'Anonymous events cannot be watched',
        cause: 'The log of an anonymous event has no topic that identifies the event, so a signature never matches it.',
        remedy: 'Choose an event that is not anonymous, or watch the contract’s state with State threshold.',
      },
      feed_proxy: {
        title: 'A feed’s proxy emits no price events',
        cause: 'The address of a price feed is a proxy. AnswerUpdated and NewRound come from the aggregator behind it.',
        remedy: 'Watch the address that aggregator() returns, or use State threshold on the proxy.',
      },
      base_units: {
        title: 'Base units and whole tokens are mixed',
        cause:
          'The workflow mixes whole tokens with base units, such as ETH with wei. For example, it reads a contract’s amount without decimals, and then treats it as whole tokens.',
        remedy: 'Set Decimals to the result of the contract’s decimals(), or to 0 if you mean base units.',
      },
      decimals_shared: {
        title: 'Two tokens are read with the same decimals',
        cause:
          'The workflow uses the amounts of both tokens of a pool or swap, and one Decimals setting applies to both. The two tokens may have different numbers of decimals.',
        remedy: 'Set the decimals of at least one of the tokens under “Decimals by name”.',
      },
      too_many_events: {
        title: 'Too many events in one trigger',
        cause: 'Chain event watches at most 200 events, counted once for each contract and filter.',
        remedy: 'List only the events that you need instead of a whole ABI, or split the workflow in two.',
      },
      decimals_guessed: {
        title: 'Decimals apply to a field that may be no amount',
        cause: 'Several events of Chain event share one Decimals setting, and it scales a field whose name does not suggest an amount.',
        remedy: 'Set that field’s decimals under “Decimals by name”: 0 for a count, such as the threshold of a Safe.',
      },
      event_repeated: {
        title: 'An event is listed twice',
        cause: 'Chain event lists one event of one contract with different field names or decimals, or both with and without a filter.',
        remedy: 'Remove one of the two, or give them the same signature and decimals.',
      },
      bad_filter: {
        title: 'The event filter is invalid',
        cause: 'A filter of Chain event names a field that the event lacks, cannot be parsed, or matches no value.',
        remedy:
          'Name the field as its output port is named. As the filter, write one value, a comma-separated list, a comparison such as != 0 or >= 1000, or a range such as 10..20.',
      },
    },
    trigger: {
      ...CHAIN_TRIGGER_SPEC,
      mergeAdvice: (config, other) =>
        config.chain === other.chain
          ? 'To watch both events, add this one under “More events” of the first trigger, and branch with a Switch on its output “event” or “contract”.'
          : undefined,
      sample: (config, nowMs) => ({
        kind: 'event',
        block: sampleSightedBlock(nowMs),
        log: { transaction: `0x${'0'.repeat(64)}`, nth: 0, ...filterOf(scaled(config), reader).sample() },
      }),
      watch(config) {
        const { topics, passes } = filterOf(scaled(config), reader)
        return {
          kind: 'event',
          ...baseWatchOf(config),
          backfillMs: config.backfillMs,
          address: `0x${config.contract.slice(2).toLowerCase()}`,
          topics,
          passes,
        }
      },
    },
    execute({ config, trigger }) {
      const { block, log } = readSighting('event', trigger)
      return { run: true, ...readLog(layoutOf(config.event), log, scaled(config)), transaction: log.transaction, ...blockValues(block) }
    },
  })
}

/** Checks an event’s signature, filter and decimals. */
export function checkFields(
  config: ChainEventConfig,
  scaled: (config: ChainEventConfig) => ChainEventConfig & Decimals,
  reader: LiteralReader,
): ConfigIssue[] {
  const eventIssues = issuesThrownBy('event', () => filterOf({ ...config, where: {} }, reader).sample())
  if (eventIssues.length > 0) return eventIssues
  const numbers = integerFields(layoutOf(config.event).inputs).map(({ name }) => name)
  return [
    ...Object.entries(config.where).flatMap(([path, text]) =>
      issuesThrownBy('where', () => filterOf({ ...scaled(config), where: { [path]: text } }, reader)),
    ),
    ...(reader.warn?.(config) ?? []),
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
