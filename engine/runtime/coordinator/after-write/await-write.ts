// A write that has steps after it gets a pending effect row when the run is attested. That row keeps the run claimable and unpruned, in any
// status, until one transaction replaces it with the write’s result and the rows of the effects that this makes due.

import { zeroAddress } from 'viem'
import { Fault, type FaultData } from '../../../../bricks/kit'
import type { EffectChange, RunStatus } from '../../../interfaces'
import { describeWriteResult, type WriteResult } from '../../../protocol/attest/write-result'
import type { NewRunEvent } from '../../../protocol/record/events'
import type { RuntimeDeps } from '../../deps'
import { advanceRun } from '../../runs/advance'
import type { AttestedRun } from '../../runs/load'
import { outcomeOf } from '../../runs/outcome'
import { itemsOfEffects } from '../../runs/results/effect-items'
import { loadSlotResults } from '../../runs/results/slot-results'
import { stepsAfter } from '../../runs/results/write-results'
import { recordUndecidedCheck } from '../result-wait'
import { decideWrite } from './decide-write'

const MIN_POLL_MS = 1_000
const MAX_POLL_MS = 60_000
/** A result is checked after this fraction of the write’s age. The transaction monitor wakes the run as soon as its own write is final. */
const POLL_BACKOFF = 8

type Cause = Pick<FaultData, 'code' | 'message' | 'remedy'>

const UNDONE: Cause = {
  code: 'settlement_expired',
  message: 'A reorg undid the call after it had its chosen confirmations, and its report has expired.',
  remedy: 'Make the call with a new run, and choose more confirmations.',
}

/** Stores the result of an awaited write if it has one, and returns null. Otherwise returns the time of the next check, in Unix ms. */
export async function checkAwaitedWrite(
  deps: RuntimeDeps,
  loaded: AttestedRun,
  node: string,
  from: readonly RunStatus[],
): Promise<number | null> {
  const { run, terms } = loaded
  const found = await decideWrite(deps, loaded, node).catch((error: unknown) => {
    if (error instanceof Fault) return error
    throw error
  })
  const nowMs = deps.clock.nowMs()
  const { reports } = await outcomeOf(deps, loaded)
  const expiryMs = Math.max(...reports.map(({ report }) => Number(report.validUntil)))
  let change: { effects: EffectChange[]; events: NewRunEvent[] }
  if (found && !(found instanceof Fault)) change = await recordResult(deps, loaded, node, found)
  else if (found?.code === 'write_result_unknown') change = giveUpOn([{ step: node, fault: found }])
  else if (recordUndecidedCheck(deps, expiryMs).isWaitOver) change = giveUpOn([{ step: node, fault: stillUndecided(found) }])
  else return nowMs + Math.ceil(Math.min(Math.max((nowMs - expiryMs + terms.validityMs) / POLL_BACKOFF, MIN_POLL_MS), MAX_POLL_MS))
  await advanceRun(deps, { run: run.id, from, ...change, ...itemsOfEffects(loaded, change) })
  return null
}

async function recordResult(deps: RuntimeDeps, loaded: AttestedRun, node: string, result: WriteResult) {
  const { due, blocked } = await stepsAfter(deps, loaded, { node, result })
  // With chosen confirmations, the run may count a call as delivered that a reorg has undone since. It must not end as settled.
  const reports = (await outcomeOf(deps, loaded)).reports.filter((report) => report.node === node)
  const slots = result.kind === 'failed' ? await loadSlotResults(deps, loaded.run.id, reports) : []
  const isUndone = slots.length > 0 && slots.every(({ state }) => state === 'delivered')
  const failed = giveUpOn([...(isUndone ? [{ step: node, fault: UNDONE }] : []), ...blocked])
  const effects: EffectChange[] = [
    ...(isUndone ? [] : [{ step: node, status: 'done', detail: describeWriteResult(result) } as const]),
    ...due.map((step): EffectChange => ({ step, status: 'pending' })),
    ...failed.effects,
  ]
  const events: NewRunEvent[] = [{ type: 'write.decided', data: { node, result } }, ...failed.events]
  return { effects, events }
}

const giveUpOn = (steps: readonly { step: string; fault: Cause }[]) => ({
  effects: steps.map(({ step, fault }): EffectChange => ({ step, status: 'failed', detail: fault.message, remedy: fault.remedy })),
  events: steps.map(
    ({ step, fault: { code, message, remedy } }): NewRunEvent => ({
      type: 'effect.failed',
      data: { node: step, worker: zeroAddress, code, message, remedy, tries: 0 },
    }),
  ),
})

const stillUndecided = (cause: Fault | undefined): Cause => ({
  code: 'write_result_unknown',
  message:
    `A day after the call expired, no final block shows whether it was delivered, so the steps after it did not run. ${cause?.message ?? ''}`.trim(),
  remedy: 'Check the chain and its RPC nodes. Then choose Send again on the run’s page, which checks the result again.',
})
