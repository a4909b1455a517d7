import { encodeAbiParameters, parseAbiParameters } from 'viem'
import { expect, test, vi } from 'vitest'
import example from '../../../bricks/deviation/example.json' with { type: 'json' }
import { CHAIN, catalogue, NOW_MS, nodeDeps, STRANGER, verdictOf } from './fake-deps.fixture'
import { observeAsMember } from './observe'
import { readSettled } from './read-settled'
import { RECEIVER, scheduledBundleOf, taskOf } from './task.fixture'

const gate = { id: 'gate', brick: 'deviation', version: 2, guards: ['write'] }
const targets = { write: [RECEIVER, STRANGER].map((receiver) => ({ chain: CHAIN, receiver, feed: true })) }
const settlements = [
  { node: 'other', feed: { decimals: 2 } },
  { node: 'write', feed: { decimals: 8 } },
]
const state = { values: { gate: { amount: '7', timeMs: 1_000 }, second: { amount: '9', timeMs: 2_000 } } }

/** The feed at `RECEIVER` holds 1.5, and every other feed 2.5. Each was updated in the block that is read. */
function depsWithFeeds() {
  const deps = nodeDeps(NOW_MS + 20_000)
  const round = parseAbiParameters('uint80, int256, uint256, uint256, uint80')
  deps.chain.finalAt = async (timeMs) => ({ timeMs })
  deps.chain.call = async ({ to }, { timeMs }) =>
    encodeAbiParameters(round, [1n, to === RECEIVER ? 150_000_000n : 250_000_000n, 0n, BigInt(timeMs / 1_000), 1n])
  return deps
}

function read(prepared, { steps = [gate], ...change } = {}) {
  const content = { plan: { steps: [{ id: 'value', brick: 'constant', version: 1 }, ...steps] }, settlements, ...change }
  const task = { run: { dueMs: NOW_MS }, prepared: { targets, ...prepared }, state }
  return readSettled(task, { bundle: { content }, catalogue }, depsWithFeeds())
}

test.each([
  ['the due time of a run', undefined, NOW_MS],
  ['the start of a queued run', { startedMs: NOW_MS + 5_000 }, NOW_MS + 5_000],
])('a member reads each guarded feed as of %s, whatever its own clock says', async (_, queue, updatedAtMs) => {
  expect(await read({ queue })).toEqual({ 'write/0': { amount: '1.5', updatedAtMs }, 'write/1': { amount: '2.5', updatedAtMs } })
})

test.each([
  ['the gate’s last pass', 'last_pass', [gate], { amount: '7', updatedAtMs: 1_000 }],
  ['empty if the gate has never passed', 'last_pass', [{ ...gate, id: 'new' }], null],
  ['empty if two gates could have written it', 'last_pass', [gate, { ...gate, id: 'second' }], null],
  ['empty if the state does not record that write', 'unknown', [gate], null],
])('while a queued write is not final, a feed counts as %s', async (_, pendingWrite, steps, value) => {
  expect(await read({ queue: { startedMs: NOW_MS, pendingWrite } }, { steps })).toEqual({ 'write/0': value, 'write/1': value })
})

test('members that share a task find the block once and read each feed once, and another run reads again', async () => {
  const deps = depsWithFeeds()
  const [finalAt, call] = [vi.spyOn(deps.chain, 'finalAt'), vi.spyOn(deps.chain, 'call')]
  const verified = { bundle: { content: { plan: { steps: [gate] }, settlements } }, catalogue }
  const task = { run: { dueMs: NOW_MS }, prepared: { targets }, state }
  await Promise.all([1, 2, 3, 4].map((worker) => readSettled({ ...task, worker }, verified, deps)))
  expect([finalAt.mock.calls.length, call.mock.calls.length]).toEqual([1, 2])
  const later = await readSettled({ ...task, run: { dueMs: NOW_MS + 1_000 } }, verified, deps)
  expect(later['write/0']).toEqual({ amount: '1.5', updatedAtMs: NOW_MS + 1_000 })
})

test('a member refuses a guarded feed on a chain that it cannot read, or that the bundle does not write', async () => {
  const elsewhere = { write: [{ chain: 'eip155:1', receiver: RECEIVER, feed: true }] }
  expect(await verdictOf(read({ targets: elsewhere }))).toBe('There is no feed at write/0.')
  expect(await verdictOf(read({}, { settlements: [{ node: 'write' }] }))).toBe('There is no feed at write/0.')
})

test('a member signs the feed values that it has read, even if its sources fail', async () => {
  const http = { request: async () => ({ status: 404, headers: {}, body: '', receivedAtMs: NOW_MS }) }
  const { body } = await observeAsMember(taskOf('named', scheduledBundleOf(example)), { ...depsWithFeeds(), http })
  expect(body.settled).toEqual({ 'feed/0': { amount: '2.5', updatedAtMs: NOW_MS } })
})
