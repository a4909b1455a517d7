import type { ServerResponse } from 'node:http'
import { text } from 'node:stream/consumers'
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { test } from 'vitest'
import { systemClock } from '../../../adapters/clock/system-clock'
import { withChainReads } from '../../../adapters/evm'
import { createRpc } from '../../../adapters/evm/rpc/rpc'
import { createHttp } from '../../../adapters/http'
import { startLoopback } from '../../../adapters/http/loopback.fixture'
import { postRequest } from '../../../adapters/substrate/post-request'
import { createNodeFetch, type NodeFetch } from './node-fetch'

const CHAIN = 'eip155:5'
const TIMEOUT_MS = 1_500

// Node.js’s `fetch` holds parts of a request only weakly, so a lost timeout shows only after a garbage collection.
setFlagsFromString('--expose-gc')
const collection = setTimeout(runInNewContext('gc'), 200).unref()

const FAULTS: Record<string, (response: ServerResponse) => void> = {
  'never responds': () => {},
  'stalls after its headers': (response) => void response.write('{'),
  'drips its body': (response) => {
    const timer = setInterval(() => response.write(' '), 50)
    response.on('close', () => clearInterval(timer))
  },
}

const CLIENTS: Record<string, (rpcUrls: string[], nodes: NodeFetch) => Promise<unknown>> = {
  'the relayer’s request': (rpcUrls, { fetch }) =>
    createRpc({ id: CHAIN, name: 'Test', rpcUrls }, { fetch, timeoutMs: TIMEOUT_MS }).getBlockNumber(),
  'a batch': (rpcUrls, { fetch, post }) =>
    createRpc({ id: CHAIN, name: 'Test', rpcUrls }, { fetch, post, batch: true, timeoutMs: TIMEOUT_MS }).getBlockNumber(),
  'a brick’s read': (rpcUrls, { fetchCurrent: fetch }) => {
    const http = withChainReads(createHttp({ clock: systemClock }), { nodes: [{ id: CHAIN, rpcUrls }], clock: systemClock, fetch })
    const body = JSON.stringify({ method: 'eth_blockNumber', params: [] })
    return http.request({ method: 'POST', url: `chain:${CHAIN}`, headers: {}, body, timeoutMs: TIMEOUT_MS, maxBytes: 1_000 })
  },
  'a Substrate request': ([url = '']) => postRequest(url, 'chain_getHeader', [], AbortSignal.timeout(TIMEOUT_MS), fetch),
  'the probe of its newest block': async (_, nodes) => {
    if ((await nodes.findBehind(CHAIN, 'latest')) === undefined) throw new Error('No node responds.')
  },
}

test.concurrent.for(Object.entries(CLIENTS))('%s times out at a node that is silent, stalls or drips', async ([, ask], context) => {
  async function askNodeThat(misbehave: (response: ServerResponse) => void) {
    const server = await startLoopback(async (request, response) => {
      if ((await text(request)).includes('eth_chainId')) return void response.end('{"jsonrpc":"2.0","id":1,"result":"0x5"}')
      misbehave(response)
      collection.refresh()
    })
    context.onTestFinished(server.close)
    const rpcUrls = [server.origin]
    const nodes = createNodeFetch([])
    nodes.registerChains([{ id: CHAIN, rpcUrls }])
    const beganMs = performance.now()
    await context.expect(ask(rpcUrls, nodes)).rejects.toThrow()
    context.expect(performance.now() - beganMs).toBeGreaterThan(TIMEOUT_MS / 2)
  }
  await Promise.all(Object.values(FAULTS).map(askNodeThat))
})

test('a redirect is not followed', async ({ expect, onTestFinished }) => {
  const server = await startLoopback((_, response) => response.writeHead(307, { location: '/elsewhere' }).end('{"result":1}'))
  onTestFinished(server.close)
  await expect(postRequest(server.origin, 'chain_getHeader', [], AbortSignal.timeout(30_000), fetch)).rejects.toThrow('307')
  expect(server.asked).toEqual(['/'])
})
