import { type ConfigIssue, chainLimits, DEFAULT_GRID_MS, defineBrick, Fault } from '../kit'
import { substrateChainName } from '../kit/chains/substrate-chains'
import { readsAtTrigger } from '../kit/chains/trigger-block'
import { entryName } from '../kit/substrate/excerpt-schema'
import { argumentPorts, checkEntrySettings, checkQuotedHex } from '../kit/substrate/settings'
import { type SubstrateReadConfig, substrateReadConfig } from './config'
import { migrate } from './migrate'
import { finalBlockRead, pinFinalBlock } from './pin-block'
import { BLOCK_OUTPUTS, OWN_INPUTS, resultPorts } from './ports'
import { readEntry } from './read-entry'

/** The requests besides one block lookup or search: the entry’s types, its value, and the check that a given block is finalized. */
const REQUESTS = 3

const nameOf = ({ entry }: SubstrateReadConfig): string => (entry ? entryName(entry) : 'an entry')

export default defineBrick({
  id: 'substrate-read',
  version: 2,
  migrate,
  kind: 'observe',
  title: 'Substrate read',
  summary: 'Reads a storage entry, constant or runtime API of Polkadot or another Substrate chain, at one finalized block.',
  keywords: ['kusama', 'paseo', 'parachain', 'asset hub', 'pallet', 'staking', 'ss58', 'state_call', 'state_getstorage'],
  icon: 'link',
  needs: ['chain'],
  config: substrateReadConfig,
  settingConditions: { blockId: { block: ['given'] }, behindMs: { block: ['final-at-time'] } },
  inputs: (config) => ({ ...argumentPorts(config, OWN_INPUTS), at: { title: 'At', accepts: ['time'], optional: true } }),
  outputs: ({ config }) => ({
    ...Object.fromEntries(resultPorts(config).map(({ port, field }) => [port, field.type])),
    ...BLOCK_OUTPUTS,
  }),
  check({ config }) {
    const used = resultPorts(config).map(({ field }) => field.name)
    return [...checkEntrySettings(config, used), ...checkResults(config, used), ...checkBlockNumber(config), ...checkQuotedHex(config)]
  },
  source: { identity: (config) => ({ provider: config.chain, path: nameOf(config) }), readsAtTrigger, blockRead: finalBlockRead },
  permissions: ({ chain }) => ({ chainsRead: [chain] }),
  limits: (config) => chainLimits({ ...config, finality: 'finalized', behindMs: 0, gridMs: DEFAULT_GRID_MS }, REQUESTS),
  summaryPhrase: (config) => `read ${nameOf(config)} on ${substrateChainName(config.chain)}`,
  data: {
    origins: () => ({ block: 'clock', time: 'clock', hash: 'clock' }),
    outputName: nameOf,
  },
  editor: {
    autoWireHints: { first: 'data_free', aside: Object.keys(BLOCK_OUTPUTS) },
    subtitle: nameOf,
    rows: (config) => [
      { label: 'Chain', value: substrateChainName(config.chain) },
      { label: 'Reads', value: nameOf(config) },
      { label: 'At block', value: config.block === 'given' ? config.blockId : config.block.replaceAll('-', ' '), unlessDefault: 'block' },
    ],
  },
  async execute(context) {
    const { entry } = context.config
    if (!entry) throw new Fault('entry_not_chosen', 'No entry is chosen.', { remedy: 'Choose an entry from the chain’s metadata.' })
    const block = await pinFinalBlock(context)
    return { ...(await readEntry(context, entry, block)), block: block.number.toString(), time: block.timeMs, hash: block.hash }
  },
})

function checkResults(config: SubstrateReadConfig, used: readonly string[]): ConfigIssue[] {
  const known = config.results.filter((name) => used.includes(name))
  return config.results
    .filter((name) => !used.includes(name))
    .map((name) => ({
      code: 'unknown_parameter',
      severity: 'warning',
      path: 'results',
      message: `${nameOf(config)} has no result named “${name}”, so its setting has no effect.`,
      fix: { title: 'Remove the unknown results', path: 'results', value: known },
    }))
}

const checkBlockNumber = ({ block, blockId }: SubstrateReadConfig): ConfigIssue[] =>
  block === 'given' && blockId === ''
    ? [{ code: 'block_not_given', path: 'blockId', message: 'Enter a block number, or change “At block”.' }]
    : []
