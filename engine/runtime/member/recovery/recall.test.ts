import { expect, test } from 'vitest'
import { publicKeyOf, pureAddress } from '../../../protocol/polkadot/accounts'
import { actKey } from '../../../protocol/schedule/due'
import { NO_DRAW } from '../../runs/state'
import { createNodeMember } from '../create-members'
import {
  ACCEPTED,
  admitNothing,
  CHAIN,
  INSTANCE,
  keyAt,
  NOT_ADMITTED,
  NOW_MS,
  nodeDeps,
  OPERATORS,
  REGISTRARS,
  STRANGER,
  verdictOf,
} from '../fake-deps.fixture'
import { actOf, dueAt, feedBundle, OWNER, payoutBundle, proposalOf, signAct, taskOf, upgradeOf, withRun, withState } from '../task.fixture'

const payout = taskOf('named', payoutBundle)
const { deployment, signedAct, worker, bundleText } = payout
const request = { deployment, signedAct, newestAct: signedAct, worker }
const recall = (change, deps = nodeDeps()) => verdictOf(createNodeMember(deps).recall({ ...request, ...change }))
const recalled = async (deps) => (await createNodeMember(deps).recall(request)).deployments
const stateOf = (version, signers = undefined) => withState(payout, version, signers).state
const NEWER_TERMS = 'The owner has signed newer terms for this deployment.'

function accountBy(founders) {
  const account = { founderKeys: founders.map((address) => publicKeyOf(keyAt(address))), height: 7, index: 1 }
  return { ...account, address: pureAddress(account, deployment.id), collection: 1 }
}

test('a node returns the version, the acts, the state and the proposal that it has seen in a run', async () => {
  const deps = nodeDeps()
  expect(await recalled(deps)).toEqual([])
  const [runAct, resume] = [actOf(payout, 'run', 3), actOf(payout, 'resume', 2)]
  const task = { ...withRun(withState(payout, 4), { triggerKey: actKey(3), act: runAct }), newestAct: resume }
  await createNodeMember(deps).observe(task)
  await createNodeMember(deps).attest(task, proposalOf(task))
  const state = { ...task.state, proof: { ...task.state.proof, ...NO_DRAW } }
  expect(await recalled(deps)).toMatchObject([
    {
      ...{ deployment: { ...deployment, instance: INSTANCE }, signedAct, bundleText, newestAct: resume, statusAct: resume, runAct },
      ...{ lastRunMs: NOW_MS, state, proposals: [{ run: task.run, bundleText, state, agreement: proposalOf(task) }] },
    },
  ])
})

test('a node returns no proposal from before its newest state', async () => {
  const deps = nodeDeps()
  const task = withState(payout, 4)
  await createNodeMember(deps).attest(task, proposalOf(task))
  deps.chain.call = async () => '0x01'
  await createNodeMember(deps).observe(withState(dueAt(payout, NOW_MS - 60_000), 6))
  expect(await recalled(deps)).toMatchObject([{ state: { version: 6 }, proposals: [] }])
})

test('a node keeps the copy of a bundle, a state and the accounts on the target chains', async () => {
  const deps = nodeDeps()
  const account = accountBy(OPERATORS)
  expect(await recall({ bundleText, state: stateOf(4), accounts: { [CHAIN]: account, other: account } }, deps)).toBe(ACCEPTED)
  const [kept] = await recalled(deps)
  expect(kept).toMatchObject({ bundleText, state: { version: 4 } })
  expect(kept.accounts).toEqual({ [CHAIN]: account })
  expect(await recall({ bundleText, state: stateOf(3) }, deps)).toBe(
    'The state is older than one that this worker has already used, version 4.',
  )
})

test.each([
  [
    'for other operators',
    { signedAct: upgradeOf(payout, 2, { committee: { operators: [{ name: 'Other', address: STRANGER }] } }) },
    'The terms do not name this operator.',
  ],
  [
    'with a stranger’s close',
    { newestAct: signAct({ ...actOf(payout, 'close', 2).act, owner: STRANGER }) },
    'The action was not signed by the owner of this deployment.',
  ],
  [
    'with two acts of one nonce',
    { newestAct: actOf(payout, 'close', 1) },
    'The owner has signed a different action with the same number, 1.',
  ],
  [
    'with another bundle',
    { bundleText: feedBundle.text },
    `bundle_altered: The bundle’s text has the id ${feedBundle.id}, not ${payoutBundle.id}.`,
  ],
  [
    'with an account that others created',
    { bundleText, accounts: { [CHAIN]: accountBy(REGISTRARS) } },
    'The deployment’s account was not created by its founders.',
  ],
  ['with a state that no quorum signed', { bundleText, state: stateOf(4, OPERATORS.slice(2)) }, 'Only 2 of 3 members signed the state.'],
])('a node refuses a recall %s', async (_, change, refusal) => {
  expect(await recall(change)).toBe(refusal)
})

test('a node’s policy must admit the terms, and the bundle of a copy', async () => {
  const deps = nodeDeps()
  deps.node.admit = admitNothing
  expect(await recall({}, deps)).toBe(NOT_ADMITTED)
  deps.node.admit = async ({ bundle }) => bundle && admitNothing()
  expect([await recall({}, deps), await recall({ bundleText }, deps)]).toEqual([ACCEPTED, NOT_ADMITTED])
})

test('under superseded terms a node keeps a bundle, but no state', async () => {
  const deps = nodeDeps()
  await createNodeMember(deps).accept({ ...payout, signedAct: upgradeOf(payout, 2) })
  expect([await recall({ bundleText }, deps), await recall({ bundleText, state: stateOf(4) }, deps)]).toEqual([ACCEPTED, NEWER_TERMS])
})

test.each([
  ['a pause stops runs at once', actOf(payout, 'pause', 2), 'The owner has signed a newer action for this deployment, number 2.'],
  ['an upgrade lets runs in progress finish', upgradeOf(payout, 2), ACCEPTED],
])('in a recall, %s', async (_, newestAct, verdict) => {
  const deps = nodeDeps()
  expect(await recall({ newestAct }, deps)).toBe(ACCEPTED)
  expect(await verdictOf(createNodeMember(deps).observe(payout))).toBe(verdict)
})

test.each([
  ['for another installation', { instance: 'phat-other' }, /^act_foreign/],
  ['that has expired', { expiryMs: NOW_MS }, /^act_expired/],
  ['that the owner did not sign', {}, /^act_altered/],
])('a node lists no deployments for a request %s', async (_, change, refusal) => {
  const unsigned = { instance: INSTANCE, owner: OWNER, address: OWNER, expiryMs: NOW_MS + 1, ...change }
  const listing = createNodeMember(nodeDeps()).recall({ request: { request: unsigned, signature: signedAct.signature }, worker })
  expect(await verdictOf(listing)).toMatch(refusal)
})
