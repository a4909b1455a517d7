import { expect, test } from 'vitest'
import { sightingKey } from '../../../protocol/chain-watch/sighting'
import { epochMs, triggerOf } from '../../../protocol/schedule/due'
import { createNodeMember } from '../create-members'
import { ACCEPTED, CHAIN, catalogue, NOW_MS, nodeDeps, verdictOf, word } from '../fake-deps.fixture'
import {
  bundleOf,
  COUNTER,
  dueAt,
  NEW_INSTANCE,
  PAY,
  payoutBundle,
  proposalOf,
  taskOf,
  transferred,
  upgradeOf,
  withRun,
  withState,
} from '../task.fixture'
import { countersignCall, readCalls } from './calls'

const payout = taskOf('named', payoutBundle)
const task = withState(payout, 4)
const attestOutcome = (changed, deps, times = undefined) =>
  verdictOf(createNodeMember(deps).attestOutcome(changed, proposalOf(changed, times)))
const reset = { ...withState(payout, 3), signedAct: upgradeOf(payout, 2, { stateFrom: 3 }) }

test('a node signs the outcome of a run of any age, and never hands out a report with it', async () => {
  const member = createNodeMember(nodeDeps())
  const [outcome, report] = await member.attest(task, proposalOf(task))
  expect(report.slot).toBe(0)
  expect(await member.attestOutcome(task, proposalOf(task))).toEqual([outcome])
  expect(await createNodeMember(nodeDeps(NOW_MS + 100 * epochMs)).attestOutcome(task, proposalOf(task))).toEqual([outcome])
})

test('a node signs the outcome of one set for a run', async () => {
  const deps = nodeDeps()
  expect(await attestOutcome(task, deps)).toBe(ACCEPTED)
  expect(await attestOutcome(task, deps, [NOW_MS, NOW_MS, NOW_MS + 1])).toMatch(/^bound_elsewhere/)
})

test('a node signs no outcome of a workflow without state', async () => {
  expect(await attestOutcome(taskOf('named'), nodeDeps())).toBe('The workflow has no state to prove.')
})

test('a node signs no outcome of observations from before its journal', async () => {
  const deps = nodeDeps()
  deps.node.journalSinceMs = NOW_MS - 30_000
  expect(await attestOutcome(task, deps, [NOW_MS - 1, NOW_MS, NOW_MS])).toMatch(/^The node’s journal began at/)
})

test('a node signs no outcome from an older state than it has used', async () => {
  const deps = nodeDeps()
  await createNodeMember(deps).observe(withState(dueAt(payout, NOW_MS - 60_000), 5))
  expect(await attestOutcome(task, deps)).toBe('The state is older than one that this worker has already used, version 5.')
})

test('superseded terms prove a state, but cannot make it go back', async () => {
  const deps = nodeDeps()
  await createNodeMember(deps).accept({ ...payout, signedAct: upgradeOf(payout, 3) })
  expect(await attestOutcome(reset, deps)).toBe('The owner has signed newer terms for this deployment.')
  expect(await attestOutcome(task, deps)).toBe(ACCEPTED)
  expect(await attestOutcome(reset, nodeDeps())).toBe(ACCEPTED)
})

test('terms that a transfer does not keep prove a state, but cannot make it go back', async () => {
  const deps = nodeDeps()
  deps.node.instance = NEW_INSTANCE
  const { deployment, newestAct } = transferred({ ...payout, signedAct: upgradeOf(payout, 3) })
  expect(await attestOutcome({ ...reset, deployment, newestAct }, deps)).toMatch(
    /^deployment_moved: The action was signed for the installation/,
  )
  expect(await attestOutcome({ ...task, deployment, newestAct }, deps)).toBe(ACCEPTED)
})

test('a state that has gone back can still be proved after its terms are superseded', async () => {
  const deps = nodeDeps()
  await createNodeMember(deps).attest(reset, proposalOf(reset))
  await createNodeMember(deps).accept({ ...payout, signedAct: upgradeOf(payout, 3) })
  expect(await attestOutcome(reset, deps)).toBe(ACCEPTED)
})

test.each(['attestOutcome', 'attest'])('%s signs one run for a block number, even if a reorg replaces the block', async (request) => {
  const bundle = bundleOf({ id: 'start', brick: 'new-block', version: 1, config: { chain: CHAIN } }, COUNTER, PAY)
  const { watch } = triggerOf(bundle.content, catalogue)
  const [first, second] = ['first', 'second'].map((name) => {
    const input = { kind: 'block', block: { number: 10, hash: word(name), timeMs: NOW_MS } }
    return withRun(taskOf('named', bundle), { triggerKey: sightingKey(watch, input), input })
  })
  const member = createNodeMember(nodeDeps())
  const sign = (run) => verdictOf(member[request](run, proposalOf(run)))
  expect(await sign(first)).toBe(ACCEPTED)
  expect(await sign(second)).toBe(`This worker has already signed the same event in run ${first.run.id}.`)
})

test('a node keeps no call of a second outcome for the same observations', async () => {
  const deps = nodeDeps()
  await attestOutcome(task, deps)
  const signedAct = upgradeOf(payout, 2, { validityMs: payout.signedAct.act.terms.validityMs + 1_000 })
  expect(await attestOutcome({ ...task, signedAct }, deps)).toBe(ACCEPTED)
  expect((await readCalls(task.deployment.id, undefined, deps)).calls).toHaveLength(1)
})

test('a node countersigns its own call whatever its run is bound to, but only after its own clock shows the expiry', async () => {
  const [first, deps] = [nodeDeps(), nodeDeps()]
  await attestOutcome(task, first)
  const { address } = deps.node.signer
  const [record] = await first.journal.kept(task.deployment.id, address, 'call', 1)
  await deps.journal.keep(task.deployment.id, address, 'call', record, NOW_MS)
  await deps.journal.sign(task.run.id, address, word('a set with a release'), [], NOW_MS)
  deps.chains.get(CHAIN).final = async () => ({ timeMs: NOW_MS + epochMs })
  expect(await countersignCall(task, record.content, deps)).toBeNull()
  expect(await countersignCall(task, record.content, { ...deps, clock: nodeDeps(NOW_MS + epochMs).clock })).toMatch(/^0x/)
})
