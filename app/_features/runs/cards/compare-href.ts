import type { RunSource } from '@/app/_schemas'

/** Returns the link that opens a source’s response in a run beside the confirmed one. Undefined if the source is not confirmed. */
export const compareHrefOf = (run: string | undefined, { reader, entry }: Pick<RunSource, 'reader' | 'entry'>): string | undefined =>
  run && reader && `/w/new?${new URLSearchParams({ run, compare: reader, ...(entry !== undefined && { source: entry }) })}`
