import { expect, test } from 'vitest'
import { outcomeDigestOf } from '../../protocol/attest/evaluate-tail'
import { stateHash } from '../../protocol/observe/witness'
import { checkState } from './check-state'
import { ACCEPTED, CHAIN, EPOCH, keyAt, nodeDeps, OPERATORS, STRANGER, simulatedDeps, verdictOf, word } from './fake-deps.fixture'
import {
  actOf,
  drawOf,
  membersOf,
  NEW_INSTANCE,
  signAct,
  taskOf,
  termsOf,
  transferred,
  upgradeOf,
  withPrepared,
  withState,
} from './task.fixture'

const [drawn, named] = [taskOf('drawn'), taskOf('named')]
const [one, two, three] = membersOf(drawn)
const task = withState(drawn, 4, [one, two, three])
const { attestations } = task.state.proof
const changeState = (change) => ({ ...task, state: { ...task.state, ...change } })
const changeProof = (change) => changeState({ proof: { ...task.state.proof, ...change } })
const upgraded = (from, change) => ({ ...from, signedAct: upgradeOf(from, 2, change) })
const only = (count) => `Only ${count} of 3 members signed the state.`

test('a state that a quorum signed is accepted on either anchor', async () => {
  for (const valid of [task, withState(taskOf('v1'), 1)]) expect(await checkState(valid, simulatedDeps())).toEqual(valid.state)
})

test('the empty state is accepted, and whatever proof comes with it is dropped', async () => {
  const state = { ...task.state, version: 0, values: {} }
  expect(await checkState({ ...drawn, state }, simulatedDeps())).toEqual({ version: 0, values: {}, run: null, proof: null })
})

test.each([
  ['is not the run’s version', withPrepared(task, { stateVersion: 3 }), 'The state is not of the version that the run started from.'],
  ['has no proof', changeState({ proof: null }), 'The state comes without signatures.'],
  ['two members signed', withState(drawn, 4, [one, two]), only(2)],
  ['one member signed twice', withState(drawn, 4, [one, two, two]), only(2)],
  ['a stranger signed', withState(drawn, 4, [one, two, STRANGER]), only(2)],
  ['has other values', changeState({ values: { value: { total: '0' } } }), only(0)],
  ['has another version', withPrepared(changeState({ version: 5 }), { stateVersion: 5 }), only(0)],
  ['names another run', changeProof({ run: word('other') }), only(0)],
  ['names another outcome', changeProof({ kind: 'skip' }), only(0)],
  ['has signatures of a report’s slot', changeProof({ attestations: attestations.map((signed) => ({ ...signed, slot: 0 })) }), only(0)],
  ['claims newer terms than it was signed under', upgraded(changeProof({ signedAct: upgradeOf(drawn, 2) })), only(0)],
  [
    'was signed under newer terms',
    { ...withState(upgraded(drawn), 4), signedAct: drawn.signedAct },
    'The state was signed under newer terms than this run’s.',
  ],
  [
    'belongs to another deployment',
    { ...task, state: withState(named, 4).state },
    'The action was not signed by the owner of this deployment.',
  ],
  ['names an act without terms', changeProof({ signedAct: actOf(drawn, 'pause', 0) }), 'This signed action sets no terms.'],
  ['has no draw', changeProof({ draw: null }), 'The state comes without its committee’s draw.'],
  ['has chosen randomness', changeProof({ randomness: word('x') }), `Block ${EPOCH} of ${CHAIN} does not have the hash ${word('x')}.`],
])('a state is refused that %s', async (_, changed, refusal) => {
  expect(await verdictOf(checkState(changed, simulatedDeps()))).toBe(refusal)
})

test('the outcome of a run with effects proves its state', async () => {
  const { run, version, values } = task.state
  const effects = word('effects')
  const outcome = { deployment: task.deployment.id, run, kind: 'settle', stateVersion: version, stateHash: stateHash(version, values) }
  const digest = outcomeDigestOf({ ...outcome, effects, termsNonce: 1 })
  const signed = attestations.map((attestation) => ({ ...attestation, signature: keyAt(attestation.worker).sign(digest) }))
  expect(await verdictOf(checkState(changeProof({ effects, attestations: signed }), simulatedDeps()))).toBe(ACCEPTED)
  expect(await verdictOf(checkState(changeProof({ attestations: signed }), simulatedDeps()))).toBe(only(0))
})

test('the result names the real signers and the run that they signed', async () => {
  const mislabelled = changeProof({ attestations: attestations.map((signed) => ({ ...signed, worker: STRANGER, run: word('other') })) })
  expect(await checkState({ ...mislabelled, state: { ...mislabelled.state, run: word('other') } }, simulatedDeps())).toEqual(task.state)
})

test('the committee and the quorum are those of the terms that the state was signed under', async () => {
  const committee = { operators: [{ name: 'Stranger', address: STRANGER }] }
  expect(await verdictOf(checkState(upgraded(withState(named, 1), { committee }), nodeDeps()))).toBe(ACCEPTED)
  expect(await verdictOf(checkState(upgraded(withState(named, 1, [STRANGER, OPERATORS[0]]), { committee }), nodeDeps()))).toBe(only(1))
})

test('a state from an earlier epoch needs the signatures of that epoch’s committee', async () => {
  const { members, ...earlier } = drawOf(termsOf(drawn), drawn.deployment.id, EPOCH - 1)
  const checkSignedBy = (signers) => {
    const { state, ...rest } = withState(drawn, 4, signers)
    return verdictOf(checkState({ ...rest, state: { ...state, proof: { ...state.proof, ...earlier } } }, simulatedDeps()))
  }
  expect(await checkSignedBy(members.map(({ address }) => address))).toBe(ACCEPTED)
  expect(await checkSignedBy(membersOf(drawn))).toMatch(/^Only \d of 3 members signed the state/)
})

test('a node refuses a state that simulated workers signed', async () => {
  const verdict = await verdictOf(checkState(upgraded(task, { committee: termsOf(named).committee }), nodeDeps()))
  expect(verdict).toBe('A node accepts nothing that simulated workers were drawn for or have signed.')
})

test('a state from before a transfer is accepted, although the transfer keeps other terms', async () => {
  const deps = nodeDeps()
  deps.node.instance = NEW_INSTANCE
  const moved = transferred(upgraded(withState(named, 1)))
  const signedAct = signAct({ ...upgradeOf(named, 11).act, instance: NEW_INSTANCE })
  expect(await verdictOf(checkState({ ...moved, signedAct }, deps))).toBe(ACCEPTED)
})
