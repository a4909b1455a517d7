// A call behind Deviation carries only the latest value, so signing it again after a newer one would set its receiver back. A node keeps its
// own record of such calls, because the installation may have lost the newer run in a restore.

import type { LatestCall, MemberTask } from '../../../interfaces'
import type { Outcome } from '../../../protocol/attest/attestation'
import { isRetry, type RetryInput, retryInputSchema } from '../../../protocol/attest/retry'
import { namedWritesOf, successorsOf } from '../../runs/call-origin'
import { policyOfVersion } from '../../runs/policy'
import type { NodeDeps } from '../deps'
import { refuse } from '../refuse'
import type { VerifiedTask } from '../verify-task'

/** The record holds this many calls, and forgets those of the oldest versions first. */
const MAX_CALLS = 256

async function loadCalls({ deployment }: MemberTask, { journal, node }: NodeDeps) {
  const [record] = await journal.kept(deployment.id, node.signer.address, 'latestCalls', 1)
  return { seq: record?.rank[0] ?? 0, calls: record?.content ?? [] }
}

/** A retry has an entry of its own, because its slot says nothing about the brick that first made its call. */
const findCall = (calls: readonly LatestCall[], { report, committee }: RetryInput) =>
  calls.find(({ retry }) => retry === report.run) ??
  calls.find(({ retry, termsNonce, slot }) => !retry && termsNonce === committee.signedAct.act.nonce && slot === report.slot)

/** Records the latest values that a node has signed. */
export async function keepLatestCalls(task: MemberTask, evaluated: VerifiedTask & { outcome: Outcome }, deps: NodeDeps): Promise<void> {
  const { catalogue, outcome } = evaluated
  const [first] = outcome.reports
  const hasLatestCall = policyOfVersion(catalogue, evaluated).writes.some(({ isFeed, isLatestValue }) => isLatestValue && !isFeed)
  if (!first || !(hasLatestCall || isRetry(task.run))) return
  const { seq, calls } = await loadCalls(task, deps)
  const [termsNonce, newestMs] = [task.signedAct.act.nonce, Number(first.report.observedAt)]
  const keep = (all: LatestCall[]) =>
    deps.journal.keep(
      task.deployment.id,
      deps.node.signer.address,
      'latestCalls',
      { rank: [seq + 1, 0], content: all.slice(-MAX_CALLS) },
      deps.clock.nowMs(),
    )
  if (isRetry(task.run)) {
    const write = findCall(calls, retryInputSchema.parse(task.run.input))?.write ?? null
    return keep([...calls, { termsNonce, slot: first.slot, retry: task.run.id, write, newestMs }])
  }
  const writes = namedWritesOf(catalogue, evaluated)
  const isSigned = ({ slot }: { slot: number }) => outcome.reports.some((report) => report.slot === slot)
  const isKnown = (slot: number) => calls.some((call) => !call.retry && call.termsNonce === termsNonce && call.slot === slot)
  const updated = calls.map((call) =>
    call.write && successorsOf(call.write, writes).some(isSigned) ? { ...call, newestMs: Math.max(call.newestMs, newestMs) } : call,
  )
  const added = writes.filter((write) => write.isLatestValue && !write.isFeed && isSigned(write) && !isKnown(write.slot))
  return keep([...updated, ...added.map(({ slot, node, target }) => ({ termsNonce, slot, write: { node, target }, newestMs }))])
}

/** Refuses a retry if this node has signed a newer value for the same brick and target. @throws {Fault} `task_refused`. */
export async function checkNoNewerCall(task: MemberTask, deps: NodeDeps): Promise<void> {
  const input = retryInputSchema.parse(task.run.input)
  const call = findCall((await loadCalls(task, deps)).calls, input)
  if (call && call.newestMs > Number(input.report.observedAt))
    throw refuse('A later run has signed this call with a newer value.', 'Dismiss the item.')
}
