import { describe, expect, it } from 'vitest'
import { applyFix } from '@/app/_editor/edit/apply-fix'
import { bricks } from '../../../bricks'
import { isHex, type Json } from '../../../bricks/kit'
import { decodeSafePayload } from '../../../bricks/kit/safe/payload'
import { SAFE_CALLS_ADDRESS } from '../../contracts/addresses.gen'
import { decodePayload } from '../../protocol/attest/decode-payload'
import { accountOf } from '../../workflow/compile/accounts'
import { catalogueOf, findBrick } from '../../workflow/compile/catalogue'
import { compile } from '../../workflow/compile/compile'
import {
  depositSettings,
  graphOf,
  manualCallsGraph,
  payListGraph,
  payListSettings,
  SAFE,
  TOKEN,
  VAULT,
} from '../../workflow/compile/safe-calls.fixture'
import type { Graph } from '../../workflow/graph/graph'
import { dryCommittee } from './dry-committee'
import { dryRun } from './dry-run'

type Nodes = Parameters<typeof graphOf>[0]

const catalogue = catalogueOf(bricks)
const NOW_MS = 1_795_357_920_000
const [ADA, BRIDGE] = [`0x${'a1'.repeat(20)}`, `0x${'b4'.repeat(20)}`]
const problemsOf = (graph: Graph) => compile(graph, catalogue).diagnostics.map(({ severity, code }) => `${severity} ${code}`)

/** Dry-runs a graph whose requests all get `body`, and whose chain read has the pinned outputs `read`. */
async function run(graph: Graph, { body = null, read }: { body?: Json; read?: Record<string, string | number> } = {}) {
  const http = { request: async () => ({ status: 200, headers: {}, body: JSON.stringify(body), receivedAtMs: NOW_MS }) }
  const given = { pins: read ? { read } : {} }
  const committee = { members: dryCommittee('safe', 4), rosterSize: 1000, seed: 'safe' }
  const result = await dryRun({ graph, given, catalogue, ...committee, httpOf: () => http, clock: { nowMs: () => NOW_MS }, tick: () => 0 })
  const brick = findBrick(catalogue, 'safe-calls', 3)
  const config = compile(graph, catalogue).compiled?.plan.steps.find(({ id }) => id === 'pay')?.config
  const reports = result.report?.slots.map(
    ({ payload }) => brick?.settle && decodePayload(brick.settle, config, payload)?.args.map(({ value }) => value),
  )
  return { result, reports }
}

/** Applies the quick fix of a scheduled payment that depends on a chain read. */
function withPerformOnce(graph: Graph): Graph {
  expect(problemsOf(graph)).toEqual(['error payment_may_repeat'])
  const fix = compile(graph, catalogue).diagnostics[0]?.fix
  const fixed = (fix && applyFix(graph, fix, catalogue)?.graph) ?? graph
  expect(problemsOf(fixed)).toEqual([])
  return fixed
}

const hourly: Nodes[string] = ['cron@1', { expression: '0 * * * *' }]
const order: Nodes[string] = [
  'webhook@2',
  {
    auth: 'ed25519',
    publicKey: 'f5c09e7e6e2ef82a88ddadb4e0fd613069cf9a4b2e984fa508618f8de392837b',
    payload: 'fields',
    fields: { order: 'text', amount: 'decimal', to: 'address(evm)' },
    sample: JSON.stringify({ order: 'o-1', amount: '5', to: ADA }),
  },
]

describe('jobs with ordered calls', () => {
  it('approves 1 % more and then deposits, although the approval’s amount is computed later', async () => {
    const balance = { mode: 'call', contract: TOKEN, function: 'balanceOf(address owner) returns (uint256)', args: { owner: SAFE } }
    const calls = [
      { action: 'approve', contract: TOKEN, decimals: 18, to: VAULT, amount: '{{approved}}', allowance: '1000' },
      {
        action: 'function',
        contract: VAULT,
        signature: 'deposit(uint256 assets, address receiver)',
        args: { receiver: SAFE },
        decimalsOf: { assets: 18 },
      },
    ]
    const graph = graphOf(
      {
        start: hourly,
        read: ['evm-read@4', { chain: 'eip155:31337', ...balance, decimals: 18, finality: 'latest' }],
        agree: ['identical@1'],
        more: ['formula@2', { expression: 'value * 1.01', inputs: { value: 'decimal' } }],
        pay: ['safe-calls@3', { safe: SAFE, job: 'deposit', calls }],
      },
      [
        'start.run > read.run',
        'read.value > agree.value',
        'agree.value > more.value',
        'more.result > pay.approved',
        'agree.value > pay.assets',
      ],
    )
    expect((await run(withPerformOnce(graph), { read: { value: '100', time: NOW_MS } })).reports).toEqual([
      [`Approve 101 of the token ${TOKEN} for ${VAULT}`, `Call deposit(assets: 100, receiver: ${SAFE}) on ${VAULT}`],
    ])
  })

  it('mints and then bridges an order, if the reserves cover it', async () => {
    const shared = { action: 'function', decimalsOf: { amount: 18 } }
    const calls = [
      { ...shared, contract: TOKEN, signature: 'mint(address to, uint256 amount)' },
      { ...shared, contract: BRIDGE, signature: 'bridge(uint64 chain, address to, uint256 amount)', args: { chain: '2' } },
    ]
    const graph = graphOf(
      {
        order,
        fetch: ['http-fetch@6', { url: 'https://reserves.test.dev/' }],
        total: ['json-select@6', { path: '$.total' }],
        agree: ['median@1'],
        covered: ['condition@2', { operator: 'gte' }],
        pay: ['safe-calls@3', { safe: SAFE, job: 'orders', calls }],
      },
      [
        ...['order.run > fetch.run', 'fetch.body > total.json', 'total.value > agree.value', 'agree.value > covered.left'],
        ...[
          'order.amount > covered.right',
          'covered.true > pay.run',
          'order.to > pay.to',
          'order.amount > pay.amount',
          'order.order > pay.onceId',
        ],
      ],
    )
    expect((await run(graph, { body: { total: 9 } })).reports).toEqual([
      [`Call mint(to: ${ADA}, amount: 5) on ${TOKEN}`, `Call bridge(chain: 2, to: ${ADA}, amount: 5) on ${BRIDGE}`],
    ])
    expect((await run(graph, { body: { total: 4 } })).result.report).toBeNull()
  })

  it('tops up an account with coins, only while it holds less than one', async () => {
    const topUp = { action: 'function', contract: VAULT, signature: 'function topUp(address account) external payable' }
    const graph = withPerformOnce(
      graphOf(
        {
          start: hourly,
          read: ['evm-read@4', { chain: 'eip155:31337', mode: 'balance', account: ADA, finality: 'latest' }],
          agree: ['identical@1'],
          low: ['condition@2', { operator: 'lt', right: '1' }],
          pay: ['safe-calls@3', { safe: SAFE, job: 'top-up', calls: [{ ...topUp, args: { account: ADA }, coins: '2', allowance: '4' }] }],
        },
        ['start.run > read.run', 'read.value > agree.value', 'agree.value > low.left', 'low.true > pay.run'],
      ),
    )
    const reportsAt = async (value: string) => (await run(graph, { read: { value, time: NOW_MS } })).reports
    expect(await reportsAt('0.5')).toEqual([[`Call topUp(account: ${ADA}) on ${VAULT} with 2 coins`]])
    expect(await reportsAt('1')).toBeUndefined()
  })

  it('pays an order, and then replies with the transaction', async () => {
    const graph = graphOf(
      { order, pay: ['safe-calls@3', { safe: SAFE, job: 'orders', calls: [{ action: 'pay', allowance: '10' }] }], reply: ['respond@1'] },
      ['order.to > pay.to', 'order.amount > pay.amount', 'order.order > pay.onceId', 'pay.transaction > reply.body'],
    )
    const { result, reports } = await run(graph)
    expect(reports).toEqual([[`Send 5 coins to ${ADA}`]])
    expect(result.steps.reply).toMatchObject({ state: 'ok', inputs: { body: expect.stringMatching(/^0x[0-9a-f]{64}$/) } })
  })
})

it('writes nothing for an empty list, and says why', async () => {
  const { result } = await run(payListGraph('https://payouts.test.dev/'), { body: [] })
  expect(result).toMatchObject({ report: null, reason: { message: 'The list has nothing to pay.' }, steps: { pay: { state: 'skipped' } } })
})

it('sends the module the rules that the Safe is asked to grant, with a typed-in value pinned', async () => {
  const graph = manualCallsGraph(depositSettings(), { amount: '5' })
  const { compiled } = compile(graph, catalogue)
  const account = compiled && accountOf(compiled, catalogue, 'pay')
  expect(account?.calls.map(({ free }) => free)).toEqual([[], []])
  expect(compiled?.settlements[0]?.account).toEqual({ chain: 'eip155:31337', safe: SAFE, job: account?.job })
  const [slot] = (await run(graph)).result.report?.slots ?? []
  expect(slot).toMatchObject({ receiver: SAFE_CALLS_ADDRESS, safe: SAFE })
  expect(isHex(slot?.payload) && decodeSafePayload(slot.payload)?.rules).toEqual(account?.rules)
})

describe('the compiler', () => {
  const pay = (job: string, to = ADA): Nodes[string] => [
    'safe-calls@3',
    { safe: SAFE, job, calls: [{ action: 'pay', to, amount: '1', allowance: '9' }] },
  ]
  const startedBy = (start: Nodes[string], writes: Nodes) =>
    graphOf(
      { start, ...writes },
      Object.keys(writes).map((id) => `start.run > ${id}.run`),
    )

  it('refuses two bricks with one job, and the module as a recipient', () => {
    expect(problemsOf(startedBy(hourly, { a: pay('one'), b: pay('one ') }))).toContain('error job_repeated')
    expect(problemsOf(startedBy(hourly, { a: pay('one'), b: pay('two') }))).not.toContain('error job_repeated')
    expect(problemsOf(startedBy(hourly, { a: pay('one', SAFE_CALLS_ADDRESS) }))).toEqual(['error target_forbidden'])
  })
  it('refuses a top-up without an id that each block would repeat', () => {
    const read: Nodes[string] = ['evm-read@4', { chain: 'eip155:31337', mode: 'balance', account: ADA, finality: 'latest' }]
    const start: Nodes[string] = ['new-block@2', { chain: 'eip155:31337', everyBlocks: 2 }]
    withPerformOnce(
      graphOf({ start, read, agree: ['identical@1'], low: ['condition@2', { operator: 'lt', right: '1' }], pay: pay('one') }, [
        ...['start.run > read.run', 'read.value > agree.value', 'agree.value > low.left', 'low.true > pay.run'],
      ]),
    )
  })
  it('warns of a payment without an id only if its reports can overlap', () => {
    expect(problemsOf(startedBy(['cron@1', { expression: '*/5 * * * *' }], { a: pay('one') }))).toEqual(['warning payment_may_repeat'])
    expect(problemsOf(startedBy(['new-block@2', { chain: 'eip155:31337' }], { a: pay('one') }))).toEqual(['warning payment_may_repeat'])
    expect(problemsOf(startedBy(hourly, { a: pay('one') }))).toEqual([])
    expect(problemsOf(startedBy(['manual@1'], { a: pay('one') }))).toEqual([])
  })
})

describe('a list in version 2', () => {
  const graph = payListGraph('https://books.example/payouts', payListSettings())
  const rows = Array.from({ length: 17 }, (_, at) => ({ id: `inv-${at}`, to: ADA, amount: '1' }))

  it('is split into reports, with a warning for a refused row', async () => {
    const { result, reports } = await run(graph, { body: [...rows, { id: 'inv-7 ', to: ADA, amount: '1' }] })
    expect(reports?.map((calls) => calls?.length)).toEqual([16, 1])
    expect(result.diagnostics.find(({ code }) => code === 'doubtful_input')?.message).toContain(
      '1 item of the list is not paid. Item “inv-7 ”: Its id is another spelling',
    )
  })

  it('fails if every row is refused', async () => {
    const { result } = await run(graph, { body: [{ id: 'a', wallet: ADA, amount: '1' }] })
    expect(result).toMatchObject({ ok: false, reason: { message: expect.stringContaining('no value in the field “to”') } })
  })
})
