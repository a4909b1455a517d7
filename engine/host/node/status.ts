import { Fault, type FaultData } from '../../../bricks/kit'
import { MAX_SKEW_MS } from '../../protocol/agree/observation-times'
import { readActivity } from './activity'
import { checkDiskSpace } from './disk-space'
import { describeTemporaryJournal, findJournalDir, type NodeFolder } from './folder'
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
  const { at, instance, rpc, allowedHosts = [], monitor = null } = readSettings(folder)
  const holder = findHolder(folder)
  const pid = holder?.command === 'start' ? holder.pid : null
  const { connection, chains, requested, ...activity } = readActivity(paths.activity)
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
  if (holder?.databasePort !== undefined) attempt(() => checkDiskSpace(findJournalDir(folder)))
  const secrets = attempt(() => listSecrets(paths.secrets)) ?? []
  const isConnected = pid !== null && connection.isConnected && nowMs - (connection.contactMs ?? 0) < STALE_AFTER_MS
  const movedDeployments = requested.filter(({ hasMoved }) => hasMoved).map(({ id }) => id)
  const failedChecks = {
    'not connected': !isConnected,
    'only a guest': isConnected && connection.isGuest,
    'its deployments have moved to another installation': requested.length > 0 && movedDeployments.length === requested.length,
    'wrong clock': Math.abs(connection.clockOffsetMs ?? 0) >= MAX_SKEW_MS,
    ...Object.fromEntries(Object.keys(rpc).map((id) => [`cannot read ${id}`, chains[id]?.fault])),
    ...Object.fromEntries(problems.map(({ code }) => [code, true])),
  }
  return {
    address: signer.address,
    dir: paths.dir,
    isRunning: pid !== null,
    /** The reasons why the node cannot serve all of its runs. It is empty if the node is ready. */
    notReady: pid === null ? ['stopped'] : Object.entries(failedChecks).flatMap(([reason, hasFailed]) => (hasFailed ? reason : [])),
    pid,
    at: at ?? null,
    instance: connection.instance ?? instance ?? null,
    connection: { ...connection, isConnected },
    chains: Object.entries(rpc).map(([id, urls]) => ({ id, urls: urls.length, ...chains[id] })),
    policy,
    allowedHosts,
    monitor,
    secrets,
    pool,
    requestsToday: readRequestCounts(paths.requests, nowMs),
    ...activity,
    movedDeployments,
    journalWarning: describeTemporaryJournal(folder),
    problems,
  }
}

/** What `phat node status` shows. */
export type NodeStatus = ReturnType<typeof readStatus>
