import type { Migrate, StoredBrick } from '../kit'
import { fitsTime } from '../kit/abi/arguments'
import { decimalsOfNonAmounts, describeMisreadArgument, unlessInvalid } from '../kit/abi/migrate'
import { type NamedAbiParameter, readEvent, readFunction } from '../kit/abi/signature'
import { decimalsFor } from '../kit/abi/values'
import { type EvmReadConfig, evmReadConfig } from './config'

const LATEST_ANSWER = 'latestAnswer() returns (int256)'
const LATEST_ROUND =
  'latestRoundData() returns (uint80 roundId, int256 answer, uint256 startedAt, uint256 updatedAt, uint80 answeredInRound)'
const TRANSFER = 'Transfer(address indexed from, address indexed to, uint256 value)'

/**
 * Versions 1 to 4 misread some arguments. Versions 1 to 3 had other defaults. Versions 1 and 2 also read by the worker’s clock, ignored
 * surplus return data and scaled every integer.
 */
export const migrate: Migrate = (stored) => {
  const given = { ...formerDefaults(stored), ...stored.settings }
  const config = evmReadConfig.safeParse(given).data
  if (!config) return { verdict: 'same', settings: given }
  const { settings, corrections } = stored.version <= 2 ? fromClockReader(given, config, stored) : { settings: given, corrections: [] }
  const misread = describeMisreading(config, stored)
  const migrated = { settings, guessedInputTypes: true }
  if (misread) return { ...migrated, verdict: 'reinterpreted', change: [misread, ...corrections].join(' ') }
  return corrections.length > 0 ? { ...migrated, verdict: 'corrected', change: corrections.join(' ') } : { ...migrated, verdict: 'same' }
}

function formerDefaults({ version, settings: { mode } }: StoredBrick): StoredBrick['settings'] {
  if (version > 3) return {}
  return {
    finality: 'finalized',
    ...(mode === 'call' && { function: version === 1 ? LATEST_ANSWER : LATEST_ROUND }),
    ...(mode === 'logs' && { event: TRANSFER, ...(version === 1 && { blocks: 100 }) }),
  }
}

const parametersOf = (config: EvmReadConfig): readonly NamedAbiParameter[] =>
  config.mode === 'call' ? unlessInvalid(() => readFunction(config.function).inputs) : []

function resultsOf(config: EvmReadConfig): readonly NamedAbiParameter[] {
  if (config.mode === 'logs') return unlessInvalid(() => readEvent(config.event).inputs)
  return config.mode === 'call' ? unlessInvalid(() => readFunction(config.function).outputs) : []
}

function fromClockReader(given: StoredBrick['settings'], config: EvmReadConfig, { inputs, isChainTriggered }: StoredBrick) {
  const { mode, block, onFailure, decimalsOf, topics } = config
  const former = Object.entries(decimalsOfNonAmounts(resultsOf(config), config))
  // An entry under “Decimals by name” would also scale a parameter or a filter of that name.
  const taken = mode === 'logs' ? Object.keys(topics) : parametersOf(config).map(({ name }) => name)
  const kept = former.filter(([name]) => !taken.includes(name))
  // Behind a chain trigger, even a wired time may now select the trigger’s own block.
  const hasOwnTime = inputs.at !== undefined && isChainTriggered === false
  const corrections = [
    block === 'final-at-time' && !hasOwnTime && 'It now reads at the trigger’s time, where it could read an older block.',
    kept.length < former.length && '“Decimals” no longer applies to a result that is an id, a tick or a time.',
    mode === 'call' && onFailure === 'value' && 'It now uses the fallback if the contract returns more than the signature describes.',
  ].filter((correction) => correction !== false)
  return { settings: kept.length > 0 ? { ...given, decimalsOf: { ...Object.fromEntries(kept), ...decimalsOf } } : given, corrections }
}

function describeMisreading(config: EvmReadConfig, stored: StoredBrick): string | undefined {
  const parameters = parametersOf(config)
  const scaled = parameters.find(({ name }) => stored.inputs[name]?.kind === 'time' && !fitsTime(decimalsFor(name, config) ?? 0))
  if (scaled)
    return `It applied the decimals of an amount to the time at “${scaled.name}”. A time is now passed in seconds or milliseconds.`
  const unwired = parameters.filter(({ name }) => !Object.hasOwn(stored.inputs, name))
  return describeMisreadArgument(unwired, config.args)
}
