import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { DeploymentRecord, NewRun, RunRecord } from '../../interfaces'
import type { Attestation } from '../../protocol/attest/attestation'
import { explainUntrustedSigners, signersOfReport } from '../../protocol/attest/check-retry'
import { withDecimalStrings } from '../../protocol/attest/families'
import { isRereading } from '../../protocol/attest/rereading'
import { type RetryInput, requireRetryTarget, retryKey } from '../../protocol/attest/retry'
import { retriesEvent, TRIGGER_SLOT } from '../../protocol/chain-watch/event-retry'
import type { RetryAct, SignedAct } from '../../protocol/deploy/act'
import { actMessage } from '../../protocol/deploy/message'
import { operatorsOf } from '../../protocol/deploy/terms'
import { anyJson } from '../../protocol/observe/storable'
import { paysPayday } from '../../protocol/paydays/late-run'
import type { RunEvent } from '../../protocol/record/events'
import { foldFailedDeliveries, isSlotTaken } from '../../protocol/record/failed-deliveries'
import { batchOf } from '../../protocol/settle/safe-batch/batch'
import { recoveredRetryInput } from '../recovery/calls/recovered-retry'
import { stoppedByAdmin } from '../runs/admin-stop'
import { isPrepared, type LoadedVersion, loadRun, loadVersion, type PreparedRun } from '../runs/load'
import { isLost } from '../runs/lost-call'
import { newRun, type RunStart } from '../runs/new-run'
import { outcomeOf } from '../runs/outcome'
import { policyOfVersion } from '../runs/policy'
import { findRetryConflict } from '../runs/retry-conflict'
import { hasOtherRules } from '../runs/safe/read-module'
import { targetReaderOf } from '../runs/target-reader'
import { resolveTargets, unknownChainFault } from '../runs/targets'
import { drawOf } from '../signer-sets/state-proof'
import { type ActDeps, actReplayedFault, checkName, notRunning, requireAuthorized } from './admit-act'
import { chooseRetry, type RetryChoice } from './checks/choose-retry'
import { planEventRetry } from './checks/plan-event-retry'
import { planLateRun } from './checks/plan-late-run'
import { planRereading } from './checks/plan-rereading'
import { runUnderWay } from './manual-run'
import { versionStart } from './version-start'

/**
 * Starts the run that signs an expired call again, reads a polled list again, retries an event or pays a missed payday. The act, the run
 * and the closing of the open item are stored together. A rereading leaves the item open, until a run has taken over its payments.
 * @throws {Fault} `retry_refused`, `retry_too_early`, `not_running`, `operator_stopped`, `act_replayed`, `too_many_runs`, `backlog_full`,
 * `queue_full`, `run_under_way`, `chain_unknown`, `chain_unreachable`.
 */
export async function retryCall(deps: ActDeps, signed: SignedAct, act: RetryAct): Promise<{ deployment: Hex; run: Hex }> {
  const { store, clock } = deps
  const deployment = await requireAuthorized(await store.deployment(act.deployment), signed, act)
  const { id, name, version } = deployment
  checkName(act, name)
  const atMs = clock.nowMs()
  const planned = await planRetry(deps, deployment, act, atMs)

  const start = { deployment: id, version, ...planned, dueMs: atMs, atMs }
  const rereads = isRereading({ ...planned, act: signed })
  // A late run and a rereading follow the rules of the scheduled run that they replace.
  const scheduled = paysPayday(act) || rereads ? await versionStart(deps, id, version) : null
  const run = { ...retryRunOf(start, scheduled), act: signed, ...(!rereads && { retries: { run: act.run, slot: act.slot } }) }
  // Two equal calls that are retried at once would each miss the other, so retries take turns for that check and their start.
  const outcome = await store.withTransactionLock(`retry/${id}`, async () => {
    if (act.slot !== TRIGGER_SLOT) requireDeclaration(await chooseRetry(deps, { id, version }, act), act)
    return deps.runs.count(act, atMs, (limits) => store.pressRun(run, actMessage(act), limits))
  })
  if (outcome === 'created') return { deployment: id, run: run.run }
  if (outcome === 'replayed') throw actReplayedFault(act)
  if (outcome === 'stale') return retryCall(deps, signed, act)
  if (rereads) throw runUnderWay()
  throw explainUnstartedRetry(act, await store.itemState(act.run, act.slot))
}

/** Builds a retry’s run. It joins the ordered queue, unless it follows the rules of a `scheduled` run. */
export const retryRunOf = (start: RunStart, scheduled: { exclusive: boolean } | null): NewRun =>
  scheduled ? newRun({ ...start, exclusive: scheduled.exclusive }) : newRun({ ...start, queue: 'ordered' })

/** Explains why the store did not start a retry. A queued run never waits for another, so its item must have closed. */
export function explainUnstartedRetry(act: RetryAct, item: { closedAs: string | null } | null): Fault {
  const isOpenPayday = paysPayday(act) && item?.closedAs === null
  return isOpenPayday ? runUnderWay() : notOpen()
}

/** Checks that an item could be retried at `atMs`, and returns the key and the input of the run that would do so. */
export async function planRetry(
  deps: ActDeps,
  { id, status, operatorStop, version }: DeploymentRecord,
  act: RetryAct,
  atMs: number,
): Promise<Pick<RunRecord, 'triggerKey' | 'input'>> {
  if (operatorStop) throw stoppedByAdmin(operatorStop)
  if (status !== 'running') throw notRunning('The deployment is paused.')
  if (paysPayday(act)) return planLateRun(deps, await loadVersion(deps, id, version), act)
  if (retriesEvent(act)) return planEventRetry(deps, await loadVersion(deps, id, version), act)
  const choice = await chooseRetry(deps, { id, version }, act)
  if (choice.kind === 'refused') throw refused(choice.reason, choice.remedy)
  if (choice.kind === 'read_again') return planRereading(deps, await loadVersion(deps, id, version), act, atMs)
  const { old, input } = await loadRetry(deps, act)
  const newest = await loadVersion(deps, id, version)
  await checkVersion(deps, newest, old, input)
  const conflict = await findRetryConflict(deps, version, input)
  if (conflict)
    throw refused(conflict.reason, conflict.remedy ?? 'Look at the deployment’s later runs, and try again if the item stays open.')
  const reader = targetReaderOf(deps, input.chain)
  if (!reader) throw unknownChainFault(input.chain)
  if (!(await isLost(reader, input, slotFactsOf(act, await deps.store.events(act.run, 0))))) {
    // The wake-up makes the engine record the delivery, which closes the item.
    const atMs = deps.clock.nowMs()
    if (old) await deps.store.advance({ run: act.run, from: [old.run.status], wakeMs: atMs, atMs })
    throw refused('The call has been delivered.', 'Do not repeat it. If the item does not close by itself, dismiss it.')
  }
  requireDeclaration(choice, act)
  await checkRules(deps, input)
  return { triggerKey: retryKey(act), input: anyJson.parse(input) }
}

/** Refuses a call that has a warning, unless its owner declares it unpaid. */
function requireDeclaration(choice: RetryChoice, { unpaid }: RetryAct): void {
  const warning = choice.kind === 'sign_stored' && choice.warning
  if (warning && !unpaid) throw refused(warning.reason, `${warning.remedy} ${HOW_TO_DECLARE}`)
}

/** Returns what the owner and the run’s events say about a call’s slot, which decides how the chain is asked about the call. */
export function slotFactsOf(act: RetryAct, events: readonly RunEvent[]): { unpaid: boolean; isSlotTaken: boolean } {
  const failure = foldFailedDeliveries(events).find(({ slot }) => slot === act.slot)
  return { unpaid: act.unpaid === true, isSlotTaken: isSlotTaken(failure) }
}

/** A call can be signed again only once, so that is not spent on a batch that the Safe would refuse. */
async function checkRules({ chains }: ActDeps, { chain: id, payload, report: { receiver } }: RetryInput): Promise<void> {
  const [chain, batch] = [chains.get(id), batchOf({ receiver, payload })]
  if (chain && batch && (await hasOtherRules(chain, batch)))
    throw refused(
      'The Safe has granted this job other rules than the call was signed with, so it would fail again.',
      'If the setup file is still to be executed, do that first. If an upgrade has changed the rules, have the newest version do the work, by listing its items or sending its message again.',
    )
}

/** A call that was recovered from nodes has no `old` run with a committee and an outcome. */
async function loadRetry(deps: ActDeps, act: RetryAct): Promise<{ old: PreparedRun | null; input: RetryInput }> {
  const recovered = await recoveredRetryInput(deps, act)
  if (recovered) return { old: null, input: recovered }
  const old = await loadOpenCall(deps, act)
  return { old, input: await retryInputOf(deps, old, act.slot) }
}

async function loadOpenCall(deps: ActDeps, { deployment, run, slot }: RetryAct): Promise<PreparedRun> {
  const [item, loaded] = await Promise.all([deps.store.itemState(run, slot), loadRun(deps, run, ['failed', 'partly_settled'])])
  if (!item || item.closedAs !== null || loaded?.run.deploymentId !== deployment) throw notOpen()
  if (!item.canRetry) throw refused('This item cannot be signed again.', item.remedy)
  if (isPrepared(loaded)) return loaded
  throw refused('The run’s signatures have been pruned.', BY_HAND)
}

async function retryInputOf(deps: ActDeps, old: PreparedRun, slot: number): Promise<RetryInput> {
  const { id, epoch, prepared } = old.run
  const { rosterSeed: seed, rosterSize: size } = await deps.instance()
  const [{ reports }, attestations, draw] = await Promise.all([
    outcomeOf(deps, old),
    deps.store.attestations(id),
    drawOf({ store: deps.store, roster: { seed, size }, registrars: [] }, old, epoch, prepared),
  ])
  const found = reports.find((report) => report.slot === slot)
  if (!found) throw notOpen()
  const { chain, anchor, payload, report, digest } = found
  const signatures = requireSignatures(attestations, digest, prepared.committee.q)
  const committee = { signedAct: old.version.signedAct, epoch, randomness: prepared.randomness, epochBlock: prepared.epochBlock, draw }
  return { chain, anchor, payload, report: withDecimalStrings(report), signatures, committee }
}

/** Returns the signatures of one report. @throws {Fault} `retry_refused` if they are fewer than a quorum. */
export function requireSignatures(attestations: readonly Attestation[], digest: Hex, quorum: number): Hex[] {
  const signatures = attestations.flatMap((one) => (one.digest === digest ? one.signature : []))
  if (signatures.length < quorum) throw refused('Too few members have signed the call.', BY_HAND)
  return signatures
}

/** Checks that the deployment’s newest version, whose committee signs, can make the call. */
async function checkVersion(deps: ActDeps, { bundle, terms, deployment }: LoadedVersion, old: PreparedRun | null, input: RetryInput) {
  const targets = resolveTargets(bundle.content, terms, deployment.id, deps.chains, {}, old?.run.prepared.accounts)
  requireRetryTarget(bundle, targets, input)
  if (policyOfVersion(deps.catalogue, { bundle, terms }).state === 'guard')
    throw refused('The newest version has Perform once, which makes the call itself if it is due.', 'Dismiss the item.')
  if (operatorsOf(terms) && old && !operatorsOf(old.terms))
    throw refused('Simulated workers signed the call, and operators cannot verify their signatures.', BY_HAND)
  const distrust = explainUntrustedSigners(input, signersOfReport(input, deps.recover), { ...deployment, terms })
  if (distrust) throw refused(distrust, BY_HAND)
}

const HOW_TO_DECLARE = 'To do so, reload the page and choose Sign again, or add --unpaid.'
const BY_HAND = 'Have the work done another way, such as with a new message, and dismiss the item.'
const refused = (message: string, remedy: string): Fault => new Fault('retry_refused', message, { remedy })
const notOpen = (): Fault => refused('The run has no open item in that slot.', 'Reload the deployment’s open items.')
