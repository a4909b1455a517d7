import { expect, test, vi } from 'vitest'
import { retryInputSchema } from '../../protocol/attest/retry'
import { catalogue, workflowOf } from '../../protocol/delivery/workflows.fixture'
import * as due from '../../protocol/schedule/due'
import * as fence from '../fence/check-calls'
import * as budget from '../runs/budget'
import * as finish from '../runs/finish'
import * as load from '../runs/load'
import * as retryConflict from '../runs/retry-conflict'
import * as operatorSets from '../signer-sets/operator-sets'
import * as chainWait from './chain-wait'
import { admitQueuedRun } from './queue-head'

const NOW_MS = 10 * due.OLDEST_DUE_MS
const FRESH_MS = 300_000
const NODES = {
  new: { seenMs: NOW_MS, about: { features: ['queues'] } },
  old: { seenMs: NOW_MS, about: {} },
  offline: { about: { features: ['queues'] } },
}

/** Admits the first run of a queue, and describes what became of it. */
async function admit({ text = 'webhook dedupe call', run, deployment, nodes, ageMs = 0, ...given }) {
  const { content, terms } = workflowOf(text)
  const committee = nodes ? { operators: nodes.split(' ').map((address) => ({ address })) } : { n: 4 }
  const version = { deployment: {}, bundle: { content }, terms: { ...terms, committee } }
  let result = 'starts'
  vi.spyOn(load, 'loadVersion').mockResolvedValue(version)
  vi.spyOn(due, 'triggerOf').mockReturnValue({ freshMs: FRESH_MS })
  vi.spyOn(due, 'explainInvalidTrigger').mockReturnValue(given.mismatch)
  vi.spyOn(fence, 'findFenceWait').mockResolvedValue(given.fence)
  vi.spyOn(budget, 'findBudgetSkipReason').mockResolvedValue(given.budget)
  vi.spyOn(chainWait, 'findChainWait').mockResolvedValue(given.chain)
  vi.spyOn(retryInputSchema, 'parse').mockReturnValue({})
  vi.spyOn(retryConflict, 'findRetryConflict').mockResolvedValue(given.conflict)
  vi.spyOn(operatorSets, 'collectAcceptances').mockImplementation(async () => given.accepts ?? Promise.reject(new Error('Silence.')))
  vi.spyOn(finish, 'endRun').mockImplementation(async (_deps, _run, end, { code }, change) => {
    result = `${end} as ${code}${change?.openItems ? ' without an item' : ''}`
  })
  const store = {
    deployment: async () => ({ status: 'running', version: run?.version ?? 1, ...deployment }),
    operator: async (address) => NODES[address],
    hasUnqueuedRunBefore: async () => given.followsUnqueued,
    startRetry: async () => !given.hasNewerRun,
    async advance({ reason, version: next, turn }) {
      result = reason?.match(/waits until [^.]+/)?.[0] ?? [next && `version ${next}`, turn].filter(Boolean).join(', ')
    },
  }
  const stored = {
    turn: 'active',
    status: 'due',
    kind: 'message',
    version: 1,
    waitsFor: null,
    note: '',
    triggerKey: 'key',
    dueMs: NOW_MS - ageMs,
    ...run,
  }
  const isAdmitted = await admitQueuedRun({ store, catalogue, clock: { nowMs: () => NOW_MS } }, { ...version, run: stored })
  expect(isAdmitted).toBe(result === 'starts')
  return result
}

const chain = { awaited: 'the chain responds' }
const retry = { kind: 'call_retry', triggerKey: 'retry/1' }
const concurrent = { turn: 'passed', waitsFor: 'precondition' }
const [paused, upgraded] = [{ status: 'paused' }, { version: 2 }]

test.each([
  [{}, 'starts'],
  [{ fence: 'the owner resumes' }, 'waits until the owner resumes'],
  [{ budget: {} }, 'waits until the gas budget allows it'],
  [{ chain, ageMs: due.OLDEST_DUE_MS }, 'waits until the chain responds'],
  [{ chain, ageMs: due.OLDEST_DUE_MS + 1 }, 'failed as queue_timeout'],
  [{ chain, run: { status: 'observing' } }, 'starts'],
  [{ chain, run: concurrent }, 'waiting'],
  [{ deployment: paused }, 'waits until the deployment is resumed'],
  [{ deployment: paused, run: { ...concurrent, status: 'observing' } }, 'waits until the deployment is resumed'],
  [{ deployment: paused, run: { turn: 'passed' } }, 'starts'],
  [{ deployment: { status: 'closed' } }, 'skipped as run_overtaken'],
  [{ deployment: upgraded }, 'version 2'],
  [{ deployment: upgraded, run: concurrent }, 'version 2, waiting'],
  [{ deployment: upgraded, run: concurrent, text: 'webhook notify' }, 'version 2'],
  [{ deployment: upgraded, mismatch: 'Another sender.' }, 'skipped as run_overtaken'],
  [{ deployment: upgraded, run: retry }, 'version 2'],
  [{ deployment: upgraded, run: retry, text: 'webhook perform-once call' }, 'skipped as run_overtaken'],
  [{ run: upgraded }, 'starts'],
  [{ followsUnqueued: true }, 'starts'],
  [{ followsUnqueued: true, run: upgraded, text: 'webhook call' }, 'starts'],
  [{ followsUnqueued: true, run: upgraded }, 'waits until an earlier scheduled or manual run has ended'],
  [{ followsUnqueued: true, run: retry }, 'waits until an earlier scheduled or manual run has ended'],
  [{ hasNewerRun: true, run: retry }, 'waits until a newer run has been signed'],
  [{ run: retry }, 'starts'],
  [{ conflict: {} }, 'starts'],
  [{ conflict: {}, run: retry }, 'skipped as retry_refused'],
  [{ conflict: { isSuperseded: true }, run: retry }, 'skipped as retry_refused without an item'],
  [{ nodes: 'new new new offline', ageMs: FRESH_MS }, 'starts'],
  [{ nodes: 'new new old old', ageMs: FRESH_MS }, 'starts'],
  [{ nodes: 'new new old offline', ageMs: FRESH_MS / 2 }, 'starts'],
  [{ nodes: 'new new old offline', ageMs: FRESH_MS / 2 + 1 }, 'waits until a quorum of upgraded nodes is connected'],
  [{ nodes: 'new new offline offline' }, 'waits until a quorum of its operators’ nodes responds'],
  [{ nodes: 'new new offline offline', accepts: [] }, 'starts'],
])('with %j, the first run of a queue: %s', async (given, expected) => {
  expect(await admit(given)).toBe(expected)
})
