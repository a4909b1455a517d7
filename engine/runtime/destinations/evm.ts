import { isHash } from 'viem'
import { Fault } from '../../../bricks/kit'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import type { ChainCall, RunChange, SettlementRecord } from '../../interfaces'
import type { Attestation, SlotReport } from '../../protocol/attest/attestation'
import { isRetry, retryInputSchema } from '../../protocol/attest/retry'
import { encodeRedeliver, encodeSettle } from '../../protocol/settle/encode'
import { chainOf, type RuntimeDeps } from '../deps'
import { answerProtocolOf, checkAnswer } from '../relayer/check-answer'
import { checkDelivery, DeliveryReverts, isKeptOnChain, wouldFail } from '../relayer/check-delivery'
import { checkExhaustion, mayBeExhausted } from '../relayer/check-exhaustion'
import { checkFeedWrite } from '../relayer/check-feed-write'
import { describeGasAboveCap } from '../relayer/delivery-failure'
import { findDelivery } from '../relayer/find-delivery'
import { writesMovableFeed } from '../relayer/movable-feed'
import { lowerAddress, relay, TIMED_OUT } from '../relayer/relay'
import { send } from '../relayer/send'
import { findWriteBeforeRestore } from '../relayer/written-before-restore'
import { advanceRun } from '../runs/advance'
import { endUndelivered, joinSentences, rememberSentRun, revertedReason } from '../runs/finish'
import type { PreparedRun } from '../runs/load'
import { policyOfRun, ruleOf } from '../runs/policy'
import { findRetryConflict } from '../runs/retry-conflict'
import { ensureGroupReady, ensureTargetReady } from '../signer-sets/ensure-target'
import { assignSetVersion, predictSetVersion } from '../signer-sets/set-versions'
import { findUnwrittenFeeds } from '../tx-monitor/read-group-writes'
import { watchChains } from '../tx-monitor/watch-chains'
import type { DeliveryAttemptFailure, Destination } from './destination'
import { describeExpiredSet } from './expired-set'

/** A chain counts as idle if it has made no block for at least this long after a report’s expiry. */
const MIN_IDLE_MS = 15_000

/** EVM chains: the relayer sends each report with a quorum of signatures to an anchor contract, which verifies them. */
export const evmDestination: Destination = {
  open: async (deps, loaded, chain, committee) => ({ version: await assignSetVersion(deps, chainOf(deps, chain), loaded, committee) }),

  predict: (deps, loaded, chain, committee) => predictSetVersion(deps, chainOf(deps, chain), loaded, committee),

  async deliver(deps, loaded, slots, attestations) {
    const { id } = loaded.run
    const failures: DeliveryAttemptFailure[] = []
    let hasProgressed = false
    for (const { report, settlement } of slots) {
      try {
        const hash = await findWriteBeforeRestore(deps, loaded, report)
        if (hash) {
          const data = { slot: report.slot, chain: report.chain, receiver: report.receiver, hash }
          await advanceRun(deps, { run: id, from: ['settling'], events: [{ type: 'settlement.skipped', data }] })
        } else await submitReport(deps, loaded, report, attestations, { earlier: settlement })
        hasProgressed = true
      } catch (error) {
        if (error instanceof DeliveryReverts) {
          await advanceRun(deps, { run: id, from: ['settling'], events: [unsentEvent(report, error)] })
          hasProgressed = true
          continue
        }
        failures.push({ reason: describeFailure(deps, id, report, error), waitMs: retryDelayMs(deps, report, error) })
        // Later slots on this chain may depend on the waiting slot, so they must not overtake it.
        if (['delivery_waiting', 'deployment_held_back'].includes(Fault.from(error).code)) break
      }
    }
    return { hasProgressed, failures }
  },

  async deliverImmediately(deps, loaded, report, attestations, transition) {
    const { run } = loaded
    const unblocking = ruleOf(policyOfRun(deps.catalogue, loaded), [report]).nextRunAfter === 'sent' && ({ release: true } as const)
    let isSent = false
    try {
      isSent = await submitReport(deps, loaded, report, attestations, { change: { ...transition, ...unblocking, wakeMs: null } })
    } catch (error) {
      if (error instanceof DeliveryReverts) {
        const { to: _, ...change } = transition
        const unsent = unsentEvent(report, error)
        const events = [...(change.events ?? []), unsent]
        if (unsent.type === 'settlement.failed')
          await endUndelivered(deps, loaded, 'failed', revertedReason(error.failure), { ...change, events })
        // The engine takes the run up again at once, finds nothing to send, and ends it.
        else await advanceRun(deps, { ...transition, run: run.id, events, wakeMs: deps.clock.nowMs() })
        return
      }
      const reason = describeFailure(deps, run.id, report, error)
      await advanceRun(deps, {
        ...transition,
        run: run.id,
        waitsFor: 'relayer',
        reason,
        wakeMs: deps.clock.nowMs() + retryDelayMs(deps, report, error),
      })
    } finally {
      // The RPC node has seen the signatures in a simulation, so they count even if the run was cancelled meanwhile.
      if (!isSent) await advanceRun(deps, { run: run.id, from: ['cancelled'], attestations: [...attestations], wakeMs: deps.clock.nowMs() })
    }
  },

  findDelivery,

  async findUnwritten(deps, { terms }, report, hash) {
    const chain = chainOf(deps, report.chain)
    const receipt = isHash(hash) ? await chain.receipt(hash) : null
    if (report.feeds) return findUnwrittenFeeds(chain, terms, report, receipt)
    // A feed emits an event for every value that it stores.
    return receipt?.logs.every(({ address }) => lowerAddress(address) !== report.receiver) ? [{ feed: report.receiver }] : []
  },

  async confirmExpiry(deps, run, { chain: id, validUntilMs }) {
    const chain = chainOf(deps, id)
    const head = await chain.head()
    if ((await chain.final(head)).timeMs > validUntilMs) return true
    // A chain that only mines on demand would never show the expiry, so the relayer forces a block with an empty transfer to itself.
    // The chain’s clock may be behind, so it does that again whenever the wait has doubled.
    const idlePeriods = (deps.clock.nowMs() - validUntilMs) / Math.max(3 * chain.settings.blockTimeMs, MIN_IDLE_MS)
    if (head.timeMs > validUntilMs || idlePeriods <= 1) return false
    const ref = `${run}/${Math.floor(Math.log2(idlePeriods))}`
    const deployment = (await deps.store.run(run))?.deploymentId ?? null
    const tx = await relay(deps, chain, { purpose: 'expiry', deployment, ref, call: { to: chain.relayer, data: '0x' } })
    if (tx) await send(deps, chain, tx)
    return false
  },

  retries: {
    isKept: (deps, report) => isKeptOnChain(chainOf(deps, report.chain), report),
    async wouldSucceed(deps, loaded, report) {
      const chain = chainOf(deps, report.chain)
      const [attestations, isKept] = await Promise.all([deps.store.attestations(loaded.run.id), isKeptOnChain(chain, report)])
      const call = anchorCall(loaded, report, attestations, isKept)
      return ((await wouldFail(chain, call, 'pending')) ?? (await wouldFail(chain, call, 'latest'))) === false
    },
  },

  watch: watchChains,
}

/** Returns the event for a report that was not sent because it would revert. */
const unsentEvent = ({ slot, chain, receiver }: SlotReport, { failure, answeredBy }: DeliveryReverts) =>
  answeredBy
    ? ({ type: 'settlement.skipped', data: { slot, chain, receiver, hash: answeredBy, isAnswered: true } } as const)
    : ({ type: 'settlement.failed', data: failure } as const)

/**
 * The delay before a failed settlement is retried. Each attempt makes several RPC requests, and public nodes are rate limited. The delay is
 * shorter on a local chain, and while only waiting for a block.
 */
function retryDelayMs(deps: RuntimeDeps, { chain }: SlotReport, error: unknown): number {
  const { local = false, blockTimeMs = 0 } = deps.chains.get(chain)?.settings ?? {}
  const { code } = Fault.from(error)
  if (code === 'delivery_waiting') return local ? 500 : Math.min(Math.max(blockTimeMs / 2, 2_000), 10_000)
  return local || code === 'not_mined_yet' ? 2_000 : 10_000
}

/** Returns the text for the run’s page that explains why a report was not sent. Unexpected errors are logged and get a generic text. */
function describeFailure(deps: RuntimeDeps, run: string, { slot }: SlotReport, error: unknown): string {
  const fault = Fault.from(error)
  if (error instanceof Fault) return joinSentences([fault.message, fault.remedy])
  deps.log(`Settling slot ${slot} of run ${run} failed: ${fault.message}`, { run })
  return 'An internal error occurred before the report was sent. It will be retried. The engine’s log has the details.'
}

/** Builds the anchor’s `settle` call for a report, or its `redeliver` call if the anchor keeps the report. */
function anchorCall({ run }: PreparedRun, slotReport: SlotReport, attestations: readonly Attestation[], isKept: boolean): ChainCall {
  const { slot, anchor, payload, report, digest } = slotReport
  const { committee } = run.prepared
  if (isKept) return { to: anchor, data: encodeRedeliver({ report, payload }) }
  // Send only a quorum of signatures. The contract needs no more, and each extra one costs gas.
  const signatures = attestations
    .filter((one) => one.slot === slot && one.digest === digest)
    .slice(0, committee.q)
    .map(({ worker, signature }) => ({ signer: worker, signature }))
  return { to: anchor, data: encodeSettle({ report, payload, signers: committee.members.map(({ address }) => address), signatures }) }
}

interface Submission {
  /** The report’s earlier transaction, if there is one. */
  earlier?: SettlementRecord | undefined
  change?: Omit<RunChange, 'run' | 'atMs'>
}

/**
 * Signs, stores and broadcasts the transaction of one report. Returns false if it already exists or the run has changed.
 * @throws {DeliveryReverts} before a nonce is reserved.
 */
async function submitReport(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  slotReport: SlotReport,
  attestations: readonly Attestation[],
  submission: Submission,
): Promise<boolean> {
  const { node, targetIndex } = slotReport
  const target = loaded.run.prepared.targets[node]?.[targetIndex]
  if (!target) throw new Error(`Run ${loaded.run.id} has no target ${targetIndex} for brick ${node}.`)
  if (slotReport.feeds) await ensureGroupReady(deps, loaded, slotReport)
  await ensureTargetReady(deps, loaded, node, target)
  const isKept = () => isKeptOnChain(chainOf(deps, slotReport.chain), slotReport)
  const submit = (isRedelivery: boolean) =>
    relayReport(deps, loaded, slotReport, anchorCall(loaded, slotReport, attestations, isRedelivery), { ...submission, isRedelivery })
  // The anchor decides, because anyone may have redelivered the report since. `settle` then changes nothing and confirms the delivery.
  if (submission.earlier?.delivered === false && (await isKept())) return submit(true)
  return submit(false).catch(async (error: unknown) => {
    // A reorg may have dropped the feed’s creation, so the transaction monitor checks for that.
    if (error instanceof DeliveryReverts && target.feed) await deps.store.notify('phat_chains', slotReport.chain)
    // If someone else has submitted the report while its receiver reverted, `settle` only repeats that result.
    if (error instanceof DeliveryReverts && !error.answeredBy && (await isKept().catch(() => false))) return submit(true)
    throw error
  })
}

/** Later runs need not wait for a retry, so one of them may have signed a newer value meanwhile. @throws {DeliveryReverts}. */
async function checkNotOvertaken(deps: RuntimeDeps, { run }: PreparedRun, { slot, chain, receiver }: SlotReport): Promise<void> {
  const { version } = (await deps.store.deployment(run.deploymentId)) ?? run
  const conflict = await findRetryConflict(deps, version, retryInputSchema.parse(run.input))
  const failure = { slot, chain, receiver, sent: false, code: 'call_not_repeated', remedy: 'Dismiss the item.' }
  if (conflict) throw new DeliveryReverts({ ...failure, message: conflict.reason })
}

async function relayReport(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  slotReport: SlotReport,
  call: ChainCall,
  { earlier, change, isRedelivery }: Submission & { isRedelivery: boolean },
): Promise<boolean> {
  const { run } = loaded
  const { slot, chain: chainId, anchor, receiver, payload, report } = slotReport
  const chain = chainOf(deps, chainId)
  const isMovableFeed = !isRedelivery && (await writesMovableFeed(chain, run.prepared, slotReport))
  const tx = await relay(deps, chain, {
    purpose: 'settlement',
    deployment: run.deploymentId,
    ref: `${run.id}/${slot}${earlier ? `#${earlier.nonce}` : ''}`,
    call,
    ...(isMovableFeed ? { limitGas: (estimate) => checkFeedWrite(deps, chain, loaded, slotReport, call, estimate) } : {}),
    async preflight(gas, revertReason) {
      if (revertReason === 'UnderGassed()') throw new DeliveryReverts(describeGasAboveCap(chain, slotReport, isMovableFeed))
      if (revertReason === 'SetExpired()' && anchor === ANCHOR_ADDRESS)
        throw new DeliveryReverts(await describeExpiredSet(deps, chain, loaded, slotReport))
      if (isMovableFeed) return
      const isExhausted = await mayBeExhausted(chain, loaded, slotReport, revertReason)
      // Any other failing receiver makes `redeliver` revert, but not `settle`, whose revert is the anchor’s own.
      if (gas === undefined && !isExhausted && (!isRedelivery || revertReason === TIMED_OUT)) return
      const check = isExhausted ? checkExhaustion : checkDelivery
      const checked = check(deps, chain, loaded, slotReport, { ...call, ...(gas === undefined ? {} : { gas }) })
      await (answerProtocolOf(loaded, slotReport) ? checkAnswer(deps, chain, loaded, slotReport, { checked, isRedelivery }) : checked)
      if (isRetry(run)) await checkNotOvertaken(deps, loaded, slotReport)
    },
    settlement: { run: run.id, slot, anchor, receiver, payload, report, validUntilMs: Number(report.validUntil) },
    events: ({ hash, nonce }) => [{ type: 'settlement.signed', data: { slot, chain: chainId, receiver, nonce, hash } }],
    ...(change ? { change } : {}),
    // The store only replaces a final settlement. After a reorg, the earlier nonce is still mined before this one.
    ...(earlier?.status === 'included' && {
      change: { from: ['settling'], settlement: { slot, from: ['included', 'final'], status: 'final' } },
    }),
  })
  if (tx === null) return false
  if (change) rememberSentRun(deps, loaded)
  // An error is only logged, because the transaction monitor rebroadcasts every stored transaction.
  await send(deps, chain, tx).catch((error: unknown) =>
    deps.log(`Sending ${tx.hash}: ${Fault.from(error).message}`, { run: run.id, deployment: run.deploymentId, chain: chainId }),
  )
  deps.kick(chainId)
  return true
}
