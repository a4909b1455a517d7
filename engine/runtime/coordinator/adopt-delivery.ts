// A run that has failed for lack of signatures can still be delivered: a member may withhold its signature, and add it to the others later.
// Members then accept only the state that this run has left, and a quorum must have signed that state.

import { decodeFunctionData, getAbiItem, type Hex, isHash, toFunctionSelector } from 'viem'
import { Fault } from '../../../bricks/kit'
import { anchorAbi } from '../../contracts/abi.gen'
import type { RunChange } from '../../interfaces'
import { effectRowsOf } from '../../protocol/attest/after-write'
import { type Attestation, OUTCOME_SLOT, type SlotReport } from '../../protocol/attest/attestation'
import type { NewRunEvent } from '../../protocol/record/events'
import { isSlotTaken } from '../../protocol/record/failed-deliveries'
import type { RuntimeDeps } from '../deps'
import { askOperators, stateUnavailableFault } from '../recovery/ask-operators'
import type { PreparedRun } from '../runs/load'
import { agreementOf, outcomeOf } from '../runs/outcome'
import { hasWrite, policyOfRun } from '../runs/policy'
import type { SlotResult } from '../runs/results/slot-results'
import { statesOf } from '../runs/state'
import { addressTask, memberTask } from './member-task'
import { reportTimesOf } from './queued-start'

/** Whether a quorum of a run’s committee has signed a slot. */
export const hasQuorum = ({ run }: PreparedRun, signed: readonly Attestation[], slot: number): boolean =>
  signed.filter((one) => one.slot === slot).length >= run.prepared.committee.q

/**
 * Asks a run’s members to sign its outcome, which proves its state and delivers nothing. Returns the signatures that `signed` lacks.
 * @throws {Fault} `state_unavailable`.
 */
export async function completeStateProof(deps: RuntimeDeps, loaded: PreparedRun, signed: readonly Attestation[]): Promise<Attestation[]> {
  if (hasQuorum(loaded, signed, OUTCOME_SLOT)) return []
  const { id: run, prepared } = loaded.run
  const { members, n, q } = prepared.committee
  const [task, agreement, { outcomeDigest: digest }] = await Promise.all([
    memberTask(deps, loaded),
    agreementOf(deps, run),
    outcomeOf(deps, loaded),
  ])
  const responses = await askOperators(deps.clock, members, async (worker): Promise<Attestation[]> => {
    if (signed.some((one) => one.slot === OUTCOME_SLOT && one.worker === worker.address)) return []
    const addressed = addressTask(deps, task, worker)
    const [answer] = await addressed.member.attestOutcome(addressed.task, agreement)
    if (!answer || deps.recover(digest, answer.signature) !== worker.address) throw new Error('It signed another outcome.')
    return [{ run, worker: worker.address, slot: OUTCOME_SLOT, digest, signature: answer.signature }]
  })
  if (responses.results.length < q) throw stateUnavailableFault(responses, n, `signed the state of run ${run}, whose report was delivered`)
  return responses.results.flat()
}

/** For `catch`: returns null for a fault, and rethrows any other error. */
export function nullIfFault(error: unknown): null {
  if (error instanceof Fault) return null
  throw error
}

const UNSIGNED = 'Too few members signed this run, although someone else has delivered one of its reports.'
const UNSIGNED_REMEDY = 'Do this part of its work another way. Do not repeat the whole run.'

/**
 * Sorts the reports of a run without a quorum by the events in `found`. A report’s slot is used if it was delivered, or if another call has
 * taken it. Every other report fails, unless it has failed before.
 */
export function judgeUnsignedReports(slots: readonly SlotResult[], found: readonly NewRunEvent[]) {
  const hashes = new Map(
    found.flatMap((event) => (event.type === 'settlement.skipped' ? [[event.data.slot, event.data.hash] as const] : [])),
  )
  const taken = found.flatMap(({ type, data }) => (type === 'settlement.failed' && isSlotTaken(data) ? data.slot : []))
  const used = new Set([...hashes.keys(), ...taken])
  const failure = { sent: false, code: 'attestation_shortfall', message: UNSIGNED, remedy: UNSIGNED_REMEDY }
  const failures = slots.flatMap(({ state, report: { slot, chain, receiver } }): NewRunEvent[] =>
    used.has(slot) || state === 'failed' ? [] : [{ type: 'settlement.failed', data: { slot, chain, receiver, ...failure } }],
  )
  return { hashes, used, failures }
}

/**
 * Returns the change that records the deliveries in `found` for a run without a quorum. Its other reports and its effects cannot be carried
 * out, so they fail. @throws {Fault} `state_unavailable`, `chain_unreachable`.
 */
export async function adoptDeliveries(
  deps: RuntimeDeps,
  loaded: PreparedRun,
  slots: readonly SlotResult[],
  found: readonly NewRunEvent[],
): Promise<Pick<RunChange, 'attestations' | 'states' | 'effects' | 'events' | 'times'>> {
  const { store } = deps
  const { run, bundle } = loaded
  const outcome = await outcomeOf(deps, loaded)
  const { hashes, used, failures } = judgeUnsignedReports(slots, found)
  const delivered = outcome.reports.filter(({ slot }) => hashes.has(slot))
  const isUsed = ({ slot }: SlotReport) => used.has(slot)
  const steps = (await store.effects(run.id)).length > 0 ? [] : effectRowsOf(bundle, outcome)
  const effects = steps.map((step) => ({ step, status: 'failed' as const, detail: UNSIGNED, remedy: UNSIGNED_REMEDY }))

  const { states } = statesOf(outcome, run.prepared)
  const isNextState = states?.[0]?.version === (await store.state(run.deploymentId)).version + 1
  const proof = isNextState ? await completeStateProof(deps, loaded, await store.attestations(run.id)) : []
  const isCommitted =
    isNextState && outcome.reports.filter(isUsed).some((report) => hasWrite(policyOfRun(deps.catalogue, loaded), report, 'commitsState'))
  const signatures = await Promise.all(delivered.map((report) => readSignatures(deps, loaded, report, hashes.get(report.slot))))
  return {
    attestations: [...proof, ...signatures.flat()],
    events: [...found, ...failures],
    ...(effects.length > 0 && { effects }),
    ...(isCommitted && !(await store.hasNewerAttestation(run, OUTCOME_SLOT)) && statesOf(outcome, run.prepared)),
    ...(await reportTimesOf(deps, loaded, outcome)),
  }
}

/** Reads a report’s signatures from the transaction that delivered it, for the run’s evidence. A call through a contract does not show them. */
async function readSignatures(
  { chains, recover }: RuntimeDeps,
  { run }: PreparedRun,
  { chain, anchor, slot, digest }: SlotReport,
  hash = '',
) {
  const tx = isHash(hash) ? await chains.get(chain)?.transaction(hash) : null
  const settle = getAbiItem({ abi: anchorAbi, name: 'settle' })
  if (tx?.to?.toLowerCase() !== anchor || !tx.data.startsWith(toFunctionSelector(settle))) return []
  const packed = String(decodeFunctionData({ abi: [settle], data: tx.data }).args.at(-1))
  return (packed.slice(2).match(/.{130}/g) ?? []).flatMap((bytes): Attestation[] => {
    const signature: Hex = `0x${bytes}`
    const signer = recover(digest, signature)
    const worker = run.prepared.committee.members.find(({ address }) => address === signer)?.address
    return worker ? [{ run: run.id, worker, slot, digest, signature }] : []
  })
}
