import { type ConfigIssue, defineBrick, type PortValues, type Value } from '../kit'
import { type NamedAbiParameter, readFunction } from '../kit/abi/signature'
import { wireOf } from '../kit/abi/values'
import { type EvmReadConfig, evmReadConfig } from './config'
import type { evmReadAt } from './definition'

/** The function that every AggregatorV3 feed implements. */
const LATEST_ROUND =
  'latestRoundData() returns (uint80 roundId, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound)'

/** The block range that the free plans of RPC providers allow in one log query. */
const FREE_PLAN_BLOCK_RANGE = 5

/** The block time in ms of chains that are faster than Ethereum. */
const BLOCK_MS: Readonly<Record<string, number>> = { 'eip155:10': 2_000, 'eip155:137': 2_000, 'eip155:8453': 2_000, 'eip155:42161': 250 }
const SLOWEST_BLOCK_MS = 12_000

/** Adds what the brick has from version 2 on: a port for each result of a call, and defaults that suit current feeds and nodes. */
export const withResultPorts = (base: ReturnType<typeof evmReadAt>) =>
  defineBrick({
    ...base,
    config: evmReadConfig.extend({
      function: evmReadConfig.shape.function.default(LATEST_ROUND).meta({ ...evmReadConfig.shape.function.meta() }),
      blocks: evmReadConfig.shape.blocks.default(FREE_PLAN_BLOCK_RANGE),
    }),
    outputs: ({ config, inputs }) => ({
      ...Object.fromEntries(resultsOf(config).map(({ port, result }) => [port, wireOf(result)])),
      ...(typeof base.outputs === 'function' ? base.outputs({ config, inputs }) : base.outputs),
    }),
    check: ({ config, inputs }) => [...(base.check?.({ config, inputs }) ?? []), ...checkAnswer(config)],
    source: {
      ...base.source,
      lookbackWindow: ({ mode, chain, blocks }) =>
        mode === 'logs' ? { forMs: blocks * (BLOCK_MS[chain] ?? SLOWEST_BLOCK_MS), path: 'blocks' } : undefined,
    },
    codes: {
      ...base.codes,
      events_missed: {
        title: 'Events between two runs are missed',
        cause: 'EVM read searches only the newest blocks, and they cover less time than the interval between runs.',
        remedy: 'Raise “Block range”, which some RPC providers allow only on paid plans, or run more often.',
      },
      answer_unscaled: {
        title: 'A feed’s answer without decimals',
        cause: 'A feed stores its answer as an integer, and EVM read outputs it unscaled: 3482.24 is read as 348224000000.',
        remedy: 'Set “Decimals” to the result of the feed’s decimals(), usually 8, or use Feed read, which does that for you.',
      },
    },
    async execute(context) {
      const outputs: PortValues = (await base.execute?.(context)) ?? {}
      return { ...resultsIn(context.config, outputs.value), ...outputs }
    },
  })

/** Lists the results of a call that has several. Each gets its own port, in addition to the record of all. */
export function resultsOf({ mode, function: signature }: EvmReadConfig): { port: string; result: NamedAbiParameter }[] {
  if (mode !== 'call') return []
  const { outputs } = readFunction(signature)
  if (outputs.length < 2) return []
  const taken = new Set(['value', 'block', 'time', 'hash'])
  return outputs.map((result) => {
    let port = result.name
    while (taken.has(port)) port += '_'
    taken.add(port)
    return { port, result }
  })
}

function resultsIn(config: EvmReadConfig, value: Value | undefined): PortValues {
  const fields = new Map<string, Value>(typeof value === 'object' && value !== null ? Object.entries(value) : [])
  return Object.fromEntries(
    resultsOf(config).flatMap(({ port, result }) => {
      const one = fields.get(result.name)
      return one === undefined ? [] : [[port, one]]
    }),
  )
}

/** Warns if a feed’s answer is read without decimals. */
export function checkAnswer({ mode, function: signature, decimals, decimalsOf }: EvmReadConfig): ConfigIssue[] {
  if (mode !== 'call' || decimals > 0 || Object.hasOwn(decimalsOf, 'answer')) return []
  const { name, outputs } = readFunction(signature)
  if (!/^(?:latestRound|getRound)Data$/.test(name) || !outputs.some((one) => one.name === 'answer')) return []
  return [
    {
      code: 'answer_unscaled',
      severity: 'warning',
      path: 'decimalsOf',
      message: 'A feed stores its answer as an integer, so 3482.24 is read as 348224000000. Set its decimals.',
      fix: { title: 'Read it with 8 decimals', path: 'decimalsOf', value: { ...decimalsOf, answer: 8 } },
    },
  ]
}
