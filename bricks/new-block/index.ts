import * as z from 'zod'
import { defineBrick, formatCount, readSighting } from '../kit'
import { BLOCK_PORTS, blockValues, CHAIN_TRIGGER_SPEC, sampleSightedBlock } from '../kit/watch/block'
import { backfillSetting, baseWatchOf, everyBlocksSetting, paceSettings, watchedChainSetting, watchRows } from '../kit/watch/settings'
import { migrate } from './migrate'

const blocks = (count: number) => (count === 1 ? 'block' : `${formatCount(count)} blocks`)

export default defineBrick({
  id: 'new-block',
  version: 2,
  migrate,
  kind: 'trigger',
  title: 'New block',
  summary: 'Starts a run at every block of a chain, or at every nth block.',
  keywords: ['height', 'head', 'mined', 'epoch', 'keeper', 'upkeep'],
  icon: 'blocks',
  needs: [],
  config: z.object({
    chain: watchedChainSetting(),
    everyBlocks: everyBlocksSetting()
      .default(10)
      .meta({ title: 'Every', widget: 'number', unit: 'blocks', description: 'Runs at blocks whose number is a multiple of this.' }),
    ...paceSettings(),
    backfillMs: backfillSetting(0),
  }),
  settingConditions: { confirmations: { finality: ['confirmations'] } },
  inputs: {},
  outputs: { run: 'signal', ...BLOCK_PORTS },
  permissions: ({ chain }) => ({ chainsRead: [chain] }),
  data: { origins: () => ({ block: 'clock', time: 'clock', hash: 'clock' }) },
  summaryPhrase: ({ everyBlocks, chain }) => `every ${blocks(everyBlocks)} on ${chain}`,
  editor: {
    autoWireHints: { aside: Object.keys(BLOCK_PORTS) },
    subtitle: ({ everyBlocks }) => `Every ${blocks(everyBlocks)}`,
    rows: (config) => watchRows(config, []),
  },
  trigger: {
    ...CHAIN_TRIGGER_SPEC,
    sample: ({ everyBlocks }, nowMs) => ({ kind: 'block', block: sampleSightedBlock(nowMs, everyBlocks) }),
    watch: (config) => ({ kind: 'block', ...baseWatchOf(config), everyBlocks: config.everyBlocks, backfillMs: config.backfillMs }),
  },
  execute({ trigger }) {
    const { block } = readSighting('block', trigger)
    return { run: true, ...blockValues(block) }
  },
})
