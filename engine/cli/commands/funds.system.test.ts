import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { createTestClient, type Hex, http, parseEther, parseGwei } from 'viem'
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts'
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { fundLocal } from '../../adapters/evm'
import { createStore } from '../../adapters/prisma/store'
import { openGasAccounts } from '../../host/start/gas-accounts'
import { defaultTimeouts } from '../../runtime/deps'
import { signWithdrawal } from '../../runtime/relayer/withdraw'
import {
  deployGraph,
  feedGraph,
  type Installation,
  openInstallation,
  pressRun,
  readerOf,
  untilEnded,
} from '../../runtime/testing/installation.fixture'
import { EXIT } from '../command'
import { main } from '../main'

vi.setConfig({ testTimeout: 120_000 })

let installation: Installation
let deployment: Hex
let relayer: Hex
let to: Hex
let printed: string[]
let told: string[]

beforeAll(async () => {
  installation = await openInstallation({ timeouts: { ...defaultTimeouts, bumpAfterBlocks: 1 } })
  const { engine, source, settings } = installation
  const { anchor, feedFactory } = settings.chains[0] ?? {}
  writeFileSync(path.join(settings.phatDir, 'contracts.json'), JSON.stringify({ chainId: 31_337, anchor, feedFactory, local: true }))
  writeFileSync(path.join(settings.phatDir, 'ports.json'), JSON.stringify({ chain: installation.anvil.port }))
  await engine.start()
  deployment = await deployGraph(installation, feedGraph(source.origin), 4)
  await untilEnded(engine, await pressRun(installation, deployment))
  relayer = (await engine.relayers())[0]?.address ?? '0x'
})
afterAll(() => installation.close())

beforeEach(async () => {
  to = privateKeyToAddress(generatePrivateKey())
  printed = []
  told = []
  vi.spyOn(console, 'log').mockImplementation((line) => void printed.push(line))
  vi.spyOn(console, 'error').mockImplementation((line) => void told.push(line))
  vi.stubEnv('PHAT_DIR', installation.settings.phatDir)
  vi.stubEnv('DATABASE_URL', installation.settings.databaseUrl)
  vi.stubEnv('CHAIN_RPC_URL', '')
  await fundLocal(installation.anvil.url, relayer, parseEther('2'))
})
afterEach(() => {
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

const withdraw = (amount: string, ...more: string[]) => main(['funds', 'withdraw', amount, '--chain', '31337', '--to', to, ...more])
const balanceOf = (address: Hex) => readerOf(installation).getBalance({ address })
const miner = () => createTestClient({ mode: 'anvil', transport: http(installation.anvil.url) })
const untilSigned = () => vi.waitUntil(() => /Signed as (0x\w+)/.exec(told.join())?.[1], { timeout: 60_000 })

test('lists the accounts with what they hold', async () => {
  expect(await main(['funds'])).toBe(EXIT.ok)
  expect(printed[0]).toMatch(new RegExp(`^Local chain \\(eip155:31337\\)\n  relayer   ${relayer}  2\n  deployer  0x\\w{40}  [\\d.]+$`, 'i'))
})

test('says how much to send to a relayer that is short, as text and as JSON', async () => {
  await fundLocal(installation.anvil.url, relayer, 1n)
  await main(['funds', '--json'])
  const { estimates } = JSON.parse(printed[0])
  expect(estimates).toMatchObject([{ chain: 'eip155:31337', toSend: expect.stringMatching(/^[\d.]+$/) }])
  await main(['funds'])
  expect(printed[1]).toMatch(new RegExp(`\n\nLocal chain: .*Send [\\d.]+ test ETH to the relayer ${relayer} on Local chain`, 'i'))
})

test('sends nothing without --yes', async () => {
  expect(await withdraw('0.5', '--chain', 'local CHAIN')).toBe(EXIT.ok)
  expect(printed[0]).toMatch(/^This would send 0.5 from .*\nNothing was sent/)
  expect(await balanceOf(relayer)).toBe(parseEther('2'))
})

test('sends a sum to the last digit between the settlements of a running engine', async () => {
  const runs = await Promise.all([1, 2, 3].map(() => pressRun(installation, deployment)))
  expect(await withdraw('0.500000000000000001', '--yes')).toBe(EXIT.ok)
  expect(await balanceOf(to)).toBe(parseEther('0.5') + 1n)
  for (const run of [...runs, await pressRun(installation, deployment)])
    expect((await untilEnded(installation.engine, run)).settlements).toMatchObject([{ status: 'final' }])
  expect(told.join()).not.toContain('not ours')
})

test('empties the deployer', async () => {
  expect(await withdraw('all', '--from', 'deployer', '--yes', '--json')).toBe(EXIT.ok)
  const { wei, from } = JSON.parse(printed[0] ?? '')
  expect(await balanceOf(to)).toBe(BigInt(wei))
  expect(await balanceOf(from)).toBeLessThan(parseEther('0.0001'))
})

test.each([
  [['2'], EXIT.refused, /has 2 on Local chain\.\nAfter gas, 1\.9999\d* can be withdrawn/],
  [['3'], EXIT.refused, /After gas, 1\.9999\d* can be withdrawn/],
  [['0,5'], EXIT.usage, /after a point/],
  [['0'], EXIT.usage, /positive number/],
  [['0.0000000000000000015'], EXIT.usage, /18 decimals/],
  [['1', '--to', '0xF39Fd6e51aad88F6F4ce6aB8827279cffFb92266'], EXIT.usage, /not a valid recipient address/],
  [['1', '--to', `0x${'0'.repeat(40)}`], EXIT.usage, /not a valid recipient address/],
  [['1', '--chain', 'Base'], EXIT.usage, /one of: eip155:31337 \(Local chain\)/],
  [['1', '--from', 'pauser'], EXIT.usage, /--from takes relayer, deployer/],
])('refuses %j', async ([amount = '', ...more], code, message) => {
  expect(await withdraw(amount, ...more, '--yes')).toBe(code)
  expect(told.join('\n')).toMatch(message)
  expect(await balanceOf(relayer)).toBe(parseEther('2'))
})

test('refuses a contract that takes no coin', async () => {
  to = installation.settings.chains[0]?.anchor ?? '0x'
  expect(await withdraw('all', '--yes')).toBe(EXIT.refused)
  expect(told.join()).toMatch(/does not accept funds/)
})

test('“all” leaves a waiting settlement its gas', async () => {
  const { engine } = installation
  await miner().setIntervalMining({ interval: 0 })
  const run = await pressRun(installation, deployment)
  await expect.poll(async () => (await engine.getRun(run)).settlements[0]?.status, { timeout: 60_000 }).toBe('broadcast')
  const done = withdraw('all', '--yes')
  await untilSigned()
  await miner().setIntervalMining({ interval: 1 })
  expect(await done).toBe(EXIT.ok)
  expect((await untilEnded(engine, run)).run.status).toBe('settled')
  expect(await balanceOf(to)).toBeGreaterThan(parseEther('1.999'))
})

test('a withdrawal of more than is left by then becomes smaller, and holds up no settlement', async () => {
  await miner().setIntervalMining({ interval: 0 })
  const done = withdraw('all', '--yes')
  await untilSigned()
  await fundLocal(installation.anvil.url, relayer, parseEther('1'))
  await miner().setIntervalMining({ interval: 1 })
  expect(await done).toBe(EXIT.ok)
  expect(printed[0]).toMatch(/^Sent 0\.999/)
  await fundLocal(installation.anvil.url, relayer)
  expect((await untilEnded(installation.engine, await pressRun(installation, deployment))).run.status).toBe('settled')
})

test('a withdrawal whose storing was not answered is not said to have failed', async () => {
  const store = createStore(installation.settings.databaseUrl)
  onTestFinished(() => store.close())
  const [purse] = await openGasAccounts(installation.settings, store)
  const reserve: typeof store.reserve = (reservation) => store.reserve(reservation).then(() => Promise.reject(new Error('reset')))
  const signed = purse && signWithdrawal({ store: { ...store, reserve }, clock: { nowMs: Date.now } }, purse.chain, { to, wei: 5n })
  await expect(signed).rejects.toMatchObject({ code: 'withdrawal_unsure' })
  await expect.poll(() => balanceOf(to), { timeout: 60_000 }).toBe(5n)
})

test.each([
  ['1', '1', '50'],
  ['all', '1.98', '400'],
])('a withdrawal of %s gets a higher fee from the engine when gas becomes dear', async (amount, least, gwei) => {
  await miner().setIntervalMining({ interval: 0 })
  const done = withdraw(amount, '--yes', '--json')
  const first = await untilSigned()
  await miner().setNextBlockBaseFeePerGas({ baseFeePerGas: parseGwei(gwei) })
  await miner().setIntervalMining({ interval: 1 })
  expect(await done).toBe(EXIT.ok)
  const { wei, hash } = JSON.parse(printed[0] ?? '')
  expect(hash).not.toBe(first)
  expect(await balanceOf(to)).toBe(BigInt(wei))
  expect(BigInt(wei)).toBeGreaterThanOrEqual(parseEther(least))
})
