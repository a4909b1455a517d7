import { describe, expect, test } from 'vitest'
import { acceptanceDigest } from '../../protocol/attest/acceptance'
import { upgradeFieldsOf } from '../../protocol/deploy/approvers/draft-upgrade'
import { isKeyChange, NONCE_WINDOW, pinOf } from '../../protocol/deploy/approvers/key-changes'
import { approvedBy, approversNamed, TWO_OF_THREE } from '../testing/approvers.fixture'
import { checkActs } from './check-acts'
import { createNodeMember } from './create-members'
import { ACCEPTED, admitNothing, keyAt, keyOf, NOW_MS, nodeDeps, OPERATORS, simulatedDeps, verdictOf } from './fake-deps.fixture'
import { notifyNodeOfAct } from './recovery/notify'
import { checkAcceptances } from './sign-handover'
import {
  actOf,
  feedBundle,
  NEW_INSTANCE,
  OWNER,
  payoutBundle,
  signAct,
  taskOf,
  termsOf,
  transferred,
  upgradeOf,
  withState,
} from './task.fixture'
import { verifyTask } from './verify-task'
import { verifyOwner } from './verify-terms'

const NEEDS = (count) => `This action needs 2 of the deployment’s 3 approvers, and has ${count}.`
const IGNORES = (nonce) => `The deployment’s approvers or owner changed with action ${nonce}, which this task ignores.`
const UNLISTED = (nonce) => `Action ${nonce} precedes a change of the deployment’s keys, which does not list it.`
const UNLINKED = (nonce) => `Action ${nonce} does not follow the last change of this deployment’s approvers or owner.`
const OTHER_KEYS = 'The worker knows other approvers for this deployment than the task shows.'
const NOT_OWNER = 'The action was not signed by the owner of this deployment.'

/** Returns the task of the next version, as a client drafts it and `by` approve it. */
function next(task, nextNonce, change = {}, { by = [], owner = task.deployment.owner, edit = {} } = {}) {
  const terms = JSON.parse(JSON.stringify({ ...termsOf(task), ...change }))
  const { signedAct: current, deployment } = task
  const base = {
    signedAct: current,
    keyChanges: deployment.keyChanges,
    earlierActs: [current, deployment.transfer ?? []].flat().map(pinOf),
  }
  const { act } = upgradeOf(task, nextNonce)
  const fields = upgradeFieldsOf(base, { owner, nextNonce }, terms)
  const signed = signAct({ ...act, terms, owner, text: { ...act.text, address: owner }, ...fields, ...edit })
  const signedAct = by.length > 0 ? approvedBy(signed, ...by) : signed
  const keyChanges = isKeyChange(signedAct.act) ? [...(deployment.keyChanges ?? []), signedAct] : deployment.keyChanges
  return { ...task, signedAct, newestAct: signedAct, deployment: { ...deployment, owner, ...(keyChanges && { keyChanges }) } }
}

/** Verifies a task as a member does before it observes. A copy stands for the transport. */
const serve = (task, deps) => {
  const sent = structuredClone(task)
  return verdictOf(verifyTask(sent, deps).then(() => checkActs(sent, deps)))
}

async function afterServing(task, deps = nodeDeps()) {
  expect(await serve(task, deps)).toBe(ACCEPTED)
  return deps
}

const plain = taskOf('named', payoutBundle)
const guarded = next(plain, 5, { approvers: TWO_OF_THREE })
const AB = { by: ['A', 'B'] }

describe.each([
  ['a node', 'named', nodeDeps],
  ['a simulated worker', 'drawn', simulatedDeps],
])('%s that has seen approvers', (_, kind, createDeps) => {
  const before = taskOf(kind)
  const current = next(before, 5, { approvers: TWO_OF_THREE })
  const change = { stakePha: 7 }

  test.each([
    ['with two approvals', next(current, 6, change, AB), ACCEPTED],
    ['with none', next(current, 6, change), NEEDS(0)],
    ['with one approver twice', next(current, 6, change, { by: ['A', 'A'] }), NEEDS(1)],
    ['with a stranger’s approval', next(current, 6, change, { by: ['A', 'X'] }), NEEDS(1)],
    ['that its own new approvers approve', next(current, 6, { approvers: approversNamed(2, 'X', 'Y') }, { by: ['X', 'Y'] }), NEEDS(0)],
    ['that removes the approvers', next(current, 6, { approvers: undefined }), NEEDS(0)],
    ['whose task leaves the key changes out', next(before, 6, change), IGNORES(5)],
    ['that claims to add the first approvers', next(before, 6, { approvers: approversNamed(1, 'X') }), OTHER_KEYS],
    ['with an old nonce', { ...next(before, 4, change), deployment: current.deployment }, IGNORES(5)],
    [
      'that changes approvers without saying so',
      next(current, 6, {}, { ...AB, edit: { terms: termsOf(before) } }),
      'The terms have other approvers than the deployment, but the action is no key change.',
    ],
  ])('judges a new version %s', async (_, task, verdict) => {
    expect(await serve(task, await afterServing(current, createDeps()))).toBe(verdict)
  })
})

test('approvals count for one act only', async () => {
  const { approvals } = next(guarded, 6, { stakePha: 7 }, AB).signedAct
  const other = next(guarded, 6, { stakePha: 8 })
  const signedAct = { ...other.signedAct, approvals }
  expect(await serve({ ...other, signedAct, newestAct: signedAct }, nodeDeps())).toBe(NEEDS(0))
})

test('a second deploy act with the deployment’s id does not remove the approvers of the first', async () => {
  const first = taskOf('named', payoutBundle, { approvers: TWO_OF_THREE })
  const deps = await afterServing({ ...first, deployment: { ...first.deployment, keyChanges: [first.signedAct] } })
  expect(await serve(plain, deps)).toBe(IGNORES(1))
  expect(await serve(first, nodeDeps())).toBe('The action is not among the deployment’s key changes.')
})

test('the owner alone can pause, but not resume or close', async () => {
  const deps = await afterServing(guarded)
  const after = (newestAct) => serve({ ...guarded, newestAct }, deps)
  expect(await after(actOf(guarded, 'pause', 6))).toBe('The owner has paused this deployment.')
  expect(await after(actOf(guarded, 'resume', 7))).toBe(NEEDS(0))
  expect(await after(actOf(guarded, 'close', 7))).toBe(NEEDS(0))
  expect(await after(approvedBy(actOf(guarded, 'resume', 7), 'A', 'C'))).toBe(ACCEPTED)
})

test.each(['run', 'close'])('no nonce lets the owner alone %s', async (action) => {
  const verdicts = [4, 5, 6]
    .map((nonce) => actOf(guarded, action, nonce))
    .map((signed) => verdictOf(verifyOwner(signed.act, signed, guarded.deployment, nodeDeps())))
  expect(await Promise.all(verdicts)).toEqual([IGNORES(5), 'The action is not among the deployment’s key changes.', NEEDS(0)])
})

test('a state counts only under earlier terms that the key change lists, even on a new node', async () => {
  const under = (task) => ({ ...withState(guarded, 3), state: withState(task, 3).state })
  expect(await serve(under(plain), nodeDeps())).toBe(ACCEPTED)
  expect(await serve(under(next(plain, 4, { stakePha: 7 })), nodeDeps())).toBe(UNLISTED(4))
})

test('former approvers cannot sign terms into their own time', async () => {
  const rotated = next(guarded, 9, { approvers: approversNamed(1, 'D') }, AB)
  const state = withState(next(guarded, 7, { stakePha: 7 }, AB), 3).state
  expect(await serve({ ...withState(rotated, 3), state }, nodeDeps())).toBe(UNLISTED(7))
})

test('a node that has missed versions follows the key changes', async () => {
  const rotated = next(next(guarded, 6, { stakePha: 7 }, AB), 7, { approvers: approversNamed(1, 'D') }, AB)
  const deps = await afterServing(guarded)
  expect(await serve(next(rotated, 8, {}, AB), deps)).toBe('This action needs 1 of the deployment’s 1 approvers, and has 0.')
  expect(await serve(next(rotated, 8, {}, { by: ['D'] }), deps)).toBe(ACCEPTED)
})

test('a key change cannot be left out of the middle of the list', async () => {
  const last = next(next(guarded, 6, { approvers: approversNamed(2, 'A', 'B') }, AB), 7, { approvers: TWO_OF_THREE }, AB)
  const deployment = { ...last.deployment, keyChanges: [guarded.signedAct, last.signedAct] }
  expect(await serve({ ...last, deployment }, nodeDeps())).toBe(UNLINKED(7))
})

test('a version that approvers compared with a thief’s history does not count', async () => {
  const invented = next(plain, 5, { approvers: TWO_OF_THREE, stakePha: 7 })
  expect(await serve({ ...next(invented, 6, {}, AB), deployment: guarded.deployment }, nodeDeps())).toBe(UNLINKED(6))
})

test('an approved version that was withheld cannot undo a later one', async () => {
  const deps = await afterServing(next(guarded, 6, { stakePha: 7 }, AB))
  expect(await serve(next(guarded, 99, {}, AB), deps)).toBe(
    'Action 99 was approved as a change from action 5, which action 6 has replaced.',
  )
})

test('nor can an approved key change that was withheld, or a replacement of the owner', async () => {
  const deps = await afterServing(next(guarded, 7, { stakePha: 7 }, AB))
  const withoutApprovers = next(guarded, 6, { approvers: undefined }, AB)
  expect(await serve(next(withoutApprovers, 8), deps)).toBe('Action 6 was approved as a change from action 5, which action 7 has replaced.')
  const replacement = (change) => next(guarded, 0, change, { ...AB, owner: keyOf('new owner').address })
  expect(await serve(replacement({}), deps)).toBe('The replacement of the owner would undo action 7.')
  expect(await serve(replacement({ stakePha: 7 }), deps)).toBe(ACCEPTED)
})

test('a node learns of a key change that its policy refuses, but only for a deployment that it serves', async () => {
  const verdictAfterRefusal = async (deps) => {
    await serve(guarded, { ...deps, node: { ...deps.node, admit: admitNothing } })
    return serve(next(plain, 6, { stakePha: 7 }), deps)
  }
  expect(await verdictAfterRefusal(await afterServing(plain))).toBe(IGNORES(5))
  expect(await verdictAfterRefusal(nodeDeps())).toBe(ACCEPTED)
})

test('a node that has only accepted a version knows its approvers', async () => {
  const deps = nodeDeps()
  await createNodeMember(deps).accept(guarded)
  expect(await verdictOf(createNodeMember(deps).accept(next(plain, 6)))).toBe(IGNORES(5))
})

test('a handover does not count new operators that were shown other key changes', async () => {
  const terms = termsOf(guarded)
  const verdict = async ({ deployment: { id, keyChanges } }) => {
    const digest = acceptanceDigest(id, terms, NOW_MS, keyChanges)
    const acceptances = OPERATORS.map((operator) => ({ operator, atMs: NOW_MS, signature: keyAt(operator).sign(digest) }))
    checkAcceptances({ deployment: guarded.deployment, acceptances }, terms, nodeDeps())
  }
  expect(await verdictOf(verdict(guarded))).toBe(ACCEPTED)
  expect(await verdictOf(verdict(next(plain, 6, { approvers: TWO_OF_THREE })))).toContain('Only 0 of 4 new operators have accepted')
})

describe('a transfer', () => {
  const atNewHome = (task, deps = nodeDeps()) => serve(task, { ...deps, node: { ...deps.node, instance: NEW_INSTANCE } })

  test('needs the approvers', async () => {
    const moved = transferred(guarded)
    const transfer = approvedBy(moved.newestAct, 'B', 'C')
    expect(await atNewHome(moved)).toBe(NEEDS(0))
    expect(await atNewHome({ ...moved, newestAct: transfer, deployment: { ...moved.deployment, transfer } })).toBe(ACCEPTED)
  })

  test('from before the approvers counts only if their key change lists it', async () => {
    const later = next(transferred(plain), 11, { approvers: TWO_OF_THREE }, { edit: { instance: NEW_INSTANCE } })
    const { transfer } = transferred(plain, { move: 2, nonce: 9 }).deployment
    expect(await atNewHome(later)).toBe(ACCEPTED)
    expect(await atNewHome({ ...later, deployment: { ...later.deployment, transfer } })).toBe(UNLISTED(9))
  })
})

describe('replacing the owner', () => {
  const NEW_OWNER = keyOf('new owner').address
  const replaced = next(guarded, 0, {}, { ...AB, owner: NEW_OWNER })
  const LIMIT = 5 + NONCE_WINDOW

  test('needs the approvers', async () => {
    expect(await serve(next(guarded, 0, {}, { by: ['A'], owner: NEW_OWNER }), nodeDeps())).toBe(NEEDS(1))
    const keyChange = { earlierActs: [], formerOwner: OWNER }
    expect(await serve(next(plain, 2, {}, { owner: NEW_OWNER, edit: { keyChange } }), nodeDeps())).toBe(NOT_OWNER)
  })

  test('outranks every pause that the thief can sign', async () => {
    const deps = await afterServing(guarded)
    const pause = (nonce) => serve({ ...guarded, newestAct: actOf(guarded, 'pause', nonce) }, deps)
    expect(await pause(LIMIT + 1)).toContain(`is above ${LIMIT}`)
    expect(await pause(LIMIT)).toBe('The owner has paused this deployment.')
    expect(await serve(replaced, deps)).toBe(ACCEPTED)
  })

  test.each([
    [LIMIT, false],
    [LIMIT + 1, true],
    [LIMIT + NONCE_WINDOW, true],
    [LIMIT + NONCE_WINDOW + 1, false],
  ])('needs a nonce in the window above the former owner’s: %i is accepted: %s', async (nonce, isAccepted) => {
    const refusal = `A new owner’s first action must have a number from ${LIMIT + 1} to ${LIMIT + NONCE_WINDOW}, not ${nonce}.`
    const task = next(guarded, 0, {}, { ...AB, owner: NEW_OWNER, edit: { nonce } })
    expect(await serve(task, nodeDeps())).toBe(isAccepted ? ACCEPTED : refusal)
  })

  test('leaves the former owner nothing to sign', async () => {
    const deps = await afterServing(replaced)
    expect(await serve({ ...replaced, newestAct: actOf(guarded, 'pause', LIMIT + 2) }, deps)).toBe(NOT_OWNER)
    expect(await serve(next(guarded, 6, {}, AB), deps)).toBe(IGNORES(LIMIT + 1))
  })

  test('lets no task claim another owner, whose secrets it would get', async () => {
    const deployment = { ...replaced.deployment, owner: OWNER }
    expect(await serve({ ...replaced, deployment }, nodeDeps())).toBe(`The deployment’s owner is ${NEW_OWNER}, not ${OWNER}.`)
  })

  test('is not recorded if the node could not go on from it', async () => {
    const deps = await afterServing(guarded)
    const later = next(guarded, 6, {}, AB)
    await createNodeMember(deps).accept(later)
    const tell = (task) => verdictOf(notifyNodeOfAct(task.signedAct, deps))
    expect(await tell(next(guarded, 0, { bundleId: feedBundle.id }, { ...AB, owner: NEW_OWNER }))).toContain('another workflow')
    await deps.journal.keep(later.deployment.id, later.worker.address, 'state', { rank: [6, 3], content: withState(later, 3).state })
    expect(await tell(replaced)).toContain('does not keep action 6 valid')
    expect(await tell(next(later, 0, {}, { ...AB, owner: NEW_OWNER }))).toBe(ACCEPTED)
  })

  test('is not recorded if it undoes newer terms', async () => {
    const deps = await afterServing(guarded)
    await createNodeMember(deps).accept(next(guarded, 6, { stakePha: 7 }, AB))
    const tell = (change) => verdictOf(notifyNodeOfAct(next(guarded, 0, change, { ...AB, owner: NEW_OWNER }).signedAct, deps))
    expect(await tell({})).toContain('other terms than action 6')
    expect(await tell({ stakePha: 7, approvers: approversNamed(1, 'A') })).toContain('other terms than action 5')
    expect(await tell({ stakePha: 7 })).toBe(ACCEPTED)
  })

  test('is recorded by a node that missed the newest version, once it is told that too', async () => {
    const deps = await afterServing(guarded)
    await createNodeMember(deps).accept(guarded)
    const missed = next(guarded, 6, { stakePha: 7 }, AB)
    const tell = ({ signedAct }) => verdictOf(notifyNodeOfAct(signedAct, deps))
    expect(await tell(missed)).toBe(ACCEPTED)
    expect(await tell(replaced)).toContain('other terms than action 6')
    expect(await tell(next(missed, 0, {}, { ...AB, owner: NEW_OWNER }))).toBe(ACCEPTED)
  })

  test('keeps the running bundle after a told key change with another one', async () => {
    const deps = await afterServing(guarded)
    await createNodeMember(deps).accept(guarded)
    const withheld = next(guarded, 6, { bundleId: feedBundle.id, approvers: approversNamed(2, 'A', 'B', 'D') }, AB)
    const replacement = next(withheld, 0, { bundleId: payoutBundle.id }, { ...AB, owner: NEW_OWNER })
    for (const { signedAct } of [withheld, replacement]) expect(await verdictOf(notifyNodeOfAct(signedAct, deps))).toBe(ACCEPTED)
    const [{ content }] = await deps.journal.kept(guarded.deployment.id, guarded.worker.address, 'version', 1)
    expect(content).toMatchObject({ signedAct: replacement.signedAct, bundleText: payoutBundle.text })
  })

  test('can be told to a node, which then refuses the former owner', async () => {
    const deps = await afterServing(guarded)
    const tell = (signed) => verdictOf(notifyNodeOfAct(signed, deps))
    expect(await tell(next(guarded, 0, {}, { owner: NEW_OWNER }).signedAct)).toBe(`approval_needed: ${NEEDS(0)}`)
    expect(await tell(actOf(guarded, 'close', 6))).toBe(`approval_needed: ${NEEDS(0)}`)
    expect([await tell(replaced.signedAct), await tell(replaced.signedAct)]).toEqual([ACCEPTED, ACCEPTED])
    expect(await serve(guarded, deps)).toBe(IGNORES(LIMIT + 1))
  })
})
