import secp256k1 from 'secp256k1'
import { bytesToHex, hexToBytes } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { LOCAL_SUBSTRATE_CHAIN } from '../../../bricks/kit/chains/chain-id'
import type { ExtrinsicTask, Signer } from '../../interfaces'
import { testKey } from '../../runtime/testing/saved-chain.fixture'
import { signerOf } from '../vault/keys'
import { HASH, observationBy, openTransport, SIGNATURE, taskFor } from './transport.fixture'

const KEY = `0x02${'33'.repeat(32)}` as const

let transport: Awaited<ReturnType<typeof openTransport>>
beforeAll(async () => {
  transport = await openTransport()
})
afterAll(() => transport.close())

function extrinsicFor(signer: Signer): ExtrinsicTask {
  const { deployment, signedAct, newestAct } = taskFor(signer).task
  const step = { kind: 'open', intent: { kind: 'create_account' } } as const
  const request = { chain: LOCAL_SUBSTRATE_CHAIN, keys: [KEY], at: { number: 1, hash: HASH }, nonce: 0, step }
  return { deployment, signedAct, newestAct, request, acceptances: [], worker: { index: 0, address: signer.address } }
}

test('an operator’s public key is known from its first poll on', async () => {
  const keys = [1, 2, 3, 4, 5, 6].map((number) => testKey(`public key ${number}`))
  const signers = keys.map(signerOf)
  const addresses = signers.map(({ address }) => address)
  for (const address of addresses) await transport.store.saveOperator({ name: 'Operator', address, source: 'added' }, 0)
  expect(await transport.store.operatorPublicKeys(addresses)).toEqual(new Map())
  for (const signer of signers) await transport.poll(signer)
  const found = await transport.store.operatorPublicKeys(addresses)
  expect(addresses.map((address) => found.get(address))).toEqual(keys.map((key) => bytesToHex(secp256k1.publicKeyCreate(hexToBytes(key)))))
})

test('a node gets a request for an extrinsic as it was sent, and only a signature counts as its answer', async () => {
  const signer = await transport.addOperator()
  const results = [SIGNATURE, HASH]
  const handle = vi.fn(async (_: unknown) => ({ result: results.shift() }))
  await transport.connect(signer, handle)
  const [nodes, task] = [transport.openNodes(), extrinsicFor(signer)]
  expect(await nodes.signExtrinsic(task)).toBe(SIGNATURE)
  expect(handle.mock.calls[0]?.[0]).toEqual({ id: expect.any(String), method: 'signExtrinsic', args: [task] })
  await expect(nodes.signExtrinsic(task)).rejects.toMatchObject({ code: 'node_answer_invalid' })
  await expect(nodes.signExtrinsic({ ...task, request: { ...task.request, keys: Array(32).fill(KEY) } })).rejects.toMatchObject({
    code: 'node_task_invalid',
    message: expect.stringContaining('request.keys'),
  })
})

test('a run’s task keeps its Substrate targets and accounts', async () => {
  const signer = await transport.addOperator()
  const handle = vi.fn(async (_: unknown) => ({ result: observationBy(signer) }))
  await transport.connect(signer, handle)
  const { task } = taskFor(signer)
  task.prepared.targets = {
    write: [{ chain: LOCAL_SUBSTRATE_CHAIN, anchor: HASH, receiver: `0x00000007${HASH.slice(2)}`, setVersion: 0, feed: true }],
    call: [{ chain: LOCAL_SUBSTRATE_CHAIN, anchor: HASH, receiver: '0x00000007', setVersion: 0, feed: false }],
  }
  task.prepared.accounts = { [LOCAL_SUBSTRATE_CHAIN]: { address: HASH, founderKeys: [KEY], height: 3, index: 2, collection: 7 } }
  await transport.openNodes().observe(task)
  expect(handle.mock.calls[0]?.[0]).toMatchObject({ args: [task] })
})
