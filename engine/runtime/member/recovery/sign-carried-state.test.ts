import { expect, test } from 'vitest'
import { carriedOutcomeOf } from '../../../protocol/attest/carried-state'
import { stateHash } from '../../../protocol/observe/witness'
import { idOf, resultOrCode } from '../../testing/stand-ins.fixture'
import { keyAt, nodeDeps, OPERATORS, STRANGER } from '../fake-deps.fixture'
import { taskOf, upgradeOf } from '../task.fixture'
import { signCarriedState } from './sign-carried-state'

const task = taskOf('named')
const { id } = task.deployment
const state = { version: 3, values: { counter: 7 } }
const same = { version: 3, termsNonce: 2, stateHash: stateHash(3, state.values) }
const { run, digest } = carriedOutcomeOf(id, 2, state)
const SIGNATURE = keyAt(OPERATORS[0]).sign(digest)

test.each([
  ['without a state', {}, SIGNATURE],
  ['without the owner’s consent', { carriesState: false }, 'task_refused'],
  ['that is none of the operators', { signer: STRANGER }, 'task_refused'],
  ['that has only the empty state', { last: { version: 0, run: null } }, SIGNATURE],
  ['that has signed a run from the empty state', { last: { version: 0, run: idOf(5) } }, 'task_refused'],
  ['that has taken over this state', { last: same }, SIGNATURE],
  ['that has taken it over under another consent', { last: { ...same, termsNonce: 1 } }, 'task_refused'],
  ['that has used another state', { last: { ...same, stateHash: idOf(9) } }, 'task_refused'],
  ['that has signed another state for this consent', { bound: idOf(9) }, 'task_refused'],
])('the reply of a node %s to the state of simulated workers', async (_, given, reply) => {
  const { carriesState = true, signer = OPERATORS[0], last, bound } = given
  const deps = nodeDeps()
  deps.node.signer = keyAt(signer)
  if (last) await deps.journal.appendStateEntry(id, signer, { seq: 1, ...last })
  if (bound) await deps.journal.sign(run, signer, bound, [])
  const signedAct = upgradeOf(task, 2, carriesState ? { carriesState } : {})
  expect(await resultOrCode(signCarriedState(task.deployment, { ...state, signedAct }, deps))).toBe(reply)
})
