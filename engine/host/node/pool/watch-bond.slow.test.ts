import { setImmediate } from 'node:timers/promises'
import { createWalletClient, http, publicActions, zeroAddress } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { startLoopback } from '../../../adapters/http/loopback.fixture'
import type { PoolLocation } from '../../../adapters/nodes/protocol'
import { POOL_ADDRESS } from '../../../contracts/addresses.gen'
import { encodeJoin, joinDigest } from '../../../protocol/settle/pool'
import { type Installation, openInstallation } from '../../../runtime/testing/installation.fixture'
import { chainKeys } from '../../../runtime/testing/saved-chain.fixture'
import { seededKey } from '../../../runtime/testing/seed.fixture'
import { createRunningClock } from '../../../runtime/testing/test-clock.fixture'
import { LOCAL_CHAIN } from '../chains'
import { initFolder } from '../folder'
import { scratchDir } from '../folder.fixture'
import { findJournalRisk } from '../incomplete-journal'
import { readPolicy } from '../policy'
import type { NodeSettings } from '../settings'
import { openPoolAccount } from './account'
import { parsePool } from './find-pool'
import { watchBond } from './watch-bond'

const pool = parsePool(`${LOCAL_CHAIN}:${POOL_ADDRESS}`)
const UNKNOWN = { retry: true, message: expect.stringContaining('until it has found out') }
let installation: Installation
let rpc: NodeSettings['rpc']
beforeAll(async () => {
  installation = await openInstallation()
  rpc = { [LOCAL_CHAIN]: [installation.anvil.url] }
})
afterAll(() => installation.close())

function restoreNode() {
  const folder = initFolder(scratchDir(), seededKey('node'))
  const risk = (sinceMs = 1) => findJournalRisk(folder, sinceMs, readPolicy(folder.paths.policy))
  /** Lets the watch make one attempt, and returns its warning. */
  async function check(settings: NodeSettings, polled: PoolLocation | null | undefined) {
    const [warn, onChecked] = [vi.fn(), vi.fn()]
    const clock = createRunningClock()
    const watch = watchBond({ folder, settings, clock, warn, onChecked, journalSinceMs: () => 1, polledPool: () => polled })
    await vi.waitUntil(() => warn.mock.calls.length + onChecked.mock.calls.length > 0, 30_000)
    await watch.stop()
    return warn.mock.calls[0]?.[0]
  }
  return { folder, risk, check }
}

test('a restored key is refused until the pool has been read, and again after a rollback', async () => {
  const { risk, check } = restoreNode()
  expect(risk()).toMatchObject(UNKNOWN)
  const down = await startLoopback(() => {})
  await down.close()
  expect(await check({ rpc: { [LOCAL_CHAIN]: [down.origin] } }, pool)).toContain('cannot find out whether its key has a bond')
  expect(risk()).toMatchObject(UNKNOWN)
  await check({ rpc }, pool)
  expect(risk()).toBeUndefined()
  expect(risk(2)).toMatchObject(UNKNOWN)
})

test('a restored key with a bond stays refused', async () => {
  const { folder, risk, check } = restoreNode()
  const { address, sign } = folder.signer
  const account = privateKeyToAccount(chainKeys.deployer)
  const wallet = createWalletClient({ account, transport: http(installation.anvil.url), pollingInterval: 50 }).extend(publicActions)
  const { bondWei, nonce } = await (await openPoolAccount(folder, { rpc }, pool)).bondOf(address)
  const data = encodeJoin(address, sign(joinDigest({ chainId: 31_337, pool: POOL_ADDRESS, node: address, payer: account.address, nonce })))
  await wallet.waitForTransactionReceipt({ hash: await wallet.sendTransaction({ chain: null, to: POOL_ADDRESS, data, value: bondWei }) })
  await check({ rpc }, pool)
  expect(risk()).toMatchObject({ retry: false, message: expect.stringContaining('while the key has a bond') })
})

test('a node that could never read the pool warns and signs', async () => {
  const [withoutChain, withoutPool] = [restoreNode(), restoreNode()]
  expect(await withoutChain.check({ rpc: {} }, pool)).toMatch(/signs although.*no RPC URL for eip155:31337/)
  expect(await withoutPool.check({ rpc }, { ...pool, address: zeroAddress })).toMatch(/signs although.*There is no pool/)
  expect([withoutChain.risk(), withoutPool.risk()]).toEqual([undefined, undefined])
})

test('a kick does not start a check right after another', async () => {
  const { folder } = restoreNode()
  const polledPool = vi.fn(() => null)
  const deps = { folder, settings: { rpc }, clock: createRunningClock(), warn() {}, journalSinceMs: () => 1, polledPool }
  const onChecked = vi.fn()
  const watch = watchBond({ ...deps, onChecked })
  await vi.waitUntil(() => onChecked.mock.calls.length > 0, 30_000)
  watch.kick()
  await setImmediate()
  await watch.stop()
  expect(polledPool).toHaveBeenCalledOnce()
})

test('an installation without a pool leaves nothing to check', async () => {
  const { risk, check } = restoreNode()
  await check({ rpc: {} }, null)
  expect(risk()).toBeUndefined()
})

test.each([
  [503, '{}', true],
  [200, JSON.stringify({ pool }), false],
  [200, '{"pool": null}', false],
  [401, '{}', false],
])(
  'if no poll has named a pool, and the installation lists its operators with %i %s, a node without chains waits: %s',
  async (status, body, waits) => {
    const server = await startLoopback((_, response) => response.writeHead(status).end(body))
    onTestFinished(server.close)
    const { risk, check } = restoreNode()
    await check({ at: server.origin, rpc: {} }, undefined)
    expect(risk()?.retry).toBe(waits ? true : undefined)
  },
)
