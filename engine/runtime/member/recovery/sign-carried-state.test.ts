import { expect, test, vi } from 'vitest'
import { stateHash } from '../../../protocol/observe/witness'
import { addressOf, idOf, OPERATOR_TERMS, resultOrCode } from '../../testing/stand-ins.fixture'
import * as acts from '../check-acts'
import * as verify from '../verify-terms'
import { signCarriedState } from './sign-carried-state'

const state = { version: 3, values: { counter: 7 } }
const same = { version: 3, termsNonce: 2, stateHash: stateHash(3, state.values) }

test.each([
  ['without a state', {}, '0x51'],
  ['without the owner’s consent', { carriesState: false }, 'task_refused'],
  ['that is none of the operators', { signer: 9 }, 'task_refused'],
  ['that has only the empty state', { last: { version: 0, run: null } }, '0x51'],
  ['that has signed a run from the empty state', { last: { version: 0, run: idOf(5) } }, 'task_refused'],
  ['that has taken over this state', { last: same }, '0x51'],
  ['that has taken it over under another consent', { last: { ...same, termsNonce: 1 } }, 'task_refused'],
  ['that has used another state', { last: { ...same, stateHash: idOf(9) } }, 'task_refused'],
  ['that has signed another state for this consent', { bound: idOf(9) }, 'task_refused'],
])('the reply of a node %s to the state of simulated workers', async (_, { carriesState = true, signer = 1, last, bound }, reply) => {
  vi.spyOn(verify, 'verifyTerms').mockResolvedValue({ ...OPERATOR_TERMS, carriesState })
  vi.spyOn(acts, 'bindNonce').mockResolvedValue()
  const journal = { latestStateEntry: async () => last, sign: async (_run, _worker, digest) => ({ bound: bound ?? digest }) }
  const deps = { journal, clock: { nowMs: () => 0 }, node: { signer: { address: addressOf(signer), sign: () => '0x51' } } }
  expect(await resultOrCode(signCarriedState({ id: idOf(1) }, { ...state, signedAct: { act: { nonce: 2 } } }, deps))).toBe(reply)
})
