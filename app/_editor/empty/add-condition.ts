import { canonicalJson, truncate } from '@/bricks/kit'
import { describeTexts } from '@/bricks/kit/confirmed/describe'
import type { Confirmed } from '@/bricks/kit/confirmed/schema'
import type { Catalogue, Graph, GraphNode } from '@/engine/core'
import { type ConfirmedSource, drawCondition } from '@/engine/workflow/source'
import { startOf } from '../edit/add-after'
import { type Edit, samePort } from '../edit/nodes'
import { withSample } from '../source/samples'
import { guideSourceTexts as texts } from '../texts/guide-sources'
import { findSources } from './find-sources'
import { portsOf, RowDrawing } from './row-drawing'

/**
 * Lets the agreed value pass only when the fields in a source’s `when` equal their texts. The fields get a reader and an agreement of
 * their own, so the value keeps its guards and its Median. The reader shares the response of a source with the same request.
 */
export function addCondition(graph: Graph, catalogue: Catalogue, source: ConfirmedSource, sample: string): Edit {
  const { when } = source.confirmed
  const found = findSources(graph)
  const run = startOf(graph, catalogue, found?.sources[0].fetch.id)
  if (!when || !found || !run) return { graph }
  const drawing = new RowDrawing(graph, catalogue)
  const shared = found.sources.find(({ fetch }) => requestOf(fetch.config) === requestOf(source.request))
  const add = drawing.newRow((shared?.reader ?? found.sources[0].fetch).position.x)
  const field = drawCondition(
    (brick, config, inputs) => (brick === 'http-fetch' && shared ? portsOf(shared.fetch.id) : add(brick, config, inputs)),
    run,
    source,
    when,
  )
  const condition = drawing.add('identical', {}, { value: field.value }).port('value')
  drawing.alignAgreements(found.agreement.id)
  const value = { node: found.agreement.id, port: 'value' }
  const gate = drawing.add('when-present', { waitFor: 'condition', reason: reasonOf(when) }, { value, condition })
  for (const { from, to } of graph.wires) if (samePort(from, value)) drawing.continueAt(gate.port('value'), to)
  return { graph: withSample(drawing.graph, field.reader, sample), selection: [gate.id] }
}

const requestOf = ({ expect: _, ...request }: GraphNode['config']): string => canonicalJson(request)

/** The text of a run that is skipped because of a condition. */
export const reasonOf = (when: Confirmed['when']): string => truncate(texts.waiting(describeTexts(when)), 200)
