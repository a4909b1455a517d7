import { defineBrick, readDecimal, readSighting, rescale, toFixedPoint, writeDecimal } from '../kit'
import { shortenAbiAddress, signatureName } from '../kit/abi/display'
import { readFunction } from '../kit/abi/signature'
import { countsItems, looksLikeAmount } from '../kit/abi/token-amounts'
import { chainName } from '../kit/chains/chain-names'
import type { TokenAmount } from '../kit/definition/token-amount'
import { BLOCK_PORTS, blockValues, CHAIN_TRIGGER_SPEC, sampleSightedBlock } from '../kit/watch/block'
import { baseWatchOf, checkFinality, watchRows } from '../kit/watch/settings'
import { checkThreshold } from './check'
import { type ThresholdConfig, thresholdConfig } from './config'
import { describeComparison, sampleBeyondThreshold, thresholdSideOf } from './line'
import { migrate } from './migrate'
import { pickResult, rpcRequestOf, scaleOf, valueCodecOf } from './value-codec'

const BACKFILL_MS = 3_600_000
const CALL_MODE_ONLY = { mode: ['call'] }

export default defineBrick({
  id: 'chain-threshold',
  version: 4,
  migrate,
  kind: 'trigger',
  title: 'State threshold',
  summary: 'Starts a run when a balance or a contract’s value crosses a threshold.',
  keywords: [
    'balance',
    'health factor',
    'liquidation',
    'peg',
    'depeg',
    'top up',
    'monitor',
    'poll',
    'low balance',
    'watch',
    'onchain',
    'on-chain',
  ],
  icon: 'gauge',
  needs: [],
  config: thresholdConfig,
  settingConditions: {
    account: { mode: ['balance'] },
    contract: CALL_MODE_ONLY,
    function: CALL_MODE_ONLY,
    args: CALL_MODE_ONLY,
    result: CALL_MODE_ONLY,
    decimals: CALL_MODE_ONLY,
    confirmations: { finality: ['confirmations'] },
  },
  inputs: {},
  outputs: ({ config }) => ({
    run: 'signal',
    value: config.unit === '' ? 'decimal' : `decimal(${config.unit},${scaleOf(config)})`,
    ...BLOCK_PORTS,
  }),
  check: ({ config }) => [...checkThreshold(config), ...checkFinality(config)],
  source: { tokenAmounts: amountsOf },
  permissions: ({ chain }) => ({ chainsRead: [chain] }),
  summaryPhrase: (config) =>
    `when ${describeWatchedValue(config)} on ${chainName(config.chain)} ${config.inclusive ? 'is' : 'goes'} ${describeThreshold(config)}`,
  data: { outputName: (config) => (config.mode === 'balance' ? 'balance' : resultOf(config)) },
  editor: {
    searchPresets: [
      { terms: ['at least'], settings: { when: 'above', inclusive: true } },
      { terms: ['at most'], settings: { when: 'below', inclusive: true } },
    ],
    autoWireHints: { aside: Object.keys(BLOCK_PORTS) },
    subtitle: (config) => `${config.mode === 'balance' ? 'Balance' : resultOf(config)} ${describeThreshold(config)}`,
    rows: (config) =>
      watchRows(config, [
        { label: 'Reads', value: describeWatchedValue(config) },
        ...(config.rearm === '' ? [] : [{ label: 'Re-arm at', value: config.rearm }]),
      ]),
  },
  codes: {
    bad_threshold: {
      title: 'The threshold is invalid',
      cause:
        'The State threshold trigger has no contract result to watch, or its settings make it impossible for the value to cross the threshold and come back.',
      remedy: 'Set “Result” and “Decimals”, and put “Re-arm at” on the side of the threshold where the trigger does not fire.',
    },
  },
  trigger: {
    ...CHAIN_TRIGGER_SPEC,
    sample(config, nowMs) {
      const codec = valueCodecOf(config)
      return {
        kind: 'state',
        block: sampleSightedBlock(nowMs),
        reading: codec.write(sampleBeyondThreshold(config, codec)),
        crossed: true,
      }
    },
    backtest: {
      type: () => 'decimal',
      check({ config, amount, state: hasFired, nowMs }) {
        const side = thresholdSideOf(config, rescale(readDecimal(amount), scaleOf(config)))
        if (side !== 'beyond' || hasFired) return { state: side !== 'back' && hasFired }
        const codec = valueCodecOf(config)
        const reading = codec.write(toFixedPoint(amount, codec.scale))
        return { state: true, input: { kind: 'state', block: sampleSightedBlock(nowMs), reading, crossed: true } }
      },
    },
    watch(config) {
      const codec = valueCodecOf(config)
      return {
        kind: 'state',
        ...baseWatchOf(config),
        backfillMs: BACKFILL_MS,
        everyBlocks: config.everyBlocks,
        read: rpcRequestOf(config),
        side: (reading) => thresholdSideOf(config, codec.read(reading)),
      }
    },
  },
  execute({ config, trigger }) {
    const { block, reading } = readSighting('state', trigger)
    const value = writeDecimal(valueCodecOf(config).read(reading))
    return { run: true, value, ...blockValues(block) }
  },
})

const describeThreshold = (config: ThresholdConfig) => `${describeComparison(config)}${config.unit && ` ${config.unit}`}`

const resultOf = (config: ThresholdConfig) => config.result || `${signatureName(config.function)}()`

function describeWatchedValue(config: ThresholdConfig): string {
  if (config.mode === 'balance') return `the balance of ${config.account === '' ? 'an account' : shortenAbiAddress(config.account)}`
  return `${resultOf(config)} of ${config.contract === '' ? 'a contract' : shortenAbiAddress(config.contract)}`
}

/** Describes the watched number if it is a token amount. A Decimals of 0 that is written in the graph asks for base units. */
function amountsOf(config: ThresholdConfig, settings: Readonly<Record<string, unknown>>): TokenAmount[] {
  const amount = { port: 'value', comparedWith: config.line, withDecimals: (value: number) => ({ path: 'decimals', value }) }
  if (config.mode === 'balance') return [{ ...amount, name: 'balance', decimals: scaleOf(config) }]
  const fn = readFunction(config.function)
  const result = pickResult(fn, config.result.trim())
  if (result.type === 'bool') return []
  const name = /^value\d+$/.test(result.path) ? fn.name : result.path
  if (config.decimals > 0 || settings.decimals !== undefined) return [{ ...amount, name, decimals: config.decimals }]
  const isAmount = /^[A-Z]{2}|[A-Z]{3}/.test(config.unit) || (looksLikeAmount(result, name) && !countsItems(fn.inputs))
  return isAmount ? [{ ...amount, name, decimals: undefined }] : []
}
