import { type ConfigIssue, checkEvmAddress } from '../kit'
import { checkArguments } from '../kit/abi/arguments'
import { issuesThrownBy } from '../kit/abi/display'
import { readEvent, readFunction } from '../kit/abi/signature'
import type { EvmReadConfig } from './config'
import { topicsOf } from './read-logs'

/** Warns of a pool’s average that is read without its depth. */
export function checkPoolRead({ mode, function: signature }: EvmReadConfig): ConfigIssue[] {
  if (mode !== 'call' || !/\bobserve\(\s*uint32\[\]/.test(signature)) return []
  const message =
    'This reads a pool’s average, which an empty pool also gives. Add the pool’s address to a Sources brick, which checks its depth.'
  return [{ code: 'pool_unguarded', severity: 'warning', path: 'function', message }]
}

/** Reports invalid settings of the chosen mode. Those of other modes are ignored. */
export function checkMode(config: EvmReadConfig): ConfigIssue[] {
  if (config.mode === 'call') {
    const { inputs } = readFunction(config.function)
    return [
      ...checkEvmAddress('contract', config.contract),
      ...unknownNames('args', config.args, inputs),
      ...checkArguments(inputs, config),
    ]
  }
  if (config.mode !== 'logs') return []
  const event = readEvent(config.event)
  const indexed = event.inputs.filter((one) => one.indexed)
  return [
    ...checkEvmAddress('contract', config.contract),
    ...unknownNames('topics', config.topics, indexed),
    ...issuesThrownBy('topics', () => topicsOf(event, config)),
  ]
}

const unknownNames = (path: string, given: Record<string, string>, known: readonly { name: string }[]): ConfigIssue[] =>
  Object.keys(given)
    .filter((name) => !known.some((one) => one.name === name))
    .map((name) => ({
      code: 'unknown_parameter',
      severity: 'warning',
      path,
      message: `No ${path === 'topics' ? 'indexed parameter' : 'parameter'} is named “${name}”, so its value has no effect.`,
    }))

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
