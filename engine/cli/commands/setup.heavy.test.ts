import { readFileSync } from 'node:fs'
import { createPublicClient, http } from 'viem'
import { privateKeyToAddress } from 'viem/accounts'
import { expect, test, vi } from 'vitest'
import { openVault } from '../../adapters/vault'
import { ANCHOR_ADDRESS, POOL_ADDRESS } from '../../contracts/addresses.gen'
import { CREATE2_PROXY } from '../../contracts/create2-proxy'
import { scratch } from '../../host/backup/backup.fixture'
import { startChain } from '../../host/supervisor/chain/start-chain'
import { minerOf } from '../../runtime/testing/saved-chain.fixture'
import { command } from './setup'

test('a local chain of an earlier release gains the second anchor, the pool and the newer samples, and keeps them and its addresses', {
  timeout: 240_000,
}, async () => {
  const at = scratch()
  vi.spyOn(console, 'log').mockImplementation(() => {})
  vi.stubEnv('PHAT_DIR', at('home'))
  vi.stubEnv('DATABASE_URL', '')
  const deployer = privateKeyToAddress(openVault(at('home')).keys.deployer)
  /** Starts the chain from its files, runs the setup and stops the chain. */
  async function start(before?: (url: string) => Promise<void>) {
    const chain = await startChain({ dir: at('home/chain'), port: 0, logFile: at('chain.log'), onPid: () => {}, log: () => {} })
    try {
      await before?.(chain.url)
      vi.stubEnv('CHAIN_RPC_URL', chain.url)
      await command.run(['--first'])
      const client = createPublicClient({ transport: http(chain.url) })
      const codes = await Promise.all([ANCHOR_ADDRESS, POOL_ADDRESS].map((address) => client.getCode({ address })))
      const sent = await client.getTransactionCount({ address: deployer })
      return { contracts: readFileSync(at('home/contracts.json'), 'utf8'), hasCode: codes.map(Boolean), sent }
    } finally {
      await chain.stop()
    }
  }

  const warn = vi.spyOn(console, 'error').mockImplementation(() => {})
  let proxyCode: `0x${string}` = '0x'
  // Without the proxy, the setup deploys what an earlier release did.
  const earlier = await start(async (url) => {
    proxyCode = (await createPublicClient({ transport: http(url) }).getCode({ address: CREATE2_PROXY })) ?? '0x'
    await minerOf(url).setCode({ address: CREATE2_PROXY, bytecode: '0x' })
  })
  expect(earlier).toMatchObject({ hasCode: [false, false], sent: 4 })
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('only the first generation'))

  const upgraded = await start((url) => minerOf(url).setCode({ address: CREATE2_PROXY, bytecode: proxyCode }))
  expect(upgraded).toEqual({ contracts: earlier.contracts, hasCode: [true, true], sent: 10 })
  expect(await start()).toEqual(upgraded)
})
