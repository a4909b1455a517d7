/** The consequences of a new version. This is an entry point of its own, because it loads every brick. */

export { type Consequence, type ConsequenceText, consequenceKey, splitFirstSentence } from './consequence'
export { fallGuardsOf } from './fall-guards'
export { changesWriter, listFeedChanges } from './feed-changes'
export { feedNameWarnings } from './feed-name-warnings'
export {
  listProposedConsequences,
  listRehearsedConsequences,
  listReplacementConsequences,
  type ProposedConsequence,
} from './list-proposed-consequences'
export { listUpgradeConsequences } from './list-upgrade-consequences'
export { STATE_CODES } from './lost-state'
export { listOverrulingRanges, loosenRange, type OverrulingRange } from './ranges/overruling-ranges'
export { floorWarnings, loosenedRangeWarnings } from './ranges/range-warnings'
export { listRehearsedDifference, listWeakCommittee } from './risky-data'
export { runningFeedWarnings } from './running-feed-warnings'
export { stateWarnings } from './state-warnings'
export { consequenceTexts as sharedTexts } from './texts'
export { listUnconfirmedLists } from './unconfirmed-lists'
export { listUnguardedSources } from './unguarded-sources'
export { UNVERIFIED_CODES, unverifiedWarnings } from './unverified-warnings'
export { catalogue, contentOf } from './version'
