import * as z from 'zod'
import { hostOf, truncate } from '../../../bricks/kit'
import { MAX_NAME_LENGTH } from '../../../bricks/kit/sources/limits'
import { listedSourceSchema } from '../../../bricks/kit/sources/schema'
import type { GraphNode, PortRef } from '../graph/graph'
import type { AddBrick, ConfirmedSource } from './draw-sources'
import { withPriceGuess } from './recipe/market-price'

/** An entry of a Sources brick as a graph holds it, whose request has no defaults filled in. */
export type NamedSource = ConfirmedSource & { name: string }

const storedSource = listedSourceSchema.extend({ request: z.record(z.string(), z.json()) })
const named = z.object({ name: z.string() })
const conversion = z.object(listedSourceSchema.pick({ kind: true, invert: true, quote: true }).shape)

/** Returns the entries in the settings of a Sources brick. An entry that is not valid is undefined. */
export const sourcesIn = ({ sources }: GraphNode['config']): (NamedSource | undefined)[] =>
  Array.isArray(sources) ? sources.map((entry) => storedSource.safeParse(entry).data) : []

/** Whether a Sources brick can hold a source, which must give a number. */
export const givesNumber = ({ confirmed, combine }: Pick<ConfirmedSource, 'confirmed' | 'combine'>): boolean =>
  confirmed.value.as === 'decimal' || (confirmed.rows?.take === 'all' && combine === 'count')

/**
 * Returns the settings of a Sources brick with a source added, or in place of the one at `index`. A source without a name is called after
 * its host. It keeps `invert` and `quote` of the entry that it replaces, unless it has those keys itself, even as undefined.
 */
export function withSource(
  settings: GraphNode['config'],
  source: ConfirmedSource & { name?: string },
  index?: number,
): GraphNode['config'] {
  const entries = Array.isArray(settings.sources) ? settings.sources : []
  const at = index ?? entries.length
  const taken = entries.flatMap((each, position) => (position === at ? [] : (named.safeParse(each).data?.name ?? [])))
  const { format, confirmed, combine, guards, invert, quote } = { ...conversion.safeParse(entries[at]).data, ...source }
  const { expect: _, ...request } = source.request
  const entry = {
    name: freeName(source.name ?? hostOf(String(request.url)), taken),
    request,
    format,
    confirmed,
    combine: confirmed.rows?.take === 'all' ? combine : undefined,
    guards: { ...guards, maxAgeMs: confirmed.time && guards.maxAgeMs },
    invert: invert || undefined,
    quote,
  }
  // The round trip drops undefined fields, which a graph cannot hold.
  return { ...settings, sources: entries.toSpliced(at, 1, JSON.parse(JSON.stringify(entry))) }
}

/** Adds a Sources brick with these sources and its other settings. Returns its value, its id and its settings. */
export function drawSources(add: AddBrick, run: PortRef, sources: readonly ConfirmedSource[], settings: GraphNode['config']) {
  const config = withPriceGuess(sources.reduce((edited, source) => withSource(edited, source), settings))
  const { id, port } = add('sources', config, { run })
  return { value: port('value'), reader: id, config }
}

function freeName(wanted: string, taken: readonly string[]): string {
  let name = truncate(wanted, MAX_NAME_LENGTH)
  for (let n = 2; taken.includes(name); n++) name = `${truncate(wanted, MAX_NAME_LENGTH - 4)} (${n})`
  return name
}
