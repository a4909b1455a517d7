// Payments from a Safe. e2e/released/recorded-tests.fixture.ts compares their statement with the one that the current code gives.

import { openSafe, type TestSafe } from '../../engine/runtime/testing/safe.fixture'
import { waitForExpiredCalls } from './add-pending-work'
import { grantJobs } from './grant-jobs.fixture'
import { startRun, waitFor } from './owner-actions'
import { type Added, deploy, phatAs, type Running, run, SMALL_COMMITTEE } from './running-release'
import { THROWAWAY } from './throwaway'
import { graphOf } from './workflows'

const { owner } = THROWAWAY
const RECIPIENT = `0x${'32'.repeat(20)}`
const transferOf = ({ token }: TestSafe) => ({ action: 'transfer', contract: token, decimals: 6, allowance: '100' })

/** The first two rows leave too little of the allowance for the third. */
const ROWS = ['60', '30', '50'].map((amount, index) => ({ id: `Inv-${index + 1}`, to: RECIPIENT, amount }))

const typedList = (safe: TestSafe) =>
  graphOf(
    'Pay list with an unpaid row',
    [
      ['trigger', 'manual', 1],
      ['rows', 'constant', 2, { type: 'json', value: JSON.stringify(ROWS) }],
      ['pay', 'safe-calls', 3, { safe: safe.address, job: 'Suppliers', forEach: true, idField: 'id', calls: [transferOf(safe)] }],
    ],
    ['trigger.run > pay.run', 'rows.value > pay.items'],
  )

const singlePayment = (safe: TestSafe) =>
  graphOf(
    'Closed job',
    [
      ['trigger', 'manual', 1],
      ['pay', 'safe-calls', 3, { safe: safe.address, job: 'Tips', calls: [{ ...transferOf(safe), to: RECIPIENT, amount: '1' }] }],
    ],
    ['trigger.run > pay.run'],
  )

/**
 * Adds two jobs that their Safe has not granted. The list’s report fails. The other job is closed, and one of the scans that run every
 * minute then stores in `clear_safes` that nothing is left of it. No route shows that, so call this minutes before the recording ends.
 */
export async function addUngrantedJobs(running: Running) {
  const safe = await openSafe(running.chainRpcUrl)
  const closedId = await deploy(running, singlePayment(safe), SMALL_COMMITTEE)
  await phatAs(running, owner, ['deployments', 'close', closedId])
  const id = await deploy(running, typedList(safe), [...SMALL_COMMITTEE, '--validity', '2'])
  return { safe, closedJob: { id: closedId }, failed: await run(running, id, undefined, 'failed') }
}

/** Grants the list’s job, and retries its failed report. That reads the list again, pays two rows and holds the third. */
export async function retryPayList(running: Running, safe: TestSafe, { id, runId }: Added): Promise<Added> {
  const { client } = running
  // Until the report has expired, the engine would send it again by itself.
  await waitForExpiredCalls(running, id, 1)
  await grantJobs(running, safe, id)
  const { name } = await client.getDeployment({ params: { id } })
  // For such an item the command line signs the action `run`, whose evidence lacks the feature `rereadings`.
  const retry = { action: 'retry', text: { version: 2, name, address: owner.address }, run: runId, slot: 0 }
  return run(running, id, () => startRun(client, owner, id, retry))
}

/** Reads the list’s statement, once the search of the chain has found its payments. Its gaps depend on the time, and are left out. */
export const readStatement = ({ client }: Running, id: string) =>
  waitFor('a statement with two paid rows and an unpaid one', async () => {
    const { payments, totals, counts, gaps } = await client.listPayments({ params: { id }, query: {} })
    const isSearched = gaps.every(({ code }) => code !== 'search_behind')
    const found = payments.filter(({ state, transaction }) => state === 'paid' && transaction !== null)
    return isSearched && found.length === 2 && counts.unpaid === 1 && { payments, totals, counts }
  })
