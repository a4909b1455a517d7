import { encodeAbiParameters, keccak256, parseAbiParameters, toFunctionSelector, toHex, zeroHash } from 'viem'
import { expect, test, vi } from 'vitest'
import example from '../../../bricks/deviation/example.json' with { type: 'json' }
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { encodeFeedWrite } from '../../protocol/settle/encode'
import { CHAIN, catalogue, NOW_MS, nodeDeps, STRANGER, verdictOf } from './fake-deps.fixture'
import { observeAsMember } from './observe'
import { readSettled } from './read-settled'
import { RECEIVER, scheduledBundleOf, taskOf } from './task.fixture'

const gate = { id: 'gate', brick: 'deviation', version: 3, guards: ['write'] }
const targets = { write: [RECEIVER, STRANGER].map((receiver) => ({ chain: CHAIN, receiver, feed: true })) }
const settlements = [
  { node: 'other', feed: { decimals: 2 } },
  { node: 'write', feed: { decimals: 8 } },
]
const state = { values: { gate: { amount: '7', timeMs: 1_000 }, second: { amount: '9', timeMs: 2_000 } } }

/** The feed at `RECEIVER` holds 1.5, and every other feed 2.5. */
function depsWithFeeds() {
  const deps = nodeDeps(NOW_MS + 20_000)
  const round = parseAbiParameters('uint80, int256, uint256, uint256, uint80')
  deps.chain.call = async ({ to }) =>
    encodeAbiParameters(round, [1n, to === RECEIVER ? 150_000_000n : 250_000_000n, 0n, BigInt(NOW_MS / 1_000), 1n])
  return deps
}

function read(prepared, { steps = [gate], ...change } = {}) {
  const content = { plan: { steps: [{ id: 'value', brick: 'constant', version: 1 }, ...steps] }, settlements, ...change }
  const task = { run: { dueMs: NOW_MS }, deployment: {}, prepared: { targets, ...prepared }, state }
  return readSettled(task, { bundle: { content }, catalogue }, depsWithFeeds())
}

test('a member reads each guarded feed', async () => {
  expect(await read({})).toEqual({ 'write/0': { amount: '1.5', updatedAtMs: NOW_MS }, 'write/1': { amount: '2.5', updatedAtMs: NOW_MS } })
})

test('members that share a task read each feed once, and another run reads again', async () => {
  const deps = depsWithFeeds()
  const call = vi.spyOn(deps.chain, 'call')
  const verified = { bundle: { content: { plan: { steps: [gate] }, settlements } }, catalogue }
  const task = { run: { dueMs: NOW_MS }, deployment: {}, prepared: { targets }, state }
  await Promise.all([1, 2, 3, 4].map((worker) => readSettled({ ...task, worker }, verified, deps)))
  expect(call).toHaveBeenCalledTimes(2)
  await readSettled({ ...task, run: { dueMs: NOW_MS + 1_000 } }, verified, deps)
  expect(call).toHaveBeenCalledTimes(4)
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

const [OTHER, DEPLOYMENT] = ['eip155:1', `0x${'11'.repeat(32)}`]
const limit = { id: 'limit', brick: 'jump-limit', version: 1, guards: ['write'] }
const feedOn = (chain) => ({ chain, anchor: ANCHOR_ADDRESS, receiver: RECEIVER, feed: true })
const ON_CHAIN = { amount: '1.5', updatedAtMs: 5_000 }
const PENDING = { amount: '3', updatedAtMs: 5_000 }

/** A report of the value 3. Each signature is its signer’s name. */
function pending(observedAtMs, { signatures = ['a', 'b', 'c'], chain = CHAIN, ...change } = {}) {
  const payload = encodeFeedWrite(300_000_000n, BigInt(observedAtMs))
  const ids = { deployment: DEPLOYMENT, bundle: DEPLOYMENT, run: DEPLOYMENT, setHash: DEPLOYMENT, slot: 0, setVersion: '1', deliveryGas: 0 }
  const report = { ...ids, receiver: RECEIVER, payloadHash: keccak256(payload), observedAt: `${observedAtMs}`, validUntil: `${NOW_MS}` }
  return { chain, anchor: ANCHOR_ADDRESS, payload, signatures, report: { ...report, ...change } }
}

/** Reads from a node that has only the latest state, in which the feed holds a value that was observed at 5,500 ms. */
function readLatest(prepared, { steps = [gate], other = () => new Promise(() => {}), values = state.values } = {}) {
  async function call({ data }, block) {
    if (block) throw new Error('The state is pruned.')
    if (data === toFunctionSelector('latestObservedAtMs()')) return toHex(5_500, { size: 32 })
    return encodeAbiParameters(parseAbiParameters('uint80, int256, uint256, uint256, uint80'), [1n, 150_000_000n, 4n, 5n, 1n])
  }
  const chains = new Map([
    [CHAIN, { call }],
    [OTHER, { call: other }],
  ])
  const deps = { chains, recover: (_, signature) => signature, clock: { sleep: () => new Promise((resolve) => setTimeout(resolve)) } }
  const committee = { q: 3, members: [...'abcd'].map((address) => ({ address })) }
  const own = { committee, targets: { write: [feedOn(CHAIN)] }, pendingWrites: [], ...prepared }
  const task = { run: { dueMs: NOW_MS }, deployment: { id: DEPLOYMENT }, prepared: own, state: { values } }
  return readSettled(task, { bundle: { content: { plan: { steps }, settlements } }, catalogue }, deps)
}

test.each([
  ['no write is pending', [], ON_CHAIN],
  ['a newer write is pending', [pending(5_501), pending(1_000)], PENDING],
  ['its node already shows the pending write', [pending(5_500)], PENDING],
  ['the feed will ignore the pending write', [pending(5_499)], ON_CHAIN],
  ['that write is for another chain', [pending(5_501, { chain: OTHER })], ON_CHAIN],
  ['that write has expired', [pending(5_501, { validUntil: `${NOW_MS - 1}` })], ON_CHAIN],
  ['that write lacks a quorum', [pending(5_501, { signatures: ['a', 'b', 'b', 'x'] })], ON_CHAIN],
  ['that write has another payload than was signed', [pending(5_501, { payloadHash: DEPLOYMENT })], ON_CHAIN],
  ['that write is another deployment’s', [pending(5_501, { deployment: zeroHash })], ON_CHAIN],
])('a member knows what a feed will hold if %s', async (_, pendingWrites, value) => {
  expect(await readLatest({ pendingWrites })).toEqual({ 'write/0': value })
})

test('a first-generation feed is ordered by its value’s time, and not by its block’s', async () => {
  const first = { write: [{ ...feedOn(CHAIN), anchor: STRANGER }] }
  expect(await readLatest({ targets: first, pendingWrites: [pending(4_500)] })).toMatchObject({ 'write/0': { amount: '3' } })
})

test('a queued run overwrites a write that it cannot verify, but that never removes a Jump limit’s only reference', async () => {
  const prepared = { queue: { startedMs: NOW_MS }, pendingWrites: [pending(5_501, { signatures: [] })] }
  expect(await readLatest(prepared)).toEqual({ 'write/0': null })
  expect(await readLatest(prepared, { steps: [limit, gate] })).toEqual({ 'write/0': ON_CHAIN })
})

test('a chain that hangs delays no other, and its feeds count as holding what was sent to them', async () => {
  const both = { write: [feedOn(OTHER), feedOn(CHAIN)] }
  expect(await readLatest({ targets: both })).toEqual({ 'write/0': ON_CHAIN, 'write/1': ON_CHAIN })
  expect(await readLatest({ targets: both, pendingWrites: [pending(5_501, { chain: OTHER })] })).toMatchObject({ 'write/0': PENDING })
})

test('a member waits for a chain that is down only if it is the only one, or has a Jump limit’s only reference', async () => {
  const other = () => Promise.reject(new Error('The chain is down.'))
  const apart = { targets: { write: [feedOn(OTHER)], other: [feedOn(CHAIN)] } }
  const beside = { ...gate, id: 'second', guards: ['other'] }
  await expect(readLatest(apart, { other })).rejects.toThrow('is down')
  await expect(readLatest(apart, { other, steps: [limit, beside] })).rejects.toThrow('is down')
  const values = { limit: { reference: { amount: '1', timeMs: 1 } } }
  expect(await readLatest(apart, { other, steps: [limit, beside], values })).toMatchObject({ 'write/0': null })
  expect(await readLatest(apart, { other, steps: [gate, beside] })).toMatchObject({ 'write/0': { amount: '7' } })
})
