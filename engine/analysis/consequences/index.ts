/** The consequences of a new version. This is an entry point of its own, because it loads every brick. */

export { listRefilteredLists } from './changed-filters'
export { type Consequence, type ConsequenceText, consequenceKey, isConsequenceCode, splitFirstSentence } from './consequence'
export { fallGuardsOf } from './fall-guards'
export { changesWriter, listFeedChanges } from './feed-changes'
export { feedNameWarnings } from './feed-name-warnings'
export {
  listProposedConsequences,
  listRehearsedConsequences,
  listReplacementConsequences,
  type ProposedConsequence,
} from './list-proposed-consequences'
export { listVersionConsequences } from './list-version-consequences'
export { newPaymentTexts } from './new-payment-texts'
export { listOverrulingRanges, loosenRange, type OverrulingRange } from './ranges/overruling-ranges'
export { floorWarnings } from './ranges/range-warnings'
export { listRehearsedDifference } from './risky-data'
export { runningFeedWarnings } from './running-feed-warnings'
export { stateWarnings } from './state-warnings'
export { consequenceTexts as sharedTexts } from './texts'
export { listUnconfirmedLists } from './unconfirmed-lists'
export { listUnguardedSources } from './unguarded-sources'
export { unverifiedWarnings } from './unverified-warnings'
export { catalogue, contentOf, matchSteps } from './version'
export { withConsequences } from './with-consequences'
