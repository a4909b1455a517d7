import type { Hex } from 'viem'
import { Fault } from '../../../../bricks/kit'
import type { DeploymentRecallTask, RecalledDeployment } from '../../../interfaces'
import { type KeptCall, MAX_KEPT_CALLS } from '../../../protocol/attest/kept-call'
import { operatorsOf, quorumOfTerms } from '../../../protocol/deploy/terms'
import type { RuntimeDeps } from '../../deps'
import { deploymentOfTask, type LoadedVersion } from '../../runs/load'
import { type OperatorResponses, stateUnavailableFault } from '../ask-operators'
import { countReports } from '../verify-recalled'

/** A node could invent pages for ever, so its list ends after this many, or after this time. */
const MAX_PAGES = 100
const PAGING_MS = 60_000

/** What one node has returned, or what enough of them agree on. */
interface CallLog {
  /** Oldest first, once they are combined. */
  calls: KeptCall[]
  stateWriters: Hex[]
  /** Earlier calls may be missing. It is infinite for nodes that keep none. */
  sinceMs: number
  copies: RecalledDeployment[]
}

/** Returns the part of a recall task that is the same for all of a version’s operators. */
export const recallTaskOf = async (deps: RuntimeDeps, loaded: LoadedVersion): Promise<Omit<DeploymentRecallTask, 'worker'>> => ({
  deployment: await deploymentOfTask(deps, loaded),
  signedAct: loaded.version.signedAct,
  newestAct: (await deps.store.newestAct(loaded.deployment.id)) ?? loaded.version.signedAct,
})

/**
 * Returns the calls that more nodes report than may lie, which includes every call that a quorum has signed. It waits for all nodes, because a
 * fast one that hides a call must not displace a slow one that has it. The signatures are not verified yet.
 * @throws {Fault} `state_unavailable`.
 */
export async function collectCalls(deps: RuntimeDeps, loaded: LoadedVersion): Promise<CallLog> {
  const task = await recallTaskOf(deps, loaded)
  const responses: OperatorResponses<CallLog> = { results: [], failures: [] }
  const { results, failures } = responses
  await Promise.all(
    (operatorsOf(loaded.terms) ?? []).map(({ name, address }) =>
      readLog(deps, { ...task, worker: { address } }).then(
        (log) => results.push(log),
        (error: unknown) => failures.push({ operator: name, fault: Fault.from(error) }),
      ),
    ),
  )
  const { n, f, q } = quorumOfTerms(loaded.terms)
  if (results.length < q) throw stateUnavailableFault(responses, n, 'returned the deployment’s calls')
  const agreed = <Item>(itemsOf: (log: CallLog) => Item[], keyOf: (item: Item) => string): Item[] =>
    countReports(results.map(itemsOf), keyOf).flatMap(({ item, count }) => (count > f ? [item] : []))
  const slotOf = ({ report }: KeptCall) => `${report.run}/${report.slot}`
  const signatures = results.map(({ calls }) => new Map(calls.map((call) => [slotOf(call), call.signatures[0]])))
  return {
    calls: agreed(
      ({ calls }) => calls,
      ({ signatures: _, ...call }) => JSON.stringify(call),
    )
      .map((call) => ({ ...call, signatures: signatures.flatMap((own) => own.get(slotOf(call)) ?? []) }))
      .sort((a, b) => a.run.dueMs - b.run.dueMs),
    stateWriters: agreed(({ stateWriters }) => stateWriters, String),
    sinceMs: results.map(({ sinceMs }) => sinceMs).sort((a, b) => a - b)[q - 1] ?? Infinity,
    copies: results.flatMap(({ copies }) => copies),
  }
}

async function readLog({ nodes, clock }: RuntimeDeps, task: DeploymentRecallTask): Promise<CallLog> {
  const endMs = clock.monotonicMs() + PAGING_MS
  const first = await nodes.recall({ ...task, calls: {} })
  const copies = first.deployments.slice(0, 1)
  if (!first.callPage) return { calls: [], stateWriters: [], sinceMs: Infinity, copies }
  const { calls, stateWriters, sinceMs } = first.callPage
  let { next } = first.callPage
  for (let pages = 1; next && pages < MAX_PAGES && calls.length < MAX_KEPT_CALLS && clock.monotonicMs() < endMs; pages++) {
    const { callPage } = await nodes.recall({ ...task, calls: { before: next } })
    calls.push(...(callPage?.calls ?? []))
    next = callPage?.next ?? null
  }
  const isCut = next !== null || calls.length >= MAX_KEPT_CALLS
  return { calls, stateWriters, copies, sinceMs: Math.max(sinceMs, isCut ? Number(calls.at(-1)?.report.validUntil ?? Infinity) : 0) }
}
