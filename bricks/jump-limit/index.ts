import { defineBrick, formatDuration, formatType, type PortValues } from '../kit'
import { checkConfig, configSchema } from './config'
import { heldValue, holds, quietRange } from './decide'
import { afterWrite, readState } from './state'

export default defineBrick({
  id: 'jump-limit',
  version: 1,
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
  flow: { hold: { holds, quietRange, heldValue, hasReference: (state) => readState(state).reference !== undefined } },
  check: ({ config }) => checkConfig(config),
  codes: {
    jump_limit_wide: {
      title: 'The jump limit lets every fall through',
      cause:
        'A positive value cannot fall by more than 100 % without changing its sign, so a limit of 100 % or more can block a rise but never a fall.',
      remedy: 'Use less than 100 %, or set a minimum with Bound.',
    },
  },
  summaryPhrase: ({ percent, releaseAfterMs }) =>
    `hold a jump of more than ${percent}\u00a0% ${releaseAfterMs === undefined ? 'until it is accepted' : `for ${formatDuration(releaseAfterMs)}`}`,
  editor: {
    subtitle: () => 'From the last write',
    rows: ({ percent, releaseAfterMs, acceptedValue }) => [
      { label: 'Max jump', value: `${percent}\u00a0%` },
      { label: 'Release', value: releaseAfterMs === undefined ? 'by the owner' : `after ${formatDuration(releaseAfterMs)}` },
      ...(acceptedValue === undefined ? [] : [{ label: 'Accepted', value: acceptedValue }]),
    ],
  },
  execute: (context): PortValues => (holds(context) ? {} : { value: context.inputs.value ?? null }),
})
