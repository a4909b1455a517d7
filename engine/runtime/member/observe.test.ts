import { expect, test, vi } from 'vitest'
import { inputHash, observationHash, stateHash } from '../../protocol/observe/witness'
import { bindNonce, checkActs } from './check-acts'
import { ACCEPTED, keyAt, NOW_MS, nodeDeps, STRANGER, simulatedDeps, verdictOf } from './fake-deps.fixture'
import { observeAsMember } from './observe'
import { openNodeSecrets } from './open-secrets'
import { actOf, dueAt, NEW_INSTANCE, OWNER, payoutBundle, signAct, taskOf, transferred, upgradeOf, withState } from './task.fixture'

const named = taskOf('named')
const observe = (task, deps = nodeDeps()) => verdictOf(observeAsMember(task, deps))
const showing = (newestAct, signedAct = named.signedAct) => ({ ...named, newestAct, signedAct })
const upgrade = upgradeOf(named, 2)
const NEWER_TERMS = 'The owner has signed newer terms for this deployment.'
const newerAct = (nonce) => `The owner has signed a newer action for this deployment, number ${nonce}.`

test('a member signs the run, the bundle, the input, the state and its own time', async () => {
  const task = withState(taskOf('named', payoutBundle), 4)
  const { run, worker, state } = task
  const { body, signature } = await observeAsMember(task, nodeDeps(NOW_MS + 5))
  expect(body).toMatchObject({
    run: run.id,
    worker: worker.address,
    bundle: payoutBundle.digest,
    observedAtMs: NOW_MS + 5,
    inputHash: inputHash(run.input),
    stateHash: stateHash(4, state.values),
  })
  expect(signature).toBe(keyAt(worker.address).sign(observationHash(body)))
})

test('a member answers a repeated request with its first observation and its current time', async () => {
  const deps = nodeDeps()
  const first = await observeAsMember(named, deps)
  deps.clock.shiftWallClock(5)
  expect(await observeAsMember(named, deps)).toEqual({ ...first, clockMs: NOW_MS + 5 })
})

test('a member observes only with its own key', async () => {
  const worker = named.prepared.committee.members[1]
  expect(await observe({ ...named, worker })).toBe(`The task is for ${worker.address}, which is not this worker’s address.`)
})

test('a member does not observe from an older state than it has used', async () => {
  const [task, deps] = [taskOf('named', payoutBundle), nodeDeps()]
  expect(await observe(withState(task, 4), deps)).toBe(ACCEPTED)
  expect(await observe(withState(dueAt(task, NOW_MS - 60_000), 3), deps)).toMatch(
    /^The state is older than one that this worker has already used/,
  )
})

test.each([
  ['a resume', showing(actOf(named, 'resume', 2)), ACCEPTED],
  ['the upgrade that it runs', showing(upgrade, upgrade), ACCEPTED],
  ['an upgrade that it does not run', showing(upgrade), NEWER_TERMS],
  ['a pause', showing(actOf(named, 'pause', 2)), 'The owner has paused this deployment.'],
  ['a close', showing(actOf(named, 'close', 2)), 'The owner has closed this deployment.'],
  [
    'a manual run, which could hide a pause',
    showing(actOf(named, 'run', 3)),
    'A signed action that starts a run says nothing about the deployment’s status.',
  ],
  [
    'a stranger’s resume',
    showing(signAct({ ...actOf(named, 'resume', 2).act, owner: STRANGER })),
    'The action was not signed by the owner of this deployment.',
  ],
])('the verdict on a task whose newest act is %s', async (_, task, verdict) => {
  expect(await observe(task)).toBe(verdict)
})

test('a transfer may leave the deployment paused', async () => {
  const observeMoved = (status) =>
    observe(transferred(named, { status }), { ...nodeDeps(), node: { ...nodeDeps().node, instance: NEW_INSTANCE } })
  expect(await observeMoved('running')).toBe(ACCEPTED)
  expect(await observeMoved('paused')).toBe('The owner has paused this deployment.')
})

test.each([
  ['an older act', [showing(actOf(named, 'resume', 2))], named, newerAct(2)],
  ['an older act than it saw later', [named, showing(actOf(named, 'resume', 2))], named, newerAct(2)],
  ['older terms', [showing(actOf(named, 'resume', 3), upgrade)], showing(actOf(named, 'resume', 4)), NEWER_TERMS],
  [
    'older terms than it saw later',
    [showing(actOf(named, 'resume', 3)), showing(actOf(named, 'resume', 3), upgrade)],
    showing(actOf(named, 'resume', 3)),
    NEWER_TERMS,
  ],
])('a member refuses %s, also after a restart', async (_, shown, task, refusal) => {
  const deps = simulatedDeps()
  for (const earlier of shown) await checkActs(earlier, deps)
  expect(await verdictOf(checkActs(task, deps))).toBe(refusal)
  expect(await verdictOf(checkActs(task, { ...deps, journal: { ...deps.journal } }))).toBe(refusal)
})

test.each([
  ['terms', showing(actOf(named, 'resume', 3), upgrade), showing(actOf(named, 'resume', 3), upgradeOf(named, 2, { stakePha: 7 }))],
  ['statuses', showing(actOf(named, 'pause', 2)), showing(actOf(named, 'resume', 2))],
])('a node refuses the second of two %s that the owner signed with one nonce', async (_, first, second) => {
  const deps = nodeDeps()
  await observe(first, deps)
  expect(await observe(second, deps)).toBe('The owner has signed a different action with the same number, 2.')
})

test.each([
  ['a resume', actOf(named, 'resume', 2), () => named.signedAct],
  ['an upgrade', upgrade, (signed) => signed],
])('a node accepts %s that the owner signed again with the same nonce and a later expiry', async (_, first, termsWith) => {
  const [deps, again] = [nodeDeps(), signAct({ ...first.act, expiryMs: first.act.expiryMs + 60_000 })]
  for (const signed of [first, again]) expect(await observe(showing(signed, termsWith(signed)), deps)).toBe(ACCEPTED)
})

test('simulated workers store no acts, and write a nonce to the journal only if it is new to that worker', async () => {
  const [drawn, deps] = [taskOf('drawn'), simulatedDeps()]
  const [see, storeAct] = [vi.spyOn(deps.journal, 'see'), vi.spyOn(deps.journal, 'storeAct')]
  const [first, second] = drawn.prepared.committee.members
  const writes = []
  for (const worker of [first, second, first, second]) {
    await checkActs({ ...drawn, worker }, deps)
    writes.push(see.mock.calls.length)
  }
  expect(writes).toEqual([1, 2, 2, 2])
  expect(storeAct).not.toHaveBeenCalled()
})

test('a node refuses the second of two transfers that the owner signed with one nonce', async () => {
  const deps = nodeDeps()
  const bind = (change) => verdictOf(bindNonce(named.deployment.id, named.worker.address, transferred(named, change).newestAct, deps))
  expect([await bind({}), await bind({})]).toEqual([ACCEPTED, ACCEPTED])
  expect(await bind({ status: 'paused' })).toBe('The owner has signed a different action with the same number, 10.')
})

test('the acts that a worker has seen of one deployment do not count for another', async () => {
  const deps = nodeDeps()
  await checkActs(showing(actOf(named, 'resume', 2)), deps)
  expect(await verdictOf(checkActs({ ...taskOf('drawn'), worker: named.worker }, deps))).toBe(ACCEPTED)
})

test('a node opens only those of its operator’s secrets for the owner that the bundle names', async () => {
  const deps = nodeDeps()
  deps.node.secretsOf = (owner) => ['NAMED', 'OTHER'].map((name) => ({ name, value: owner }))
  const open = (permissions) => openNodeSecrets(named, { bundle: { content: { permissions } }, terms: {} }, deps)
  expect(await open({ secrets: ['NAMED'] })).toEqual([{ name: 'NAMED', value: OWNER }])
  expect(await open({})).toEqual([])
})
