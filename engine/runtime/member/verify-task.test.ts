import { describe, expect, test } from 'vitest'
import cron from '../../../bricks/cron'
import { canonicalJson } from '../../../bricks/kit'
import { publicKeyOf, pureAddress } from '../../protocol/polkadot/accounts'
import { actKey, epochMs } from '../../protocol/schedule/due'
import { makeBundle, readBundle } from '../../workflow/bundle/make-bundle'
import { compile } from '../../workflow/compile/compile'
import { catalogueOf } from '../../workflow/compile/resolve'
import { catalogue, pickedGraph, script } from '../../workflow/compile/unverified.fixture'
import {
  ACCEPTED,
  admitNothing,
  EPOCH,
  keyAt,
  NOT_ADMITTED,
  NOW_MS,
  nodeDeps,
  OPERATORS,
  REGISTRARS,
  STRANGER,
  simulatedDeps,
  verdictOf,
  word,
} from './fake-deps.fixture'
import { admitNoTerms, unpinned } from './policy.fixture'
import {
  actOf,
  feedBundle,
  NEW_INSTANCE,
  payoutBundle,
  signAct,
  taskOf,
  termsOf,
  transferred,
  upgradeOf,
  withPrepared,
  withRun,
  withState,
} from './task.fixture'
import { verifyTask } from './verify-task'

const HOUR_MS = 3_600_000
const [v1, drawn, named] = [taskOf('v1'), taskOf('drawn'), taskOf('named')]
const verify = (task, deps = simulatedDeps(), tolerances = {}) => verdictOf(verifyTask(task, deps, tolerances))
const withTarget = (task, change) => withPrepared(task, { targets: { write: [{ ...task.prepared.targets.write[0], ...change }] } })

function manualRun(task, change = {}) {
  const act = signAct({ ...actOf(task, 'run', 2).act, ...change })
  return withRun(task, { triggerKey: actKey(2), act })
}

function accountBy(founders) {
  const account = { founderKeys: founders.map((address) => publicKeyOf(keyAt(address))), height: 7, index: 1 }
  return { ...account, address: pureAddress(account, drawn.deployment.id), collection: 1 }
}

test.each([
  ['a drawn committee on the v1 anchor', v1, simulatedDeps],
  ['a drawn committee on the v2 anchor', drawn, simulatedDeps],
  ['named operators', named, nodeDeps],
])('a task for %s yields the bundle and the terms that the owner signed', async (_, task, deps) => {
  const verified = await verifyTask(task, deps())
  expect(verified).toMatchObject({ bundle: { id: feedBundle.id }, terms: termsOf(task), trigger: { brick: 'cron' }, hasOtherGas: false })
})

describe('a member that has accepted a task refuses it', () => {
  const { worker, prepared, deployment, signedAct } = drawn
  const [target] = prepared.targets.write
  const OTHER_TARGETS = 'The targets are not those that the owner signed.'
  const NOT_FOUNDED = 'The deployment’s account was not created by its founders.'
  const notMember = (index) => `Worker ${index} is not in the committee.`
  const other = prepared.committee.members[1]

  test.each([
    ['with another run id', { ...drawn, run: { ...drawn.run, id: word('run') } }, 'The run’s id is not that of its trigger.'],
    ['in another epoch', withRun(drawn, { epoch: EPOCH - 1 }), 'The run’s epoch is not that of its trigger’s time.'],
    ['under another trigger key', withRun(drawn, { triggerKey: 'cron:1' }), 'The schedule has no such time.'],
    ['with another input', withRun(drawn, { input: { scheduledAtMs: 1 } }), 'The trigger’s input is not that of its time.'],
    [
      'with another bundle',
      { ...drawn, bundleText: payoutBundle.text },
      `bundle_altered: The bundle’s text has the id ${payoutBundle.id}, not ${feedBundle.id}.`,
    ],
    [
      'under terms that name another bundle',
      { ...drawn, signedAct: upgradeOf(drawn, 2, { bundleId: payoutBundle.id }) },
      `bundle_altered: The bundle’s text has the id ${feedBundle.id}, not ${payoutBundle.id}.`,
    ],
    ['with changed terms', { ...drawn, signedAct: { ...signedAct, act: upgradeOf(drawn, 2).act } }, expect.stringMatching(/^act_altered/)],
    [
      'for another owner',
      { ...drawn, deployment: { ...deployment, owner: STRANGER } },
      'The action was not signed by the owner of this deployment.',
    ],
    ['without its draw', { ...drawn, draw: null }, 'The committee comes without its draw.'],
    ['with a made-up state', { ...drawn, state: { ...drawn.state, values: { value: 1 } } }, 'State version 0 is not empty.'],
    ['for another address', { ...drawn, worker: { ...worker, address: STRANGER } }, notMember(worker.index)],
    ['for one member’s index and another’s address', { ...drawn, worker: { ...worker, index: other.index } }, notMember(other.index)],
    ['for an operator', { ...drawn, worker: named.worker }, notMember('Operator 0')],
    ['with another receiver', withTarget(drawn, { receiver: STRANGER }), OTHER_TARGETS],
    ['with another anchor', withTarget(drawn, { anchor: STRANGER }), OTHER_TARGETS],
    ['with another chain', withTarget(drawn, { chain: 'eip155:1' }), OTHER_TARGETS],
    ['with a feed marked as a call', withTarget(drawn, { feed: false }), OTHER_TARGETS],
    ['with more gas than the terms give', withTarget(drawn, { deliveryMultiplier: 2 }), OTHER_TARGETS],
    ['with a target twice', withPrepared(drawn, { targets: { write: [target, target] } }), OTHER_TARGETS],
    ['without targets', withPrepared(drawn, { targets: {} }), OTHER_TARGETS],
    [
      'if others created one of its accounts',
      withPrepared(drawn, { accounts: { a: accountBy(REGISTRARS), b: accountBy(OPERATORS) } }),
      NOT_FOUNDED,
    ],
  ])('%s', async (_, changed, refusal) => {
    const deps = simulatedDeps()
    expect(await verify(drawn, deps)).toBe(ACCEPTED)
    expect(await verify(changed, deps)).toEqual(refusal)
  })
})

test('a task may name any version of the signer set, and an account that the founders created', async () => {
  expect(await verify(withTarget(drawn, { setVersion: 9 }))).toBe(ACCEPTED)
  expect(await verify(withPrepared(drawn, { accounts: { a: accountBy(REGISTRARS) } }))).toBe(ACCEPTED)
})

test('on the v1 anchor, only a step that ignores gas accepts another multiplier, and no step accepts another receiver', async () => {
  const moreGas = withTarget(v1, { deliveryMultiplier: 2 })
  expect(await verify(moreGas)).toBe('The chain’s setting “Gas multiplier” was changed during this run.')
  expect(await verify(moreGas, simulatedDeps(), { ignoresGas: true })).toBe(ACCEPTED)
  expect(await verify(withTarget(v1, { receiver: STRANGER }), simulatedDeps(), { ignoresGas: true })).toBe(
    'The targets are not those that the owner signed.',
  )
})

test('a first-generation run on Ethereum may have been prepared without the gas for Glamsterdam, unless an admin has set it', async () => {
  const chain = 'eip155:1'
  const signedAct = upgradeOf(v1, 2, { targets: { write: [{ chain, contract: 'feed' }] } })
  async function accepts(prepared, gas = {}) {
    const deps = simulatedDeps()
    deps.chains.set(chain, { settings: { ...deps.chain.settings, id: chain, local: false, gas } })
    return (await verify(withTarget({ ...v1, signedAct, newestAct: signedAct }, { chain, ...prepared }), deps)) === ACCEPTED
  }
  expect([await accepts({}), await accepts({ deliveryMultiplier: 4 })]).toEqual([true, true])
  expect([await accepts({ deliveryMultiplier: 2 }), await accepts({}, { deliveryMultiplier: 4 })]).toEqual([false, false])
})

test('the verified state has only the signatures that count', async () => {
  const { state } = await verifyTask(withState(named, 1, [...OPERATORS, STRANGER]), nodeDeps())
  expect(state.proof.attestations.map(({ worker }) => worker)).toEqual(OPERATORS)
})

test('a node applies its policy to the deployment, the terms and the bundle', async () => {
  const deps = nodeDeps()
  deps.node.admit = async (admission) => admission.bundle?.id === feedBundle.id && admitNoTerms(admission)
  expect(await verify(named, deps)).toBe(unpinned(termsOf(named)))
})

test('the members of one process share the verification of a task', async () => {
  const deps = simulatedDeps()
  const [first, second] = await Promise.all(drawn.prepared.committee.members.map((worker) => verifyTask({ ...drawn, worker }, deps)))
  expect(second).toBe(first)
})

test.each([
  ['a node', 20_000, true, nodeDeps],
  ['a node', 20_001, false, nodeDeps],
  ['a simulated worker', 20_001, true, simulatedDeps],
])('%s keeps a bundle of %i characters in memory: %s', async (_, length, isKept, deps) => {
  const { content } = feedBundle
  const textWith = (host) => canonicalJson({ ...content, permissions: { ...content.permissions, hosts: [host] } })
  const task = taskOf('named', readBundle(textWith('a'.repeat(length - textWith('').length))))
  const [first, second] = [await verifyTask(task, deps()), await verifyTask(task, deps())]
  expect(first.bundle === second.bundle).toBe(isKept)
})

test('a member verifies a task again after a failure that may be transient', async () => {
  const deps = nodeDeps()
  const { admit } = deps.node
  deps.node.admit = admitNothing
  expect(await verify(named, deps)).toBe(NOT_ADMITTED)
  deps.node.admit = admit
  expect(await verify(named, deps)).toBe(ACCEPTED)
})

test('a node refuses a setting that it does not know, instead of ignoring it', async () => {
  const { plan, ...content } = feedBundle.content
  const steps = plan.steps.map((step) => ({ ...step, config: { ...step.config, cap: 1 } }))
  const task = taskOf('named', readBundle(canonicalJson({ ...content, plan: { ...plan, steps } })))
  expect(await verify(task, nodeDeps())).toMatch(/^upgrade_needed: .* the field “cap” in version 1 of the brick “cron”/)
})

test('one member’s verification does not count for a member of another installation', async () => {
  const deps = nodeDeps()
  expect(await verify(named, deps)).toBe(ACCEPTED)
  expect(await verify(named, { ...deps, node: { ...deps.node, instance: NEW_INSTANCE } })).toMatch(/^act_foreign/)
})

test('a manual run that was signed before a transfer is accepted only as a past run', async () => {
  const deps = nodeDeps()
  deps.node.instance = NEW_INSTANCE
  const task = transferred(manualRun(named))
  expect(await verify(task, deps, { isPast: true })).toBe(ACCEPTED)
  expect(await verify(task, deps)).toMatch(/^deployment_moved: The action was signed for the installation phat-first/)
})

describe('a trigger', () => {
  const UNKNOWN = 'This worker does not know how to check the trigger.'
  const depsWith = (...bricks) => ({ ...simulatedDeps(), bricksOf: async () => catalogueOf(bricks) })
  const cronWith = (change) => ({ ...cron, trigger: { ...cron.trigger, ...change } })

  test('is refused if the member lacks its brick, or cannot fetch it again', async () => {
    expect(await verify(drawn, depsWith())).toBe(UNKNOWN)
    expect(await verify(drawn, depsWith(cronWith({ witness: 'refetched' })))).toBe(UNKNOWN)
  })

  test('that only the gateway can check needs the owner’s signed trust', async () => {
    const { content } = feedBundle
    const trusting = readBundle(canonicalJson({ ...content, permissions: { ...content.permissions, gatewayTrust: true } }))
    const deps = depsWith(cronWith({ witness: 'gateway' }))
    expect(await verify(drawn, deps)).toBe('The owner did not sign to trust the gateway.')
    expect(await verify(taskOf('drawn', trusting), deps)).toBe(ACCEPTED)
  })

  test('limits the age of its runs, and a later step gets its grace on top', async () => {
    const verifyAfter = (lateMs, graceMs) =>
      verify(drawn, { ...depsWith(cronWith({ freshMs: 60_000 })), clock: { nowMs: () => NOW_MS + lateMs } }, { graceMs })
    expect(await verifyAfter(60_000)).toBe(ACCEPTED)
    expect(await verifyAfter(60_001)).toMatch(/^The run was due too long ago: its trigger allows a delay of 1\smin/)
    expect(await verifyAfter(65_000, 5_000)).toBe(ACCEPTED)
    expect(await verifyAfter(65_001, 5_000)).toMatch(/^The run was due too long ago/)
  })
})

test.each([
  ['may be due 30 s ahead of the member’s clock', drawn, -30_000, -30_001, /^The run is due in the future\.$/],
  ['on a schedule may be 7 days old', drawn, 7 * epochMs, 7 * epochMs + 1, /^The run was due too long ago/],
  ['that the owner requested may be 8 days old', manualRun(drawn), 8 * epochMs, 8 * epochMs + 1, /^The run was requested more than 8\sd/],
])('a run %s, and no more', async (_, task, acceptedMs, refusedMs, refusal) => {
  expect(await verify(task, simulatedDeps(NOW_MS + acceptedMs))).toBe(ACCEPTED)
  expect(await verify(task, simulatedDeps(NOW_MS + refusedMs))).toMatch(refusal)
})

test('a node accepts a manual run of any age', async () => {
  expect(await verify(manualRun(named), nodeDeps(NOW_MS + 100 * epochMs))).toBe(ACCEPTED)
})

const NOT_VALID = 'The signed action was not valid at the run’s time.'

test.each([
  ['expires at the due time', { expiryMs: NOW_MS }, ACCEPTED],
  ['expired before the due time', { expiryMs: NOW_MS - 1 }, NOT_VALID],
  ['expires an hour after the due time', { expiryMs: NOW_MS + HOUR_MS }, ACCEPTED],
  ['expires later than that', { expiryMs: NOW_MS + HOUR_MS + 1 }, NOT_VALID],
  ['is a resume', { action: 'resume' }, 'The signed action did not request this run.'],
  ['has another nonce', { nonce: 3 }, 'The run was not asked for by its act.'],
  ['is for another deployment', { deployment: named.deployment.id }, 'The action was not signed by the owner of this deployment.'],
  ['is a stranger’s', { owner: STRANGER }, 'The action was not signed by the owner of this deployment.'],
])('the verdict on a manual run whose act %s', async (_, change, verdict) => {
  expect(await verify(manualRun(drawn, change))).toBe(verdict)
})

test.each([
  ['a scheduled run from 30 s after its journal began', named, NOW_MS - 30_000],
  ['a manual run only if its act was signed 30 s after that', manualRun(named, { expiryMs: NOW_MS }), NOW_MS - HOUR_MS - 30_000],
])('a node that has lost a journal accepts %s', async (_, task, sinceMs) => {
  const verifySince = (journalSinceMs) => verify(task, { ...nodeDeps(), node: { ...nodeDeps().node, journalSinceMs } })
  expect(await verifySince(sinceMs)).toBe(ACCEPTED)
  expect(await verifySince(sinceMs + 1)).toMatch(/^The node’s journal began at/)
})

test('a member refuses a signed bundle that leads one worker’s value to a feed', async () => {
  const graph = pickedGraph(
    [script('decimal'), ['write', 'feed-write']],
    ['one.value script.text', 'script.value write.value'],
    'identical',
  )
  const { compiled } = compile(graph, catalogue)
  const steps = compiled.plan.steps.map((step) => (step.id === 'one' ? { ...step, brick: 'pick-one' } : step))
  const forged = makeBundle({ ...compiled, plan: { steps } })
  expect(await verify(taskOf('drawn', makeBundle(compiled)))).toBe(ACCEPTED)
  expect(await verify(taskOf('drawn', forged))).toMatch(/must not reach “value” of Feed write/)
  expect(await verify(taskOf('named', forged), nodeDeps())).toMatch(/must not reach “value” of Feed write/)
})
