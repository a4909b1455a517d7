import { appendFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { SPEC_PACKAGE } from '../../../../bricks/kit/chains/local-substrate'
import packageJson from '../../../../package.json'
import { startLocalNode } from './local-node'
import { request } from './request'
import { isSpecInstalled } from './spec-package'

const root = path.resolve(import.meta.dirname, '../../../..')
const ACCOUNT = `0x${'11'.repeat(32)}`
let home: string
let node: Awaited<ReturnType<typeof startLocalNode>> | undefined

async function restart(keptBlocks = 100) {
  await node?.close()
  node = await startLocalNode({ home, root, port: 0, keptBlocks, log: () => {} })
}
const rpc = (method: string, ...params: unknown[]) => request(String(node?.url), method, ...params)

async function transfer() {
  await rpc('dev_transfer', ACCOUNT, '1000000000000')
  await vi.waitFor(async () => expect(await rpc('author_pendingExtrinsics')).toEqual([]), { timeout: 20_000 })
}

async function accountInfo() {
  const keys = await rpc('state_getKeysPaged', '0x26aa394eea5630e07c48ae0c9558cef7b99d880ec681799c0cf30e8886371da9', 100)
  return rpc(
    'state_getStorage',
    keys.find((key: string) => key.endsWith(ACCOUNT.slice(2))),
  )
}

beforeEach(() => {
  home = mkdtempSync(path.join(tmpdir(), 'phat-substrate-'))
})
afterEach(async () => {
  await node?.close()
  rmSync(home, { recursive: true })
})

test('the chain continues after a restart, also when its last write was cut short and old blocks are pruned', async () => {
  await restart(1)
  const first = await rpc('chain_getBlockHash', 1)
  await rpc('dev_topUp', ACCOUNT)
  await transfer()
  await transfer()
  const [state, head] = [await accountInfo(), await rpc('chain_getFinalizedHead')]
  appendFileSync(path.join(home, 'substrate/blocks'), '\n{"number":9,"hash":"0x12')
  await restart()
  await restart()
  await rpc('dev_topUp', ACCOUNT)
  expect(await accountInfo()).toEqual(state)
  expect(await rpc('chain_getBlockHash', (await rpc('chain_getHeader', head)).number)).toBe(head)
  expect(await rpc('chain_getBlockHash', 1)).toBe(first)
  await expect(rpc('state_getStorage', '0x00', first)).rejects.toThrow('State already discarded')
})

test('a log that lacks a block is refused', async () => {
  await restart()
  await transfer()
  const file = path.join(home, 'substrate/blocks')
  writeFileSync(file, readFileSync(file, 'utf8').replace(/\n\{"number":1,.*/, ''))
  await expect(restart()).rejects.toThrow('is damaged. Restore a backup')
})

test('the chain spec is found only where it is installed, in the version that users are told to install', () => {
  expect([isSpecInstalled(root), isSpecInstalled(home)]).toEqual([true, false])
  expect(packageJson.devDependencies).toMatchObject({ [SPEC_PACKAGE.name]: SPEC_PACKAGE.version })
  expect(readFileSync(path.join(root, 'docs/reference/local-asset-hub.md'), 'utf8')).toContain(
    `${SPEC_PACKAGE.name}@${SPEC_PACKAGE.version}`,
  )
})
