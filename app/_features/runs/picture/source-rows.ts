import type { RunSource } from '@/app/_schemas'
import type { BundleParts } from '../read-run'
import type { Progress } from './progress'

/** Whether a source failed or has no majority, unlike one that is merely closed or waiting. */
export const hasProblem = ({ state }: RunSource): boolean => state === 'failed' || state === 'disputed'

/** The sources’ step is done only if one of them is usable. If all are closed or waiting, it has not failed either. */
export function stateOfSources(sources: readonly RunSource[]): Progress['state'] {
  if (sources.some(({ state }) => state === 'ok')) return 'done'
  return sources.some(hasProblem) ? 'failed' : 'waiting'
}

/** Leaves out the amounts of plain requests. If a request yields no number, its amount is only the response’s HTTP status. */
export const withoutRequestAmounts = (sources: readonly RunSource[]): RunSource[] =>
  sources.map((source) => (source.entry === undefined ? { ...source, amount: null } : source))

/** Returns the sources from which an agree brick’s value comes, those with a problem first. Without such a brick, all are returned. */
export function sourcesOf(sources: readonly RunSource[], bundle: BundleParts | undefined, brick: string | undefined): RunSource[] {
  const upstream = new Set([brick])
  // Steps come in run order, so one pass from the end reaches every step before the brick.
  for (const { id, inputs = {} } of bundle?.plan.steps.toReversed() ?? [])
    if (upstream.has(id)) for (const { node } of Object.values(inputs)) upstream.add(node)
  const own = bundle && brick !== undefined ? sources.filter(({ node }) => upstream.has(node)) : sources
  return own.toSorted((a, b) => Number(hasProblem(b)) - Number(hasProblem(a)))
}
