import { describe, expect, test } from 'vitest'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { handoverDigest, signerSetDigest } from '../../protocol/attest/report-digest'
import { epochMs } from '../../protocol/schedule/due'
import { signersHash } from '../../protocol/settle/encode'
import {
  ACCEPTED,
  anchorWith,
  CHAIN,
  chainSettings,
  EPOCH,
  keyAt,
  NOW_MS,
  STRANGER,
  simulatedDeps,
  vault,
  verdictOf,
} from './fake-deps.fixture'
import { signSetAsMember } from './sign-set'
import { drawOf, taskOf, termsOf, upgradeOf, VALIDITY_MS } from './task.fixture'

const [v1, v2] = [taskOf('v1'), taskOf('drawn')]
const addressesIn = ({ members }) => members.map(({ address }) => address)

function setOf(version, epoch, signedAct = v2.signedAct, { deployment } = v2) {
  return { ...drawOf(termsOf({ signedAct }), deployment.id, epoch), version, signedAct }
}

const outgoing = setOf(1, EPOCH - 1)
const next = setOf(2, EPOCH)
const [worker] = outgoing.members
const task = { deployment: v2.deployment, chain: CHAIN, anchor: ANCHOR_ADDRESS, outgoing, next, deadlineMs: NOW_MS + epochMs, worker }
const v1Outgoing = setOf(1, EPOCH - 1, v1.signedAct, v1)
const v1Task = {
  deployment: v1.deployment,
  chain: CHAIN,
  anchor: chainSettings.anchor,
  worker: v1Outgoing.members[0],
  outgoing: v1Outgoing,
  next: setOf(2, EPOCH, v1.signedAct, v1),
}

/** Returns the dependencies of workers whose chain shows a task’s outgoing set as version 1. */
function depsFor({ anchor, deployment, outgoing }, { nowMs = NOW_MS, registeredMs = NOW_MS } = {}) {
  const deps = simulatedDeps(nowMs)
  deps.chain.call = anchorWith(anchor, deployment.id, [addressesIn(outgoing)], registeredMs)
  return deps
}

const sign = (changed, deps = depsFor(changed)) => verdictOf(signSetAsMember(changed, deps))

test('a member signs the next set’s version, members and validity, and on the v2 anchor its deadline', async () => {
  const bodyOf = ({ deployment, next }, validityMs) => ({
    deployment: deployment.id,
    version: 2n,
    signersHash: signersHash(addressesIn(next)),
    validityMs,
  })
  const upgraded = { ...task, next: setOf(2, EPOCH, upgradeOf(v2, 2, { validityMs: 90_000 })) }
  const v2Digest = handoverDigest(
    { ...bodyOf(upgraded, 90_000n), deadlineMs: BigInt(task.deadlineMs) },
    { chainId: 31_337, anchor: ANCHOR_ADDRESS },
  )
  expect(await signSetAsMember(upgraded, depsFor(task))).toBe(keyAt(worker.address).sign(v2Digest))
  const v1Digest = signerSetDigest(bodyOf(v1Task, BigInt(VALIDITY_MS)), { chainId: 31_337, anchor: chainSettings.anchor })
  expect(await signSetAsMember(v1Task, depsFor(v1Task))).toBe(keyAt(v1Task.worker.address).sign(v1Digest))
})

const NOT_DRAWN = 'The committee is not the one that was drawn.'
const NOT_OWNER = 'The action was not signed by the owner of this deployment.'
const DEADLINE = 'Only the second generation has a deadline, and it needs one.'
const outsider = { index: 1_000, address: vault.worker(1_000).address }

test.each([
  [
    'for another worker’s address',
    { worker: { ...worker, index: outsider.index } },
    `The task is for ${worker.address}, which is not this worker’s address.`,
  ],
  ['for a worker outside the outgoing set', { worker: outsider }, 'The worker is not in the outgoing set.'],
  ['that repeats the version', { next: { ...next, version: 1 } }, 'Set 1 does not follow set 1.'],
  ['that skips a version', { next: { ...next, version: 3 } }, 'Set 3 does not follow set 1.'],
  ['to an earlier epoch', { next: setOf(2, EPOCH - 2) }, `Epoch ${EPOCH - 2} is older than the outgoing set’s, ${EPOCH - 1}.`],
  [
    'within an epoch under the same terms',
    { next: setOf(2, EPOCH - 1) },
    `Epoch ${EPOCH - 1} is not newer than the outgoing set’s, and neither are the owner’s terms.`,
  ],
  [
    'to older terms',
    { outgoing: { ...outgoing, signedAct: upgradeOf(v2, 2) } },
    'The new set is drawn by terms older than the outgoing set’s.',
  ],
  ['to members that were not drawn', { next: { ...next, members: [outsider, ...next.members.slice(1)] } }, NOT_DRAWN],
  ['from a set that claims an earlier epoch', { outgoing: { ...setOf(1, EPOCH - 2), members: outgoing.members } }, NOT_DRAWN],
  ['to the terms of another deployment', { next: { ...next, signedAct: v1.signedAct } }, NOT_OWNER],
  ['from the terms of another deployment', { outgoing: { ...outgoing, signedAct: v1.signedAct } }, NOT_OWNER],
  ['on an unknown chain', { chain: 'eip155:1' }, `This worker knows no anchor ${ANCHOR_ADDRESS} on eip155:1.`],
  [
    'on the other generation’s anchor',
    { anchor: chainSettings.anchor },
    `This worker knows no anchor ${chainSettings.anchor} on ${CHAIN}.`,
  ],
  ['without a deadline', { deadlineMs: undefined }, DEADLINE],
  ['with a deadline beyond a day', { deadlineMs: NOW_MS + epochMs + 1 }, 'The handover would stay valid for more than a day.'],
  [
    'from a version that is not registered',
    { outgoing: { ...outgoing, version: 2 }, next: { ...next, version: 3 } },
    `Set 2 is not registered on ${CHAIN}.`,
  ],
])('a member refuses a handover %s', async (_, change, refusal) => {
  expect(await sign({ ...task, ...change }, depsFor(task))).toBe(refusal)
})

test('a member refuses a deadline on the v1 anchor', async () => {
  expect(await sign({ ...v1Task, deadlineMs: NOW_MS })).toBe(DEADLINE)
})

test('a member refuses a handover if the anchor has other members, or does not exist', async () => {
  expect(await sign(task, depsFor({ ...task, outgoing: next }))).toBe(`Set 1 is not registered on ${CHAIN}.`)
  expect(await sign(task, depsFor({ ...task, anchor: STRANGER }))).toBe(`Set 1 is not registered on ${CHAIN}.`)
})

test('newer terms may change the set within an epoch', async () => {
  expect(await sign({ ...task, next: setOf(2, EPOCH - 1, upgradeOf(v2, 2, { committee: { n: 7, minConfidence: 5 } })) })).toBe(ACCEPTED)
})

test('a member signs an epoch’s set from 30 s before that epoch', async () => {
  const signAt = (nowMs) => sign(v1Task, depsFor(v1Task, { nowMs }))
  expect(await signAt(EPOCH * epochMs - 30_000)).toBe(ACCEPTED)
  expect(await signAt(EPOCH * epochMs - 30_001)).toBe(`Epoch ${EPOCH} has not begun.`)
})

test('a member signs one set for a version, as often as it is asked', async () => {
  const deps = depsFor(task, { nowMs: NOW_MS + epochMs })
  expect([await sign(task, deps), await sign(task, deps)]).toEqual([ACCEPTED, ACCEPTED])
  const later = setOf(2, EPOCH + 1)
  expect(await sign({ ...task, next: later }, deps)).toBe(
    `vouched_elsewhere: The worker already signed another set as version 2, ${signersHash(addressesIn(next))}.`,
  )
  deps.chain.call = anchorWith(ANCHOR_ADDRESS, v2.deployment.id, [[STRANGER], addressesIn(outgoing)])
  expect(await sign({ ...task, outgoing: { ...outgoing, version: 2 }, next: { ...later, version: 3 } }, deps)).toBe(ACCEPTED)
})

test('the journal records a signed set under its chain, anchor, deployment, version and worker', async () => {
  const deps = depsFor(task)
  await signSetAsMember(task, deps)
  const setKey = { chain: CHAIN, anchor: ANCHOR_ADDRESS, deploymentId: v2.deployment.id, version: 2 }
  // The journal answers another set under that key with the one that it has.
  expect(await deps.journal.vouch(setKey, worker.address, signersHash([STRANGER]), NOW_MS)).toBe(signersHash(addressesIn(next)))
})

describe('an outgoing set without its draw', () => {
  const lost = { ...task, outgoing: { version: 1, members: outgoing.members } }
  const gap = { fromMs: NOW_MS - 10, toMs: NOW_MS + 10, terms: {} }
  const NO_RESTORE = 'Set 1 comes without its draw, and no restore has lost that.'

  test.each([
    ['is accepted if it was registered in a restore’s gap', [gap], next, ACCEPTED],
    ['is refused without a restore', undefined, next, NO_RESTORE],
    ['is refused if it was registered after the restore', [{ ...gap, fromMs: 0, toMs: NOW_MS - 60_001 }], next, NO_RESTORE],
    ['may hand over to the backup’s terms', [{ ...gap, terms: { [v2.deployment.id]: 1 } }], next, ACCEPTED],
    [
      'may not hand over to older terms',
      [{ ...gap, terms: { [v2.deployment.id]: 2 } }],
      next,
      'The new set is drawn by terms older than the backup’s.',
    ],
    [
      'may not hand over to an epoch before its registration',
      [gap],
      setOf(2, EPOCH - 1),
      `Epoch ${EPOCH - 1} is older than the outgoing set’s, ${EPOCH}.`,
    ],
  ])('%s', async (_, gaps, following, verdict) => {
    const deps = depsFor(lost)
    deps.vault.gaps = gaps
    expect(await sign({ ...lost, next: following }, deps)).toBe(verdict)
  })
})
