/** Confirming a source. The editor loads this file on demand, because it includes the CSV and XML parsers. */

export { choicesOf, mergeChoices, type SourceChoices, type SourceQuestion, sourceChoicesSchema } from './choices'
export { drawCondition, sharingFetch, withoutCondition } from './condition'
export { type ConfirmedGraph, confirmReader } from './confirm-reader'
export { proposeSource, type SourceProposal } from './confirm-source'
export {
  type AddBrick,
  COMBINATIONS,
  type Combination,
  type ConfirmedSource,
  defaultMinSources,
  drawMedianOfSources,
  drawSource,
  MAX_SOURCES,
  READERS,
} from './draw-sources'
export { findReader, type ReaderInGraph } from './find-reader'
export { type OpenResponse, openResponse } from './open-response'
export type { Guards } from './propose-guards'
export { choicesOfReader } from './reader-choices'
