import { openSafe } from '../../../engine/runtime/testing/safe.fixture'
import { grantJobs } from '../grant-jobs.fixture'
import { waitFor } from '../owner-actions'
import { deploy, operatorFlags, phatAs, type Running, retry, run, runWith } from '../running-release'
import { THROWAWAY } from '../throwaway'
import { payList, twoPaydays } from './workflows'

/** The deployment must be paused within this time. */
const PAYDAY_LEAD_MS = 60_000

/** Pays a list from a Safe. Another job misses two paydays during a pause: one is paid late, and the other stays open. */
export async function addSafePayments(running: Running) {
  const { client } = running
  const safe = await openSafe(running.chainRpcUrl)
  const paydayMs = Math.ceil((Date.now() + PAYDAY_LEAD_MS) / 60_000) * 60_000
  const id = await deploy(running, twoPaydays(safe, new Date(paydayMs)), operatorFlags(running))
  await phatAs(running, THROWAWAY.owner, ['deployments', 'pause', id])

  const listId = await deploy(running, payList(safe), operatorFlags(running))
  for (const job of [id, listId]) await grantJobs(running, safe, job)
  const list = await runWith(running, listId, { rows: [{ id: 'Inv-1' }, { id: 'Inv-2' }] })

  await waitFor('both paydays to pass', async () => Date.now() > paydayMs + 10_000)
  await phatAs(running, THROWAWAY.owner, ['deployments', 'resume', id])
  const { runNumber } = await waitFor('two missed paydays', async () => (await client.listOpenItems({ params: { id } })).items[1])
  return { list: { ...list, token: safe.token }, payday: await run(running, id, () => retry(running, id, String(runNumber))) }
}
