import {
  blockConditions,
  type ConfigIssue,
  chainLimits,
  checkBlock,
  checkEvmAddress,
  checkFallback,
  defineBrick,
  type ExecuteContext,
  fallbackConditions,
  formatDuration,
  type Limits,
  orFallback,
  type PortValues,
  splitPair,
} from '../kit'
import { chainName } from '../kit/chains/chain-names'
import { finalityLagOf } from '../kit/chains/finality-lag'
import { pinTriggerBlock, readsAtTrigger, triggerBlockRead } from '../kit/chains/trigger-block'
import { checkSequencer } from '../kit/feeds/aggregator'
import { MAX_LIMIT_CALLS, MAX_PROXY_DEPTH } from '../kit/feeds/answer-limits'
import { type FeedReadConfig, feedReadConfig } from '../kit/feeds/config'
import { MAX_NAME_CALLS } from '../kit/feeds/feed-name'
import { readPyth } from '../kit/feeds/pyth'
import { readAggregator } from '../kit/feeds/read-aggregator'
import { checkAge } from '../kit/feeds/reading'
import { providerOfContract } from '../kit/sources/identity'
import { codes } from './codes'
import { migrate } from './migrate'

export default defineBrick({
  id: 'feed-read',
  version: 4,
  migrate,
  kind: 'observe',
  title: 'Feed read',
  summary: 'Reads an on-chain price feed, such as Chainlink or Pyth, and rejects stale or invalid answers.',
  keywords: ['chainlink', 'pyth', 'oracle', 'stale', 'latestrounddata', 'aggregator', 'mirror'],
  icon: 'rss',
  needs: ['chain'],
  config: feedReadConfig,
  settingConditions: {
    priceId: { kind: ['pyth'] },
    maxConfidence: { kind: ['pyth'] },
    pair: { gives: ['price'] },
    checkDescription: { kind: ['aggregator'], gives: ['price'] },
    ...blockConditions,
    ...fallbackConditions,
    checkLimits: { kind: ['aggregator'] },
    limitMargin: { kind: ['aggregator'], checkLimits: ['true'] },
  },
  inputs: { at: { title: 'At', accepts: ['time'], optional: true } },
  outputs: ({ config }): Record<string, string> => ({
    value: valueType(config),
    updatedAt: 'time',
    ...(config.kind === 'pyth' ? { confidence: 'decimal' } : { round: 'decimal' }),
    block: 'decimal',
  }),
  check: ({ config }) => [
    ...checkEvmAddress('contract', config.contract),
    ...checkEvmAddress('sequencer', config.sequencer, { needed: false }),
    ...checkPriceId(config),
    ...checkBlock(config),
    ...checkFallback(config, valueType(config)),
  ],
  permissions: ({ chain }) => ({ chainsRead: [chain] }),
  limits: limitsOf,
  source: {
    identity: ({ chain, contract, gives, pair }) => ({
      provider: providerOfContract(chain, contract),
      subject: gives === 'price' ? splitPair(pair).base : undefined,
    }),
    finalityLag: finalityLagOf,
    readsAtTrigger,
    blockRead: triggerBlockRead,
  },
  summaryPhrase: (config) => `read ${nameOf(config)} from a feed on ${chainName(config.chain)}`,
  data: {
    origins: () => ({ block: 'clock' }),
    outputName: ({ gives, pair }) => (gives === 'price' ? pair : undefined),
  },
  editor: {
    autoWireHints: { aside: ['updatedAt', 'confidence', 'round', 'block'] },
    subtitle: (config) => `${nameOf(config)} · ${chainName(config.chain)}`,
    rows: (config) => [
      { label: 'Feed', value: `${config.contract.slice(0, 6)}…${config.contract.slice(-4)}` },
      { label: 'Feed type', value: config.kind },
      { label: 'Max age', value: formatDuration(config.maxAgeMs) },
      { label: 'At block', value: config.block === 'given' ? config.blockId : config.block.replaceAll('-', ' '), unlessDefault: 'block' },
    ],
  },
  codes,
  execute: readFeed,
})

/** Reads the feed at the pinned block, and checks its age and the sequencer. */
function readFeed(context: ExecuteContext<FeedReadConfig, 'chain'>): Promise<PortValues> {
  const { config, host, nowMs, explain } = context
  return orFallback({ config, nowMs, explain }, { value: valueType(config) }, async (): Promise<PortValues> => {
    const block = await pinTriggerBlock(context)
    const callContext = { config, chain: host.chain, block }
    const [reading] = await Promise.all([
      config.kind === 'pyth' ? readPyth(callContext) : readAggregator(callContext, config, explain),
      checkSequencer(callContext),
    ])
    checkAge(reading, callContext, nowMs)
    const { amount, updatedAtMs: timeMs, round, confidence } = reading
    const source = `${config.chain}:${config.contract.toLowerCase()}`
    return {
      value: config.gives === 'decimal' ? amount : { amount, ...splitPair(config.pair), timeMs, sources: [source] },
      updatedAt: timeMs,
      block: block.number.toString(),
      ...(round === undefined ? {} : { round }),
      ...(confidence === undefined ? {} : { confidence }),
    }
  })
}

function limitsOf(config: FeedReadConfig): Limits {
  const sequencerCalls = config.sequencer === '' ? 0 : 1
  if (config.kind === 'pyth') return chainLimits(config, 1 + sequencerCalls)
  const limits = chainLimits(config, 2 + MAX_NAME_CALLS + MAX_LIMIT_CALLS + sequencerCalls)
  // The aggregator’s minAnswer and maxAnswer are read after the answer, one proxy at a time, so each level adds a timeout.
  return { ...limits, timeMs: limits.timeMs + (MAX_PROXY_DEPTH + 1) * config.timeoutMs }
}

const valueType = ({ gives, pair }: FeedReadConfig): string => (gives === 'price' ? `price(${pair})` : 'decimal')

const nameOf = ({ gives, pair }: FeedReadConfig): string => (gives === 'price' ? pair : 'a number')

function checkPriceId({ kind, priceId }: FeedReadConfig): ConfigIssue[] {
  if (kind !== 'pyth' || priceId !== '') return []
  return [{ code: 'price_id_missing', path: 'priceId', message: 'Enter the id of the Pyth price to read.' }]
}
