import type { DeploymentWarning, Quote } from '@/app/_schemas'

/** Whether a warning is about state that an upgrade discards. */
export const mayRepeatCalls = ({ code }: DeploymentWarning): boolean => code === 'state_discarded' || code === 'deduplication_changed'

/** Removes the warnings that an owner accepts by letting the state go back. A quote does not know of that choice. */
export const withoutStateWarnings = (quote: Quote): Quote => ({
  ...quote,
  warnings: quote.warnings.filter(({ code }) => code !== 'state_discarded'),
})
