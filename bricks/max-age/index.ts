import { defineBrick, type ExecuteContext, formatDuration, formatType, orMissing } from '../kit'
import { assertFresh } from '../kit/time/assert-fresh'
import { checkTimeSource } from './check'
import { type MaxAgeConfig, maxAgeConfig } from './config'
import { findTimestamps } from './find-timestamps'

export default defineBrick({
  id: 'max-age',
  version: 1,
  kind: 'transform',
  title: 'Max age',
  summary: 'Rejects a value whose timestamp is too old.',
  keywords: ['stale', 'staleness', 'freshness', 'outdated', 'old', 'guard', 'expired', 'ttl'],
  icon: 'history',
  needs: [],
  config: maxAgeConfig,
  inputs: {
    value: { title: 'Value', accepts: ['any'] },
    time: { title: 'Time', accepts: orMissing(['time', 'decimal', 'text', 'json', 'price', 'list<text>']), optional: true },
  },
  outputs: ({ inputs }) => ({ value: inputs.value ? formatType(inputs.value) : 'json' }),
  check: ({ config, inputs }) => checkTimeSource(config, inputs),
  flow: { checksAge: true },
  data: { decimalShift: () => ({ places: 0 }) },
  summaryPhrase: ({ maxAgeMs }) => `reject data older than ${formatDuration(maxAgeMs)}`,
  editor: {
    subtitle: ({ maxAgeMs }) => `at most ${formatDuration(maxAgeMs)} old`,
    rows: ({ path }) => (path === '' ? [] : [{ label: 'Timestamp', value: path }]),
  },
  codes: {
    stale_value: {
      title: 'The value is too old',
      cause: 'The value’s timestamp is older than “Max age” allows. The source may have stopped updating.',
      remedy: 'Check the source. If it updates less often, for example not on weekends, raise “Max age”.',
    },
    timestamp_in_future: {
      title: 'The timestamp is in the future',
      cause: 'The timestamp is more than 5 minutes ahead of the clock. It may be an expiry time, or a local time without a time zone.',
      remedy: 'Select the time of the last update. Convert a local time with a Time brick.',
    },
    timestamp_missing: {
      title: 'There is no timestamp',
      cause:
        'The Max age brick has no timestamp to check. Either no timestamp is configured, or “Timestamp path” or the Time input gave no value.',
      remedy: 'Set “Timestamp path” to the timestamp in the source’s response, or wire the Time input.',
    },
    timestamp_unreadable: {
      title: 'The timestamp cannot be read',
      cause:
        'The selected field is not in a supported format: Unix time of this century, ISO 8601, an HTTP date or a plain date. A date such as 03/04/2026 can be read only if “Date order” is set.',
      remedy: 'Correct “Timestamp path”, “Timestamp format” or “Date order”.',
    },
    timestamp_path_ignored: {
      title: 'The timestamp path is ignored',
      cause: 'Max age has both a wire at its Time input and a “Timestamp path”. The wire takes precedence.',
      remedy: 'Clear the path, or remove the wire.',
    },
  },
  execute: checkAge,
})

function checkAge({ config, inputs: { value = null, time }, nowMs, explain }: ExecuteContext<MaxAgeConfig, never>) {
  // An optional price that is absent has no age, and stays absent.
  if (value === null && time === undefined && config.path === '') return { value }
  const timestamps = findTimestamps(value, time, config, explain)
  for (const timestamp of timestamps) assertFresh(timestamp, config.maxAgeMs, nowMs, 'convert it with a Time brick')
  if (timestamps.some(({ kind }) => kind === 'local')) explain('The timestamp has no time zone and is read as UTC.')
  return { value }
}
