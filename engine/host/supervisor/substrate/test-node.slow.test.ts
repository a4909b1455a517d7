import { afterAll, beforeAll, expect, test } from 'vitest'
import { decodeMetadata } from '../../../../bricks/kit/substrate/metadata'
import { signFaucetTransfer } from './accounts'
import { storageKey } from './runtime/bytes'
import { startTestSubstrate } from './test-node.fixture'

const to = `0x${'11'.repeat(32)}` as const
let node: Awaited<ReturnType<typeof startTestSubstrate>>

beforeAll(async () => {
  node = await startTestSubstrate({ finalityLag: 2 })
})
afterAll(() => node.close())

test('the pool queues, includes and rejects extrinsics with a node’s error codes', async () => {
  const metadata = decodeMetadata(await node.rpc('state_getMetadata'))
  const version = await node.rpc('state_getRuntimeVersion')
  const submit = (nonce: number, planck = 10n ** 12n, signed = version) =>
    node.rpc('author_submitExtrinsic', signFaucetTransfer(metadata, { to, planck, nonce, version: signed }))
  await submit(1)
  await expect(submit(1)).rejects.toMatchObject({ code: 1013 })
  await expect(submit(1, 10n ** 12n + 1n)).rejects.toMatchObject({ code: 1014 })
  await expect(submit(0, 1n, { ...version, specVersion: 1 })).rejects.toMatchObject({ code: 1010, data: 'Transaction has a bad signature' })
  await expect(node.rpc('author_submitExtrinsic', '0x04ff')).rejects.toMatchObject({ code: 1002 })
  await node.build()
  expect(await node.rpc('author_pendingExtrinsics')).toHaveLength(1)
  await submit(0)
  await node.build()
  expect(await node.rpc('author_pendingExtrinsics')).toEqual([])
  await expect(submit(0)).rejects.toMatchObject({ code: 1012 })
  await expect(submit(0, 5n)).rejects.toMatchObject({ code: 1010, data: 'Transaction is outdated' })
})

test('finality lags, blocks carry the current time, and a reorganisation replaces the best chain', async () => {
  const fork = await node.build()
  const number = Number((await node.rpc('chain_getHeader')).number)
  const retracted = await node.build(2)
  const timeAt = async (hash: string) =>
    Number(Buffer.from((await node.rpc('state_getStorage', storageKey('Timestamp', 'Now'), hash)).slice(2), 'hex').readBigUInt64LE())
  const retractedMs = await timeAt(retracted)
  expect(await node.rpc('chain_getFinalizedHead')).toBe(fork)
  await node.setHead(fork)
  const beforeMs = Date.now()
  const head = await node.build()
  expect([await node.rpc('chain_getBlockHash', number + 1), await node.rpc('chain_getBlockHash', number + 2)]).toEqual([head, null])
  expect(await timeAt(head)).toBeGreaterThanOrEqual(beforeMs)
  expect(await timeAt(head)).toBeLessThanOrEqual(Date.now())
  expect(await timeAt(retracted)).toBe(retractedMs)
})

test('web pages are refused', async () => {
  const response = await fetch(node.url, { method: 'POST', headers: { origin: 'https://example.com' }, body: '{}' })
  expect(response.status).toBe(403)
})
