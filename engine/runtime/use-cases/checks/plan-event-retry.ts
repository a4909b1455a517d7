import * as z from 'zod'
import { Fault, type Sighting, sightingSchema } from '../../../../bricks/kit'
import type { RunRecord } from '../../../interfaces'
import { explainInvalidEventRetry } from '../../../protocol/attest/check-event-retry'
import {
  ARCHIVE_REMEDY,
  BY_HAND_REMEDY,
  EVENT_RETRY_DAYS,
  MAX_EVENT_RETRY_AGE_MS,
  nextAttemptKey,
} from '../../../protocol/chain-watch/event-retry'
import { HistoryPruned, rethrowAsPruned } from '../../../protocol/chain-watch/pruned-history'
import { readerOf } from '../../../protocol/chain-watch/reader'
import { refetch } from '../../../protocol/chain-watch/refetch'
import type { PlannedWatch } from '../../../protocol/chain-watch/sighting'
import type { RetryAct } from '../../../protocol/deploy/act'
import { operatorsOf } from '../../../protocol/deploy/terms'
import { chainOfUrl } from '../../../protocol/observe/chain-reads'
import { triggerOf } from '../../../protocol/schedule/due'
import { requestContractOf } from '../../../protocol/settle/answers/request-contract'
import type { LoadedVersion } from '../../runs/load'
import { findEventConflict } from '../../runs/retry-conflict'
import type { ActDeps } from '../admit-act'

const PROBE_LIMITS = { timeoutMs: 10_000, maxBytes: 4_000_000 }
const MAX_PROBES = 8
const rpcSchema = z.object({ method: z.string(), params: z.array(z.json()) })

const refused = (message: string, remedy = BY_HAND_REMEDY): Fault => new Fault('retry_refused', message, { remedy })

/**
 * Checks that an unanswered event could run now under the `newest` version, and returns the key and the input of that run.
 * @throws {Fault} `retry_refused`.
 */
export async function planEventRetry(
  deps: ActDeps,
  newest: LoadedVersion,
  act: RetryAct,
): Promise<Pick<RunRecord, 'triggerKey' | 'input'>> {
  const { store, clock, catalogue } = deps
  const { bundle, terms, deployment } = newest
  const [item, old] = await Promise.all([store.itemState(act.run, act.slot), store.run(act.run)])
  if (item?.closedAs !== null || old?.deploymentId !== deployment.id)
    throw refused('The run has no open event.', 'Reload the deployment’s open items.')
  const { data: sighting } = sightingSchema.safeParse(old.input)
  if (item.canRetry && !sighting && !old.turn)
    throw refused(
      'This item is a missed payday, which the signed action must name.',
      'Add the item’s paydayMs to the action, or upgrade phat.',
    )
  if (!item.canRetry || !sighting) throw refused('This item cannot be retried.', item.remedy)
  if (clock.nowMs() - sighting.block.timeMs > MAX_EVENT_RETRY_AGE_MS) throw refused(`The event is more than ${EVENT_RETRY_DAYS} days old.`)
  const run = { triggerKey: nextAttemptKey(old.triggerKey), input: old.input }
  const trigger = triggerOf(bundle.content, catalogue, deployment.id, requestContractOf(bundle.content, terms, deployment.id))
  if (trigger?.watch?.kind !== sighting.kind || explainInvalidEventRetry(trigger, act, { ...old, ...run }))
    throw refused('The deployment’s newest version no longer watches this event.')
  const conflict = await findEventConflict(deps, newest, old)
  if (conflict) throw refused(conflict)

  // Operators have RPC nodes of their own, so only the run shows whether they have the state.
  if (!operatorsOf(terms) && (await isStillPruned(deps, trigger.watch, sighting, old.version === newest.version.n ? old : undefined)))
    throw refused(
      `The RPC nodes still lack the state that the event in block ${sighting.block.number} needs, so its item stays open.`,
      ARCHIVE_REMEDY,
    )
  return run
}

/** Verifies the event as members do, and repeats the chain reads that failed in the `old` run. Other errors are left to the new run. */
async function isStillPruned({ store, chainReads }: ActDeps, watch: PlannedWatch, sighting: Sighting, old: RunRecord | undefined) {
  const exchanges = (old ? await store.observationRecords(old.id) : []).flatMap((record) => record.exchanges)
  const failed = exchanges.filter(({ request, reply }) => chainOfUrl(request.url) && (!reply || reply.body.startsWith('{"error"')))
  const requests = [...new Map(failed.map(({ request }) => [`${request.url} ${request.body}`, request])).values()].slice(0, MAX_PROBES)
  const proof = (await store.eventProof(sighting.block.hash)) ?? undefined
  const results = await Promise.allSettled([
    refetch(readerOf(chainReads, watch.chain), { ...watch, backfillMs: MAX_EVENT_RETRY_AGE_MS }, sighting, proof),
    ...requests.map(async ({ url, body = '' }) =>
      chainReads.request({ chain: chainOfUrl(url) ?? '', ...rpcSchema.parse(JSON.parse(body)), ...PROBE_LIMITS }).catch(rethrowAsPruned),
    ),
  ])
  return results.some((result) => result.status === 'rejected' && result.reason instanceof HistoryPruned)
}
