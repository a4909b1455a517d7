import { zeroHash } from 'viem'
import { expect, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { carryState } from './carry-state'

const committee = { operators: ['a', 'b', 'c', 'd'].map((name) => ({ name, address: name })) }

test.each([
  ['signs signs signs silent', 'stored in row 8 with 3 signatures'],
  ['signs signs silent silent', 'retried'],
  ['signs signs forges silent', 'retried'],
  ['signs signs refuses refuses', 'refused'],
])('with the nodes “%s”, the state is %s', async (nodes, expected) => {
  async function recall({ worker: { address } }) {
    const behaviour = nodes.split(' ')['abcd'.indexOf(address)]
    if (behaviour === 'signs' || behaviour === 'forges') return { countersignature: behaviour === 'signs' ? address : 'a' }
    throw new Fault(behaviour === 'silent' ? 'worker_silent' : 'task_refused', 'No.', { remedy: 'Ask.' })
  }
  let result = ''
  const store = {
    transferOf: async () => null,
    newestAct: async () => null,
    async saveRecoveredState(_id, row, { proof }) {
      result = `stored in row ${row} with ${proof.attestations.length} signatures`
    },
  }
  const deps = { store, nodes: { recall }, clock: { sleep: async () => {} }, recover: (_digest, signature) => signature }
  const [terms, signedAct] = [{ committee }, { act: { nonce: 2 } }]
  const loaded = { deployment: { id: zeroHash }, version: { signedAct }, terms }
  await carryState(deps, loaded, { state: { version: 5, values: {} }, row: 7, signedAct, terms }).catch(({ code, retry }) => {
    expect(code).toBe('state_unavailable')
    result = retry ? 'retried' : 'refused'
  })
  expect(result).toBe(expected)
})
