import { spawn } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, onTestFinished, test } from 'vitest'
import { isAlive } from '../processes'
import { findAnvil, startAnvil } from './anvil'
import { openChain, openChainInSubprocess, send } from './chain.fixture.mjs'
import { openJournal } from './journal'
import { rpc } from './rpc'
import { readSnapshot } from './snapshot'
import { openChainStorage } from './storage'

let folder
const running = []

beforeEach(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'phat-chain-'))
})

afterEach(async () => {
  for (const chain of running.splice(0)) await chain.stop()
  rmSync(folder, { recursive: true, force: true })
})

const open = async (options) => {
  const chain = await openChain(path.join(folder, 'chain'), options)
  running.push(chain)
  return chain
}

const stop = async (chain) => {
  running.splice(running.indexOf(chain), 1)
  await chain.stop()
}

const blockAt = (url, at) => rpc(url, 'eth_getBlockByNumber', [at, false])

test('a restarted chain has the same blocks and balances, also at the finalized block', async () => {
  const account = '0x00000000000000000000000000000000000000aa'
  const first = await open()
  await first.rpc('anvil_setBalance', [account, '0x123'])
  const { blockNumber, blockHash } = await send(first.url)
  await send(first.url)
  const begin = await blockAt(first.url, '0x0')
  await stop(first)

  for (let start = 0; start < 2; start++) {
    const openedAtS = Math.floor(Date.now() / 1000)
    const again = await open()
    expect(again.logged).toEqual([])
    expect((await blockAt(again.url, '0x0')).hash).toBe(begin.hash)
    expect((await blockAt(again.url, blockNumber)).hash).toBe(blockHash)
    expect(await again.rpc('eth_getBalance', [account, 'finalized'])).toBe('0x123')
    expect(await again.rpc('eth_getBalance', ['0x00000000000000000000000000000000000000bb', 'latest'])).toBe('0x2')
    const { timestamp } = await blockAt(again.url, 'latest')
    expect(Number(timestamp)).toBeGreaterThanOrEqual(openedAtS)
    expect(Number(timestamp)).toBeLessThan(Date.now() / 1000 + 5)
    await stop(again)
  }
}, 120_000)

test('a large node is replaced by one with the same blocks, and no request fails meanwhile', async () => {
  const chain = await open({ compactAfterBlocks: 10, replaceAfterBlocks: 100 })
  const { pid } = chain
  const receipts = []
  // This transaction stays queued behind a nonce gap.
  const [from] = await chain.rpc('eth_accounts')
  const waiting = await chain.rpc('eth_sendTransaction', [{ from, to: from, nonce: '0x3e8', gas: '0x5208' }])
  while (chain.pid === pid) receipts.push(await send(chain.url))
  receipts.push(await send(chain.url))
  expect(chain.logged).toEqual([expect.stringMatching(/^restarted after \d+ blocks, to free memory; requests waited \d+ ms$/)])
  for (const { transactionHash, blockHash } of receipts)
    expect(await chain.rpc('eth_getTransactionReceipt', [transactionHash])).toMatchObject({ blockHash })
  expect(receipts.length).toBeGreaterThan(100)
  expect(await chain.rpc('eth_getTransactionByHash', [waiting])).toMatchObject({ blockHash: null })
}, 180_000)

test('old balances can be read after a compaction, without blocking other requests', async () => {
  const account = '0x00000000000000000000000000000000000000bb'
  const chain = await open({ compactAfterBlocks: 150 })
  const blocks = []
  for (let minute = 0; minute < 5; minute++) {
    blocks.push((await send(chain.url)).blockNumber)
    await chain.rpc('anvil_mine', ['0x3c'])
  }
  await expect.poll(() => readSnapshot(path.join(folder, 'chain')).about.number).toBeGreaterThanOrEqual(100)
  // Newest first, so that the archive node has to restart for each query.
  const asked = blocks.toReversed().map((block) => chain.rpc('eth_getBalance', [account, block]))
  expect(Number((await send(chain.url)).blockNumber)).toBeGreaterThan(300)
  expect(await Promise.all(asked)).toEqual(['0x5', '0x4', '0x3', '0x2', '0x1'])
  const pids = [...chain.pids.values()]
  expect(chain.pids.has('chain-past')).toBe(true)
  await expect(chain.rpc('eth_getBalance', [account, '0xffffff'])).rejects.toThrow('BlockOutOfRange')
  await stop(chain)
  expect(pids.filter(isAlive)).toEqual([])
}, 120_000)

test('a chain that is stopped while a second one saves its state leaves no process', async () => {
  const chain = await open({ compactAfterBlocks: 10 })
  while (!chain.pids.has('chain-second')) await send(chain.url)
  const pids = [...chain.pids.values()]
  expect(pids).toHaveLength(2)
  await stop(chain)
  expect(pids.filter(isAlive)).toEqual([])
  expect(chain.pids.size).toBe(0)
  expect(chain.logged).toEqual([])
}, 120_000)

test('impersonated transactions and storage set by a cheat code survive a restart', async () => {
  const [played, touched] = ['0x00000000000000000000000000000000000000cc', '0x00000000000000000000000000000000000000dd']
  const first = await open()
  await first.rpc('anvil_setBalance', [played, '0xde0b6b3a7640000'])
  await first.rpc('anvil_impersonateAccount', [played])
  const { transactionHash, blockHash } = await send(first.url, { from: played })
  await first.rpc('anvil_setStorageAt', [touched, '0x0', `0x${'7'.padStart(64, '0')}`])
  await stop(first)
  const again = await open()
  expect(again.logged).toEqual([])
  expect(await again.rpc('eth_getTransactionReceipt', [transactionHash])).toMatchObject({ blockHash, from: played })
  expect(Number(await again.rpc('eth_getStorageAt', [touched, '0x0', 'latest']))).toBe(7)
}, 60_000)

test('an impersonated transaction is kept when the chain stops right after it', async () => {
  const from = '0x00000000000000000000000000000000000000cc'
  const first = await open()
  await first.rpc('anvil_impersonateAccount', [from])
  await first.rpc('anvil_setBalance', [from, '0xde0b6b3a7640000'])
  // The cheat codes get their snapshot between the next two blocks, so that only the transaction needs another.
  const block = Number(await first.rpc('eth_blockNumber'))
  await expect.poll(async () => Number(await first.rpc('eth_blockNumber'))).toBeGreaterThanOrEqual(block + 2)
  const hash = await first.rpc('eth_sendTransaction', [{ from, to: from }])
  await stop(first)
  const again = await open()
  expect(again.logged).toEqual([])
  expect(await again.rpc('eth_getTransactionReceipt', [hash])).toMatchObject({ from, status: '0x1' })
}, 60_000)

test('after kill -9 the chain loses at most its last second, and restarts with the same blocks', async () => {
  const dir = path.join(folder, 'chain')
  const receipts = []
  for (let trial = 0; trial < 3; trial++) {
    const { url, kill } = await openChainInSubprocess(dir, { compactAfterBlocks: 20, blockTimeMs: 250 })
    for (const { transactionHash, blockHash } of receipts)
      expect(await rpc(url, 'eth_getTransactionReceipt', [transactionHash])).toMatchObject({ blockHash })
    // Empty blocks bring the journal to the length at which it is compacted, from the second trial on.
    await rpc(url, 'anvil_mine', ['0x46'])
    for (let sent = 0; sent < 5; sent++) receipts.push(await send(url))
    // The chain flushes its journal after each timed block, so the flush that follows the first has finished when the second appears.
    const lastSent = Number(receipts.at(-1).blockNumber)
    await expect.poll(async () => Number(await rpc(url, 'eth_blockNumber'))).toBeGreaterThanOrEqual(lastSent + 2)
    // This transaction may be lost.
    await send(url)
    await kill()
  }
  expect(receipts.length).toBeGreaterThan(10)
}, 120_000)

const FUNDED = '0x00000000000000000000000000000000000000aa'

/** Makes every snapshot fail, by putting a folder in the place of its temporary file. Returns a function that removes it. */
function blockSnapshots() {
  const blocker = path.join(folder, 'chain/state.new')
  mkdirSync(blocker)
  return () => rmSync(blocker, { recursive: true })
}

test('a failed last snapshot is reported at shutdown and once at the next start, and the blocks are kept', async () => {
  const first = await open()
  const unblock = blockSnapshots()
  await first.rpc('anvil_setBalance', [FUNDED, '0x123'])
  const { transactionHash } = await send(first.url)
  await stop(first)
  expect(first.logged.at(-1)).toMatch(/^could not save its last changes: .*anvil_setBalance.*Make those changes again/)
  unblock()
  const second = await open()
  expect(second.logged[0]).toMatch(/^stopped last time with unsaved changes\. Any blocks after \d+ are lost.*anvil_setBalance/)
  expect(await second.rpc('eth_getBalance', [FUNDED, 'latest'])).toBe('0x0')
  expect(await second.rpc('eth_getTransactionReceipt', [transactionHash])).toMatchObject({ status: '0x1' })
  await stop(second)
  expect((await open()).logged).toEqual([])
}, 60_000)

test('after kill -9, the next start reports a loss only if changes were unsaved', async () => {
  const dir = path.join(folder, 'chain')
  const killAfter = async (change, marker) => {
    const { url, kill } = await openChainInSubprocess(dir)
    await change(url)
    await expect.poll(() => readdirSync(dir)).toContain(marker)
    await kill()
    const restarted = await open()
    await stop(restarted)
    return restarted.logged
  }
  const sendAndWait = async (url) => {
    const { blockNumber } = await send(url)
    await expect.poll(() => openJournal(path.join(dir, 'journal')).blocks.at(-1)?.number).toBeGreaterThanOrEqual(Number(blockNumber))
  }
  expect(await killAfter(sendAndWait, 'all-saved')).toEqual([])
  const setBalance = (url) => {
    blockSnapshots()
    return rpc(url, 'anvil_setBalance', [FUNDED, '0x123'])
  }
  expect((await killAfter(setBalance, 'unsaved-state'))[0]).toMatch(/^stopped last time with unsaved changes/)
}, 120_000)

test('the state that an earlier release wrote is loaded', async () => {
  const dir = path.join(folder, 'chain')
  mkdirSync(dir)
  const args = ['--port', '0', '--hardfork', 'prague', '--slots-in-an-epoch', '1', '--mixed-mining', '--block-time', '1']
  const old = spawn(findAnvil(), [...args, '--state', path.join(dir, 'state.json'), '--state-interval', '1'], {
    stdio: ['ignore', 'pipe', 'ignore'],
  })
  let output = ''
  old.stdout.on('data', (chunk) => (output += chunk))
  await expect.poll(() => output).toMatch(/Listening on \S+\n/)
  const url = `http://${/Listening on (\S+)/.exec(output)[1]}`
  const { blockNumber, blockHash } = await send(url)
  const begin = await blockAt(url, '0x0')
  // A later timestamp gives the restarted node another genesis block than the one it loads.
  await rpc(url, 'evm_mine', [Math.floor(Date.now() / 1000) + 2])
  const ended = new Promise((resolve) => old.once('close', resolve))
  old.kill('SIGTERM')
  await ended

  const chain = await open()
  expect((await blockAt(chain.url, '0x0')).hash).toBe(begin.hash)
  expect((await blockAt(chain.url, blockNumber)).hash).toBe(blockHash)
  expect(Number((await send(chain.url)).blockNumber)).toBeGreaterThan(Number(blockNumber) + 1)
}, 60_000)

async function openStorageWithStandby() {
  const launch = async (state) => {
    const node = await startAnvil({ ...state, logFile: path.join(folder, 'anvil.log'), cwd: folder, onPid: () => {} })
    onTestFinished(() => node.stop())
    return node
  }
  const storage = await openChainStorage(folder, launch)
  const { node } = await storage.restore(launch)
  const { standby } = await storage.compact(launch, true)
  expect(await storage.catchUp(standby)).toBeUndefined()
  return { storage, node, standby }
}

const someAccount = '0x00000000000000000000000000000000000000aa'

test('a standby cannot catch up once a snapshot has replaced the journal, so it never serves without that snapshot’s changes', async () => {
  const { storage, node, standby } = await openStorageWithStandby()
  await node.rpc('anvil_setBalance', [someAccount, '0x123'])
  await storage.takeSnapshot(node)
  expect(await storage.catchUp(standby)).toBe('the journal does not continue this standby')
})

test('a standby whose replay diverged cannot catch up later, even if no block is left to replay', async () => {
  const { storage, node, standby } = await openStorageWithStandby()
  await node.rpc('anvil_setCoinbase', [someAccount])
  await node.rpc('evm_mine')
  await storage.record(node)
  expect(await storage.catchUp(standby)).toMatch(/got another hash$/)
  expect(await storage.catchUp(standby)).toBe('the journal does not continue this standby')
})
