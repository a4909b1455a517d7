import { readFileSync } from 'node:fs'
import path from 'node:path'
import { addDeployments, addOffence } from './add-deployments'
import { addUngrantedJobs, readStatement, retryPayList } from './add-payments'
import { addPendingWork, addProposals, fillQueues, readPendingWork } from './add-pending-work'
import { addTeam } from './add-team'
import { archiveInstallation } from './archive-installation'
import type { InstalledRelease } from './installed-release'
import { readMetricNames } from './metric-names'
import { waitFor } from './owner-actions'
import type { Files } from './record-interfaces'
import { download, type Running } from './running-release'
import { THROWAWAY } from './throwaway'
import { withInstallation } from './with-installation'
import { customBrickFile, feed } from './workflows'

/** How long an installation may take to stop. No scheduled run may be due within this time. */
const STOP_MS = 20_000
/** Each evidence file, with the purpose of the deployment whose last run it holds. */
const EVIDENCE_FILES = [
  ['evidence.json', 'feed'],
  ['evidence-webhook.json', 'webhookHmac'],
  ['evidence-operator.json', 'operator'],
  ['evidence-table.json', 'table'],
  ['evidence-functions.json', 'functions'],
  ['evidence-vrf.json', 'vrf'],
  ['evidence-draw.json', 'schedule'],
  ['evidence-held.json', 'held'],
  ['evidence-retry.json', 'items'],
  ['evidence-group.json', 'group'],
  ['evidence-sealed.json', 'sealed'],
  ['evidence-approvers.json', 'approvers'],
  ['evidence-sources.json', 'sources'],
  ['evidence-rereading.json', 'payList'],
] as const

/** Starts a release and a node, uses them as an owner and an admin would, and records what they then hold. */
export async function recordInstallation(release: InstalledRelease): Promise<Files> {
  const files = await withInstallation(release, {}, fillAndRecord)
  return { ...files, 'installation.tar.br': archiveInstallation(release.workFolder, ['phat', 'node']) }
}

async function fillAndRecord(running: Running): Promise<Files> {
  const { release, client, operator, metricsOrigins, stopNode } = running
  const members = await addTeam(running)
  const { id: customBrick } = await client.saveCustomBrick({ body: { file: customBrickFile } })
  await client.publishTemplate({ body: { graph: feed } })
  const { offence, proof } = await addOffence(running)
  const { safe, closedJob, failed } = await addUngrantedJobs(running)
  const pendingWork = await addPendingWork(running)
  const proposals = await addProposals(running, pendingWork)
  const payList = await retryPayList(running, safe, failed)
  const added = { offence, closedJob, payList, ...pendingWork, ...(await addDeployments(running)) }
  await client.pinRun({ params: { id: added.feed.runId } })
  const { page } = await client.publishStatusPage({ params: { id: added.feed.id }, body: { evidenceVersion: 2 } })
  const evidence = Object.fromEntries(EVIDENCE_FILES.map(([file, is]) => [file, added[is].runId]))
  const metrics: Record<string, string[]> = {}
  for (const [part, origin] of Object.entries(metricsOrigins)) metrics[part] = await readMetricNames(origin, THROWAWAY.accessToken)
  const files: Files = {
    'offence.json': proof,
    'proposal.json': proposals.file,
  }
  for (const [file, runId] of Object.entries(evidence)) files[file] = await download(running, `runs/${runId}/evidence`)
  const statement = await readStatement(running, payList.id)
  await stopNode()
  const queued = await fillQueues(running, added)
  const queuedRuns = [...queued.queue, ...queued.nodeQueue].map(({ run }) => run)
  const pending = { queued, proposals: { pending: proposals.pending }, ...(await readPendingWork(running, added)) }

  // expected.json, the backup and the data folder must hold the same runs, so all three are taken between two scheduled runs.
  const contents = await waitFor('a pause between two scheduled runs', async () => {
    const { nextDueMs } = await client.getDeployment({ params: { id: added.schedule.id } })
    const hasTime = () => (nextDueMs ?? 0) - Date.now() > STOP_MS
    const found = hasTime() && (await readContents(running, added, queuedRuns))
    if (found)
      await release.phat(['backup', 'installation.backup', '--replace'], { PHAT_DIR: 'phat', PHAT_PASSPHRASE: THROWAWAY.backupPassphrase })
    return hasTime() && found
  })
  const rest = { evidence, pinnedRun: added.feed.runId, customBrick: { id: customBrick }, statusPage: { slug: page?.slug }, operator }
  return {
    ...files,
    'expected.json': { ...contents, ...rest, ...pending, statement, metrics, members, throwaway: THROWAWAY },
    'installation.backup': readFileSync(path.join(release.workFolder, 'installation.backup')),
  }
}

/** Reads the workflows, deployments, runs and feeds. It returns nothing while a run is in progress. */
async function readContents({ client }: Running, added: Record<string, { id: string }>, queuedRuns: string[]) {
  const { runs } = await client.listRuns({ query: { limit: 200 } })
  if (runs.some(({ id, endedMs }) => typeof endedMs !== 'number' && !queuedRuns.includes(id))) return undefined
  const deployments = await Promise.all(
    Object.entries(added).map(async ([is, { id }]) => ({ is, ...(await client.getDeployment({ params: { id } })) })),
  )
  return {
    instance: (await client.getHealth()).instance,
    workflows: (await client.listWorkflows()).workflows.map(({ name }) => name),
    deployments: deployments.map(({ id, name, status, is, versions, bundleId }) => ({
      id,
      name,
      status,
      is,
      bundleId,
      runs: runs.filter(({ deploymentId }) => deploymentId === id).length,
      versions: versions.length,
    })),
    runs: runs.length,
    settled: runs.filter(({ status }) => status === 'settled').map(({ id, amount }) => ({ id, amount })),
    failed: runs.filter(({ status }) => status === 'failed').map(({ id }) => ({ id })),
    feeds: deployments.flatMap(({ id, targets }) =>
      targets.flatMap(({ address, feed }) => (feed ? { deployment: id, address, now: feed.now } : [])),
    ),
  }
}
