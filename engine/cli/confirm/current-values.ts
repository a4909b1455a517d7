import { Fault, isDecimal } from '../../../bricks/kit'
import { isRateEntry, noteKeyOfEntry } from '../../../bricks/kit/sources/entry-traits'
import { type SourceEntry, sourceEntrySchema } from '../../../bricks/kit/sources/schema'
import type { StepTrace } from '../../protocol/evaluate/evaluate'
import type { Catalogue } from '../../workflow/compile/catalogue'
import type { Graph, GraphNode } from '../../workflow/graph/graph'
import { wireQuotePrices } from '../../workflow/source/address'
import type { NamedValue } from '../../workflow/source/entries/far-values'
import { type Network, traceUpTo } from './fetch-response'

/** What the entries of a Sources brick give now, after any inversion and conversion. `notes` names those that gave nothing. */
export interface ListValues {
  of(areRates: boolean): NamedValue[]
  notes: string[]
}

export const NO_VALUES: ListValues = { of: () => [], notes: [] }

/** Returns the entries of every kind in the settings of a Sources brick. An entry that is not valid is undefined. */
export const entriesIn = ({ sources }: GraphNode['config']): (SourceEntry | undefined)[] =>
  Array.isArray(sources) ? sources.map((entry) => sourceEntrySchema.safeParse(entry).data) : []

export const withoutEntry = (settings: GraphNode['config'], index: number): GraphNode['config'] => ({
  ...settings,
  sources: Array.isArray(settings.sources) ? settings.sources.toSpliced(index, 1) : [],
})

/** Runs a Sources brick, without the entry at `except`, to compare a source with its others. */
export async function readListValues(
  graph: Graph,
  node: GraphNode,
  { network, catalogue }: { network: Network; catalogue: Catalogue },
  except?: number,
): Promise<ListValues> {
  const { entries, config } = planComparison(node.config, except)
  if (entries.length === 0) return NO_VALUES
  const alone = { ...graph, nodes: graph.nodes.map((each) => (each.id === node.id ? { ...each, config } : each)) }
  const notes = await traceUpTo(wireQuotePrices(alone, node.id, catalogue), node.id, network).then(
    ({ traces }) => traces.get(node.id)?.notes,
    (error: unknown) => Fault.from(error),
  )
  return listValuesOf(entries, notes)
}

/** Returns the valid entries other than the one at `except`, and the settings that read them without limits. */
export function planComparison(given: GraphNode['config'], except?: number) {
  const all = entriesIn(given)
  const entries = all.flatMap((entry, at) => (entry && at !== except ? entry : []))
  // With the widest spread, each entry notes its value instead of a disagreement.
  const { outliers: _, spreadLimit: __, ...settings } = given
  const sources = Array.isArray(settings.sources) ? settings.sources.filter((_, at) => all[at] && at !== except) : []
  return { entries, config: { ...settings, sources, minSources: 1, maxSpreadAbs: `1${'0'.repeat(30)}` } }
}

/** Reads the entries’ values from the notes of their brick’s run, or reports the fault of that run. */
export function listValuesOf(entries: SourceEntry[], notes: StepTrace['notes'] | Fault | undefined): ListValues {
  if (notes instanceof Fault) return { ...NO_VALUES, notes: [`The other sources could not be read for a comparison (${notes.code}).`] }
  const values = entries.map((entry) => ({ entry, name: entry.name, value: notes?.[noteKeyOfEntry(entry, entries)] }))
  return {
    of: (areRates) => values.filter(({ entry }) => isRateEntry(entry) === areRates),
    notes: values.flatMap(({ name, value }) =>
      isDecimal(value) ? [] : `${name} could not be read for a comparison (${value ?? 'no answer'}).`,
    ),
  }
}
