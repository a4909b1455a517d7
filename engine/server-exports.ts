/** The engine’s exports for server code, other than `openEngine`. Import them from engine/server.ts. */

export { isReviveChain, REVIVE_WARNING } from './adapters/evm/revive'
export { applyProxyToFetch, createHttp } from './adapters/http'
export { joinDigest } from './adapters/nodes/invitation'
export { feedStreaksSchema } from './adapters/prisma/column-schemas'
export { openPool, openSharedPool, type Pool } from './adapters/prisma/pool'
export { loadRunDigest } from './adapters/prisma/queries/observation-digests'
export {
  loadCoverage,
  loadStatementRows,
  loadStatementTotals,
  type StatementPosition,
  type StatementRow,
} from './adapters/prisma/queries/payment-statement'
export { mergeAttestations, mergeEvents, readPacked } from './adapters/prisma/retention/read-packed'
export { unknownRun } from './adapters/prisma/retention/unknown-run'
export type { AlertRecord, SecretRecord } from './adapters/prisma/store'
export { findNewRows, type PayableRow } from './analysis/dry-run/find-new-rows'
export { crashWarnings } from './analysis/timing/crash-warnings'
export { finalityWarnings } from './analysis/timing/finality-warnings'
export { marketPricesOf } from './analysis/timing/market-prices'
export { assumePace, measurePace } from './analysis/timing/measure-pace'
export { pruningWarnings } from './analysis/timing/pruning-warnings'
export { responseWarnings } from './analysis/timing/response-warnings'
export { stateNeedsOf } from './analysis/timing/state-needs'
export { timingOf } from './analysis/timing/timing'
export type { ChainPace } from './analysis/timing/waits'
export {
  anchorAbi,
  feedAbi,
  feedFactoryAbi,
  feedGroupAbi,
  oracleAnchorAbi,
  phatFeedAbi,
  randomnessAbi,
  requestsAbi,
  sampleReceiverAbi,
  sampleTokenAbi,
} from './contracts/abi.gen'
export { ANCHOR_ADDRESS, SAFE_CALLS_ADDRESS } from './contracts/addresses.gen'
export { CREATE2_PROXY } from './contracts/create2-proxy'
export { feedDeployed, phatFeedDeployed } from './contracts/deployed.gen'
export { SAMPLE_CONSUMERS, SAMPLE_CONSUMERS_CHAIN } from './contracts/sample-addresses'
export {
  sampleAnyApiConsumerAbi,
  sampleCreReceiverAbi,
  sampleFunctionsConsumerAbi,
  sampleOperatorAbi,
  samplePayoutAbi,
  sampleUpkeepAbi,
  sampleVrfConsumerAbi,
} from './contracts/samples/abi.gen'
export { allowedAddresses, ssrfExemptionFor } from './host/start/allowed-addresses'
export type { ChainSettingsView } from './host/start/chains/chain-use-cases'
export { areCoinPricesEnabled } from './host/start/coin-prices-enabled'
export { readConnectionPlan } from './host/start/database/connection-plan'
export { releaseMemoryWhenIdle } from './host/start/idle-memory'
export { type EngineSettings, settingsFromEnv } from './host/start/settings'
export { draftText, isSentence } from './importers'
export { judgeTrialReply, modelMessages, readModelReply, TRIAL_SENTENCE, wantsModel, withNearestTemplates } from './importers/sentence'
export { compareTemplates, templateKeywords, templateListings } from './importers/template-listings'
export type { Chain, SubstrateChain, SubstrateSettings } from './interfaces'
export { MAX_LIST_REPORTS } from './protocol/agree/due-rows'
export { writeTrackersOf } from './protocol/attest/write-trackers'
export { firstAttemptKey } from './protocol/chain-watch/event-retry'
export { combineKeptStates } from './protocol/chain-watch/kept-state'
export { type ChainLog, type ChainReader, readerOf as chainReaderOf } from './protocol/chain-watch/reader'
export { createLogSearch, type LogSearch } from './protocol/chain-watch/search-logs'
export { explainWatchMismatch, isKeyOf } from './protocol/chain-watch/sighting'
export { surveyWatch } from './protocol/chain-watch/survey-watch'
export { type WatchCursor as ChainPlace, watchCursorSchema as chainPlaceSchema } from './protocol/chain-watch/watch-cursor'
export { deliverableUntilMs } from './protocol/delivery/deliverable-until'
export { checkChainTerms } from './protocol/deploy/check-generation'
export { exceededLimit, missingCapabilities, operatorNeeds } from './protocol/deploy/operator-needs'
export { intermittentOutputsOf } from './protocol/evaluate/availability'
export { checklistOf, coversRisks } from './protocol/go-live/checklist/checklist-of'
export type { ChecklistChain, ChecklistFacts } from './protocol/go-live/checklist/facts'
export { ADMIN_ITEMS } from './protocol/go-live/checklist/items'
export { type ConsumedFeed, listConsumerFindings } from './protocol/go-live/consumers/check-consumer'
export { ENGINE_OUTAGE, MIN_ENGINE_OUTAGE_MS } from './protocol/health/engine-outage'
export { MIN_FAILING } from './protocol/health/findings/run-problems'
export { closedGapsOf, heartbeatDueMs, quietIntervalsOf, writeGapsOf } from './protocol/health/gaps/write-gap'
export { type DeploymentHealth, healthOf } from './protocol/health/health-of'
export { postponeWhileIdle } from './protocol/health/idle-writes'
export { FENCE_KEY } from './protocol/health/open-items'
export { isOnline } from './protocol/health/operator-uptime'
export { runtimeDifferences } from './protocol/health/runtime-differences'
export { sourceStepsOf } from './protocol/health/sources/source-plan'
export { type SourceResult, sourceResultsOf, sourcesToBlame } from './protocol/health/sources/source-results'
export { type SourceSample, samplesOf } from './protocol/health/sources/source-samples'
export { sourceStatisticsOf } from './protocol/health/sources/source-statistics'
export { UNVERIFIED_KEY_SUFFIX } from './protocol/health/throttling'
export { createTokenCache } from './protocol/observe/access/token-cache'
export { chainOverHttp } from './protocol/observe/chain-reads'
export { maskerOf, maskReply } from './protocol/observe/mask-reply'
export { permitOnly } from './protocol/observe/permit'
export { withSecrets } from './protocol/observe/secrets'
export { toStorableJson } from './protocol/observe/storable'
export { paydayOfItem } from './protocol/paydays/late-run'
export { BEING_PAID, describeShortfall, UNKNOWN_AMOUNT } from './protocol/payments/shortfall'
export { transfersOf } from './protocol/payments/transfers'
export { readBalance, readFeedValue } from './protocol/polkadot/account-state'
export { isProxyOf, type NeedsReader, readDeliveryFee, readSpendable } from './protocol/polkadot/call-needs'
export { estimateCosts, type SubstrateCosts } from './protocol/polkadot/costs'
export { CONTROLLER_DELAY_BLOCKS, checkWritable, feedUnsupportedFault, findDialect } from './protocol/polkadot/dialect'
export { feedAttributeKey, receiverOf } from './protocol/polkadot/feed-value'
export { NO_COLLECTION } from './protocol/polkadot/proxy-record'
export { isSlotTaken } from './protocol/record/failed-deliveries'
export { hideNodeHosts } from './protocol/record/hide-node-hosts'
export { withoutRetryAdvice } from './protocol/record/retry-advice'
export { epochMs, epochOf, type Trigger, triggerOf } from './protocol/schedule/due'
export { runsPerDayOf } from './protocol/schedule/runs-per-day'
export { landingTimesOf, writeSkipsOf } from './protocol/schedule/write-skip'
export { carrySeals, checkSeals, missingCiphertextsFault } from './protocol/sealing/check-seals'
export { heldSecretOf, setSecretCommand } from './protocol/sealing/held-secret'
export { randomnessAddress } from './protocol/settle/answers/answer-contracts'
export { answerGasOn, answersOn, answerWarningOf } from './protocol/settle/answers/answer-gas'
export { type AnswerPoint, answerOf, requestContractOf } from './protocol/settle/answers/request-contract'
export { isContractSenderError, OTHER_SENDER } from './protocol/settle/contract-sender'
export { decodeDelivery } from './protocol/settle/decode-delivery'
export { readDeliveryEvent } from './protocol/settle/delivery-event'
export { deliveryGasOf } from './protocol/settle/delivery-gas'
export { forwarderAddress } from './protocol/settle/encode'
export { explainRevert } from './protocol/settle/explain-revert'
export {
  describeSpending,
  type Funds,
  formatDaysLeft,
  largestOf,
  lowBalanceOf,
  RESERVE_FACTOR,
  usualUpdateOf,
} from './protocol/settle/funding'
export { FEED_DELIVERY_GAS } from './protocol/settle/gas'
export { firstGenerationMultiplier, forkGasOf } from './protocol/settle/glamsterdam/chains'
export { forkWarningOf, unraisedWritesOf } from './protocol/settle/glamsterdam/warning'
export { intrinsicGas } from './protocol/settle/payload/intrinsic-gas'
export { symbolOf } from './protocol/settle/profiles/coin-symbols'
export type { ChainProfile } from './protocol/settle/profiles/profile'
export { PROFILES, profileOf } from './protocol/settle/profiles/table'
export { creationResources } from './protocol/settle/resources'
export { OUT_OF_GAS_REASON } from './protocol/settle/revert'
export { describeTotal } from './protocol/settle/safe-batch/amounts'
export { type HashedItem, hashedItemsOf } from './protocol/settle/safe-batch/quote-inputs'
export { SHORT_OF_FUNDS } from './protocol/settle/safe-batch/short-of-funds'
export { describeId } from './protocol/settle/safe-grant/describe-id'
export { EXPERIMENTAL_MODULE } from './protocol/settle/safe-grant/exposure'
export {
  isSameJob,
  isSameSafe,
  listAccounts,
  listSafeJobs,
  type SafeJob,
  type StepAccount,
} from './protocol/settle/safe-grant/jobs'
export { type GrantReview, type ReadJob, reviewGrants } from './protocol/settle/safe-grant/review'
export { derivesSameIds, hasSimilarName, makesSimilarCalls, type VersionJob } from './protocol/settle/safe-grant/same-work'
export { revokeTransaction } from './protocol/settle/safe-grant/transactions'
export { groupAddress } from './protocol/settle/second-generation'
export { signersHash } from './protocol/settle/signers'
export { NO_SURCHARGES, type Surcharges, type Work } from './protocol/settle/surcharges'
export {
  costWei,
  groupMaxGasPriceWei,
  groupWorksOf,
  isGroupCostly,
  type Metering,
  minFeedsToGroup,
  repeatWork,
  shareOfWork,
  sumWork,
  uploadWork,
  type Write,
  workOf,
  worksOf,
} from './protocol/settle/write-cost'
export { createLruCache, createLruCachePerDeps } from './runtime/async/lru-cache'
export { createTtlCache } from './runtime/async/ttl-cache'
export { MAX_SAMPLE_GAP_MS } from './runtime/health/sample-uptime'
export { OWN_RUNTIME } from './runtime/own-runtime'
export { readGroup } from './runtime/relayer/feed-group'
export { readForkRules } from './runtime/relayer/fork-rules'
export { measureFeedWrite } from './runtime/relayer/measure-feed-write'
export { lastMeteringOf, meteringOf } from './runtime/relayer/metering-of'
export {
  callMovable,
  controlAgeMsOf,
  decodeMove,
  type MovableGetter,
  readIsFrozen,
  readMovableWriter,
} from './runtime/relayer/movable-reads'
export { type Delivery, type DeliverySimulation, simulateDelivery } from './runtime/relayer/simulate-delivery'
export { surchargesOf } from './runtime/relayer/surcharges-of'
export { readAssetSymbol } from './runtime/runs/safe/read-budgets'
export { readKeys } from './runtime/runs/safe/read-module'
export {
  countSafeReads,
  MAX_SAFE_READS,
  readCoin,
  readJobUse,
  readSafeSetup,
  readToken,
  readTokenSymbol,
  safeForwarderOf,
} from './runtime/runs/safe/read-safe'
export type { SafeShortfall } from './runtime/runs/safe/read-shortfall'
export { anchorOf, feedKeyOf, type GroupedFeed, groupedFeedsOf, resolveTargets } from './runtime/runs/targets'
export { hasInstantFinality } from './runtime/tx-monitor/watch-pace'
export { checkAnswerTerms } from './runtime/use-cases/checks/check-answers'
export { checkBeacon } from './runtime/use-cases/checks/check-beacon'
export { checkInheritedFeeds, checkSubstrateTerms, hasAnchorV2 } from './runtime/use-cases/checks/check-contracts'
export { checkTokenDecimals } from './runtime/use-cases/checks/check-token-decimals'
export { type IncomingWebhook, messageTooLarge, type WebhookResult } from './runtime/use-cases/deliver-webhook'
export type { DeployRequest } from './runtime/use-cases/deploy'
export { createMinuteCounts, restOfMinuteMs } from './runtime/use-cases/limits/minute-counts'
export type { ProposalView } from './runtime/use-cases/proposals/proposal-status'
export type { RecoverableDeployment, RecoveryList } from './runtime/use-cases/recovery/recovery-cases'
export type { StoredCall } from './runtime/use-cases/stored-calls'
export { estimateLatency } from './simulator/latency'
export { DEMO_HOST, isDemoUrl } from './simulator/market'
export { zonesIn } from './workflow/bundle/time-zones'
export { explainSelfTrigger } from './workflow/compile/checks/check-wakes-itself'
export { listFormRounds } from './workflow/compile/pay-list/form-rounds'
export { mayRepeatWork } from './workflow/compile/payment-id'
export { dependsOnChangedStep } from './workflow/upgrade/compare-inputs'
export { type DiscardedState, listDiscardedState } from './workflow/upgrade/discarded-state'
