import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { RunRecord } from '../../interfaces'
import type { SlotReport } from '../../protocol/attest/attestation'
import { retryInputSchema } from '../../protocol/attest/retry'
import { describeTimeOfCall } from '../../protocol/health/fence'
import { triggerOf } from '../../protocol/schedule/due'
import { workOf } from '../../protocol/settle/payload/work'
import { batchOf, isKeyed } from '../../protocol/settle/safe-batch/batch'
import { type DeployedDryRun, type DryRunDeps, dryRunDeployed } from '../runs/dry-run-deployed'
import { type LoadedVersion, loadVersion } from '../runs/load'
import { repeatedByOf } from './check-calls'
import { describeCall } from './describe-call'
import { guardedWritesOf } from './guarded-calls'

type Call = Pick<SlotReport, 'chain' | 'receiver' | 'payload'>

/** The version to preview, the run at the front of its queue, and how the dry run reaches its sources. */
export interface PreviewRequest extends DeployedDryRun {
  version: number
  queuedRun: Hex | undefined
}

/** Describes what a deployment would call next, with one sentence for each call, or one that says why there is none. It stores nothing. */
export async function previewNextCalls(deps: DryRunDeps, request: PreviewRequest): Promise<string[]> {
  const { store, catalogue } = deps
  const loaded = await loadVersion(deps, request.deployment, request.version)
  const queued = request.queuedRun ? await store.run(request.queuedRun) : null
  const calls = await findNextCalls(deps, loaded, queued, request).catch((error: unknown) => cannotTell(Fault.from(error).message))
  if (typeof calls === 'string') return [calls]
  const isLeftOut = repeatedByOf(catalogue, loaded) !== null
  return Promise.all(
    calls.map(async (call) => {
      const text = `The next call would be ${describeCall(loaded.bundle.content, catalogue, call)}.`
      if (isKeyed(batchOf(call))) return `${text} The Safe skips every id that it has already paid.`
      const twins = await store.findUnknownCalls(request.deployment, [], workOf(call))
      const twin = twins.findLast(({ delivered, status }) => delivered && status === 'open')
      if (!twin) return text
      return `${text} The same call was made ${describeTimeOfCall(twin)}. ${isLeftOut ? 'It will not be made again, and becomes an open item.' : 'It will be made again.'}`
    }),
  )
}

const cannotTell = (cause: string): string => `The next call cannot be shown, because a dry run failed. ${cause}`

async function findNextCalls(
  deps: DryRunDeps,
  loaded: LoadedVersion,
  queued: RunRecord | null,
  request: PreviewRequest,
): Promise<Call[] | string> {
  const { catalogue } = deps
  const { deployment } = request
  const { content } = loaded.bundle
  if (queued?.kind === 'call_retry') {
    const { chain, payload, report } = retryInputSchema.parse(queued.input)
    return [{ chain, payload, receiver: report.receiver }]
  }
  const trigger = triggerOf(content, catalogue, deployment)
  if (trigger?.form) return 'The next call depends on the values that you enter.'
  if (!queued && (trigger?.delivery ?? trigger?.watch)) return 'The queue is empty. The next call depends on the next message or event.'
  const { outcome, reason } = await dryRunDeployed(deps, loaded, request, queued?.input)
  if (!outcome || outcome.kind === 'fail') return cannotTell(reason ?? '')
  const guarded = guardedWritesOf(catalogue, loaded)
  const calls = outcome.reports.filter((report) => guarded.some(({ node }) => node === report.node))
  return calls.length > 0 ? calls : `The next run would make no call${outcome.reason ? `: ${outcome.reason}` : '.'}`
}
