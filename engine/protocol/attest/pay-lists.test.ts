import { pad } from 'viem'
import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { decodeSafePayload } from '../../../bricks/kit/safe/payload'
import { SAFE_CALLS_ADDRESS } from '../../contracts/addresses.gen'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf } from '../../workflow/compile/resolve'
import { graphOf, payListSettings, VAULT } from '../../workflow/compile/safe-calls.fixture'
import { workflowFactsOf } from '../evaluate/workflow-facts'
import { checkVoteSize, MAX_VOTE_BYTES, maxVoteBytesOf } from '../observe/vote'
import { effectRowsOf, evaluateAfterWrite, outputsOfResult } from './after-write'
import { carriedOutcomeOf } from './carried-state'
import { evaluateTail } from './evaluate-tail'
import { bundleOfRun, stepsOfRetry } from './retry'

const catalogue = catalogueOf(bricks)
const notify = ['notify@1', { url: 'https://own.test/hook' }]
const graph = graphOf(
  {
    start: ['manual@1'],
    fetch: ['http-fetch@5', { url: 'https://books.example' }],
    agree: ['identical@1'],
    pay: ['safe-calls@3', payListSettings()],
    summary: notify,
    receipt: notify,
  },
  [
    'start.run > fetch.run',
    'fetch.body > agree.value',
    'agree.value > pay.items',
    'pay.summary > summary.value',
    'pay.transaction > receipt.value',
  ],
)
const bundle = makeBundle(compile(graph, catalogue).compiled)
const { steps } = bundle.content.plan
const rows = Array.from({ length: 18 }, (_, at) => ({ id: `inv-${at}`, to: VAULT, amount: '1' }))
const agreement = { setHash: pad('0x01'), nowMs: 1_000, values: { agree: { value: rows } }, settled: {} }
const target = { chain: 'eip155:31337', anchor: VAULT, receiver: SAFE_CALLS_ADDRESS, setVersion: 1, feed: false }
const run = { bundle, catalogue, agreement, trigger: { scheduledAtMs: 0 }, deployment: pad('0x02'), run: pad('0x03'), validityMs: 60_000 }
const tailWith = (dueRows) =>
  evaluateTail({ ...run, agreement: { ...agreement, dueRows }, targets: { pay: [target, target] }, state: { version: 0, values: {} } })
const summary = { text: 'One is unpaid.' }

test.each([
  [
    'all but one row',
    { pay: [...rows.keys()].slice(1) },
    [
      [0, 16],
      [1, 1],
    ],
  ],
  ['one row', { pay: [17] }, [[0, 1]]],
  ['no row', { pay: [] }, []],
  ['only another step’s rows', { other: [0] }, []],
])('a proposal with %s gives each report its own slot, at the Safe alone', async (_, dueRows, expected) => {
  const { reports } = await tailWith(dueRows)
  expect(reports.map(({ slot, payload }) => [slot, decodeSafePayload(payload).items.length])).toEqual(expected)
})

test('a run that pays no row can still report unpaid work, but no delivery', async () => {
  const tail = await tailWith({ pay: [] })
  expect(effectRowsOf(bundle, tail)).toEqual(['pay'])
  const dueAfter = async (outputs) => (await evaluateAfterWrite({ ...run, traces: tail.traces }, 'pay', outputs)).due
  expect(await dueAfter({ summary })).toEqual(['summary'])
  expect(await dueAfter({ summary, delivered: true, transaction: pad('0x04') })).toEqual([])
  expect(await dueAfter({})).toEqual([])
})

test('a failure and a skipped write keep their summary', () => {
  expect(outputsOfResult({ kind: 'nothing_due', reason: 'Paid.', outputs: { summary } })).toEqual({ summary })
  expect(outputsOfResult({ kind: 'failed', reason: 'No.', outputs: { summary } })).toEqual({ summary, failed: true, reason: 'No.' })
})

test('a retry sends the summary, and runs no step that needs another value', async () => {
  const retry = bundleOfRun(bundle, { triggerKey: `retry/${run.run}/0` })
  expect(retry.content.plan.steps.map(({ id }) => id)).toEqual(['summary'])
  expect((await evaluateAfterWrite({ ...run, bundle: retry, traces: {} }, 'pay', { summary, delivered: true })).due).toEqual(['summary'])
  const both = { id: 'both', after: 'pay', inputs: { a: { node: 'pay', port: 'summary' }, b: { node: 'agree', port: 'value' } } }
  expect(stepsOfRetry({ ...bundle.content, plan: { steps: [both] } })).toEqual([])
})

test('only a workflow with a pay list may agree on larger values', () => {
  const values = { value: 'x'.repeat(MAX_VOTE_BYTES) }
  const plans = [steps, steps.filter(({ id }) => id !== 'pay')]
  expect(plans.map((plan) => checkVoteSize(values, maxVoteBytesOf(plan, catalogue))?.code)).toEqual([undefined, 'vote_too_large'])
})

test('a source knows which fields are paid, and whether anything else reads its rows', () => {
  const factsWith = (...more) => workflowFactsOf('fetch', [...steps, ...more], catalogue)
  const reader = { ...steps.find(({ id }) => id === 'summary'), id: 'copy', inputs: { value: { node: 'agree', port: 'value' } } }
  expect(factsWith()).toMatchObject({ isOnlyPaid: true, paidFields: ['id', 'to', 'amount'] })
  expect(factsWith(reader).isOnlyPaid).toBe(false)
  expect(workflowFactsOf('start', steps, catalogue).paidFields).toBeUndefined()
})

test('the proof of a carried state covers the deployment, the version and the state', () => {
  const state = { version: 1, values: { count: 1 } }
  const [a, b] = [run.deployment, run.run]
  const proofs = [
    [a, 1, state],
    [b, 1, state],
    [a, 2, state],
    [a, 1, { ...state, version: 2 }],
    [a, 1, { ...state, values: {} }],
  ]
  expect(new Set(proofs.map((args) => carriedOutcomeOf(...args).digest)).size).toBe(proofs.length)
})
