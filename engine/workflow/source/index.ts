/** Confirming a source. The editor loads this file on demand, because it includes the CSV and XML parsers. */

export { COMBINATIONS, type Combination } from '../../../bricks/kit/sources/combine-rows'
export { defaultMinSources, MAX_SOURCES } from '../../../bricks/kit/sources/limits'
export * from './address'
export { choicesOf, mergeChoices, type SourceChoices, type SourceQuestion, sourceChoicesSchema } from './choices'
export { type ConfirmedGraph, confirmReader } from './confirm-reader'
export { type ProposalOptions, proposeSource, type SourceProposal } from './confirm-source'
export {
  type AddBrick,
  type ConfirmedSource,
  drawReader,
  drawSource,
  READERS,
} from './draw-sources'
export { proposeAbsoluteSpread } from './entries/absolute-spread'
export { countedCurrencyOf } from './entries/counted-currency'
export { describeInverse, describeOutlier, inverseOf, type NamedValue } from './entries/far-values'
export { heldRangeOf, insertJumpLimit } from './entries/proposed-hold'
export { confirmedSettings, placeLoosenedRange, placeProposedRange, storeSource } from './entries/proposed-range'
export { MAX_RESPONSE_BYTES, withRoomFor } from './entries/size-limit'
export { EMPTY_FIELD_TYPES, type EmptyFieldType, proposeEmptyField } from './field/empty-field'
export { findFieldReader, nameOfField, textTypeSetting } from './field/field-reader'
export { proposeField } from './field/propose-field'
export { downstreamOf, findReader, type ReaderInGraph } from './find-reader'
export { type OpenResponse, openResponse } from './open-response'
export { type ListChoices, listChoicesSchema } from './pay-list/choices'
export { findLists, type ListInGraph } from './pay-list/find-list'
export { confirmList, type ListProposal, proposeList } from './pay-list/propose-list'
export { statesHealth } from './propose-checks'
export { asProposed, type Guards, proposeRange, rangeOf } from './propose-guards'
export { numbersIn } from './propose-value'
export { choicesOfReader } from './reader-choices'
export { describePriceGuess, recipeOf, withPriceGuess } from './recipe/market-price'
export { drawSources, givesNumber, type NamedSource, sourcesIn, withSource } from './sources-settings'
