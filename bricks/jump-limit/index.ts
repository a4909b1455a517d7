import { defineBrick, formatDuration, formatType, type PortValues } from '../kit'
import { type Config, checkConfig, configSchema } from './config'
import { assertValid, heldValue, holds, quietRange } from './decide'
import { describeRange } from './expected-range'
import { migrate } from './migrate'
import { afterWrite, readState } from './state'

export default defineBrick({
  id: 'jump-limit',
  version: 2,
  migrate,
  kind: 'state',
  title: 'Jump limit',
  summary: 'Holds a value that is too far from the last written one, and raises an alert.',
  keywords: ['spike', 'outlier', 'circuit breaker', 'max change', 'sanity check', 'stock split'],
  icon: 'shield-check',
  needs: [],
  config: configSchema,
  inputs: { value: { title: 'Value', accepts: ['decimal', 'price'] } },
  outputs: ({ inputs }) => ({ value: inputs.value ? formatType(inputs.value) : 'decimal' }),
  state: {
    reads: 'settled',
    accumulatingOutputs: [],
    afterWrite,
  },
  stateful: true,
  // `withheldOutputs` is not declared: a write behind this brick keeps its heartbeat, so that consumers see a held feed go stale.
  flow: {
    hold: { assertValid, holds, quietRange, heldValue, hasReference: (state) => readState(state).reference !== undefined },
    valueRanges: ({ expectedMin = '', expectedMax = '' }) => [{ min: expectedMin, max: expectedMax }],
  },
  check: ({ config }) => checkConfig(config),
  codes: {
    jump_limit_wide: {
      title: 'The jump limit lets every fall through',
      cause:
        'A positive value cannot fall by more than 100 % without changing its sign, so a limit of 100 % or more can block a rise but never a fall.',
      remedy: 'Use less than 100 %, or set a minimum with Bound.',
    },
  },
  summaryPhrase: ({ releaseAfterMs, ...limits }) =>
    `hold ${describeLimits(limits)} ${releaseAfterMs === undefined ? 'until it is accepted' : `for ${formatDuration(releaseAfterMs)}`}`,
  editor: {
    subtitle: ({ percent, proposed }) => (percent !== '' ? 'From the last write' : proposed ? 'Proposed range' : 'Your range'),
    rows: ({ percent, expectedMin, expectedMax, releaseAfterMs, acceptedValue }) => [
      ...(percent === '' ? [] : [{ label: 'Max jump', value: `${percent}\u00a0%` }]),
      ...(expectedMin ? [{ label: 'Min', value: expectedMin }] : []),
      ...(expectedMax ? [{ label: 'Max', value: expectedMax }] : []),
      { label: 'Release', value: releaseAfterMs === undefined ? 'by the owner' : `after ${formatDuration(releaseAfterMs)}` },
      ...(acceptedValue === undefined ? [] : [{ label: 'Accepted', value: acceptedValue }]),
    ],
  },
  execute: (context): PortValues => (holds(context) ? {} : { value: context.inputs.value ?? null }),
})

function describeLimits({ percent, expectedMin: min = '', expectedMax: max = '' }: Config): string {
  const range = (min || max) && `a value outside ${describeRange({ min, max })}`
  return [percent && `a jump of more than ${percent}\u00a0%`, range].filter(Boolean).join(' or ') || 'a jump'
}
