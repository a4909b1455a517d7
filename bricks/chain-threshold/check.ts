import { type ConfigIssue, checkEvmAddress, readDecimal } from '../kit'
import { checkArguments } from '../kit/abi/arguments'
import { issuesThrownBy } from '../kit/abi/display'
import { readFunction } from '../kit/abi/signature'
import type { ThresholdConfig } from './config'
import { describeComparison, thresholdSideOf } from './line'
import { valueCodecOf } from './value-codec'

/** Reports invalid settings of the chosen mode. */
export function checkThreshold(config: ThresholdConfig): ConfigIssue[] {
  if (config.mode === 'balance') {
    const missing = { code: 'address_missing', path: 'account', message: 'Enter the address of the account to watch.' }
    return [...(config.account === '' ? [missing] : checkEvmAddress('account', config.account)), ...checkLevels(config)]
  }
  const contractIssues = checkEvmAddress('contract', config.contract)
  const functionIssues = issuesThrownBy('function', () => readFunction(config.function))
  if (functionIssues.length > 0) return [...contractIssues, ...functionIssues]
  const resultIssues = issuesThrownBy('result', () => valueCodecOf(config).write(0n))
  return [...contractIssues, ...checkCallArguments(config), ...(resultIssues.length > 0 ? resultIssues : checkLevels(config))]
}

function checkCallArguments(config: ThresholdConfig): ConfigIssue[] {
  const { inputs } = readFunction(config.function)
  const missing = inputs.filter(({ name }) => !Object.hasOwn(config.args, name))
  if (missing.length > 0)
    return missing.map(({ name, type }) => ({
      code: 'bad_input',
      path: 'args',
      message: `Give “${name}” (${type}) a value under “Arguments”.`,
    }))
  const argumentIssues = checkArguments(inputs, { args: config.args, decimalsOf: {} })
  if (argumentIssues.length > 0) return argumentIssues
  return Object.keys(config.args).flatMap((name): ConfigIssue[] => {
    if (inputs.some((one) => one.name === name)) return []
    return [
      {
        code: 'unknown_parameter',
        severity: 'warning',
        path: 'args',
        message: `No parameter is named “${name}”, so its value has no effect.`,
      },
    ]
  })
}

function checkLevels(config: ThresholdConfig): ConfigIssue[] {
  const { line, rearm } = config
  const { scale, range } = valueCodecOf(config)
  const code = 'bad_threshold'
  if (rearm !== '' && thresholdSideOf(config, readDecimal(rearm)) === 'beyond')
    return [
      {
        code,
        path: 'rearm',
        message: `At ${rearm} the value is still ${describeComparison(config)}. Set “Re-arm at” on the other side of the threshold.`,
        fix: { title: 'Re-arm at the threshold', path: 'rearm', value: '' },
      },
    ]
  const ends = [range.from, range.below - 1n].map((coefficient) => thresholdSideOf(config, { coefficient, scale }))
  if (!ends.includes('beyond'))
    return [{ code, path: 'line', message: `This value can never be ${describeComparison(config)}. Change the threshold.` }]
  if (!ends.includes('back'))
    return [
      {
        code,
        path: rearm ? 'rearm' : 'line',
        message: `This value can never return to ${rearm || line}. Choose a level that it can reach.`,
      },
    ]
  if (scale > 0 || !line.includes('.') || range.below === 2n) return []
  return [
    {
      code,
      severity: 'warning',
      path: 'decimals',
      message: `The result is read as an integer, but the threshold is ${line}. Set “Decimals” to the result’s decimals.`,
    },
  ]
}
