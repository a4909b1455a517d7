import { encodeFunctionData, keccak256, parseAbi } from 'viem'
import { describe, expect, test } from 'vitest'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { setHashOf } from '../../protocol/agree/agree-on'
import { OUTCOME_SLOT } from '../../protocol/attest/attestation'
import { outcomeDigestOf } from '../../protocol/attest/evaluate-tail'
import { digestOfReport } from '../../protocol/attest/families'
import { observationHash, stateHash } from '../../protocol/observe/witness'
import { epochMs } from '../../protocol/schedule/due'
import { idOf, resultOrCode } from '../testing/stand-ins.fixture'
import { attestAsMember, signOnce } from './attest'
import { evaluateProposal } from './evaluate-proposal'
import { ACCEPTED, CHAIN, keyAt, NOW_MS, nodeDeps, STRANGER, simulatedDeps, verdictOf, word } from './fake-deps.fixture'
import {
  dueAt,
  payoutBundle,
  proposalOf,
  RECEIVER,
  signBody,
  taskOf,
  upgradeOf,
  VALIDITY_MS,
  withPrepared,
  withState,
} from './task.fixture'

const [drawn, named] = [taskOf('drawn'), taskOf('named')]
const attest = (task, deps, times = undefined) => verdictOf(attestAsMember(task, proposalOf(task, times), deps))
const thrice = (timeMs) => [timeMs, timeMs, timeMs]

test('a member signs the outcome and the report that follow from the terms, the state and the observations', async () => {
  const task = withState(taskOf('named', payoutBundle), 4)
  const { deployment, run, worker } = task
  const proposal = proposalOf(task, [NOW_MS + 1, NOW_MS + 2, NOW_MS + 9])
  const { outcome } = await evaluateProposal(task, proposal, nodeDeps(), {})
  const report = {
    deployment: deployment.id,
    bundle: payoutBundle.digest,
    setVersion: 2n,
    run: run.id,
    slot: 0,
    receiver: RECEIVER,
    payloadHash: keccak256(encodeFunctionData({ abi: parseAbi(['function pay(uint256)']), args: [5n] })),
    deliveryGas: outcome.reports[0].report.deliveryGas,
    setHash: proposal.setHash,
    observedAt: BigInt(NOW_MS + 2),
    validUntil: BigInt(NOW_MS + 2 + VALIDITY_MS),
  }
  const nextState = { stateVersion: 5, stateHash: stateHash(5, { value: { total: '5' } }), termsNonce: 1 }
  const signed = (slot, digest) => ({ run: run.id, worker: worker.address, slot, digest, signature: keyAt(worker.address).sign(digest) })
  // The coordinator’s own results are in the proposal too, and must not count.
  expect(await attestAsMember(task, { ...proposal, nowMs: 1, values: { value: { value: '9' } } }, nodeDeps())).toEqual([
    signed(OUTCOME_SLOT, outcomeDigestOf({ deployment: deployment.id, run: run.id, kind: 'settle', ...nextState })),
    signed(0, digestOfReport(report, { chain: CHAIN, anchor: ANCHOR_ADDRESS })),
  ])
})

test('a member signs one set for a run, and answers a repeated request with its first signatures', async () => {
  const deps = simulatedDeps()
  const proposal = proposalOf(drawn)
  const first = await attestAsMember(drawn, proposal, deps)
  const otherVersion = withPrepared(drawn, { targets: { write: [{ ...drawn.prepared.targets.write[0], setVersion: 3 }] } })
  expect(await attestAsMember(otherVersion, proposal, deps)).toEqual(first)
  expect(await attest(drawn, deps, thrice(NOW_MS + 1))).toBe(
    `bound_elsewhere: The worker has already signed another set of observations for this run, ${proposal.setHash}.`,
  )
})

describe('a member that has signed a set refuses it', () => {
  const proposal = proposalOf(drawn)
  const [first, second, third] = proposal.set
  const of = (...set) => ({ set, setHash: setHashOf(set) })
  const withThird = (change) => of(first, second, signBody({ ...third.body, ...change }))
  const at = `The observation of ${third.body.worker}`
  const OTHER_START = 'The set does not agree: Only 2 workers started from the same input, state and last settled values; 3 must.'

  test.each([
    ['with a stranger’s observation', withThird({ worker: STRANGER }), `The observation of ${STRANGER} is not from a committee member.`],
    ['with an observation twice', of(first, third, third), `${at} appears twice.`],
    ['with an observation of another run', withThird({ run: word('other') }), `${at} belongs to another run.`],
    ['with an observation of another bundle', withThird({ bundle: payoutBundle.digest }), `${at} was made with another bundle.`],
    [
      'with a changed observation',
      { ...proposal, set: [first, second, { ...third, body: { ...third.body, observedAtMs: NOW_MS + 1 } }] },
      `${at} has an invalid signature.`,
    ],
    [
      'with an observation that another member signed',
      of(first, second, { ...third, signature: keyAt(first.body.worker).sign(observationHash(third.body)) }),
      `${at} has an invalid signature.`,
    ],
    ['without a quorum', of(first, second), 'The set does not agree: 2 of 4 workers answered; 3 must.'],
    ['with an observation of another input', withThird({ inputHash: word('other') }), OTHER_START],
    ['with an observation of another state', withThird({ stateHash: word('other') }), OTHER_START],
    ['under another hash', { ...proposal, setHash: word('other') }, 'The set holds observations that do not belong to it.'],
  ])('%s', async (_, changed, refusal) => {
    const deps = simulatedDeps()
    await attestAsMember(drawn, proposal, deps)
    expect(await verdictOf(attestAsMember(drawn, changed, deps))).toBe(refusal)
  })

  test('for another state than its observations started from', async () => {
    const verdict = await verdictOf(attestAsMember(withState(drawn, 1), proposal, simulatedDeps()))
    expect(verdict).toMatch(/^The set does not agree: Only 0 workers started from the same input/)
  })
})

test('an observation of an earlier release, which names no bundle, counts', async () => {
  const set = proposalOf(drawn).set.map(({ body: { bundle: _, ...body } }) => signBody(body))
  expect(await verdictOf(attestAsMember(drawn, { set, setHash: setHashOf(set) }, simulatedDeps()))).toBe(ACCEPTED)
})

const FUTURE = 'The observations are dated in the future.'

test.each([
  ['a median time 30 s ahead of its clock', [NOW_MS + 30_000, NOW_MS + 30_000, NOW_MS + 40_000], NOW_MS, NOW_MS - 1, FUTURE],
  [
    'a set that spans an outage and ends 30 s ahead of its clock',
    [...thrice(NOW_MS), NOW_MS + 60_000],
    NOW_MS + 30_000,
    NOW_MS + 29_999,
    FUTURE,
  ],
  ['a report until it expires', thrice(NOW_MS), NOW_MS + VALIDITY_MS, NOW_MS + VALIDITY_MS + 1, 'The report would already be expired.'],
  [
    'a run one epoch longer than it would observe it',
    thrice(NOW_MS + 8 * epochMs),
    NOW_MS + 8 * epochMs,
    NOW_MS + 8 * epochMs + 1,
    expect.stringMatching(/^The run was due too long ago/),
  ],
])('a member signs %s, and not a millisecond beyond', async (_, times, acceptedMs, refusedMs, refusal) => {
  expect(await attest(drawn, simulatedDeps(acceptedMs), times)).toBe(ACCEPTED)
  expect(await attest(drawn, simulatedDeps(refusedMs), times)).toEqual(refusal)
})

test.each([
  ['begins 30 s before the run was due', [NOW_MS - 30_000, NOW_MS + 1, NOW_MS + 1], [NOW_MS - 30_001, NOW_MS + 1, NOW_MS + 1]],
  ['lasts 30 s longer than a report is valid', [NOW_MS, NOW_MS + 150_000, NOW_MS + 150_000], [NOW_MS, NOW_MS + 150_001, NOW_MS + 150_001]],
])('a member signs a set that spans an outage and %s, and no wider one', async (_, accepted, refused) => {
  expect(await attest(drawn, simulatedDeps(NOW_MS + 120_001), accepted)).toBe(ACCEPTED)
  expect(await attest(drawn, simulatedDeps(NOW_MS + 120_001), refused)).toMatch(/^The set does not agree/)
})

test('a member signs only with its own key', async () => {
  const worker = named.prepared.committee.members[1]
  const notOwn = ({ address }) => `The task is for ${address}, which is not this worker’s address.`
  expect(await attest({ ...named, worker }, nodeDeps())).toBe(notOwn(worker))
  expect(await attest(named, simulatedDeps())).toBe(notOwn(named.worker))
})

test('a node that has signed under newer terms refuses a run under the older ones', async () => {
  const deps = nodeDeps()
  expect(await attest({ ...named, signedAct: upgradeOf(named, 2) }, deps)).toBe(ACCEPTED)
  expect(await attest(dueAt(named, NOW_MS - 60_000), deps)).toBe('The owner has signed newer terms for this deployment.')
})

test('simulated workers finish a run under the older terms after an upgrade', async () => {
  const deps = simulatedDeps()
  expect(await attest({ ...drawn, signedAct: upgradeOf(drawn, 2) }, deps)).toBe(ACCEPTED)
  expect(await attest(dueAt(drawn, NOW_MS - 60_000), deps)).toBe(ACCEPTED)
})

test('a node refuses a set with an observation from the first 30 s of its journal', async () => {
  const deps = nodeDeps()
  deps.node.journalSinceMs = NOW_MS - 30_000
  expect(await attest(named, deps, [NOW_MS - 1, NOW_MS, NOW_MS])).toMatch(/^The node’s journal began at/)
  expect(await attest(named, deps)).toBe(ACCEPTED)
})

test('a member does not sign a second payout from one state while the first can be delivered', async () => {
  const [task, deps] = [taskOf('drawn', payoutBundle), simulatedDeps()]
  expect(await attest(task, deps)).toBe(ACCEPTED)
  expect(await attest(dueAt(task, NOW_MS - 60_000), deps)).toMatch(`state_reserved: The call of run ${task.run.id} can still be delivered`)
})

test('from 30 s before the next epoch, simulated workers refuse a run that another committee has signed', async () => {
  const attestAt = async (nowMs, signer) => {
    const deps = simulatedDeps(nowMs)
    await deps.journal.sign(drawn.run.id, signer, word('set'), [])
    return attest(drawn, deps, thrice(nowMs))
  }
  const edgeMs = NOW_MS + epochMs / 2 - 30_000
  expect(await attestAt(edgeMs, STRANGER)).toBe('Another committee has already signed this run.')
  expect(await attestAt(edgeMs - 1, STRANGER)).toBe(ACCEPTED)
  expect(await attestAt(edgeMs, drawn.prepared.committee.members[1].address)).toBe(ACCEPTED)
})

test('of two committees that sign a run at the same moment, at least one refuses', async () => {
  const nowMs = NOW_MS + epochMs
  const deps = simulatedDeps(nowMs)
  const { sign } = deps.journal
  deps.journal.sign = (...args) => sign(drawn.run.id, STRANGER, word('set'), []).then(() => sign(...args))
  expect(await attest(drawn, deps, thrice(nowMs))).toBe('Another committee has already signed this run.')
})

test('a node keeps nothing of a set that it refuses to sign', async () => {
  const [task, deps] = [taskOf('named', payoutBundle), nodeDeps()]
  await deps.journal.sign(task.run.id, task.worker.address, word('set'), [])
  expect(await attest(task, deps)).toMatch(/^bound_elsewhere/)
  expect(await deps.journal.kept(task.deployment.id, task.worker.address, 'proposal', 10)).toEqual([])
})

test('a node keeps the state and the proposal of a run with state, and no proposal of another run', async () => {
  const keptAfter = async (task, kind) => {
    const deps = nodeDeps()
    await attestAsMember(task, proposalOf(task), deps)
    return deps.journal.kept(task.deployment.id, task.worker.address, kind, 10)
  }
  const task = withState(taskOf('named', payoutBundle), 4)
  const { run, signedAct, state, prepared } = task
  const content = { run, signedAct, targets: prepared.targets, state: { values: state.values }, agreement: proposalOf(task) }
  expect(await keptAfter(task, 'proposal')).toMatchObject([{ rank: [1, 4], name: run.id, content }])
  expect(await keptAfter(task, 'state')).toMatchObject([{ rank: [1, 4], content: { values: state.values, proof: { epoch: 0 } } }])
  expect(await keptAfter(named, 'proposal')).toEqual([])
})

test.each([
  ['the same rows', { pay: [0] }, []],
  ['other rows', { pay: [0, 1] }, 'bound_elsewhere'],
  ['no rows', undefined, 'bound_elsewhere'],
])('a worker that has signed rows of a list is asked for the same set with %s', async (_, dueRows, reply) => {
  let bound: string
  async function sign(_run, _worker, binding) {
    bound ??= binding
    return { bound, standing: [] }
  }
  const signRows = (dueRows) =>
    signOnce({ run: {}, worker: {}, prepared: {} }, { setHash: idOf(1), dueRows }, [], { journal: { sign }, clock: { nowMs: () => 0 } })
  await signRows({ pay: [0] })
  expect(await resultOrCode(signRows(dueRows))).toEqual(reply)
})

test('a member evaluates a set with the rows of each proposal, not with those that it has seen first', async () => {
  const [deps, proposal] = [simulatedDeps(), proposalOf(drawn)]
  for (const dueRows of [{ pay: [0] }, { pay: [1] }, undefined])
    expect((await evaluateProposal(drawn, { ...proposal, dueRows }, deps, {})).agreement.dueRows).toEqual(dueRows)
})
