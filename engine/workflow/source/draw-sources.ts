import type { Confirmed } from '../../../bricks/kit/confirmed/schema'
import type { Combination } from '../../../bricks/kit/sources/combine-rows'
import type { GraphNode, PortRef } from '../graph/graph'
import { type Guards, rangeOf } from './propose-guards'

/** A source that a person has confirmed, with everything that its bricks need. */
export interface ConfirmedSource {
  /** The settings of HTTP fetch, such as `url` and `auth`. */
  request: GraphNode['config']
  format: 'json' | 'csv' | 'xml'
  confirmed: Confirmed
  /** Applies if all rows are read. The default is their sum. */
  combine?: Combination | undefined
  guards: Guards
  /** For an entry of Sources: uses 1 divided by the number. The guards apply before that. */
  invert?: boolean | undefined
  /** For an entry of Sources: the currency of the number, if it is not the quote of the brick’s pair. */
  quote?: string | undefined
}

/** Adds the newest version of a brick to a graph, wired from `inputs`. */
export type AddBrick = (
  brick: string,
  config: GraphNode['config'],
  inputs: Readonly<Record<string, PortRef>>,
) => { id: string; port(name: string): PortRef }

/** The brick that reads each format, its input, and the output of HTTP fetch that is wired to it. */
export const READERS = {
  json: { brick: 'json-select', input: 'json', output: 'body' },
  csv: { brick: 'csv', input: 'value', output: 'text' },
  xml: { brick: 'xml', input: 'value', output: 'text' },
} as const

/** Adds the bricks of one source: the request, the reader, and its guards. Returns the guarded value, and the reader’s id. */
export function drawSource(add: AddBrick, run: PortRef, source: ConfirmedSource): { value: PortRef; reader: string } {
  const { expect: _, ...request } = source.request
  const response = add('http-fetch', source.format === 'json' ? request : { ...request, expect: 'text' }, { run })
  return drawReader(add, response.port(READERS[source.format].output), source)
}

/** Adds the reader of a response, and its guards. Returns the guarded value, and the reader’s id. */
export function drawReader(add: AddBrick, response: PortRef, source: Omit<ConfirmedSource, 'request'>): { value: PortRef; reader: string } {
  const { format, confirmed, combine = 'sum', guards } = source
  const { brick, input } = READERS[format]
  const reader = add(brick, { confirmed: withoutAnnounced(confirmed) }, { [input]: response })
  let value = reader.port('value')
  if (confirmed.rows?.take === 'all') {
    // The reader has dealt with the marks for missing values, so List must not guess at others.
    const items = confirmed.value.as === 'decimal' ? { fillValues: 'keep' } : { items: confirmed.value.as }
    value = add('list', { operation: combine, ...items, ...(combine === 'median' && { convention: 'mean-of-two' }) }, { value }).port(
      'value',
    )
  }
  if (confirmed.time && !confirmed.when && guards.maxAgeMs !== undefined) {
    const config = { maxAgeMs: guards.maxAgeMs, ...(confirmed.time.format === 'period' && { format: 'period' }) }
    value = add('max-age', config, { value, time: reader.port('time') }).port('value')
  }
  const range = rangeOf(guards)
  if (range) value = add('bound', { ...range }, { value }).port('value')
  return { value, reader: reader.id }
}

/** Only Sources waits for an announced value, and JSON select, CSV and XML do not have that setting. */
function withoutAnnounced(confirmed: ConfirmedSource['confirmed']): ConfirmedSource['confirmed'] {
  if (!confirmed.time) return confirmed
  const { announced: _, ...time } = confirmed.time
  return { ...confirmed, time }
}
