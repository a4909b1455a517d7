import { expect, test } from 'vitest'
import { assetHub } from '../../../bricks/kit/substrate/asset-hub.fixture'
import { accountOfKey, multisigOf, publicKeyOf } from '../../protocol/polkadot/accounts'
import { prepareExtrinsic } from '../../protocol/polkadot/extrinsic'
import { callOfIntent } from '../../protocol/polkadot/intent-call'
import { callOfStep } from '../../protocol/polkadot/step-call'
import { ACCEPTED, keyAt, nodeDeps, OPERATORS, simulatedDeps, verdictOf, word } from './fake-deps.fixture'
import { admitNoTerms, unpinned } from './policy.fixture'
import { signExtrinsicAsMember } from './sign-extrinsic'
import { feedBundle, taskOf, termsOf } from './task.fixture'

const HUB = `polkadot:${'ab'.repeat(16)}`
const onHub = { targets: { write: [{ chain: HUB, contract: 'feed' }] }, chains: { [HUB]: { controller: word('controller') } } }
const [named, drawn] = [taskOf('named', feedBundle, onHub), taskOf('drawn', feedBundle, onHub)]
const keys = OPERATORS.map((address) => publicKeyOf(keyAt(address)))
const runtime = { specVersion: 1, transactionVersion: 1, metadata: assetHub }
const genesis = word('genesis')
const at = { number: 100, hash: word('block 100') }
const open = { kind: 'open', intent: { kind: 'create_account' } }
const refund = { kind: 'refund', to: word('relayer') }
const taskWith = (change, task = named) => ({
  ...task,
  request: { chain: HUB, keys: keys.toReversed(), at, nonce: 7, step: open, ...change },
})

/** Adds a chain that finalizes the block `at` after the member has waited `finalAfterMs`. */
function withHub(deps = nodeDeps(), finalAfterMs = 0) {
  let waitedMs = 0
  deps.clock.sleep = async (ms) => {
    waitedMs += ms
  }
  deps.substrateChains.set(HUB, {
    settings: { id: HUB, genesis },
    final: async () => ({ number: waitedMs >= finalAfterMs ? 100 : 99 }),
    block: async (number) => (number === 100 ? at : null),
    runtimeAt: async () => runtime,
  })
  return deps
}

const sign = (task, deps = withHub()) => verdictOf(signExtrinsicAsMember(task, deps))

test.each([
  ['opens an operation', open],
  ['cancels an operation', { kind: 'cancel', callHash: word('call'), timepoint: { height: 90, index: 1 } }],
])('a member signs the extrinsic that %s, for its own account, the nonce and the block', async (_, step) => {
  const signer = accountOfKey(keys[0])
  const intentCall = callOfIntent(open.intent, { metadata: assetHub })
  const call = callOfStep(assetHub, step, multisigOf(keys, named.deployment.id), signer, intentCall)
  const { digest } = prepareExtrinsic(call, { runtime, genesis, at, signer, nonce: 7 })
  expect(await signExtrinsicAsMember(taskWith({ step }), withHub())).toBe(keyAt(OPERATORS[0]).sign(digest))
})

test.each([
  [
    'for another node',
    { ...taskWith({}), worker: { index: -2, address: OPERATORS[1] } },
    `The task is for ${OPERATORS[1]}, which is not this worker’s address.`,
  ],
  [
    'under another deployment’s terms',
    { ...taskWith({}), signedAct: drawn.signedAct },
    'The action was not signed by the owner of this deployment.',
  ],
  ['on an unknown chain', taskWith({ chain: 'polkadot:other' }), 'This worker has no RPC URL for polkadot:other.'],
  ['for a multisig account without it', taskWith({ keys: keys.slice(1) }), 'The worker is not a member of this multisig account.'],
  ['at a block with another hash', taskWith({ at: { ...at, hash: word('fork') } }), `Block 100 of ${HUB} has another hash.`],
  ['at a block that its chain lacks', taskWith({ at: { ...at, number: 50 } }), `Block 50 of ${HUB} has another hash.`],
  ['for an intent that fails its checks', taskWith({ keys: keys.slice(0, 3) }), 'Only the founders may open a chain.'],
])('a member refuses an extrinsic %s', async (_, task, refusal) => {
  expect(await sign(task)).toBe(refusal)
})

test('only a simulated worker gives its balance away', async () => {
  const ownKeys = [publicKeyOf(keyAt(drawn.worker.address))]
  expect(await sign(taskWith({ step: refund, keys: ownKeys }, drawn), withHub(simulatedDeps()))).toBe(ACCEPTED)
  expect(await sign(taskWith({ step: refund }))).toBe('A node accepts nothing that simulated workers were drawn for or have signed.')
})

test('a node signs no extrinsic that its policy does not admit', async () => {
  const deps = withHub()
  deps.node.admit = admitNoTerms
  expect(await sign(taskWith({}), deps)).toBe(unpinned(termsOf(named)))
})

test('a member waits up to 8 s for its own node to finalize the block, and then asks for a retry', async () => {
  expect(await sign(taskWith({}), withHub(nodeDeps(), 8_000))).toBe(ACCEPTED)
  await expect(signExtrinsicAsMember(taskWith({}), withHub(nodeDeps(), 8_001))).rejects.toMatchObject({ code: 'chain_behind', retry: true })
})
