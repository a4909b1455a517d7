import { createTestClient, http, zeroAddress } from 'viem'
import { expect, onTestFinished, test } from 'vitest'
import type { Quote } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { startPublicNode } from '@/engine/adapters/evm/public-node.fixture'
import { wokenGraph } from '@/engine/runtime/chain-triggers/watched.fixture'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

test('adding a chain measures its node, and quotes warn until an archive node is its second URL', async () => {
  const chain = 'eip155:7331'
  const node = await startPublicNode()
  onTestFinished(node.close)
  await createTestClient({ mode: 'anvil', transport: http(node.anvil.url, { timeout: 120_000 }) }).mine({ blocks: 200, interval: 1 })
  const installation = await serveInstallation({ allow: [node, node.anvil].map(({ url }) => new URL(url).host) })
  onTestFinished(() => installation.close())
  const graph = wokenGraph('chain-threshold', { chain, account: zeroAddress, finality: 'finalized' }, 'feed')
  const body = { graph, targets: { write: [{ chain: 'eip155:31337', contract: 'feed' }] }, committee: { n: 4, minConfidence: 5 } }
  const codes = async () => (await ask<Quote>(handlers.quote, { method: 'POST', body })).body.warnings.map(({ code }) => code)

  const added = await ask(handlers.addChain, { method: 'POST', body: { name: 'Rollup', rpcUrls: [node.url] } })
  expect(added.body).toMatchObject({ keptStates: [{ blocks: 128 }] })
  await expect.poll(codes, { timeout: 60_000 }).toContain('state_not_kept')
  await ask(handlers.changeChain, { method: 'PUT', params: { chain }, body: { addRpcUrls: [node.anvil.url] } })
  await expect.poll(codes, { timeout: 60_000 }).toEqual(['first_generation'])
}, 300_000)
