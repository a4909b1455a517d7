import * as z from 'zod'

const storedSources = z.array(z.looseObject({ guards: z.looseObject({}).optional() }))

/** Turns each `range` in the raw settings of Sources into a `proposedRange`, which independent sources that agree outrank. */
export function loosenRanges(settings: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const sources = storedSources.parse(settings.sources).map((source) => {
    const { range, ...guards } = source.guards ?? {}
    return range === undefined ? source : { ...source, guards: { ...guards, proposedRange: range } }
  })
  return { ...settings, sources }
}
