import { json } from 'node:stream/consumers'
import { encodeFunctionData, erc20Abi, type Hex, maxUint256 } from 'viem'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { createHttp } from '../../adapters/http'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { secretVault } from '../../adapters/vault/secret-keys'
import { safeCallsAbi } from '../../contracts/abi.gen'
import { CONFIRM_CLEAR_MS, SAFE_WATCH_CHECK } from '../../protocol/health/safe-watch'
import { depositSettings, manualCallsGraph } from '../../workflow/compile/safe-calls.fixture'
import { CHAIN } from '../coordinator/queue.fixture'
import { chainOf } from '../deps'
import { assessDeployments } from '../health/assess-deployments'
import { openPayments } from '../runs/safe/payments.fixture'
import { feedGraph } from '../testing/installation.fixture'
import { openSafe } from '../testing/safe.fixture'
import { NODE_DOWN } from '../testing/stand-ins.fixture'
import { alertCases } from '../use-cases/alerts'
import { createAlertScanner } from './alert-loop'

const messages: string[] = []
const hook = await startLoopback(async (request, response) => {
  messages.push((await json(request)).message)
  response.end('{}')
})
const payments = await openPayments([hook.host])
const { clock: engineClock } = payments.coordinator.deps
const http = createHttp({ clock: engineClock, allow: () => true })
let skippedMs = 0
const clock = { ...engineClock, nowMs: () => engineClock.nowMs() + skippedMs }
const deps = { ...payments.coordinator.deps, clock, http, secrets: secretVault(() => [`0x${'77'.repeat(32)}`]) }
// A deployment’s changes are dated by the engine’s own clock.
beforeEach(() => {
  skippedMs = 0
})
afterAll(() => Promise.all([payments.close(), hook.close(), http.close()]))

const GRACE_MS = 600_000
const HOUR_MS = 3_600_000
/** Longer than a review of one job is cached. */
const CACHE_MS = 300_000

/** Deploys a job that approves a vault, and has a new Safe grant it. */
async function deployGranted() {
  const safe = await openSafe(payments.url)
  const settings = depositSettings({ safe: safe.address, token: safe.token, vault: safe.vault })
  const job = await payments.deploy(safe, manualCallsGraph(settings, { amount: '5' }), [])
  await job.setUp()
  const [{ owner }] = await deps.store.watched([job.queue.id])
  await alertCases(deps, deps.secrets).putDestination(owner, job.queue.id, { channel: 'webhook', url: hook.origin })
  const approve = (amount: bigint) =>
    safe.exec({ to: safe.token, data: encodeFunctionData({ abi: erc20Abi, functionName: 'approve', args: [safe.vault, amount] }) })
  return { ...job, safe, approve, id: job.queue.id, revoke: () => safe.revoke(job.account.job) }
}

/** Scans as a new engine, `afterMs` later. Returns the messages about a deployment’s Safe, and whether any Safe was read. */
async function scan(id: Hex, afterMs = CACHE_MS) {
  skippedMs += afterMs
  messages.length = 0
  const reads = vi.spyOn(chainOf(deps, CHAIN), 'tryCall').mockClear()
  await createAlertScanner(deps).fullScan()
  return { told: messages.filter((text) => text.includes(id) && text.includes('Safe')), wasRead: reads.mock.calls.length > 0 }
}
const shownOf = async (id: Hex) => (await assessDeployments(deps, { ids: [id] })).get(id)?.findings.map(({ cause }) => cause)
const containing = (...texts: string[]) => texts.map((text) => expect.stringContaining(text))

test('a deployment that was closed before any scan is watched until nothing is left, and again after a restore', async () => {
  const { id, queue, approve, revoke } = await deployGranted()
  await approve(5n)
  await queue.act('close')
  expect((await scan(id, 0)).told, 'its signers get time').toEqual([])
  expect(await shownOf(id)).toEqual(['safe_too_wide', 'safe_too_wide'])
  expect((await scan(id, GRACE_MS)).told).toEqual(containing('token approval', 'still grants a job'))
  await revoke()
  expect((await scan(id)).told).toEqual(containing('Recovered'))
  await approve(0n)
  expect((await scan(id)).told).toEqual(containing('Recovered'))
  expect(await shownOf(id)).toEqual([])

  const readsAfter = async (afterMs: number) => (await scan(id, afterMs)).wasRead
  expect([await readsAfter(CACHE_MS), await readsAfter(CONFIRM_CLEAR_MS), await readsAfter(CONFIRM_CLEAR_MS)]).toEqual([false, true, false])

  // A reading that has timed out can still find the Safe clear, after its scan has stored the failure.
  const failed = {
    cause: 'check_failed',
    subject: `(check) safe ${CHAIN}`,
    message: 'It timed out.',
    chain: CHAIN,
    check: SAFE_WATCH_CHECK,
  }
  await deps.store.saveCheckedProblems([[id, [failed]]])
  expect([(await scan(id)).told, await shownOf(id)]).toEqual([[], []])

  await approve(5n)
  await payments.query('update instance set restore = $1', [{ backupMs: 0, restoredMs: clock.nowMs(), state: 'confirmed' }])
  expect((await scan(id)).told).toEqual(containing('token approval'))
  await payments.query('update instance set restore = null', [])
  await approve(0n)
  expect(await scan(id), 'a deployment that was closed long ago is read hourly').toEqual({ told: [], wasRead: false })
  expect((await scan(id, HOUR_MS)).told).toEqual(containing('Recovered'))
})

test('a pause is no finding and ends no alert, and a larger allowance is found during it', async () => {
  const { id, queue, safe, account, approve, revoke } = await deployGranted()
  await approve(maxUint256)
  expect((await scan(id)).told).toEqual(containing('token approval'))
  await queue.act('pause')
  expect([(await scan(id)).told, await shownOf(id)]).toEqual([[], ['safe_too_wide']])
  await safe.callModule(encodeFunctionData({ abi: safeCallsAbi, functionName: 'allow', args: [account.job, safe.token, 10n ** 12n, 60] }))
  expect((await scan(id)).told).toEqual(containing('larger allowance'))
  await approve(0n)
  await revoke()
  expect((await scan(id)).told).toEqual(containing('Recovered', 'Recovered'))
  expect(await shownOf(id), 'a revoked job is no fault in a pause').toEqual([])
})

test('resuming and closing send no recovery while an excess remains', async () => {
  const { id, queue, safe, account, revoke } = await deployGranted()
  await queue.act('pause')
  await safe.callModule(encodeFunctionData({ abi: safeCallsAbi, functionName: 'allow', args: [account.job, safe.token, 10n ** 12n, 60] }))
  expect((await scan(id, 0)).told).toEqual(containing('larger allowance'))
  await queue.act('resume')
  expect((await scan(id, 0)).told).toEqual(containing('another allowance'))
  await queue.act('close')
  expect((await scan(id, 0)).told).toEqual([])
  expect((await scan(id, GRACE_MS)).told).toEqual(containing('still grants a job'))
  await revoke()
  expect((await scan(id)).told).toEqual(containing('Recovered', 'Recovered'))
})

test('a chain’s outage is shown on a paused deployment, and sends no alert', async () => {
  const { id, queue } = await deployGranted()
  await queue.act('pause')
  const reads = vi.spyOn(chainOf(deps, CHAIN), 'code').mockRejectedValue(NODE_DOWN)
  expect([(await scan(id)).told, (await scan(id, 2 * GRACE_MS)).told, await shownOf(id)]).toEqual([[], [], ['check_failed']])
  reads.mockRestore()
  expect([(await scan(id)).told, await shownOf(id)]).toEqual([[], []])
})

test('a version without payments is told of the grant that it has left', async () => {
  const { id, queue, revoke } = await deployGranted()
  await queue.upgrade(feedGraph(hook.origin), { targets: { write: [{ chain: CHAIN, contract: 'feed' }] } })
  expect((await scan(id, GRACE_MS + 60_000)).told).toEqual(containing('still grants a job'))
  await revoke()
  expect((await scan(id)).told).toEqual(containing('Recovered'))
})
