import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest'
import type { Budgets, Problem, RouteReply, routes, SubstrateEntries } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { LOCAL_SUBSTRATE_CHAIN as chain } from '@/bricks/kit/chains/chain-id'
import { decodeSs58, encodeSs58 } from '@/bricks/kit/chains/ss58'
import { startLoopback } from '@/engine/adapters/http/loopback.fixture'
import { command as funds } from '@/engine/cli/commands/funds'
import { startTestSubstrate } from '@/engine/host/supervisor/substrate/test-node.fixture'
import { readBalance } from '@/engine/protocol/polkadot/account-state'
import type { Installation } from '@/engine/runtime/testing/installation.fixture'
import { database } from '../database'
import { installation as served } from '../installation'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const {
  listChainPresets: presets,
  removeChain: remove,
  listChainSettings: evmSettings,
  surveySubstrateChain: survey,
  saveBudget,
  readSubstrateEntry: entry,
  listSubstrateEntries: entries,
  listChains: list,
  changeSubstrateChain: change,
  addSubstrateChain: add,
} = handlers

vi.setConfig({ testTimeout: 120_000, hookTimeout: 180_000 })

const params = { chain }
let node: Awaited<ReturnType<typeof startTestSubstrate>>
let installation: Installation

beforeAll(async () => {
  node = await startTestSubstrate()
  const { host } = new URL(node.url)
  installation = await serveInstallation({ isRunning: false, allow: [host] })
  process.env.PHAT_ALLOW_HOSTS += `,${new URL(installation.anvil.url).host}`
  await installation.engine.start()
})
afterEach(() => vi.restoreAllMocks())
afterAll(async () => {
  await installation.close()
  await node.close()
})

const chains = async () => (await ask<RouteReply<typeof routes.listChains>>(list)).body
/** The list waits only briefly for a node. */
const untilListed = (expected: object) =>
  expect.poll(async () => (await chains()).substrateChains, { timeout: 60_000 }).toMatchObject([expected])
const surveyOf = (rpcUrl: string) => ask<Problem>(survey, { method: 'POST', body: { rpcUrl } })

test('the presets have HTTPS addresses, and are apart from those of EVM chains', async () => {
  const { body } = await ask<RouteReply<typeof routes.listChainPresets>>(presets)
  expect(body.substratePresets).toHaveLength(6)
  expect(body.substratePresets.flatMap(({ rpcUrls }) => rpcUrls).every((url) => url.startsWith('https://'))).toBe(true)
})

test('a survey uses a WebSocket address over HTTP, and says what is wrong with other addresses', async () => {
  expect((await surveyOf(node.url.replace('http', 'ws'))).body).toMatchObject({
    id: chain,
    canBeWritable: true,
    isAdded: false,
    keptState: { kind: 'unknown' },
  })
  expect((await surveyOf(installation.anvil.url)).body).toMatchObject({ detail: expect.stringContaining('not a Substrate node') })
  expect((await surveyOf(installation.source.origin.replace('http', 'ws'))).body.remedy).toContain('HTTPS address')
  const unlisted = await startLoopback((_, response) => response.end())
  const refused = await surveyOf(`${unlisted.origin}/a-key`).finally(unlisted.close)
  expect(refused).toMatchObject({ status: 422, body: { code: 'http_refused_address' } })
  expect(JSON.stringify(refused.body)).not.toContain('a-key')
  expect(unlisted.asked).toEqual([])
})

test('an added chain is followed by every process, and stays out of the lists of EVM chains', async () => {
  const body = { name: 'Hub', rpcUrls: [`${node.url}/a-secret-api-key`] }
  expect(await ask(add, { method: 'POST', body })).toMatchObject({ status: 201, body: { id: chain } })
  expect((await ask<Problem>(add, { method: 'POST', body })).body.code).toBe('chain_known')
  await untilListed({ name: 'Hub', isWritable: false, canBeWritable: true, problem: null, hosts: [new URL(node.url).host] })
  await expect.poll(() => installation.engine.substrateChains.get(chain)?.settings.name).toBe('Hub')
  expect((await chains()).chains).toHaveLength(1)
  expect((await ask<{ chains: unknown[] }>(evmSettings)).body.chains).toHaveLength(1)
  expect(JSON.stringify((await database().chain.findMany()).map(({ settings }) => settings))).not.toContain('secret')
})

test('lists a runtime’s entries, and returns an excerpt or a named refusal', async () => {
  const account = { kind: 'storage', pallet: 'System', name: 'Account' }
  expect((await ask<SubstrateEntries>(entries, { params })).body.entries).toContainEqual({ ...account, docs: expect.any(String) })
  expect((await ask(entry, { params: { chain, ...account } })).body).toMatchObject({ excerpt: account })
  expect(await ask(entry, { params: { chain, ...account, name: 'Gone' } })).toMatchObject({ status: 404, body: { code: 'entry_missing' } })
})

test('an admin allows writes, and sets a budget on the chain', async () => {
  await ask(change, { method: 'PUT', params, body: { isWritable: true } })
  await untilListed({ isWritable: true, whyReadOnly: null })
  expect((await ask<Problem>(change, { method: 'PUT', params, body: { keepNodes: [] } })).body.code).toBe('chain_without_node')
  const saved = await ask<Budgets>(saveBudget, { method: 'PUT', params, body: { kind: 'all', weiPerDay: '0' } })
  expect(saved.body.budgets).toHaveLength(1)
  expect(await served().whyNoBudget({ chain, owner: '0x01', deployment: '0x02' })).toMatchObject({
    reason: expect.stringContaining('on Hub'),
  })
})

test('phat funds shows the relayer’s balance, and withdraws from it', async () => {
  const address = (await chains()).substrateChains[0]?.relayer?.address ?? ''
  await node.fund([decodeSs58(address) ?? '0x'], 10n ** 13n)
  await untilListed({ relayer: { balancePlanck: String(10n ** 13n) } })
  const printed = vi.spyOn(console, 'log').mockImplementation(() => {})
  vi.spyOn(console, 'error').mockImplementation(() => {})
  await funds.run([])
  expect(printed.mock.lastCall?.[0]).toContain(`${address}  10 UNIT`)

  const to = `0x${'cd'.repeat(32)}` as const
  const withdraw = (amount: string, ...more: string[]) =>
    funds.run(['withdraw', amount, '--chain', 'hub', '--to', encodeSs58(to, 0), ...more])
  const received = async () => {
    const client = served().substrateChains.get(chain)
    return client && (await readBalance(client, to, (await client.head()).hash)).free
  }
  await withdraw('2.5')
  expect(await node.rpc('author_pendingExtrinsics')).toEqual([])
  await expect(withdraw('10', '--yes')).rejects.toMatchObject({ code: 'withdrawal_refused' })
  for (const [amount, atLeast] of [
    ['2.5', 2_500_000_000_000n],
    ['all', 9_900_000_000_000n],
  ] as const) {
    const sent = withdraw(amount, '--yes')
    await expect.poll(() => node.rpc('author_pendingExtrinsics'), { timeout: 60_000 }).toHaveLength(1)
    await node.build()
    await sent
    expect(await received()).toBeGreaterThanOrEqual(atLeast)
  }
})

test('a node that is down is reported, and its chain can be removed', async () => {
  await node.close()
  await untilListed({ head: null, problem: expect.stringContaining('Hub cannot be reached') })
  expect((await chains()).chains).toMatchObject([{ state: 'up' }])
  await ask(remove, { method: 'DELETE', params })
  expect((await chains()).substrateChains).toEqual([])
  await expect.poll(() => installation.engine.substrateChains.size).toBe(0)
  expect((await ask<Problem>(remove, { method: 'DELETE', params })).body.code).toBe('chain_unknown')
})
