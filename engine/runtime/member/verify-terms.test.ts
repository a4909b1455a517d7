import { describe, expect, test } from 'vitest'
import { ACCEPTED, INSTANCE, nodeDeps, OPERATORS, STRANGER, simulatedDeps, verdictOf, word } from './fake-deps.fixture'
import { actOf, NEW_INSTANCE, signAct, taskOf, termsOf, transferred, upgradeOf } from './task.fixture'
import { verifyOwner, verifyTerms } from './verify-terms'

const [v1, named] = [taskOf('v1'), taskOf('named')]
const NOT_OWNER = 'The action was not signed by the owner of this deployment.'
const OTHER_GENERATION = 'The terms are for another generation of contracts than the deployment.'
const OTHER_HOME = 'deployment_moved: The deployment belongs to another installation.'
const ALTERED = expect.stringMatching(/^act_altered/)
const resigned = ({ act }, change) => signAct({ ...act, ...change })

test('a deploy act and an upgrade each yield their own terms', async () => {
  expect(await verifyTerms(v1.signedAct, v1.deployment, simulatedDeps())).toEqual(termsOf(v1))
  expect(await verifyTerms(upgradeOf(v1, 2, { stakePha: 7 }), v1.deployment, simulatedDeps())).toEqual({ ...termsOf(v1), stakePha: 7 })
})

const upgrade = upgradeOf(v1, 2)
const strangersUpgrade = resigned(upgrade, { owner: STRANGER })

test.each([
  ['a pause', actOf(v1, 'pause', 2), v1.deployment, 'This signed action sets no terms.'],
  ['terms that were changed after signing', { ...upgrade, act: upgradeOf(v1, 2, { stakePha: 7 }).act }, v1.deployment, ALTERED],
  ['a stranger’s signature under the owner’s act', { ...upgrade, signature: strangersUpgrade.signature }, v1.deployment, ALTERED],
  ['a stranger’s upgrade', strangersUpgrade, v1.deployment, NOT_OWNER],
  [
    'a stranger’s upgrade in a task that names the stranger as the owner',
    strangersUpgrade,
    { ...v1.deployment, owner: STRANGER },
    NOT_OWNER,
  ],
  ['an upgrade of another deployment', resigned(upgrade, { deployment: word('other') }), v1.deployment, NOT_OWNER],
  ['the deploy act of another deployment', resigned(v1.signedAct, { nonce: 2 }), v1.deployment, NOT_OWNER],
  ['a deployment with another nonce', upgrade, { ...v1.deployment, nonce: 2 }, NOT_OWNER],
  ['a deployment with other founders', named.signedAct, { ...named.deployment, founders: OPERATORS.slice(1) }, NOT_OWNER],
  ['v1 terms for a v2 deployment', resigned(upgrade, { deployment: named.deployment.id }), named.deployment, OTHER_GENERATION],
  ['v2 terms for a v1 deployment', upgradeOf(v1, 2, { chains: termsOf(named).chains }), v1.deployment, OTHER_GENERATION],
  ['an act for another installation', resigned(upgrade, { instance: NEW_INSTANCE }), v1.deployment, expect.stringMatching(/^act_foreign/)],
  ['a deployment of another installation', upgrade, { ...v1.deployment, instance: NEW_INSTANCE }, OTHER_HOME],
])('a member refuses %s', async (_, signed, deployment, refusal) => {
  const deps = simulatedDeps()
  for (const valid of [v1.signedAct, upgrade]) await verifyTerms(valid, v1.deployment, deps)
  await verifyTerms(named.signedAct, named.deployment, deps)
  expect(await verdictOf(verifyTerms(signed, deployment, deps))).toEqual(refusal)
})

test('an act that was accepted for one installation is refused by another', async () => {
  const deps = simulatedDeps()
  await verifyTerms(upgrade, v1.deployment, deps)
  const elsewhere = { ...deps, vault: { ...deps.vault, instance: NEW_INSTANCE } }
  expect(await verdictOf(verifyTerms(upgrade, v1.deployment, elsewhere))).toMatch(/^act_foreign/)
})

describe('after a transfer', () => {
  const { deployment } = transferred(named)
  const { transfer } = deployment
  const nodeAt = (instance) => ({ ...nodeDeps(), node: { ...nodeDeps().node, instance } })
  const verify = (signed, at = deployment, isPast = undefined) => verdictOf(verifyTerms(signed, at, nodeAt(NEW_INSTANCE), isPast))
  const LEFT = `deployment_moved: The action was signed for the installation ${INSTANCE}, which the deployment has left.`

  test('the new installation accepts the terms that the transfer keeps, and terms that were signed for it', async () => {
    expect(await verify(named.signedAct)).toBe(ACCEPTED)
    expect(await verify(resigned(upgradeOf(named, 11), { instance: NEW_INSTANCE }))).toBe(ACCEPTED)
  })

  test('other terms of the former installation count only for a past run', async () => {
    const [former, deps] = [upgradeOf(named, 2), nodeAt(NEW_INSTANCE)]
    expect(await verdictOf(verifyTerms(former, deployment, deps, true))).toBe(ACCEPTED)
    expect(await verdictOf(verifyTerms(former, deployment, deps))).toBe(LEFT)
    expect(await verdictOf(verifyOwner(former.act, former, deployment, deps))).toBe(LEFT)
  })

  test('the former installation is refused, even for a past run', async () => {
    expect(await verdictOf(verifyTerms(named.signedAct, deployment, nodeAt(INSTANCE), true))).toBe(OTHER_HOME)
  })

  test('the transfer must be the owner’s, for this deployment and from its origin', async () => {
    const forged = { ...transfer, signature: named.signedAct.signature }
    expect(await verify(named.signedAct, { ...deployment, transfer: forged })).toEqual(ALTERED)
    expect(await verify(named.signedAct, transferred(named, { deployment: word('other') }).deployment)).toBe(NOT_OWNER)
    expect(await verify(named.signedAct, { ...deployment, instance: 'phat-third' })).toBe(NOT_OWNER)
  })

  test('a transfer counts as an act only if the task carries that transfer', async () => {
    const verifyAs = (signed, at) => verdictOf(verifyOwner(signed.act, signed, at, nodeAt(NEW_INSTANCE)))
    const OTHER = 'deployment_moved: The task’s newest action is not the transfer that the task carries.'
    expect(await verifyAs(transfer, deployment)).toBe(ACCEPTED)
    expect(await verifyAs(transferred(named, { nonce: 11 }).newestAct, deployment)).toBe(OTHER)
    expect(await verifyAs(transfer, named.deployment)).toBe(OTHER)
  })
})
