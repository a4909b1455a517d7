import { worstState } from '@/app/_features/status/state'
import { deploymentSchema, hex32, type PublicStatus, publicStatusSchema } from '@/app/_schemas'
import { loadBundle } from '@/engine/core'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { getDeployment } from '../deployments/deployments'
import { findDays } from '../deployments/statistics'
import { findAccounts } from '../deployments/substrate-views'
import { waitForChains } from '../installation'
import { findDemoRuns } from '../queries/demo-runs'
import type { PublishedPage } from './find-page'
import { findPrivateReason } from './private-reason'
import { committeeOf, signersByVersion } from './public-committee'
import { deploymentStateOf, listFeeds } from './public-feeds'
import { findPublicIncidents } from './public-incidents'
import { findRecentWrites, findShownWrite, loadProof } from './recent-writes'

/** How long a reply may be trusted. It covers the caches, a slow chain and the page’s polling interval. */
export const STATUS_LIFETIME_MS = 90_000
/** The evidence of a few runs is served, because a visitor’s copy of the page may be some writes behind. */
export const MAX_PUBLIC_RUNS = 8

export interface StatusSnapshot {
  status: PublicStatus
  /** The runs whose evidence is public. */
  publicRuns: readonly `0x${string}`[]
}

/** Builds the content of a status page. Each public field is copied by name, and the schema then drops any field that it does not list. */
export async function loadStatus({ deploymentId, evidenceVersion }: PublishedPage): Promise<StatusSnapshot> {
  const asOfMs = Date.now()
  const db = database()
  const id = hex32.parse(deploymentId)
  await waitForChains()
  const deployment = deploymentSchema.parse(await getDeployment({ params: { id }, query: undefined, body: undefined }))
  const { health, status, updatedMs } = deployment
  const row = { id, status, updatedMs: BigInt(updatedMs) }
  const bundleIds = deployment.versions.map(({ bundleId }) => bundleId)
  const [days, incidents, privateReason, accounts] = await Promise.all([
    findDays(db, row),
    findPublicIncidents(db, row),
    findPrivateReason(db, bundleIds),
    findAccounts(db, id),
  ])
  const state = deploymentStateOf(health)
  const listed = listFeeds(deployment, loadBundle(deployment.bundle, catalogue, deployment.bundleId).content, state, asOfMs)
  const writes = await findRecentWrites(db, id, listed)
  const shownWrites = listed.map((feed) => findShownWrite(writes, feed))
  // The feeds of a group share their reports.
  const reports = [...new Set(shownWrites)].flatMap((write) => write ?? [])
  const proofs = new Map(await Promise.all(reports.map(async (write) => [write, await loadProof(db, write)] as const)))
  const proven = listed.map(({ feed }, index) => ({ ...feed, proof: (shownWrites[index] && proofs.get(shownWrites[index])) ?? null }))
  const groupProofs = [...new Set(proven.flatMap(({ group, proof }) => (group && proof ? [proof] : [])))]
  // After an upgrade to real sources, a feed keeps its generated value until the next write.
  const demoWrites = await findDemoRuns(
    db,
    reports.map(({ run }) => ({ id: run })),
  )
  const newest = writes.find((write) => shownWrites.includes(write))
  const allowed = privateReason ? [] : writes.filter(({ version }) => version === evidenceVersion)
  const publicRuns = [...new Set(allowed.map(({ run }) => run))].slice(0, MAX_PUBLIC_RUNS)
  const evidence: PublicStatus['evidence'] =
    newest && publicRuns.includes(newest.run)
      ? { state: 'public', run: newest.run }
      : { state: 'withheld', reason: privateReason ?? (newest ? 'not_published' : 'no_run') }
  const content: PublicStatus = {
    name: deployment.name,
    deployment: id,
    asOfMs,
    expiresMs: asOfMs + STATUS_LIFETIME_MS,
    state: worstState(listed.length === 0 ? [state, 'unwritten'] : listed.map(({ feed }) => feed.state)),
    problem: health.problem?.message ?? null,
    lastOutcome: health.lastOutcome,
    failureStatuses: health.failureStatuses,
    usesDemoData: deployment.usesDemoData === true || demoWrites.size > 0,
    feeds: proven.map((feed) => (feed.group && feed.proof ? { ...feed, proof: null, groupProof: groupProofs.indexOf(feed.proof) } : feed)),
    ...(groupProofs.length > 0 && { groupProofs }),
    abandonedFeeds: deployment.abandonedFeeds,
    committee: committeeOf({ ...deployment, accounts, signers: signersByVersion(deployment.versions) }),
    days: days.map(({ startMs, upMs, downMs, degradedMs }) => ({ startMs, upMs, downMs, degradedMs })),
    incidents,
    evidence,
  }
  return { status: publicStatusSchema.parse(content), publicRuns }
}
