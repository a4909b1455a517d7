import { describe, expect, test } from 'vitest'
import cron from '../../../bricks/cron'
import { DAY_MS } from '../../../bricks/kit/time/day'
import { ANCHOR_ADDRESS } from '../../contracts/addresses.gen'
import { acceptanceDigest } from '../../protocol/attest/acceptance'
import { handoverDigest } from '../../protocol/attest/report-digest'
import { signersHash } from '../../protocol/settle/encode'
import { catalogueOf } from '../../workflow/compile/resolve'
import {
  ACCEPTED,
  addressesOf,
  anchorWith,
  CHAIN,
  INSTANCE,
  keyAt,
  NOW_MS,
  nodeDeps,
  OPERATORS,
  STRANGER,
  simulatedDeps,
  verdictOf,
  word,
} from './fake-deps.fixture'
import { admitNoTerms, unpinned } from './policy.fixture'
import { acceptAsOperator, signHandoverAsMember } from './sign-handover'
import { feedBundle, payoutBundle, taskOf, termsOf, upgradeOf } from './task.fixture'

const named = taskOf('named')
const { deployment, worker } = named
const SUCCESSORS = addressesOf('First', 'Second', 'Third', 'Fourth')
const committee = { operators: SUCCESSORS.map((address, at) => ({ name: `Successor ${at}`, address })) }
const signedAct = upgradeOf(named, 2, { committee, validityMs: 90_000 })
const NEWER_TERMS = 'The owner has signed newer terms for this deployment.'
const NO_RPC = (chain) => `This worker has no RPC URL for ${chain}.`
const NOT_OWNER = 'The action was not signed by the owner of this deployment.'

function acceptanceOf(operator, { atMs = NOW_MS, terms = termsOf({ signedAct }), id = deployment.id, signer = operator } = {}) {
  return { operator, atMs, signature: keyAt(signer).sign(acceptanceDigest(id, terms, atMs)) }
}

describe('a handover to named operators', () => {
  const [one, two, three] = SUCCESSORS
  const acceptances = [one, two, three].map((operator) => acceptanceOf(operator))
  const outgoing = { version: 1, addresses: OPERATORS }
  const task = { deployment, signedAct, chain: CHAIN, outgoing, acceptances, deadlineMs: NOW_MS + DAY_MS, worker }
  const opening = { outgoing: { ...outgoing, version: 0 } }

  function depsWith(sets = [OPERATORS]) {
    const deps = nodeDeps()
    deps.chain.call = anchorWith(ANCHOR_ADDRESS, deployment.id, sets)
    return deps
  }
  const sign = (change, deps = depsWith()) => verdictOf(signHandoverAsMember({ ...task, ...change }, deps))

  test.each([
    ['a founder', []],
    ['a member of the current set', [[STRANGER], OPERATORS]],
  ])('is signed by %s, over the next version, its members, the validity and the deadline', async (_, sets) => {
    const body = { deployment: deployment.id, version: BigInt(sets.length + 1), signersHash: signersHash(SUCCESSORS), validityMs: 90_000n }
    const digest = handoverDigest({ ...body, deadlineMs: BigInt(task.deadlineMs) }, { chainId: 31_337, anchor: ANCHOR_ADDRESS })
    const signature = await signHandoverAsMember({ ...task, outgoing: { ...outgoing, version: sets.length } }, depsWith(sets))
    expect(signature).toBe(keyAt(worker.address).sign(digest))
  })

  test.each([
    [
      'for another node',
      { worker: { index: -2, address: OPERATORS[1] } },
      [OPERATORS],
      `The task is for ${OPERATORS[1]}, which is not this worker’s address.`,
    ],
    ['under another deployment’s terms', { signedAct: taskOf('drawn').signedAct }, [OPERATORS], NOT_OWNER],
    [
      'under terms without operators',
      { signedAct: upgradeOf(named, 2, { committee: { n: 4, minConfidence: 5 } }) },
      [OPERATORS],
      'The terms name no operators.',
    ],
    [
      'from a set without this node',
      { outgoing: { version: 1, addresses: SUCCESSORS } },
      [SUCCESSORS],
      'The worker is not in the outgoing set.',
    ],
    ['on an unknown chain', { chain: 'eip155:1' }, [OPERATORS], NO_RPC('eip155:1')],
    ['from a set that the chain does not show yet', {}, [], `chain_behind: The worker’s RPC node does not show set 1 on ${CHAIN} yet.`],
    ['from a replaced set', {}, [OPERATORS, SUCCESSORS], `Set 1 has been replaced on ${CHAIN}.`],
    ['from other members than the chain has', {}, [SUCCESSORS], `Set 1 has other members on ${CHAIN}.`],
    ['from the founders once the chain is open', opening, [OPERATORS], `Set 0 has been replaced on ${CHAIN}.`],
    ['from only some founders', { outgoing: { version: 0, addresses: OPERATORS.slice(0, 3) } }, [], 'Only the founders may open a chain.'],
    [
      'to open a chain that the terms do not name',
      { ...opening, signedAct: upgradeOf(named, 2, { targets: {}, chains: {} }) },
      [],
      `The terms do not name ${CHAIN}.`,
    ],
    [
      'with a deadline beyond a day',
      { deadlineMs: NOW_MS + DAY_MS + 1 },
      [OPERATORS],
      'The handover would stay valid for more than a day.',
    ],
  ])('is refused %s', async (_, change, sets, refusal) => {
    expect(await sign(change, depsWith(sets))).toBe(refusal)
  })

  test('is signed by a simulated worker of the current set', async () => {
    const simulated = taskOf('drawn').worker
    const deps = simulatedDeps()
    deps.chain.call = anchorWith(ANCHOR_ADDRESS, deployment.id, [[simulated.address]])
    expect(await sign({ worker: simulated, outgoing: { version: 1, addresses: [simulated.address] } }, deps)).toBe(ACCEPTED)
  })

  test('is retried while the node’s chain is behind', async () => {
    await expect(signHandoverAsMember(task, depsWith([]))).rejects.toMatchObject({ code: 'chain_behind', retry: true })
  })

  test.each([
    ['is a day old', true, acceptanceOf(three, { atMs: NOW_MS - DAY_MS })],
    ['is older', false, acceptanceOf(three, { atMs: NOW_MS - DAY_MS - 1 })],
    ['is a minute ahead', true, acceptanceOf(three, { atMs: NOW_MS + 60_000 })],
    ['is further ahead', false, acceptanceOf(three, { atMs: NOW_MS + 60_001 })],
    ['was given another time', false, { ...acceptanceOf(three), atMs: NOW_MS - 1 }],
    ['is for other terms', false, acceptanceOf(three, { terms: termsOf(named) })],
    ['is for another deployment', false, acceptanceOf(three, { id: word('other') })],
    ['has another operator’s signature', false, acceptanceOf(three, { signer: two })],
    ['repeats the second', false, acceptanceOf(two)],
    ['is a stranger’s', false, acceptanceOf(STRANGER)],
  ])('has its quorum if the third acceptance %s: %s', async (_, counts, third) => {
    const verdict = await sign({ acceptances: [...acceptances.slice(0, 2), third] })
    expect(verdict).toBe(counts ? ACCEPTED : 'Only 2 of 4 new operators have accepted these terms; 3 are needed.')
  })

  test('is refused if the node’s policy does not admit the terms', async () => {
    const deps = depsWith()
    deps.node.admit = admitNoTerms
    expect(await sign({}, deps)).toBe(unpinned(termsOf({ signedAct })))
  })

  test('is signed again under newer terms, and then no longer under the older ones', async () => {
    const deps = depsWith()
    expect(await sign({}, deps)).toBe(ACCEPTED)
    expect(await sign({ signedAct: upgradeOf(named, 3, termsOf({ signedAct })) }, deps)).toBe(ACCEPTED)
    expect(await sign({}, deps)).toBe(NEWER_TERMS)
  })
})

describe('a request to accept terms', () => {
  const accept = (change, deps = nodeDeps()) => verdictOf(acceptAsOperator({ ...named, ...change }, deps))

  test('is answered with a signature over the deployment, the terms and the time, and the node keeps the version', async () => {
    const deps = nodeDeps()
    expect(await acceptAsOperator(named, deps)).toEqual(acceptanceOf(worker.address, { terms: termsOf(named) }))
    const content = { deployment: { ...deployment, instance: INSTANCE }, signedAct: named.signedAct, bundleText: feedBundle.text }
    expect(await deps.journal.kept(deployment.id, worker.address, 'version', 10)).toEqual([
      { rank: [1, 0], name: deployment.owner, content },
    ])
  })

  test.each([
    [
      'for another node',
      { worker: { index: -2, address: OPERATORS[1] } },
      `The task is for ${OPERATORS[1]}, which is not this worker’s address.`,
    ],
    ['with another deployment’s terms', { signedAct: taskOf('drawn').signedAct }, NOT_OWNER],
    ['for other operators', { signedAct }, 'The terms do not name this operator.'],
    ['for simulated workers', { ...taskOf('drawn'), worker }, 'The terms do not name this operator.'],
    [
      'with another bundle',
      { bundleText: payoutBundle.text },
      `bundle_altered: The bundle’s text has the id ${payoutBundle.id}, not ${feedBundle.id}.`,
    ],
    [
      'without a target',
      { signedAct: upgradeOf(named, 2, { targets: {}, chains: {} }) },
      'target_missing: Brick write writes, and no target is chosen for it.',
    ],
  ])('is refused %s', async (_, change, refusal) => {
    expect(await accept(change)).toBe(refusal)
  })

  test('is refused by a node that lacks a brick or a chain, or whose policy does not admit the bundle', async () => {
    expect(await accept({}, { ...nodeDeps(), bricksOf: async () => catalogueOf([cron]) })).toBe(
      'This node has no brick constant, version 2.',
    )
    expect(await accept({}, { ...nodeDeps(), chains: new Map() })).toBe(NO_RPC(CHAIN))
    const deps = nodeDeps()
    deps.node.admit = async (admission) => admission.bundle?.id === feedBundle.id && admitNoTerms(admission)
    expect(await accept({}, deps)).toBe(unpinned(termsOf(named)))
  })

  test('is refused for older terms than the node has accepted, and for other terms with the same nonce', async () => {
    const deps = nodeDeps()
    expect(await accept({ signedAct: upgradeOf(named, 2) }, deps)).toBe(ACCEPTED)
    expect(await accept({}, deps)).toBe(NEWER_TERMS)
    expect(await accept({ signedAct: upgradeOf(named, 2, { stakePha: 7 }) }, deps)).toBe(
      'The owner has signed a different action with the same number, 2.',
    )
  })
})
