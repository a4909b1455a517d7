import type { Catalogue, Graph, PortRef } from '@/engine/core'
import {
  type ConfirmedSource,
  defaultMinSources,
  drawMedianOfSources,
  drawSource,
  READERS,
  withoutCondition,
} from '@/engine/workflow/source'
import { startOf } from '../edit/add-after'
import { connect, type Edit, removeNodes } from '../edit/nodes'
import { withSample } from '../source/samples'
import { addCondition, reasonOf } from './add-condition'
import { type FoundSources, findSources } from './find-sources'
import { RowDrawing } from './row-drawing'

/** The bricks that a source or a condition may add, whose definitions must have loaded. */
export const SOURCE_BRICKS = [
  ...Object.values(READERS).map(({ brick }) => brick),
  ...['http-fetch', 'list', 'max-age', 'bound', 'merge', 'median', 'identical', 'when-present', 'once'],
]

/** What the dialog returns. */
export interface ConfirmedAnswer {
  source: ConfirmedSource
  sample: string
  nowMs: number
}

/**
 * Adds a source with its guards. The first one also gets its agreement, and a later one joins the median over sources. `use` says whether
 * the first is a `result` to write once, or one of `several`.
 */
export function addSource(graph: Graph, catalogue: Catalogue, answer: ConfirmedAnswer, use?: 'result' | 'several'): Edit {
  const drawing = new RowDrawing(graph, catalogue)
  const found = findSources(graph)
  const run = startOf(graph, catalogue, found?.sources[0].fetch.id)
  if (!run) return { graph }
  const { when } = answer.source.confirmed
  const isFirstCondition = when !== undefined && use !== 'result' && !graph.nodes.some(({ brick }) => brick === 'when-present')
  const live = isFirstCondition ? withoutCondition(answer, found !== undefined || use === 'several') : undefined
  const source = live ?? answer.source
  const x = (found?.sources[0].fetch ?? graph.nodes.find(({ id }) => id === run.node))?.position.x ?? 0
  const { value, reader } = drawSource(drawing.newRow(x), run, source)
  drawing.graph = withSample(drawing.graph, reader, answer.sample)
  const waitFor = (port: PortRef) => drawing.add('when-present', { reason: reasonOf(when) }, { value: port }).port('value')

  // A further source with a condition of its own counts towards the median only while that condition is met.
  if (found) joinMedian(drawing, found, source.confirmed.when ? waitFor(value) : value)
  else {
    // Median takes neither text nor null. Workers read the same final result, but slightly different live numbers.
    const isLiveNumber = source.confirmed.value.as === 'decimal' && !source.confirmed.when && use !== 'result'
    const agreed = drawing.add(isLiveNumber ? 'median' : 'identical', {}, { value }).port('value')
    const present = source.confirmed.when ? waitFor(agreed) : agreed
    if (use === 'result') drawing.add('once', {}, { value: present })
  }
  return { graph: live ? addCondition(drawing.graph, catalogue, answer.source, answer.sample).graph : drawing.graph, selection: [reader] }
}

/** Draws the median over sources again with one more. A minimum count that the user has changed is kept. */
function joinMedian(drawing: RowDrawing, { agreement, values, median }: FoundSources, value: PortRef): void {
  const minItems = median?.list.config.minItems
  const chosen = typeof minItems === 'number' && minItems !== defaultMinSources(values.length) ? minItems : undefined
  const users = drawing.graph.wires.filter(({ from }) => from.node === median?.list.id)
  if (median) drawing.graph = removeNodes(drawing.graph, new Set([median.merge.id, median.list.id])).graph
  const joined = drawMedianOfSources(drawing.add, [...values, value], chosen)
  for (const { to } of users) drawing.graph = connect(drawing.graph, joined, to).graph
  drawing.continueAt(joined, { node: agreement.id, port: 'value' })
  drawing.alignAgreements(agreement.id)
}
