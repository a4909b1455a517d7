import type { Migrate } from '../kit/definition/migration'

/** The kinds of value that have only one spelling. */
const CANONICAL_KINDS = ['decimal', 'price', 'time', 'bool', 'address']

const CHANGE = 'An address or a hash no longer passes again if only its letter case differs. The values seen so far are kept.'

/** Version 1 compared text character by character. */
export const migrate: Migrate = ({ settings, inputs }) =>
  CANONICAL_KINDS.includes(inputs.value?.kind ?? '') ? { verdict: 'same', settings } : { verdict: 'corrected', change: CHANGE, settings }
