import { describe, expect, test, vi } from 'vitest'
import { actKey } from '../../../protocol/schedule/due'
import { createNodeMember } from '../create-members'
import { ACCEPTED, admitNothing, INSTANCE, NOT_ADMITTED, nodeDeps, STRANGER, verdictOf } from '../fake-deps.fixture'
import { actOf, NEW_INSTANCE, signAct, taskOf, transferred, upgradeOf, withRun } from '../task.fixture'
import { newestTransfer, recordTransfer, serveHome } from './home'
import { notifyNodeOfAct } from './notify'

const named = taskOf('named')
const { id } = named.deployment
const moved = transferred(named)
const { transfer } = moved.deployment
const MOVED = `deployment_moved: The owner has transferred this deployment to the installation ${NEW_INSTANCE}.`
const atNewHome = ({ act }) => signAct({ ...act, instance: NEW_INSTANCE })

/** Returns the same node as it serves the installation `instance`. */
const serving = (instance, deps = nodeDeps(), change = {}) => ({ ...deps, node: { ...deps.node, instance, ...change } })
const serve = (task, deps, isPast = undefined) => verdictOf(serveHome(task, deps, async () => {}, isPast))

/** Returns a node that has accepted the deployment. */
async function knowingNode() {
  const deps = nodeDeps()
  await createNodeMember(deps).accept(named)
  return deps
}

test('a node that has served the new home refuses every request of the former one', async () => {
  const deps = await knowingNode()
  const adoptInstallation = vi.fn()
  expect(await serve(named, serving(INSTANCE, deps, { adoptInstallation }))).toBe(ACCEPTED)
  expect(adoptInstallation).not.toHaveBeenCalled()
  expect(await serve(moved, serving(NEW_INSTANCE, deps, { adoptInstallation }))).toBe(ACCEPTED)
  expect(adoptInstallation).toHaveBeenCalled()
  expect(await newestTransfer(id, deps)).toEqual(transfer)
  for (const [name, handle] of Object.entries(createNodeMember(deps))) expect(await verdictOf(handle(named)), name).toBe(MOVED)
})

test('a node does no work for the former home', async () => {
  const [deps, work] = [nodeDeps(), vi.fn()]
  await recordTransfer(transfer, deps)
  expect(await verdictOf(serveHome(named, deps, work))).toBe(MOVED)
  expect(work).not.toHaveBeenCalled()
})

test('a node refuses an earlier transfer’s installation, and does not adopt it', async () => {
  const adoptInstallation = vi.fn()
  const deps = serving(NEW_INSTANCE, nodeDeps(), { adoptInstallation })
  await recordTransfer(transferred(named, { nonce: 11, move: 2, instance: 'phat-third' }).newestAct, deps)
  expect(await serve(moved, deps)).toBe('deployment_moved: The owner has transferred this deployment to the installation phat-third.')
  expect(adoptInstallation).not.toHaveBeenCalled()
})

test('a node withholds a result if it learns of a transfer meanwhile', async () => {
  const deps = nodeDeps()
  expect(await verdictOf(serveHome(named, deps, () => recordTransfer(transfer, deps)))).toBe(MOVED)
})

test('a node serves a guest installation only for a transfer of a deployment that it knows', async () => {
  const GUEST = 'deployment_moved: The node serves another installation, and the deployment has not been transferred to this one.'
  const asGuest = (deps) => serving(NEW_INSTANCE, deps, { isGuest: () => true })
  expect(await serve(moved, asGuest(nodeDeps()))).toBe(GUEST)
  expect(await serve(named, asGuest(await knowingNode()))).toBe(GUEST)
  expect(await serve(moved, asGuest(await knowingNode()))).toBe(ACCEPTED)
})

const OLD_TERMS = 'deployment_moved: The terms are older than the deployment’s transfer, and are not those that it keeps.'

test.each([
  ['later terms', { ...moved, signedAct: atNewHome(upgradeOf(named, 11)) }, ACCEPTED],
  ['other terms with the transfer’s nonce', { ...moved, signedAct: atNewHome(upgradeOf(named, 10)) }, OLD_TERMS],
  ['no newest act', { ...moved, newestAct: undefined }, ACCEPTED],
  [
    'an older newest act',
    { ...moved, newestAct: atNewHome(actOf(named, 'resume', 9)) },
    'deployment_moved: The task’s newest action is older than the deployment’s transfer.',
  ],
  ['a drawn committee', transferred(taskOf('drawn')), 'Only a deployment with named operators can be transferred.'],
  [
    'a forged signature',
    { ...moved, deployment: { ...moved.deployment, transfer: { ...transfer, signature: named.signedAct.signature } } },
    expect.stringMatching(/^act_altered/),
  ],
])('a node records a transfer only if it accepts its task, which has %s', async (_, task, verdict) => {
  const deps = serving(NEW_INSTANCE)
  expect(await serve(task, deps)).toEqual(verdict)
  expect(await newestTransfer(task.deployment.id, deps)).toEqual(verdict === ACCEPTED ? transfer : undefined)
})

test('a past run may have older terms than a transfer keeps', async () => {
  expect(await serve({ ...moved, signedAct: upgradeOf(named, 2) }, serving(NEW_INSTANCE), true)).toBe(ACCEPTED)
})

test('no request but that for a past outcome may have older terms than a transfer keeps', async () => {
  const { attestOutcome: _, ...handlers } = createNodeMember(serving(NEW_INSTANCE))
  const task = { ...moved, signedAct: atNewHome(upgradeOf(named, 9)) }
  for (const [name, handle] of Object.entries(handlers)) expect(await verdictOf(handle(task)), name).toBe(OLD_TERMS)
})

test('a node’s policy must admit a new transfer, and is not asked about one that is recorded', async () => {
  const deps = serving(NEW_INSTANCE, nodeDeps(), { admit: admitNothing })
  expect(await serve(moved, deps)).toBe(NOT_ADMITTED)
  await recordTransfer(transfer, deps)
  expect(await serve(moved, deps)).toBe(ACCEPTED)
})

describe('a transfer is recorded', () => {
  const record = (deps, change) => verdictOf(recordTransfer(transferred(named, change).deployment.transfer, deps))
  const seen = (nonce) => `deployment_moved: The transfer is action 10, and the node has already seen action ${nonce}.`

  test('again, but another only with a higher move', async () => {
    const deps = nodeDeps()
    expect([await record(deps), await record(deps)]).toEqual([ACCEPTED, ACCEPTED])
    expect(await deps.journal.see(id, named.worker.address, { act: 0, terms: 0 })).toEqual({ act: 10, terms: 0 })
    expect(await record(deps, { nonce: 11, instance: 'phat-third' })).toBe(MOVED)
    expect(await record(deps, { nonce: 11, instance: 'phat-third', move: 2 })).toBe(ACCEPTED)
    expect(await record(deps, { nonce: 11, instance: 'phat-fourth', move: 3 })).toMatch(/has already seen action 11\.$/)
  })

  test('after a crash that left only its act in the journal', async () => {
    const deps = nodeDeps()
    await deps.journal.storeAct(id, named.worker.address, transfer)
    expect(await record(deps)).toBe(ACCEPTED)
    expect(await newestTransfer(id, deps)).toEqual(transfer)
  })

  test.each([
    ['resume', 9, ACCEPTED],
    ['resume', 10, seen(10)],
    ['run', 9, ACCEPTED],
    ['run', 11, seen(11)],
  ])('only above every act that the node has seen: a %s with the nonce %i', async (action, nonce, verdict) => {
    const [deps, act] = [nodeDeps(), actOf(named, action, nonce)]
    const task = action === 'run' ? withRun(named, { triggerKey: actKey(nonce), act }) : { ...named, newestAct: act }
    await createNodeMember(deps).observe(task)
    expect(await record(deps)).toBe(verdict)
  })
})

describe('an act that reaches a node directly', () => {
  const pause = actOf(named, 'pause', 3)

  test.each([
    ['a pause', pause, 'The owner has signed a newer action for this deployment, number 3.'],
    ['a transfer', transfer, MOVED],
  ])('stops an installation that hides %s', async (_, signed, refusal) => {
    const deps = await knowingNode()
    expect(await notifyNodeOfAct(signed, deps)).toEqual({ deployment: id, isNewest: true })
    expect(await verdictOf(createNodeMember(deps).observe(named))).toBe(refusal)
  })

  test('stops an installation that hides an upgrade behind a later act', async () => {
    const deps = await knowingNode()
    await notifyNodeOfAct(upgradeOf(named, 2), deps)
    const task = { ...named, newestAct: actOf(named, 'resume', 3) }
    expect(await verdictOf(createNodeMember(deps).observe(task))).toBe('The owner has signed newer terms for this deployment.')
  })

  test.each([
    ['starts a run', actOf(named, 'run', 4), 'act_unfit'],
    ['is for an unknown deployment', taskOf('drawn').signedAct, 'deployment_unknown'],
    ['is a stranger’s', signAct({ ...pause.act, nonce: 4, owner: STRANGER }), 'act_foreign'],
    ['is for another installation', atNewHome(actOf(named, 'pause', 4)), 'act_foreign'],
    ['was changed after signing', { ...pause, act: { ...pause.act, nonce: 4 } }, 'act_altered'],
    ['reuses a nonce', actOf(named, 'resume', 3), 'task_refused'],
  ])('is refused if it %s', async (_, signed, code) => {
    const deps = await knowingNode()
    await notifyNodeOfAct(pause, deps)
    await expect(notifyNodeOfAct(signed, deps)).rejects.toMatchObject({ code })
  })

  test('may repeat the recorded transfer, but not reuse its nonce', async () => {
    const deps = await knowingNode()
    await notifyNodeOfAct(transfer, deps)
    expect(await notifyNodeOfAct(transfer, deps)).toEqual({ deployment: id, isNewest: true })
    await expect(notifyNodeOfAct(atNewHome(actOf(named, 'pause', 10)), deps)).rejects.toMatchObject({ code: 'task_refused' })
  })

  test('is not the newest after a later act or a transfer, which also moves the installation that acts are signed for', async () => {
    const deps = await knowingNode()
    await notifyNodeOfAct(pause, deps)
    expect(await notifyNodeOfAct(named.signedAct, deps)).toEqual({ deployment: id, isNewest: false })
    await notifyNodeOfAct(transfer, deps)
    expect(await notifyNodeOfAct(actOf(named, 'resume', 3), deps)).toEqual({ deployment: id, isNewest: false })
    await expect(notifyNodeOfAct(actOf(named, 'pause', 11), deps)).rejects.toMatchObject({ code: 'act_foreign' })
    expect(await notifyNodeOfAct(atNewHome(actOf(named, 'pause', 11)), deps)).toEqual({ deployment: id, isNewest: true })
  })
})
