import { type ConfigIssue, defineBrick, readSighting } from '../kit'
import { issuesThrownBy } from '../kit/abi/display'
import { chainName } from '../kit/chains/chain-names'
import { checkEntrySettings, checkQuotedHex } from '../kit/substrate/settings'
import { blockValues, CHAIN_TRIGGER_SPEC, sampleSightedBlock } from '../kit/watch/block'
import { eventNames, eventOf, type SubstrateEventConfig, substrateEventConfig } from './config'
import { compatibleExcerpt, decodeEvent, displayValues, fieldPorts, LOCATION_PORTS, portValues } from './event-values'
import { conditionsOf } from './filter'
import { migrate } from './migrate'
import { sampleEvent } from './sample'

export default defineBrick({
  id: 'substrate-event',
  version: 2,
  migrate,
  kind: 'trigger',
  title: 'Substrate event',
  summary: 'Starts a run for each event of a Polkadot chain that matches a filter.',
  keywords: ['polkadot', 'kusama', 'asset hub', 'parachain', 'pallet', 'listen', 'subscribe', 'watch', 'referendum', 'treasury', 'dot'],
  icon: 'radio',
  needs: [],
  config: substrateEventConfig,
  inputs: {},
  outputs: ({ config }) => ({
    run: 'signal',
    ...Object.fromEntries(fieldPorts(config).map(({ port, type }) => [port, type])),
    ...LOCATION_PORTS,
  }),
  check: ({ config }) => [...checkEntrySettings({ ...config, arguments: {} }), ...checkFilter(config), ...checkQuotedHex(config)],
  permissions: ({ chain }) => ({ chainsRead: [chain] }),
  data: { origins: () => ({ block: 'block', time: 'block', hash: 'block' }) },
  summaryPhrase: (config) =>
    `when ${chainName(config.chain)} emits ${namesOf(config) ?? 'an event'}${filterOf(config) && ` with ${filterOf(config)}`}`,
  editor: {
    autoWireHints: { first: 'amount', numbersFirst: true, aside: Object.keys(LOCATION_PORTS) },
    subtitle: (config) => namesOf(config) ?? 'No event chosen',
    rows: (config) => [
      { label: 'Chain', value: chainName(config.chain) },
      ...(filterOf(config) ? [{ label: 'Filter', value: filterOf(config) }] : []),
    ],
  },
  codes: {
    bad_event_filter: {
      title: 'The filter of a Substrate event is invalid',
      cause: 'A filter names a field that the event lacks, cannot be parsed, or matches no value.',
      remedy:
        'Write one value, a comma-separated list, a comparison such as != 0 or >= 1000, or a range such as 10..20. Write an account as an SS58 address.',
    },
  },
  trigger: {
    ...CHAIN_TRIGGER_SPEC,
    sample: (config, nowMs) => ({ kind: 'substrate-event', block: sampleSightedBlock(nowMs), event: sampleEvent(config) }),
    watch(config) {
      const entry = eventOf(config)
      const conditions = [...conditionsOf(config)]
      return {
        kind: 'substrate-event',
        chain: config.chain,
        finality: 'finalized',
        perMinute: config.perMinute,
        backfillMs: config.backfillMs,
        pallet: entry.pallet,
        names: eventNames(config),
        checkRuntime: (name, excerpt) => void compatibleExcerpt(entry, name, excerpt),
        passes(event) {
          const values = decodeEvent(config, event)
          return conditions.every(([name, { holds }]) => holds(values[name] ?? null))
        },
        display: (event, ss58Prefix) => displayValues(config, event, ss58Prefix),
      }
    },
  },
  execute({ config, trigger }) {
    const { block, event } = readSighting('substrate-event', trigger)
    return { run: true, ...portValues(config, event), event: event.name, eventIndex: String(event.index), ...blockValues(block) }
  },
})

/** Checks each filter alone, so that all mistakes show at once. */
function checkFilter(config: SubstrateEventConfig): ConfigIssue[] {
  if (!config.entry) return []
  const entryIssues = issuesThrownBy('entry', () => sampleEvent({ ...config, arguments: {} }))
  if (entryIssues.length > 0) return entryIssues
  return Object.entries(config.arguments).flatMap(([name, text]) =>
    issuesThrownBy('arguments', () => sampleEvent({ ...config, arguments: { [name]: text } })),
  )
}

const namesOf = (config: SubstrateEventConfig): string | undefined =>
  config.entry ? `${config.entry.pallet}.${eventNames(config).join(' or ')}` : undefined

const filterOf = (config: SubstrateEventConfig): string =>
  Object.entries(config.arguments)
    .filter(([, text]) => text.trim() !== '')
    .map(([name, text]) => `${name} ${/^\s*[<>=!]/.test(text) ? '' : '= '}${text.trim().replace(/\b(\w{6})\w{30,}(\w{4})\b/g, '$1…$2')}`)
    .join(' and ')
