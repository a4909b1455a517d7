import { type ConfigIssue, Fault } from '../kit'
import { timeToInteger } from '../kit/type-facts/abi-integer'
import { issueOfRefusal, readTypedInput, storedTextOf } from '../kit/typed-text'
import { type CallSettings, MAX_ARGUMENT_LENGTH, type SafeCallsConfig } from './config'
import { type Argument, readableCalls, valuesTakenBy } from './listed-calls'

interface FixedValue extends Pick<Argument, 'setting' | 'title' | 'shape'> {
  index: number
  text: string
  isScaled: boolean
}

const ALLOWANCE = { setting: 'allowance', title: 'Allowance', shape: { kind: 'integer', signed: false, bits: 256 } } as const

/** Lists the values that are typed into the calls. An empty value and a damaged reference have checks of their own. */
const fixedValuesOf = (config: SafeCallsConfig): FixedValue[] =>
  readableCalls(config)
    .flatMap((call) => [
      ...valuesTakenBy(call).flatMap(({ source, name, decimalsOf, ...argument }) =>
        source.from === 'fixed' ? { ...argument, index: call.index, text: source.text, isScaled: Object.hasOwn(decimalsOf, name) } : [],
      ),
      ...(call.spends ? [{ ...ALLOWANCE, index: call.index, text: call.settings.allowance, isScaled: true }] : []),
    ])
    .filter(({ text }) => text.trim() !== '' && !text.includes('{{'))

/** Reads each fixed value by its parameter’s type, and writes it in the spelling that the bundle holds. A refused value stays as it is. */
export function withStoredTexts(config: SafeCallsConfig): SafeCallsConfig {
  const values = fixedValuesOf(config)
  const calls = config.calls.map((call, index) => values.filter((value) => value.index === index).reduce(withStoredText, call))
  return { ...config, calls }
}

/** Reads a value as a typed input is read. A date is Unix seconds, and is refused for an integer with decimals. @throws {Fault} */
function storedText({ title, shape, text, isScaled }: FixedValue): string {
  const { type, value } = readTypedInput({ title, shape, accepts: isScaled || shape.kind !== 'integer' ? [] : ['decimal', 'time'] }, text)
  return type.kind === 'time' ? String(timeToInteger(Number(value))) : storedTextOf(type, text, value)
}

function withStoredText(call: CallSettings, value: FixedValue): CallSettings {
  const { setting } = value
  try {
    const stored = storedText(value)
    if (stored.length > MAX_ARGUMENT_LENGTH) return call
    const [, parameter] = /^args\.(.*)/.exec(setting) ?? []
    return parameter === undefined ? { ...call, [setting]: stored } : { ...call, args: { ...call.args, [parameter]: stored } }
  } catch (error) {
    if (error instanceof Fault) return call
    throw error
  }
}

/** Reports each fixed value that its parameter’s type refuses. */
export const checkFixedValues = (config: SafeCallsConfig): ConfigIssue[] =>
  fixedValuesOf(config).flatMap((value) => {
    try {
      storedText(value)
      return []
    } catch (error) {
      if (!(error instanceof Fault)) throw error
      const issue = issueOfRefusal(`calls.${value.index}.${value.setting}`, value.text, error)
      return [{ ...issue, message: `Call ${value.index + 1}: ${issue.message}` }]
    }
  })
