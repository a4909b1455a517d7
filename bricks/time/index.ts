import {
  asOptionalAs,
  type ConfigIssue,
  defineBrick,
  Fault,
  type InputPort,
  orMissing,
  type PortValues,
  passMissing,
  type Value,
} from '../kit'
import { isZoneName, requireZone } from '../kit/time/zone-offset'
import { type TimeConfig, timeConfig } from './config'
import { parseTime } from './parse'
import { compilePattern } from './pattern'
import { addDuration, difference, formatTime, isWholeMs } from './write'

export default defineBrick({
  id: 'time',
  version: 1,
  kind: 'transform',
  title: 'Time',
  summary: 'Parses or formats a time, adds a duration, or calculates the difference between two times.',
  keywords: ['date', 'timestamp', 'clock', 'format', 'timezone', 'unix', 'epoch', 'iso 8601', 'duration'],
  icon: 'timer',
  needs: [],
  config: timeConfig,
  settingConditions: {
    from: { mode: ['parse'] },
    as: { mode: ['format'] },
    pattern: { mode: ['format'], as: ['pattern'] },
    dateOrder: { mode: ['parse'], from: ['date'] },
    unit: { mode: ['add', 'difference'] },
    amount: { mode: ['add'] },
    offset: { mode: ['parse', 'format'] },
    clockChange: { mode: ['parse'], from: ['iso', 'date'] },
  },
  inputs: portsOf,
  outputs: ({ config, inputs }) => ({ value: asOptionalAs(inputs.value, resultOf(config)) }),
  check: ({ config }) => [...checkSettings(config), ...checkZone(config), ...checkPattern(config)],
  summaryPhrase: describe,
  editor: {
    subtitle: describe,
    rows: (config) => [{ label: 'Operation', value: describe(config) }],
  },
  codes: {
    bad_time: {
      title: 'The time is invalid',
      cause:
        'The text cannot be read as a time: it does not match “Input format”, has a date that does not exist, or lacks a UTC offset. The error also occurs if the resulting time is out of range.',
      remedy: 'Set “Input format” to the source’s format. If the source gives no offset, set “Offset or time zone”.',
    },
    local_time_ambiguous: {
      title: 'The local time is skipped or repeated',
      cause: 'The clocks of the time zone change at this time, so it does not exist or occurs twice.',
      remedy: 'Set “At a clock change” to earlier or later.',
    },
    bad_time_pattern: {
      title: 'The pattern is invalid',
      cause: 'The pattern is empty, has an unclosed quote, or has letters that are not a token. Moment’s YYYY and DD are not tokens.',
      remedy: 'Use tokens such as yyyy-MM-dd HH:mm, and put other letters in single quotes.',
    },
    bad_span: {
      title: 'The duration is invalid',
      cause: 'A duration to add must be a whole number of milliseconds, and a difference must be in seconds or milliseconds.',
      remedy: 'Correct the amount or its unit.',
    },
  },
  execute: ({ config, inputs, explain }) => passMissing(inputs.value, 'value') ?? { value: apply(config, inputs, explain) },
})

function portsOf({ mode, from }: TimeConfig): Record<string, InputPort> {
  if (mode === 'parse') {
    const text = from === 'iso' || from === 'http' || from === 'date'
    return { value: { title: text ? 'Text' : 'Number', accepts: orMissing(text ? ['text'] : ['decimal', 'text']) } }
  }
  const value: InputPort = { title: 'Time', accepts: orMissing(['time']) }
  return mode === 'difference' ? { value, since: { title: 'Since', accepts: ['time'] } } : { value }
}

function resultOf({ mode, as, unit }: TimeConfig): string {
  if (mode === 'difference') return `decimal(${unit})`
  if (mode !== 'format') return 'time'
  return as === 'iso' || as === 'date' || as === 'http' || as === 'pattern' ? 'text' : `decimal(${as})`
}

function apply(config: TimeConfig, inputs: PortValues, explain: (reason: string) => void): Value {
  const { mode, unit } = config
  const { value } = inputs
  if (value === undefined) throw new Fault('input_missing', 'No value arrived at Time.', { remedy: 'Wire a value to its input.' })
  if (mode === 'parse') return parseTime(value, config, explain)
  const ms = timeAt('value', value)
  if (mode === 'format') return formatTime(ms, config)
  return mode === 'add' ? addDuration(ms, config) : difference(ms, timeAt('since', inputs.since), unit === 'ms' ? 'ms' : 's')
}

function timeAt(port: string, value: Value | undefined): number {
  if (typeof value === 'number' && Number.isSafeInteger(value)) return value
  if (value === undefined) throw new Fault('input_missing', `No time arrived at “${port}”.`, { remedy: `Wire a time to ${port}.` })
  throw new Fault('bad_input', `The value at “${port}” is no time.`, { remedy: `Check what is wired to ${port}.` })
}

function checkSettings({ mode, amount, unit }: TimeConfig): ConfigIssue[] {
  if (mode === 'add' && !isWholeMs(amount, unit))
    return [{ code: 'bad_span', path: 'amount', message: `${amount} ${unit} is not a whole number of milliseconds.` }]
  if (mode === 'difference' && unit !== 's' && unit !== 'ms')
    return [
      {
        code: 'bad_span',
        path: 'unit',
        message: 'A difference must be in seconds or milliseconds, so that it is exact.',
        fix: { title: 'Use seconds', path: 'unit', value: 's' },
      },
    ]
  return []
}

const checkZone = ({ offset }: TimeConfig): ConfigIssue[] => (isZoneName(offset) ? issuesOf('offset', () => requireZone(offset)) : [])

const checkPattern = ({ mode, as, pattern }: TimeConfig): ConfigIssue[] =>
  mode === 'format' && as === 'pattern' ? issuesOf('pattern', () => compilePattern(pattern)) : []

/** Reports the fault that using a setting throws. */
function issuesOf(path: string, use: () => unknown): ConfigIssue[] {
  try {
    use()
    return []
  } catch (error) {
    const { code, message, remedy } = Fault.from(error)
    return [{ code, path, message: `${message} ${remedy}` }]
  }
}

function describe({ mode, from, as, pattern, amount, unit }: TimeConfig): string {
  switch (mode) {
    case 'parse':
      return `parse a time from ${from}`
    case 'format':
      return `format the time as ${as === 'pattern' && pattern ? pattern : as}`
    case 'add':
      return `add ${amount} ${unit} to the time`
    case 'difference':
      return `take the difference between two times in ${unit}`
  }
}
