import { checkEvmAddress, defineBrick, readSighting } from '../kit'
import { shortenAbiAddress, signatureName } from '../kit/abi/display'
import { wireOf } from '../kit/abi/values'
import { chainName } from '../kit/chains/chain-names'
import { blockValues, CHAIN_TRIGGER_SPEC, sampleSightedBlock } from '../kit/watch/block'
import { baseWatchOf, checkFinality, watchRows } from '../kit/watch/settings'
import { codes } from './codes'
import { chainEventConfig } from './config'
import { amountsOf, checkFields, scaled, whereOf } from './fields'
import { filterOf } from './filter'
import { checkMoreEvents, listedEventsOf } from './listed-events'
import { LOCATION_PORTS, layoutOf, readLog } from './log'
import { migrate } from './migrate'
import { amountsOfAll, countRows, describeSeveral, hasMore, portsOfSeveral, readListedEvent } from './several-events'

export default defineBrick({
  id: 'chain-event',
  version: 4,
  migrate,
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
    'several events',
    'multisig',
  ],
  icon: 'radio',
  needs: [],
  config: chainEventConfig,
  settingConditions: { confirmations: { finality: ['confirmations'] } },
  inputs: {},
  outputs: ({ config }) => ({
    run: 'signal',
    ...(hasMore(config)
      ? portsOfSeveral(config)
      : Object.fromEntries(layoutOf(config.event).inputs.map((field) => [field.name, wireOf(field)]))),
    ...LOCATION_PORTS,
  }),
  check: ({ config }) => [
    ...checkEvmAddress('contract', config.contract),
    ...checkFields(config),
    ...checkFinality(config),
    ...checkMoreEvents(config),
  ],
  source: { tokenAmounts: (config, settings) => (hasMore(config) ? amountsOfAll(config, settings) : amountsOf(scaled(config), settings)) },
  permissions: ({ chain }) => ({ chainsRead: [chain] }),
  data: { origins: () => ({ block: 'block', time: 'block', hash: 'block' }) },
  summaryPhrase: (config) =>
    describeSeveral(config) ??
    `when ${config.contract === '' ? 'a contract' : shortenAbiAddress(config.contract)} on ${chainName(config.chain)} emits ${signatureName(config.event)}${whereOf(config) && ` with ${whereOf(config)}`}`,
  editor: {
    fixedPorts: { outputs: Object.keys(LOCATION_PORTS) },
    autoWireHints: { first: 'value', numbersFirst: true, aside: Object.keys(LOCATION_PORTS) },
    subtitle: (config) => `${signatureName(config.event)} of ${shortenAbiAddress(config.contract)}${hasMore(config) ? ' and more' : ''}`,
    rows: (config) => [...watchRows(config, whereOf(config) ? [{ label: 'Filter', value: whereOf(config) }] : []), ...countRows(config)],
  },
  codes,
  trigger: {
    ...CHAIN_TRIGGER_SPEC,
    mergeAdvice: (config, other) =>
      config.chain === other.chain
        ? 'To watch both events, add this one under “More events” of the first trigger, and branch with a Switch on its output “event” or “contract”.'
        : undefined,
    sample: (config, nowMs) => ({
      kind: 'event',
      block: sampleSightedBlock(nowMs),
      log: { transaction: `0x${'0'.repeat(64)}`, nth: 0, ...filterOf(scaled(config)).sample() },
    }),
    watch(config) {
      const [{ address, topics, passes, label }, ...more] = listedEventsOf(config)
      return {
        kind: 'event',
        ...baseWatchOf(config),
        backfillMs: config.backfillMs,
        address,
        topics,
        passes,
        ...(hasMore(config) && { label, more }),
      }
    },
  },
  execute({ config, trigger }) {
    const { block, log } = readSighting('event', trigger)
    const values = hasMore(config) ? readListedEvent(config, log) : readLog(layoutOf(config.event), log, scaled(config))
    return { run: true, ...values, transaction: log.transaction, ...blockValues(block) }
  },
})
