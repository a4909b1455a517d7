import { type Hex, keccak256 } from 'viem'
import type { ExtrinsicTask, SubstrateBlock, SubstrateChain } from '../../interfaces'
import { digestOfReport, withBigints } from '../../protocol/attest/families'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { operatorsOf } from '../../protocol/deploy/terms'
import { lastBlockAt, readAccountState, readProxies } from '../../protocol/polkadot/account-state'
import { addressOfPublicKey, areKeysOf, isFoundedBy, type Multisig } from '../../protocol/polkadot/accounts'
import { findDialect } from '../../protocol/polkadot/dialect'
import { isAfterMark, type Mark, parseReceiver } from '../../protocol/polkadot/feed-value'
import { type CallContext, LAST_BLOCK_SLACK_MS, markOf, PROPOSAL_LIFE_MS } from '../../protocol/polkadot/intent-call'
import { holdersOf } from '../../protocol/polkadot/proxies'
import { NO_COLLECTION } from '../../protocol/polkadot/proxy-record'
import type { Intent } from '../../protocol/polkadot/request'
import { epochOf } from '../../protocol/schedule/due'
import { checkNewestTerms } from './check-acts'
import { checkCommitteeDraw } from './check-committee-draw'
import type { MemberDeps } from './deps'
import { requireSimulated } from './identity'
import { refuse } from './refuse'
import { checkAcceptances } from './sign-handover'
import { verifyOwner } from './verify-terms'

/** A task whose terms are verified, with the multisig account that it is for. */
interface SigningContext {
  task: ExtrinsicTask
  terms: DeploymentTerms
  chain: SubstrateChain
  at: SubstrateBlock
  multisig: Multisig
  deps: MemberDeps
}

type IntentOf<Kind> = Extract<Intent, { kind: Kind }>

/**
 * Verifies everything in an intent that a dishonest coordinator could forge, and returns what else its call is built from.
 * @throws {Fault} `task_refused`.
 */
export async function checkIntent(intent: Intent, signing: SigningContext): Promise<Omit<CallContext, 'metadata'>> {
  const { task, terms, chain, at, multisig, deps } = signing
  const { deployment, request } = task
  const context = { deployment: deployment.id, controller: terms.chains?.[request.chain]?.controller, workers: undefined }
  if (intent.kind === 'create_account' || intent.kind === 'create_collection') {
    if (!areKeysOf(request.keys, deployment.founders ?? [])) throw refuse('Only the founders may open a chain.')
    if (!context.controller) throw refuse(`The terms do not name ${request.chain}.`)
  }
  if (intent.kind === 'create_account') return { ...context, holders: { committee: undefined, controller: undefined } }

  if (!isFoundedBy(intent.account, deployment)) throw refuse('The deployment’s account was not created by its founders.')
  const holders = holdersOf(await readProxies(chain, intent.account.address, request.at.hash))
  if (holders?.committee !== multisig.address) throw refuse('The account’s proxies are not this committee and the controller alone.')
  // Only the first handover adds the controller and mints a counter. So a second collection never gets a counter, and no run is delivered
  // twice.
  const isOpening = intent.kind === 'create_collection' || (intent.kind === 'handover' && intent.counter === null)
  if (intent.kind !== 'close' && isOpening !== (holders.controller === undefined))
    throw refuse(isOpening ? 'The account is already open.' : 'The account has no controller.')
  if (isOpening && !context.controller) throw refuse(`The terms do not name ${request.chain}.`)
  if (intent.kind === 'create_collection') return { ...context, holders }
  if (intent.kind === 'close') {
    await checkClosed(signing)
    // Older terms must not bring back a controller that the owner has replaced.
    return { ...context, holders, controller: holders.controller ?? context.controller }
  }

  // A collection is the stronger choice, because with `nfts` its calls expire. The coordinator must not open an account without one.
  if (isOpening && intent.account.collection === NO_COLLECTION && findDialect((await chain.runtimeAt(at.hash)).metadata))
    throw refuse('The chain has an NFT pallet, so the account needs a collection.')
  const state = await readAccountState(chain, intent.account, request.at.hash)
  if (!state.ownsCollection) throw refuse('The collection does not belong to the deployment’s account.')
  if (state.counter !== intent.counter) throw refuse(`The call follows update ${intent.counter}, and the chain is at ${state.counter}.`)
  const untilMs = intent.kind === 'deliver' ? checkDelivery(intent, state.mark, signing) : deps.clock.nowMs() + PROPOSAL_LIFE_MS
  if (intent.account.collection !== NO_COLLECTION && intent.lastBlock > (await lastBlockAt(chain, at, untilMs + LAST_BLOCK_SLACK_MS)))
    throw refuse('The call would stay valid for too long.')
  return { ...context, holders, workers: intent.kind === 'handover' ? await checkHandover(intent, signing) : undefined }
}

async function checkClosed({ task: { newestAct, deployment }, deps }: SigningContext) {
  if (newestAct.act.action !== 'close') throw refuse('The owner has not closed this deployment.')
  await verifyOwner(newestAct.act, newestAct, deployment, deps)
}

/** Verifies that a quorum of this committee attested each report for this account. Returns when the first of them expires, in Unix ms. */
function checkDelivery({ account, reports }: IntentOf<'deliver'>, mark: Mark | null, { task, multisig, deps }: SigningContext): number {
  const { chain, keys } = task.request
  const members = new Set<Hex | null | undefined>(keys.map(addressOfPublicKey).filter(Boolean))
  const run = markOf(reports)
  for (const [at, { report, payload, signatures }] of reports.entries()) {
    if (report.deployment !== task.deployment.id || report.run !== run.run || Number(report.observedAt) !== run.observedAtMs)
      throw refuse('The reports are not those of one run of this deployment.')
    if (report.slot <= (reports[at - 1]?.report.slot ?? -1)) throw refuse('A report is repeated or out of order.')
    if (keccak256(payload) !== report.payloadHash) throw refuse(`The payload of slot ${report.slot} is not the attested one.`)
    const digest = digestOfReport(withBigints(report), { chain, anchor: account.address })
    const signers = new Set(signatures.map((signature) => deps.recover(digest, signature)).filter((signer) => members.has(signer)))
    if (signers.size < multisig.threshold)
      throw refuse(`Only ${signers.size} of ${multisig.threshold} members attested slot ${report.slot}.`)
    if (parseReceiver(report.receiver).collection !== account.collection) throw refuse('The report is for another collection.')
    if (Number(report.validUntil) < deps.clock.nowMs()) throw refuse('The report has expired.')
  }
  if (!isAfterMark(run, mark)) throw refuse('The chain has already carried this run or a later one.')
  return Math.min(...reports.map(({ report }) => Number(report.validUntil)))
}

/** Verifies the next committee against the newest terms. Returns its roster indexes if it is drawn. */
async function checkHandover({ nextKeys }: IntentOf<'handover'>, { task, terms, deps }: SigningContext): Promise<number[] | undefined> {
  const { deployment, draw } = task
  const operators = operatorsOf(terms)
  if (operators) checkAcceptances(task, terms, deps)
  else {
    if (!draw) throw refuse('The next committee comes without its draw.')
    // A report is valid for an epoch at most, so no run needs the committee of an earlier epoch than the last.
    if (Math.abs(draw.epoch - epochOf(deps.clock.nowMs())) > 1) throw refuse(`Epoch ${draw.epoch} is not current.`)
    await checkCommitteeDraw(draw, terms, deployment, requireSimulated(deps), 'handover')
  }
  const addresses = (operators ?? draw?.members ?? []).map(({ address }) => address)
  if (!areKeysOf(nextKeys, addresses)) throw refuse('The public keys are not those of the next committee.')
  await checkNewestTerms(deployment, task.worker.address, task.signedAct, deps)
  return operators ? undefined : draw?.members.map(({ index }) => index)
}
