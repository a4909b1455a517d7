// An installation that remembers what it has paid. e2e/released/paid-once.slow.test.ts checks that the current code remembers it too.
import { openSafe } from '../../../engine/runtime/testing/safe.fixture'
import { archiveInstallation } from '../archive-installation'
import { grantJobs } from '../grant-jobs.fixture'
import type { InstalledRelease } from '../installed-release'
import { RECEIVERS, setReceiver } from '../interrupted/receivers'
import { waitFor } from '../owner-actions'
import type { Files } from '../record-interfaces'
import { deploy, download, operatorFlags, phatAs, type Running, run, runWith, SMALL_COMMITTEE } from '../running-release'
import { THROWAWAY } from '../throwaway'
import { withInstallation } from '../with-installation'
import { PAID_ROUND, rainPayout, SALARIES, salaries } from './workflows'

/** Records an installation with what “Paid once” in e2e/released/README.md lists. */
export async function recordPaidOnce(release: InstalledRelease): Promise<Files> {
  const files = await withInstallation(release, {}, addPaidOnce)
  return { ...files, 'installation.tar.br': archiveInstallation(release.workFolder, ['phat', 'node']) }
}

async function addPaidOnce(running: Running): Promise<Files> {
  const { client } = running
  const round = await addPaidRound(running)
  const once = await addRainPayout(running, 'once', SMALL_COMMITTEE)
  const rearmed = await addRainPayout(running, 'rearmed', operatorFlags(running))
  const bundleIds: Record<string, string> = {}
  for (const { id } of [round, once, rearmed]) bundleIds[id] = (await client.getDeployment({ params: { id } })).bundleId
  return {
    'evidence-round.json': await download(running, `runs/${round.runId}/evidence`),
    'evidence.json': await download(running, `runs/${once.runId}/evidence`),
    'paid-once.json': { round, once, rearmed, bundleIds, recordedMs: Date.now() },
  }
}

async function addPaidRound(running: Running) {
  const safe = await openSafe(running.chainRpcUrl)
  const id = await deploy(running, salaries(safe), SMALL_COMMITTEE)
  await grantJobs(running, safe, id)
  const command = ['deployments', 'run', id, '--value', `round=${PAID_ROUND}`, '--round', 'start']
  const paid = await run(running, id, () => phatAs(running, THROWAWAY.owner, command))
  await waitFor('the round’s payments', async () => {
    const { counts } = await running.client.listPayments({ params: { id }, query: {} })
    return counts.paid === SALARIES.length
  })
  return { ...paid, token: safe.token }
}

/** Saves and deploys a payout behind Only once, which then makes its call, and skips the next message. */
async function addRainPayout(running: Running, receiver: 'once' | 'rearmed', flags: string[]) {
  const rearm = receiver === 'rearmed'
  const graph = rainPayout(rearm ? 'Payout for each storm' : 'Payout for the first storm', RECEIVERS[receiver], rearm)
  await setReceiver(running, receiver, 'logs')
  const { id: workflowId } = await running.client.createWorkflow({ body: { graph } })
  const id = await deploy(running, graph, flags)
  const paid = await runWith(running, id, { rain: '60' })
  await runWith(running, id, { rain: '61' }, 'skipped')
  return { ...paid, workflowId }
}
