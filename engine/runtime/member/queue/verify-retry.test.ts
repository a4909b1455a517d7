import { concatHex, encodeFunctionData, keccak256, pad } from 'viem'
import { expect, test } from 'vitest'
import { anchorAbi } from '../../../contracts/abi.gen'
import { ANCHOR_ADDRESS } from '../../../contracts/addresses.gen'
import { digestOfReport, withBigints } from '../../../protocol/attest/families'
import { retryKey } from '../../../protocol/attest/retry'
import { pinOf } from '../../../protocol/deploy/approvers/key-changes'
import { DELIVERY_SELECTORS } from '../../../protocol/settle/delivery-event'
import { NO_DRAW } from '../../runs/state'
import { approvedBy, TWO_OF_THREE } from '../../testing/approvers.fixture'
import { messageGraph } from '../../testing/webhook.fixture'
import { evaluateProposal } from '../evaluate-proposal'
import { ACCEPTED, addressesOf, CHAIN, keyAt, NOW_MS, nodeDeps, OPERATORS, STRANGER, verdictOf, word } from '../fake-deps.fixture'
import { observeAsMember } from '../observe'
import {
  actOf,
  bundleOf,
  CONSTANT,
  NEW_INSTANCE,
  OWNER,
  PAY,
  proposalOf,
  RECEIVER,
  signAct,
  taskOf,
  transferred,
  upgradeOf,
  withPrepared,
  withRun,
} from '../task.fixture'
import { verifyTask } from '../verify-task'

const bundle = bundleOf(messageGraph().nodes[0], CONSTANT, PAY)
const named = taskOf('named', bundle)
const [one, two, three] = OPERATORS
const EXPIRY_MS = NOW_MS - 1_000
const lost = { run: word('lost run'), slot: 0 }
const act = { ...actOf(named, 'run', 20).act, action: 'retry', text: { version: 2, name: 'Test', address: OWNER }, ...lost }

/** Returns a retry’s input: the lost call’s report with `change`, as `signers` signed it. */
function inputOf(change = {}, signers = [one, two, three]) {
  const report = {
    deployment: named.deployment.id,
    bundle: bundle.digest,
    setVersion: '1',
    ...lost,
    receiver: RECEIVER,
    setHash: word('set'),
    payloadHash: keccak256('0x1234'),
    deliveryGas: 77_000,
    observedAt: String(EXPIRY_MS - 120_000),
    validUntil: String(EXPIRY_MS),
    ...change,
  }
  const domain = { chain: CHAIN, anchor: ANCHOR_ADDRESS }
  const signatures = signers.map((address) => keyAt(address).sign(digestOfReport(withBigints(report), domain)))
  return { ...domain, report, payload: '0x1234', signatures, committee: { signedAct: named.signedAct, ...NO_DRAW } }
}

const input = inputOf()
const retry = withRun(named, { triggerKey: retryKey(lost), input, act: signAct(act) })
const verify = (task, deps = nodeDeps()) => verdictOf(verifyTask(task, deps))
const OTHER_REPORT = 'The old report is not the one that the owner named.'
const NOT_OWNER = 'The action was not signed by the owner of this deployment.'
const only = (count) => `Only ${count} of 3 members signed the old report.`

test('a retry runs no brick, and signs the old call again under its own run id', async () => {
  const evaluated = await evaluateProposal(retry, proposalOf(retry), nodeDeps(), {})
  expect(evaluated.bundle.content.plan.steps).toEqual([])
  expect(evaluated.trigger).toMatchObject({ delivery: null, watch: null })
  expect(evaluated.outcome.reports).toMatchObject([
    { payload: '0x1234', report: { run: retry.run.id, receiver: RECEIVER, deliveryGas: 77_000 } },
  ])
})

test('a retry may wait in the queue', async () => {
  expect(await verify(withPrepared(retry, { queue: { startedMs: NOW_MS } }))).toBe(ACCEPTED)
})

test.each([
  ['without the old report', { input: {} }, 'The run does not hold the report that it signs again.'],
  [
    'under another key, to sign it twice',
    { triggerKey: retryKey({ ...lost, slot: 1 }) },
    'The run is not named after the call that it signs again.',
  ],
  ['of another run', { input: inputOf({ run: word('other') }) }, OTHER_REPORT],
  ['of another slot', { input: inputOf({ slot: 1 }) }, OTHER_REPORT],
  ['of another deployment', { input: inputOf({ deployment: word('other') }) }, OTHER_REPORT],
  ['of another payload', { input: { ...input, payload: '0x99' } }, 'The payload is not that of the old report.'],
  ['with an earlier expiry', { input: { ...input, report: { ...input.report, validUntil: '1' } } }, only(0)],
  ['on another chain', { input: { ...input, chain: 'eip155:1' } }, only(0)],
  ['with two signatures', { input: inputOf({}, [one, two]) }, only(2)],
  ['with a signature twice', { input: inputOf({}, [one, two, two]) }, only(2)],
  ['with a stranger’s signature', { input: inputOf({}, [one, two, STRANGER]) }, only(2)],
  [
    'with another deployment’s committee',
    { input: { ...input, committee: { signedAct: taskOf('drawn').signedAct, ...NO_DRAW } } },
    NOT_OWNER,
  ],
  ['that a stranger requested', { act: signAct({ ...act, owner: STRANGER, text: { ...act.text, address: STRANGER } }) }, NOT_OWNER],
  ['whose act has expired', { act: signAct({ ...act, expiryMs: NOW_MS - 1 }) }, 'The signed action was not valid at the run’s time.'],
])('a member refuses a retry %s', async (_, change, refusal) => {
  expect(await verify(withRun(retry, change))).toBe(refusal)
})

test('the old report needs a quorum of the committee of its own terms, not of the current one', async () => {
  const signedAct = upgradeOf(named, 2, { committee: { operators: [{ name: 'Stranger', address: STRANGER }] } })
  const signedBy = (signers) => withRun(retry, { input: { ...inputOf({}, signers), committee: { signedAct, ...NO_DRAW } } })
  expect(await verify(signedBy([STRANGER]))).toBe(ACCEPTED)
  expect(await verify(signedBy(OPERATORS))).toBe('Only 0 of 1 members signed the old report.')
})

test('the old report may be from before a transfer that keeps other terms', async () => {
  const deps = nodeDeps()
  deps.node.instance = NEW_INSTANCE
  const moved = transferred({ ...retry, signedAct: upgradeOf(named, 2) })
  expect(await verify(withRun(moved, { act: signAct({ ...act, instance: NEW_INSTANCE }) }), deps)).toBe(ACCEPTED)
})

test('a member observes a retry only once a final block shows that the old report expired undelivered, or the owner declares it unpaid', async () => {
  const observeWith = (change, task = retry) => {
    const deps = nodeDeps()
    Object.assign(deps.chain, change)
    return verdictOf(observeAsMember(task, deps))
  }
  expect(await observeWith({ final: async () => ({ timeMs: EXPIRY_MS + 1 }) })).toBe(ACCEPTED)
  expect(await observeWith({ final: async () => ({ timeMs: EXPIRY_MS }) })).toMatch(/^retry_too_early/)

  const used = { call: async () => '0x01', head: async () => ({ number: 1n, timeMs: NOW_MS }), logs: async () => [] }
  const declared = withRun(retry, { act: signAct({ ...act, unpaid: true }) })
  expect(await observeWith(used)).toMatch(/^retry_refused/)
  expect(await observeWith(used, declared)).toBe(ACCEPTED)
  expect(await observeWith(used, withRun(retry, { act: { ...signAct(act), act: declared.run.act.act } }))).toMatch(/signature/)

  const { id } = named.deployment
  const redelivered = { topics: [DELIVERY_SELECTORS[1], id, lost.run], data: concatHex([pad('0x00'), pad(RECEIVER)]), hash: word('hash') }
  const args = [id, lost.run, lost.slot, RECEIVER, 77_000, BigInt(EXPIRY_MS), input.payload]
  const transaction = async () => ({ to: ANCHOR_ADDRESS, data: encodeFunctionData({ abi: anchorAbi, functionName: 'redeliver', args }) })
  expect(await observeWith({ ...used, logs: async () => [redelivered], transaction }, declared)).toBe('The old report was delivered.')
})

test('a member refuses a retry of a report on a chain that it cannot read', async () => {
  const report = withBigints(input.report)
  const signatures = OPERATORS.map((address) => keyAt(address).sign(digestOfReport(report, { chain: 'eip155:1', anchor: ANCHOR_ADDRESS })))
  const task = withRun(retry, { input: { ...input, chain: 'eip155:1', signatures } })
  expect(await verdictOf(observeAsMember(task, nodeDeps()))).toBe('This worker has no RPC URL for eip155:1.')
})

test('a call from before the approvers is signed again only if a quorum of the current operators signed it', async () => {
  const former = addressesOf('One', 'Two', 'Three', 'Four')
  const formerTerms = upgradeOf(named, 2, { committee: { operators: former.map((address) => ({ name: 'Former', address })) } })
  const keyChange = { earlierActs: [named.signedAct, formerTerms].map(pinOf) }
  const signedAct = signAct({ ...upgradeOf(named, 3, { approvers: TWO_OF_THREE }).act, keyChange })
  const guarded = { ...retry, signedAct, deployment: { ...named.deployment, keyChanges: [signedAct] } }
  const verifyInput = (old) => verify(withRun(guarded, { input: old, act: approvedBy(signAct(act), 'A', 'B') }))
  expect(await verifyInput(input)).toBe(ACCEPTED)
  const forged = { ...inputOf({}, former), committee: { signedAct: formerTerms, ...NO_DRAW } }
  expect(await verifyInput(forged)).toContain('not by a quorum of its current operators')
})
