import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { type Hex, parseEther } from 'viem'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { fundLocal } from '../adapters/evm'
import { type PublicNode, startPublicNode } from '../adapters/evm/public-node.fixture'
import { settingsFromEnv } from '../start/settings'
import { EXIT } from './command'
import { main } from './main'

vi.setConfig({ testTimeout: 180_000 })

let phatDir: string
const nodes: PublicNode[] = []
let said: string[]

beforeEach(() => {
  phatDir = mkdtempSync(path.join(os.tmpdir(), 'phat-setup-'))
  said = []
  vi.spyOn(console, 'error').mockImplementation((line) => void said.push(String(line)))
  vi.spyOn(console, 'log').mockImplementation(() => {})
  vi.stubEnv('PHAT_DIR', phatDir)
  vi.stubEnv('DATABASE_URL', '')
})

afterEach(async () => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
  await Promise.all(nodes.splice(0).map((node) => node.close()))
  rmSync(phatDir, { recursive: true, force: true })
})

async function startNode(options: Parameters<typeof startPublicNode>[0]): Promise<PublicNode> {
  const node = await startPublicNode(options)
  nodes.push(node)
  vi.stubEnv('CHAIN_RPC_URL', node.url)
  return node
}

/** The sums that somebody reads, and the accounts to send them to. */
const askedFor = () => [...said.join('\n').matchAll(/^ {2}([\d.]+) to (0x[0-9a-fA-F]{40}) \(the (deployer|relayer)/gm)]

/** Sends what is asked for, to the last digit. */
async function pay(node: PublicNode) {
  await vi.waitUntil(() => askedFor().length === 2, { timeout: 60_000 })
  for (const [, sum = '', address] of askedFor()) await fundLocal(node.anvil.url, address as Hex, parseEther(sum))
}

const readSettings = (file: string) => JSON.parse(readFileSync(path.join(phatDir, file), 'utf8'))

test('on a chain with empty accounts it names both with their sums, and goes on by itself; a second chain leaves the first as it is', async () => {
  const first = await startNode({ blockTimeSeconds: 1 })
  const done = main(['setup', '--first'])
  await pay(first)
  expect(await done).toBe(EXIT.ok)
  expect(said.join('\n').length).toBeLessThan(1_000)
  const contracts = readSettings('contracts.json')
  expect(contracts).toMatchObject({ chainId: 7_331, local: false, settings: { finality: { tag: 'finalized' }, fees: { kind: 'eip1559' } } })

  writeFileSync(path.join(phatDir, 'chains.json'), '[\n  // None so far.\n]\n')
  said = []
  const second = await startNode({ chainId: 7_332, startedAtS: Math.floor(Date.now() / 1_000) - 900 })
  const added = main(['setup'])
  await pay(second)
  expect(await added).toBe(EXIT.ok)
  expect(readSettings('contracts.json')).toEqual(contracts)
  expect(readFileSync(path.join(phatDir, 'chains.json'), 'utf8')).toContain('None so far')
  const env = { ...process.env, DATABASE_URL: 'postgresql://127.0.0.1/none', PHAT_DIR: phatDir, CHAIN_RPC_URL: first.url }
  expect(settingsFromEnv(env).chains).toMatchObject([
    { id: 'eip155:7331', finality: { tag: 'finalized' } },
    { id: 'eip155:7332', rpcUrls: [second.url], finality: { tag: 'latest', timeoutMs: 3_000 } },
  ])
})
