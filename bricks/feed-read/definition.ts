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
  orFallback,
  type PinnedBlock,
  type PortValues,
  splitPair,
} from '../kit'
import { chainName } from '../kit/chains/chain-names'
import { finalityLagOf } from '../kit/chains/finality-lag'
import type { PinContext } from '../kit/chains/trigger-block'
import { clockBlockRead } from '../kit/chains/trigger-block'
import { checkSequencer } from '../kit/feeds/aggregator'
import { type FeedReadConfig, feedReadConfig } from '../kit/feeds/config'
import { readPyth } from '../kit/feeds/pyth'
import { type CallContext, checkAge, type Reading } from '../kit/feeds/reading'
import { providerOfContract } from '../kit/sources/identity'

/** What all versions share. Each version adds its own `execute`. */
export const feedReadDefinition = defineBrick({
  id: 'feed-read',
  version: 1,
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
  limits: (config) => chainLimits(config, (config.kind === 'pyth' ? 1 : 3) + (config.sequencer === '' ? 0 : 1)),
  source: {
    identity: ({ chain, contract, gives, pair }) => ({
      provider: providerOfContract(chain, contract),
      subject: gives === 'price' ? splitPair(pair).base : undefined,
    }),
    finalityLag: finalityLagOf,
    blockRead: clockBlockRead,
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
  codes: {
    feed_stale: {
      title: 'The feed is stale',
      cause:
        'The feed’s last update is older than “Max age”. Either its publishers or the chain have stopped, or the feed normally updates less often than that.',
      remedy:
        'Look up the feed’s heartbeat, which is the longest time between its updates. If the heartbeat is longer than “Max age”, raise “Max age”. Otherwise, use another feed.',
    },
    feed_incomplete: {
      title: 'The feed has no valid answer',
      cause:
        'The feed’s round is missing or invalid. For example, it is incomplete, has no price or has a future timestamp. The error also occurs if the contract is not of the selected “Feed type”.',
      remedy: 'Check “Contract” and “Feed type”. The feed’s next round may fix it.',
    },
    feed_other_pair: {
      title: 'The feed is for another pair',
      cause: 'The description in the feed’s contract names another pair than the settings.',
      remedy: 'Use the feed of that pair, or correct the pair.',
    },
    feed_uncertain: {
      title: 'The price is too uncertain',
      cause: 'Pyth’s confidence interval is wider than “Max uncertainty”.',
      remedy: 'Wait for calmer markets, or raise “Max uncertainty”.',
    },
    sequencer_down: {
      title: 'The rollup’s sequencer is down',
      cause: 'The sequencer is down, or came back less than the grace period ago.',
      remedy: 'Wait: the next runs try again.',
    },
    price_id_missing: {
      title: 'The Pyth price id is missing',
      cause: 'The Pyth contract holds all Pyth prices, and “Price id” does not select one.',
      remedy: 'Enter the id from Pyth’s list of price feeds.',
    },
  },
})

/** Reads the feed at the pinned block, with the given reader for aggregators, and checks its age and the sequencer. */
export function readFeed(
  context: ExecuteContext<FeedReadConfig, 'chain'>,
  pin: (context: PinContext) => Promise<PinnedBlock>,
  readAggregator: (callContext: CallContext) => Promise<Reading>,
): Promise<PortValues> {
  const { config, host, nowMs, explain } = context
  return orFallback({ config, nowMs, explain }, { value: valueType(config) }, async (): Promise<PortValues> => {
    const block = await pin(context)
    const callContext = { config, chain: host.chain, block }
    const [reading] = await Promise.all([
      config.kind === 'pyth' ? readPyth(callContext) : readAggregator(callContext),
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

const valueType = ({ gives, pair }: FeedReadConfig): string => (gives === 'price' ? `price(${pair})` : 'decimal')

const nameOf = ({ gives, pair }: FeedReadConfig): string => (gives === 'price' ? pair : 'a number')

function checkPriceId({ kind, priceId }: FeedReadConfig): ConfigIssue[] {
  if (kind !== 'pyth' || priceId !== '') return []
  return [{ code: 'price_id_missing', path: 'priceId', message: 'Enter the id of the Pyth price to read.' }]
}
