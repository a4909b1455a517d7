import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { type Hex, keccak256, pad, stringToBytes, zeroAddress, zeroHash } from 'viem'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { serveApi as route } from '@/app/_server/api/router'
import { database } from '@/app/_server/database'
import { serveInstallation } from '@/app/_server/testing/installed.fixture'
import { createStore } from '../../adapters/prisma/store'
import { createPaymentStore } from '../../adapters/prisma/stores/payment-store'
import { openVault } from '../../adapters/vault'
import { newPayment, type Payment, type PaymentJob } from '../../protocol/payments/payment'
import { deployGraph, type Installation } from '../../runtime/testing/installation.fixture'
import { secondGeneration } from '../../runtime/testing/second-generation.fixture'
import { createClient } from '../../sdk/client'
import { depositSettings, manualCallsGraph, payListGraph, payListSettings } from '../../workflow/compile/safe-calls.fixture'
import { type Interceptor, serveApi } from '../deploying/api.fixture'
import { main } from '../main'

const CHAIN = 'eip155:31337'
const [SAFE, TOKEN, PAYEE] = [pad('0x5afe', { size: 20 }), pad('0xc01d', { size: 20 }), pad('0xa1', { size: 20 })]
const JANUARY_MS = Date.parse('2020-01-01')
const FEBRUARY_MS = Date.parse('2020-02-01')

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-payments-'))
let installation: Installation
let api: Awaited<ReturnType<typeof serveApi>>
let intercept: Interceptor
let job: PaymentJob
let deployments = 0

beforeAll(async () => {
  // The tests write the record themselves, so no engine may search the chain. Deploying needs the registrars that its start would store.
  installation = await serveInstallation({ isRunning: false })
  const { databaseUrl, phatDir } = installation.settings
  const registrars = openVault(phatDir).registrars()
  const store = createStore(databaseUrl)
  await store.saveRegistrars(registrars.map(({ address }) => address)).finally(() => store.close())
  api = await serveApi((...call) => intercept(...call))
})
afterAll(async () => {
  api.close()
  await installation.close()
  rmSync(folder, { recursive: true })
})
beforeEach(async () => {
  intercept = (_, reply) => reply()
  const graph = payListGraph(installation.source.origin, payListSettings({ safe: SAFE, token: TOKEN }))
  const deployment = await deployGraph(installation, graph, ++deployments, {
    ...secondGeneration(),
    targets: { pay: [{ chain: CHAIN, contract: 'safe' }] },
  })
  job = { deployment, chain: CHAIN, safe: SAFE, job: hashOf('payouts') }
})

const hashOf = (text: string): Hex => keccak256(stringToBytes(text))
const sending = (amount: string, asset: Hex = TOKEN) => ({ asset, to: PAYEE, amount, decimals: null })
const paid = (id: string, fields: Partial<Payment> = {}): Payment => ({
  ...newPayment(hashOf(id), '', JANUARY_MS),
  id,
  state: 'paid',
  doneMs: JANUARY_MS,
  transfers: [sending('1500000')],
  txHash: pad('0x77'),
  ...fields,
})
const record = (...rows: Payment[]) => createPaymentStore(database()).changePayments(job, [], 0, (stored) => [...stored, ...rows])

async function coverUntil(untilMs: number): Promise<void> {
  const { deployment, ...where } = job
  await database().paymentScan.create({ data: { deploymentId: deployment, ...where, block: 1, untilMs } })
}

async function phat(...args: string[]) {
  const [lines, warnings]: [string[], string[]] = [[], []]
  vi.spyOn(console, 'log').mockImplementation((line) => lines.push(line))
  vi.spyOn(console, 'error').mockImplementation((line) => warnings.push(line))
  const code = await main(['deployments', 'payments', job.deployment, ...args, '--url', api.url])
  return { code, lines, warnings: warnings.join('\n') }
}

function download(query: string): Promise<Response> {
  const segments = ['deployments', job.deployment, 'payments', 'csv']
  return route(new Request(`${api.url}/api/v1/${segments.join('/')}?${query}`), segments)
}

test('the API, the file and the command line give one statement of a month', async () => {
  await coverUntil(FEBRUARY_MS)
  await record(
    paid('007', { doneMs: FEBRUARY_MS - 1, transfers: [sending('1000001'), sending('1', zeroAddress)] }),
    paid('=A1\nPaid 9 ETH'),
    paid('february', { doneMs: FEBRUARY_MS }),
    paid('by-hand', { state: 'marked_done' }),
    paid('short', { state: 'held', doneMs: null, txHash: null, cause: 'safe_short_of_funds', reason: 'The Safe is short.' }),
  )
  const list = await createClient({ url: api.url }).listPayments({ params: { id: job.deployment }, query: { month: '2020-01' } })
  expect(list).toMatchObject({
    totals: [
      { amount: '0.000000000000000001', unit: 'test ETH', token: null },
      { amount: '2.500001', baseUnits: '2500001', token: TOKEN },
    ],
    counts: { paid: 2, markedDone: 1, unpaid: 1 },
    gaps: [],
  })
  expect(list.payments.map(({ id }) => id)).toEqual(['007', '=A1\nPaid 9 ETH', 'by-hand', 'short'])

  const response = await download('from=2020-01-01&to=2020-01-31')
  expect(response.headers.get('content-disposition')).toMatch(/-from-2020-01-01-to-2020-01-31\.csv"$/)
  const file = Buffer.from(await response.arrayBuffer()).toString()
  expect(file.split('\r\n').map((line) => line.split(',').slice(0, 8).join())).toEqual([
    '\ufeffdate_utc,id,round,recipient,asset,amount,state,cause',
    `2020-01-31 23:59:59,'007,,${PAYEE},tokens,1.000001,Paid,`,
    `2020-01-31 23:59:59,'007,,${PAYEE},test ETH,0.000000000000000001,Paid,`,
    `2020-01-01 00:00:00,'=A1\\nPaid 9 ETH,,${PAYEE},tokens,1.5,Paid,`,
    `2020-01-01 00:00:00,by-hand,,${PAYEE},tokens,1.5,Marked as done,`,
    `2020-01-01 00:00:00,short,,${PAYEE},tokens,1.5,Not paid,safe_short_of_funds`,
    '',
  ])

  const out = path.join(folder, 'january.csv')
  expect(await phat('--month', '2020-01', '--out', out)).toMatchObject({ code: 0, warnings: '' })
  expect(readFileSync(out, 'utf8')).toBe(file)
  const { lines } = await phat('--month', '2020-01', '--state', 'paid')
  expect(lines.join('\n').split('\n')).toHaveLength(6)
  expect(lines).toContain('Total paid: 0.000000000000000001 test ETH and 2.500001 tokens')
})

test('a statement says what it may lack', async () => {
  await record(paid('lost', { id: null, transfers: null, txHash: null }), paid('none', { id: null, key: zeroHash }))
  const { code, lines, warnings } = await phat('--month', '2020-01')
  expect(code).toBe(1)
  expect(lines.join('\n')).toContain(`hash ${hashOf('lost')}  (Its recipient and amount cannot be found.)`)
  expect(lines).toContain('Total paid (incomplete): 1.5 tokens')
  expect(warnings).toMatch(/has not been searched.*\n.*it lacks 1 payment/)
  const { headers } = await download('month=2020-01')
  expect(headers.get('statement-gaps')).toBe('search_behind, amounts_missing')
  expect(headers.get('content-disposition')).toContain('2020-01-incomplete.csv')
})

test('a statement says that it leaves out what an approval lets a spender take', async () => {
  const settings = depositSettings({ safe: SAFE, token: TOKEN, vault: PAYEE })
  const terms = { ...secondGeneration(), targets: { pay: [{ chain: CHAIN, contract: 'safe' }] } }
  const deployment = await deployGraph(installation, manualCallsGraph(settings, { amount: '7' }), ++deployments, terms)
  job = { ...job, deployment, job: hashOf(settings.job) }
  await coverUntil(FEBRUARY_MS)
  expect(await phat('--month', '2020-01')).toMatchObject({ code: 0, warnings: expect.stringContaining('through an approval') })
  const { headers } = await download('month=2020-01')
  expect(headers.get('statement-gaps')).toBe('approvals_excluded')
  expect(headers.get('content-disposition')).toContain('2020-01.csv')
})

test('the statement of a closed deployment is complete once the search has passed its last report', async () => {
  const gapsOfAllTime = async () => (await download('')).headers.get('statement-gaps')
  await coverUntil(FEBRUARY_MS)
  expect(await gapsOfAllTime()).toBe('search_behind')
  await database().deployment.update({ where: { id: job.deployment }, data: { status: 'closed', updatedMs: JANUARY_MS } })
  expect(await gapsOfAllTime()).toBeNull()
})

test.each(['month=2020-13', 'month=2020-01&to=2020-01-05', 'from=2020-02-30', 'from=2020-01-02&to=2020-01-01', 'mnth=2020-01'])(
  'the period %s is refused',
  async (query) => expect((await download(query)).status).toBe(400),
)

/** Records payments in transactions of 16, as a list is paid. */
const recordMany = (count: number) => database().$executeRaw`insert into payment (deployment_id, chain, safe, job, key, variant, id, state,
    transfers, description, reason, remedy, is_polled, reported_by, created_ms, done_ms)
  select ${job.deployment}, ${job.chain}, ${job.safe}, ${job.job}, '0x' || md5(n::text), '', 'inv-' || n, 'paid',
    ${JSON.stringify([sending('1000000')])}::jsonb, '', '', '', true, '{}', 0, ${JANUARY_MS}::bigint + n / 16 * 1000
  from generate_series(1, ${count}::int) n`

test('the file of 100,000 payments has each of them once', async () => {
  await recordMany(100_000)
  const lines = (await (await download('month=2020-01')).text()).trimEnd().split('\r\n').slice(1)
  expect([lines.length, new Set(lines.map((line) => line.split(',')[1])).size]).toEqual([100_000, 100_000])
}, 120_000)

test('the command line reads all pages again if a payment is made between them', async () => {
  await coverUntil(FEBRUARY_MS)
  await recordMany(5_001)
  let pages = 0
  intercept = async (_, reply) => {
    if (++pages === 2) await record(paid('late', { doneMs: FEBRUARY_MS - 1 }))
    return reply()
  }
  const { lines } = await phat('--month', '2020-01', '--json')
  expect(JSON.parse(lines[0] ?? '').payments).toHaveLength(5_002)
})
