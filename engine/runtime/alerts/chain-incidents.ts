import type { Hex } from 'viem'
import type { ChainCursor, ChainStall, NonceOwner, SkippedTrigger, Store } from '../../adapters/prisma/store'
import type { Incident } from '../../interfaces'
import { describeTriggerProblem } from '../../protocol/health/trigger-problem'
import { findBlockingNonces } from '../relayer/blocking-nonces'
import { describeStall, describeStallEnd } from './describe-stall'

/** An RPC outage shorter than this is backfilled without notifying the owner. */
export const MIN_OUTAGE_MS = 300_000
/** How long an incident about omitted blocks or expired sightings stays open. */
const MISSED_INCIDENT_MS = 3_600_000
/** A transaction that is rejected for a shorter time raises no alert. */
const REJECTED_ALERT_MS = 30_000
const CANCELLED_INCIDENT_MS = 600_000
/** The prefix of these incidents’ subjects. It cannot collide with the subject of a data source, which starts with a brick’s id. */
export const SUBJECT_PREFIX = '(chain) '

type RejectionReader = Pick<Store, 'rejectedOrOldNonces' | 'cancelledNonces' | 'deploymentsUsing'>

const RESOLVED_TEXTS: Readonly<Record<string, string>> = {
  blocks_left_out: 'Blocks are no longer being skipped. The skipped blocks are not scanned again.',
  sighting_too_old: 'Events no longer expire in the queue. Those that expired are not run.',
}

/**
 * Finds incidents of chains: a chain that is stalled, cannot be polled or does not take the relayer’s transactions, and blocks or events that a trigger skipped. A chain without
 * matching events is no incident.
 */
export async function chainIncidents(
  store: Pick<Store, 'followedChains' | 'chainCursors' | 'passedOver' | 'chainStalls' | 'deploymentsUsing'> & RejectionReader,
  nowMs: number,
): Promise<Incident[]> {
  const incidents = (await store.passedOver(nowMs - MISSED_INCIDENT_MS)).flatMap((passed) => skipIncidents(passed, nowMs))
  const stalls = await store.chainStalls()
  for (const chain of await store.followedChains()) {
    // An event trigger notices a stall by itself, and the chain’s incident already tells its owner.
    const isStalled = stalls.some((stall) => stall.chain === chain)
    const cursors = (await store.chainCursors(chain)).filter(({ problem }) => !(isStalled && problem?.code === 'chain_stalled'))
    incidents.push(...cursors.flatMap((cursor) => outageIncidents(cursor, nowMs)))
  }
  for (const stall of stalls)
    incidents.push(...(await store.deploymentsUsing(stall.chain)).map((deployment) => stallIncident(deployment, stall)))
  return [...incidents, ...(await rejectionIncidents(store, stalls, nowMs))]
}

const describeOwner = (deployment: NonceOwner): string =>
  deployment ? ` The transaction belongs to the deployment “${deployment.name}” (${deployment.id.slice(0, 10)}).` : ''

/** The incident lasts beyond a cancellation, because the cancelled call is signed again, and may well be rejected again. */
async function rejectionIncidents(store: RejectionReader, stalls: readonly ChainStall[], nowMs: number): Promise<Incident[]> {
  const cancelled = (await store.cancelledNonces(nowMs - CANCELLED_INCIDENT_MS)).map(({ chain, deployment, reason, atMs }) => ({
    ...{ chain, code: 'transaction_refused', sinceMs: atMs, text: `${reason}${describeOwner(deployment)} It was cancelled.` },
    remedy: 'Its call is sent again while its report is valid, and gives way to other deployments. If this persists, add another RPC node.',
  }))
  const blocking = (await findBlockingNonces(store, nowMs, REJECTED_ALERT_MS)).map(
    ({ chain, deployment, code, message, remedy, sinceMs }) => ({
      ...{ chain, code, sinceMs, remedy },
      text: `${message}${describeOwner(deployment)} Later writes to this chain wait behind it.`,
    }),
  )
  const byChain = new Map([...cancelled, ...blocking].map((one) => [one.chain, one]))
  // The stall of a chain has an incident of its own.
  for (const { chain } of stalls) byChain.delete(chain)
  const incidents: Incident[] = []
  for (const { chain, ...problem } of byChain.values())
    for (const deploymentId of await store.deploymentsUsing(chain, { isWritten: true }))
      incidents.push({
        ...{ deploymentId, subject: `${SUBJECT_PREFIX}rejected ${chain}`, ...problem, mend: null },
        overText: 'No transaction of the relayer is rejected, overdue or cancelled any more.',
      })
  return incidents
}

function stallIncident(deploymentId: Hex, stall: ChainStall): Incident {
  const { problem, remedy } = describeStall(stall)
  return {
    ...{ deploymentId, subject: `${SUBJECT_PREFIX}stalled ${stall.chain}`, code: 'chain_stalled', remedy, mend: null },
    text: `${problem} Meanwhile its triggers do not fire, reads are stale and writes are not confirmed.`,
    overText: describeStallEnd(stall),
    sinceMs: stall.sinceMs,
  }
}

function outageIncidents({ deployment, problem }: ChainCursor, nowMs: number): Incident[] {
  if (!problem || nowMs - problem.sinceMs < MIN_OUTAGE_MS) return []
  const { code, message, remedy, sinceMs } = problem
  const { text, overText } = describeTriggerProblem(code)
  const texts = { text: `${text} ${message}`, overText }
  return [
    { deploymentId: deployment, subject: `${SUBJECT_PREFIX}following`, code: 'chain_not_followed', ...texts, remedy, mend: null, sinceMs },
  ]
}

function skipIncidents({ deployment, code, reason, remedy, atMs }: SkippedTrigger, nowMs: number): Incident[] {
  const incident = { deploymentId: deployment, code, remedy, mend: null, sinceMs: atMs }
  const overText = RESOLVED_TEXTS[code]
  if (overText)
    return nowMs - atMs > MISSED_INCIDENT_MS ? [] : [{ ...incident, subject: `${SUBJECT_PREFIX}${code}`, text: reason, overText }]
  // An undecodable event means that the trigger’s event signature is wrong, so this incident has no time limit here.
  const text = `An event could not be read, and its run was skipped. ${reason}`
  return [{ ...incident, subject: `${SUBJECT_PREFIX}reading`, text, overText: 'No more events are skipped as unreadable.' }]
}
