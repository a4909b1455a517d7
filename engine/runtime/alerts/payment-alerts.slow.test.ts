import { json } from 'node:stream/consumers'
import { parseEther } from 'viem'
import { afterAll, expect, test } from 'vitest'
import { createHttp } from '../../adapters/http'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { secretVault } from '../../adapters/vault/secret-keys'
import { openPayments, payeeOf } from '../runs/safe/payments.fixture'
import { openSafe } from '../testing/safe.fixture'
import { minerOf } from '../testing/saved-chain.fixture'
import { alertCases } from '../use-cases/alerts'
import { createAlertScanner } from './alert-loop'

const messages: string[] = []
const hook = await startLoopback(async (request, response) => {
  messages.push((await json(request)).message)
  response.end('{}')
})
const payments = await openPayments()
const http = createHttp({ clock: payments.coordinator.deps.clock, allow: () => true })
const deps = { ...payments.coordinator.deps, http, secrets: secretVault(() => [`0x${'77'.repeat(32)}`]) }
afterAll(() => Promise.all([payments.close(), hook.close(), http.close()]))

test('salaries that the Safe cannot cover send one alert with the amount, although a row without an address is open', async () => {
  const safe = await openSafe(payments.url)
  const fund = (coins: string) => minerOf(payments.url).setBalance({ address: safe.address, value: parseEther(coins) })
  const job = await payments.deploy(safe, payments.listGraph(safe, { calls: [{ action: 'pay', allowance: '20' }] }), [])
  await job.setUp()
  await fund('1')
  const [{ owner }] = await deps.store.watched([job.queue.id])
  await alertCases(deps, deps.secrets).putDestination(owner, null, { channel: 'webhook', url: hook.origin })
  const scanner = createAlertScanner(deps)
  await scanner.quickScan()

  /** Runs the list, and returns the messages of the next quick scan. */
  async function messagesAfter(rows: object[]) {
    messages.length = 0
    await job.run(rows)
    await scanner.quickScan()
    expect(await scanner.isQuickScanDue()).toBe(false)
    return messages
  }
  const incomplete = { id: 9, to: 'to follow', amount: '0.1' }
  const rows = [incomplete, ...[1, 2, 3, 4, 5].map((id) => ({ id, to: payeeOf(id), amount: '3' }))]
  expect(await messagesAfter([incomplete])).toEqual([expect.stringContaining('1 item is open')])
  expect(await messagesAfter(rows)).toEqual([expect.stringContaining('The Safe needs 14 ETH more.')])
  expect(await messagesAfter(rows)).toEqual([])
  await fund('15')
  expect(await messagesAfter(rows)).toEqual([expect.stringMatching(/^Recovered.*Other items are still open/s)])
})
