import { Fault, type FaultData } from '../../../bricks/kit'
import { readActivity } from './activity'
import type { NodeFolder } from './folder'
import { findJournalRisk } from './incomplete-journal'
import { findHolder } from './lock'
import { type Policy, readPolicy } from './policy'
import { readJoinedPool } from './pool/find-pool'
import { readRequestCounts } from './request-limits'
import { listSecrets } from './secrets'
import { readSettings } from './settings'

/** A poll returns within 25 s, so a node that has reported no contact for this long is stuck or suspended. */
const STALE_AFTER_MS = 70_000

/** Gathers a node’s status from its folder alone, so it works whether or not the node is running. It holds no URL of an RPC node and no secret. */
export function readStatus(folder: NodeFolder, nowMs: number) {
  const { paths, signer } = folder
  const { at, instance, rpc } = readSettings(folder)
  const holder = findHolder(folder)
  const pid = holder?.command === 'start' ? holder.pid : null
  const { connection, chains, ...activity } = readActivity(paths.activity)
  const problems: FaultData[] = []
  function attempt<T>(read: () => T): T | null {
    try {
      return read()
    } catch (error) {
      problems.push(Fault.from(error).toJSON())
      return null
    }
  }
  const policy = attempt<Policy>(() => readPolicy(paths.policy))
  const pool = attempt(() => readJoinedPool(folder))
  const risk = policy && problems.length === 0 && findJournalRisk(folder, activity.journalSinceMs, policy)
  if (risk) problems.push(risk.toJSON())
  const isFresh = nowMs - (connection.contactMs ?? 0) < STALE_AFTER_MS
  return {
    address: signer.address,
    dir: paths.dir,
    isRunning: pid !== null,
    pid,
    at: at ?? null,
    instance: connection.instance ?? instance ?? null,
    connection: { ...connection, isConnected: pid !== null && connection.isConnected && isFresh },
    chains: Object.entries(rpc).map(([id, urls]) => ({ id, urls: urls.length, ...chains[id] })),
    policy,
    secrets: attempt(() => listSecrets(paths.secrets)) ?? [],
    pool,
    requestsToday: readRequestCounts(paths.requests, nowMs),
    ...activity,
    problems,
  }
}

/** What `phat node status` shows. */
export type NodeStatus = ReturnType<typeof readStatus>
