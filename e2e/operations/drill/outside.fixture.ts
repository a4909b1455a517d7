// Everything that outlives the installation, apart from the nodes: the chain, a price source and an uptime monitor.
import { once } from 'node:events'
import http from 'node:http'
import https from 'node:https'
import { createTestClient, type Hex, publicActions, http as transport } from 'viem'
import { startPublicNode } from '@/engine/adapters/evm/public-node.fixture'
import { issueCertificates } from '@/engine/adapters/http/mutual-tls.fixture'
import { feedAbi } from '@/engine/contracts/abi.gen'
import { portOf } from '@/engine/host/supervisor/ports'

export const CHAIN = 'eip155:7331'
export const API_KEY = 'drill-key-7f3a9c2e41'
export const RECEIVER: Hex = `0x${'37'.repeat(20)}`
/** This code logs the first argument of each call. */
export const RECEIVER_CODE = '0x6004355f5fa100'
/** The monitor expects a ping every minute, with a grace time of 20 seconds. */
const MONITOR_TIMEOUT_MS = 80_000

async function listen(server: http.Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return `127.0.0.1:${portOf(server)}`
}

/** Starts the services. A block is final after five minutes, by which time the RPC node has pruned its state. */
export async function startOutside() {
  const node = await startPublicNode({ blockTimeSeconds: 2 })
  const chain = createTestClient({ mode: 'anvil', transport: transport(node.anvil.url), cacheTime: 0 }).extend(publicActions)
  await chain.setCode({ address: RECEIVER, bytecode: RECEIVER_CODE })
  await node.finalize()

  const market = { price: 100 }
  const { root } = issueCertificates()
  const source = https.createServer(root, ({ headers }, response) => {
    if (headers.authorization !== `Bearer ${API_KEY}`) response.writeHead(401).end()
    else response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(market))
  })
  let pingedMs = 0
  const monitor = http.createServer((_, response) => {
    pingedMs = Date.now()
    response.end('OK')
  })
  const readFeed = async (address: Hex) => Number(await chain.readContract({ address, abi: feedAbi, functionName: 'latestAnswer' })) / 1e8

  return {
    node,
    chain,
    market,
    certificate: root.cert,
    sourceHost: await listen(source),
    monitorHost: await listen(monitor),
    monitorState: () => (Date.now() - pingedMs < MONITOR_TIMEOUT_MS ? 'up' : 'down'),
    readFeeds: (addresses: readonly Hex[]) => Promise.all(addresses.map(readFeed)),
    paidOrders: async () =>
      (await chain.getLogs({ address: RECEIVER, fromBlock: 0n })).map(({ topics }) => Number(topics[0])).sort((a, b) => a - b),
    async close() {
      for (const server of [source, monitor]) server.close().closeAllConnections()
      await node.close()
    },
  }
}
