import { truncate } from '@/bricks/kit'
import { describeTexts } from '@/bricks/kit/confirmed/describe'
import type { Catalogue, Graph, PortRef } from '@/engine/core'
import {
  type AddBrick,
  type ConfirmedSource,
  drawSource,
  givesNumber,
  READERS,
  recipeOf,
  withPriceGuess,
  withSource,
} from '@/engine/workflow/source'
import { startOf } from '../edit/add-after'
import type { Edit } from '../edit/nodes'
import { isUntitled } from '../save/is-untitled'
import type { ConfirmDetails } from '../source/confirm-step'
import { type ChosenPrices, putPrices } from '../source/list/put-prices'
import { putSource } from '../source/list/put-source'
import { withSample } from '../source/samples'
import { guideSourceTexts as texts } from '../texts/guide-sources'
import { findSources } from './find-sources'
import { RowDrawing } from './row-drawing'

/** What the dialog returns. */
export interface ConfirmedAnswer extends ConfirmDetails {
  source: ConfirmedSource
  sample: string
}

const isLiveNumber = ({ source, isFinal }: ConfirmedAnswer): boolean => givesNumber(source) && !isFinal

/** Returns the bricks that an answer may add, whose definitions must have loaded. */
export const bricksFor = (answer: ConfirmedAnswer): string[] =>
  isLiveNumber(answer)
    ? ['sources', 'median', 'jump-limit']
    : ['http-fetch', READERS[answer.source.format].brick, 'list', 'max-age', 'bound', 'identical', 'when-present', 'once']

/** Adds a source. The first one also gets its agreement, and a later one joins the Sources brick. */
export function addSource(graph: Graph, catalogue: Catalogue, answer: ConfirmedAnswer): Edit {
  const { source, sample, name, invert, maxSpreadAbs } = answer
  const found = findSources(graph)
  if (found) return { graph: putSource(graph, found.id, { ...source, invert, maxSpreadAbs }, sample), selection: [found.id] }
  const run = startOf(graph, catalogue, undefined)
  if (!run) return { graph }
  // Only Sources has a setting for the name. Any other value is known by the name of its workflow.
  const keepsTitle = name === '' || (isLiveNumber(answer) && !isUntitled(graph))
  const drawing = new RowDrawing(keepsTitle ? graph : { ...graph, name }, catalogue)
  if (!isLiveNumber(answer)) return addExactValue(drawing, run, answer)
  const sources = drawing.newRow(run.node)('sources', withPriceGuess(withSource({ name }, source)), { run })
  drawing.add('median', recipeOf(drawing.graph.nodes).median, { value: sources.port('value') })
  return { graph: putSource(drawing.graph, sources.id, source, sample, 0), selection: [sources.id] }
}

/** The bricks that the sources at an address may add. */
export const PRICE_BRICKS = ['sources', 'median', 'price-oracle']

/** Adds the sources that were chosen at an address. The first ones also get their agreement, and give the workflow its name. */
export function addPrices(graph: Graph, catalogue: Catalogue, chosen: ChosenPrices): Edit {
  const found = findSources(graph)
  if (found) return { graph: putPrices(graph, found.id, chosen, catalogue), selection: [found.id] }
  const run = startOf(graph, catalogue, undefined)
  if (!run) return { graph }
  const drawing = new RowDrawing(isUntitled(graph) ? { ...graph, name: texts.feedOf(chosen.pair) } : graph, catalogue)
  const sources = drawing.newRow(run.node)('sources', {}, { run })
  drawing.graph = putPrices(drawing.graph, sources.id, chosen, catalogue)
  drawing.add('median', recipeOf(drawing.graph.nodes).median, { value: sources.port('value') })
  return { graph: drawing.graph, selection: [sources.id] }
}

/** Adds a result, a text or a flag, on which workers agree exactly. A second number is read from the same response. */
function addExactValue(drawing: RowDrawing, run: PortRef, { source, sample, second, name, isFinal }: ConfirmedAnswer): Edit {
  let fetch: ReturnType<AddBrick> | undefined
  function drawRow(below: string, own: ConfirmedSource) {
    const addToRow = drawing.newRow(below)
    const add: AddBrick = (brick, ...rest) => {
      if (brick !== 'http-fetch') return addToRow(brick, ...rest)
      fetch ??= addToRow(brick, ...rest)
      return fetch
    }
    const { value, reader } = drawSource(add, run, own)
    drawing.graph = withSample(drawing.graph, reader, sample)
    const agreed = add('identical', {}, { value }).port('value')
    const { when } = own.confirmed
    const reason = truncate(texts.waiting(name, describeTexts(when)), 200)
    return { reader, value: when ? add('when-present', { reason }, { value: agreed }).port('value') : agreed }
  }
  const { reader, value } = drawRow(run.node, source)
  // One Only once is enough, because the write needs both numbers.
  if (isFinal) drawing.add('once', {}, { value })
  if (second) drawRow(reader, { ...second, request: source.request })
  return { graph: drawing.graph, selection: [reader] }
}
