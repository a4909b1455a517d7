import { type Hex, hexToNumber, slice } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { SettlementRecord, SubstrateAccountRecord } from '../../interfaces'
import { withDecimalStrings } from '../../protocol/attest/families'
import { operatorsOf } from '../../protocol/deploy/terms'
import { type AccountState, lastBlockAt, readAccountState, readCollectionOwner, readProxies } from '../../protocol/polkadot/account-state'
import { multisigAccount } from '../../protocol/polkadot/accounts'
import { isAfterMark } from '../../protocol/polkadot/feed-value'
import { deliveryCallEndMs, PROPOSAL_LIFE_MS } from '../../protocol/polkadot/intent-call'
import { holdersOf } from '../../protocol/polkadot/proxies'
import type { AccountCommittee, ProposalPlan } from '../../protocol/polkadot/records'
import type { DeploymentAccount, Intent } from '../../protocol/polkadot/request'
import { isPrepared, type LoadedVersion, loadRun, loadVersion } from '../runs/load'
import { collectAcceptances } from '../signer-sets/operator-sets'
import { givesWay, isCall } from './backlog'
import { checkCalls } from './check-calls'
import { committeeOfRun, currentCommittee, findHolder, foundersOf, keysOf, type NextCommittee } from './committees'
import { mayStillExecute } from './may-still-execute'
import { abandon, recordMarkedRun } from './settlements'
import type { ChainView } from './view'

/**
 * How long after its observation a delivery waits for runs that may have observed earlier. The chain accepts runs only in observation
 * order.
 */
const EARLIER_RUN_WAIT_MS = 30_000

/**
 * A handover call is valid for half as long as members allow. Each member converts the limit to blocks with its own measured block time,
 * which may be longer.
 */
const HANDOVER_CALL_LIFE_MS = PROPOSAL_LIFE_MS / 2

const SUPERSEDED = {
  code: 'delivery_overtaken',
  message: 'A later run or committee reached the chain first, and it carries runs only in the order of their observations.',
  remedy: 'No action is needed for a feed, which holds the later value. To make a call that was left out, start a new run.',
}

const DROPPED_FOR_BACKLOG = {
  code: 'delivery_overtaken',
  message: 'Runs come faster than the chain finalizes updates, so this one gave way to a later run before it expired.',
  remedy: 'Run the workflow less often. If every call must be made, deploy it with a longer validity.',
}
const UNKNOWN_AFTER_RESTORE = {
  code: 'call_not_repeated',
  message: 'The chain has carried a later run, and this run’s call may have been made before the last restore.',
  remedy: 'Look the deployment’s account up in a block explorer. If the call is missing, make it with a new run.',
}

/** An account with its collection, and its state in the finalized block. */
interface AccountContext {
  view: ChainView
  record: SubstrateAccountRecord
  account: DeploymentAccount
  state: AccountState
}

/**
 * Decides what an account’s committee approves next. Waiting reports come first, then the next step of opening, an upgrade, or closing.
 * Returns undefined if there is nothing to approve now. `waiting` are the account’s open settlements.
 */
export async function planProposal(
  view: ChainView,
  record: SubstrateAccountRecord,
  waiting: readonly SettlementRecord[],
): Promise<ProposalPlan | undefined> {
  const { deps, chain, final } = view
  const { deploymentId, pure, collection } = record
  const deployment = await deps.store.deployment(deploymentId)
  if (!deployment) throw new Error(`There is no deployment ${deploymentId}.`)
  const newest = await loadVersion(deps, deploymentId, deployment.version)
  if (deployment.status === 'closed' && waiting.length === 0) return planClosing(view, record, newest)
  const isTarget = newest.terms.chains?.[record.chain] !== undefined
  // Operators are also replaced on a chain that the terms no longer name, because the account may still hold funds.
  if (waiting.length === 0 && !isTarget && (record.status === 'opening' || !operatorsOf(newest.terms))) {
    await deps.store.saveSubstrateAccount({ ...record, version: newest.version.n })
    return undefined
  }
  if (!pure || collection === null) {
    const intent: Intent = pure
      ? { kind: 'create_collection', account: pure, collection: await findUnusedCollectionId(view, pure.address) }
      : { kind: 'create_account' }
    return planOf(view, intent, await foundersOf(deps, deploymentId), newest.version.n)
  }
  const account = { ...pure, collection }
  const context = { view, record, account, state: await readAccountState(chain, account, final.hash) }
  if (waiting.length > 0) return planDelivery(context, waiting, newest)
  const next = await currentCommittee(deps, newest)
  const handover = await planHandover(context, next, newest)
  if (!handover)
    await deps.store.saveSubstrateAccount({ ...record, status: 'open', committee: withoutDraw(next), version: newest.version.n })
  return handover
}

/** Returns a committee as an account’s row stores it. */
export const withoutDraw = ({ randomness: _, ...committee }: NextCommittee): AccountCommittee => committee

const planOf = ({ deps }: ChainView, intent: Intent, { members }: AccountCommittee, version: number): ProposalPlan => ({
  intent,
  members,
  version,
  acceptances: [],
  expiresMs: deps.clock.nowMs() + PROPOSAL_LIFE_MS,
})

/**
 * Finds an unused collection id, because the `Uniques` pallet lets the creator choose it. If somebody takes it first, the call fails and
 * the next id is tried.
 */
async function findUnusedCollectionId({ chain, final }: ChainView, address: Hex): Promise<number> {
  let collection = hexToNumber(slice(address, 0, 4)) >>> 1
  while (await readCollectionOwner(chain, collection, final.hash)) collection++
  return collection
}

async function planClosing(view: ChainView, record: SubstrateAccountRecord, newest: LoadedVersion): Promise<ProposalPlan | undefined> {
  const { deps, chain, final } = view
  const { pure } = record
  const holder = pure && holdersOf(await readProxies(chain, pure.address, final.hash))?.committee
  // Members approve closing only with the owner’s signature. After an admin’s stop the committee stays, and the controller can still
  // recover the funds.
  const isSigned = (await deps.store.newestAct(record.deploymentId))?.act.action === 'close'
  if (pure && holder && isSigned)
    return planOf(view, { kind: 'close', account: pure }, await findHolder(view, record, holder, undefined), newest.version.n)
  await deps.store.saveSubstrateAccount({ ...record, status: 'closed', problem: null })
  return undefined
}

/** Plans the handover to `next` and to the controller of these terms, or returns undefined if the account has both. */
async function planHandover({ view, record, account, state }: AccountContext, next: NextCommittee, loaded: LoadedVersion) {
  const { deps } = view
  const holders = holdersOf(state.proxies)
  const controller = loaded.terms.chains?.[record.chain]?.controller ?? holders?.controller
  const isHandedOver = holders?.committee === multisigAccount(keysOf(next), record.deploymentId) && holders.controller === controller
  if (isHandedOver && state.counter !== null) return undefined
  const outgoing = await findHolder(view, record, holders?.committee, next)
  const lastBlock = await lastBlockAt(view.chain, view.final, deps.clock.nowMs() + HANDOVER_CALL_LIFE_MS)
  const intent = { kind: 'handover', account, counter: state.counter, lastBlock, nextKeys: keysOf(next) } as const
  const acceptances = operatorsOf(loaded.terms) ? await collectAcceptances(deps, loaded) : []
  return { ...planOf(view, intent, outgoing, loaded.version.n), next, acceptances }
}

async function planDelivery(
  context: AccountContext,
  waiting: readonly SettlementRecord[],
  newest: LoadedVersion,
): Promise<ProposalPlan | undefined> {
  const { view, record, account, state } = context
  const { deps, chain, final } = view
  const [first] = waiting.toSorted((a, b) => Number(a.report.observedAt - b.report.observedAt) || (a.run < b.run ? -1 : 1))
  if (!first) return undefined
  const rows = waiting.filter(({ run }) => run === first.run).sort((a, b) => a.slot - b.slot)
  const observedAtMs = Number(first.report.observedAt)
  if (state.mark?.run === first.run) return void (await recordMarkedRun(deps, rows, final))
  if (!isAfterMark({ observedAtMs, run: first.run }, state.mark)) {
    const mayHaveExecuted = deps.gaps?.some(({ toMs }) => observedAtMs <= toMs) && rows.some(isCall)
    return void (await abandon(deps, rows, mayHaveExecuted ? UNKNOWN_AFTER_RESTORE : SUPERSEDED))
  }
  const nowMs = deps.clock.nowMs()
  if (nowMs > first.validUntilMs) return void ((await mayStillExecute(view, first)) || (await abandon(deps, rows)))
  if (givesWay(first, waiting, nowMs)) return void (await abandon(deps, rows, DROPPED_FOR_BACKLOG))
  if (nowMs < observedAtMs + EARLIER_RUN_WAIT_MS && (await deps.store.hasUnqueuedRun(record, first.run, observedAtMs))) return undefined

  const loaded = await loadRun(deps, first.run, ['settling'])
  if (!loaded || !isPrepared(loaded)) throw new Error(`Run ${first.run} has an open settlement, and is not settling.`)
  const committee = await committeeOfRun(deps, loaded)
  const holders = holdersOf(state.proxies)
  if (holders?.committee !== multisigAccount(keysOf(committee), record.deploymentId)) {
    const stored = record.committee ?? committee
    // Members hand over only under the newest terms, so a committee of older terms or of an earlier epoch cannot come back.
    if (loaded.version.n < newest.version.n || (stored.version === committee.version && stored.epoch > committee.epoch))
      return void (await abandon(deps, rows, SUPERSEDED))
  }
  const handover = loaded.version.n === newest.version.n ? await planHandover(context, committee, loaded) : undefined
  if (handover) return handover
  if (state.counter === null || !state.ownsCollection) throw collectionLostFault(view)
  // The head is read because the owner may just have fixed the cause. A delivery that has approvals is left to the chain.
  const payloads = rows.map(({ payload }) => payload)
  const failure = first.status === 'signed' && (await checkCalls(chain, account.address, payloads, view.head.hash))
  if (failure) return void (await abandon(deps, rows, failure))

  const attestations = await deps.store.attestations(first.run)
  const reports = rows.map(({ slot, report, payload }) => ({
    report: withDecimalStrings(report),
    payload,
    signatures: attestations.filter((one) => one.slot === slot).map(({ signature }) => signature),
  }))
  const lastBlock = await lastBlockAt(view.chain, final, deliveryCallEndMs(final.timeMs, first.validUntilMs))
  const intent = { kind: 'deliver', account, counter: state.counter, lastBlock, reports } as const
  return { ...planOf(view, intent, committee, loaded.version.n), expiresMs: first.validUntilMs }
}

const collectionLostFault = ({ chain }: ChainView): Fault =>
  new Fault('account_lost', `The deployment’s account on ${chain.settings.name} no longer has its collection or its counter.`, {
    remedy: 'Close the deployment, and deploy the workflow again.',
    retry: true,
  })
