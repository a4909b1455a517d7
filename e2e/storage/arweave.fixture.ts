// Arweave’s reference libraries as an independent checker, and a bundler that uses them.
import { createRequire } from 'node:module'
import { buffer } from 'node:stream/consumers'
import { type Loopback, startLoopback } from '../../engine/adapters/http/loopback.fixture'

/** Loads a package from `e2e/arweave`. */
export function loadArweaveLibrary(name: '@dha-team/arbundles' | 'arweave') {
  try {
    return createRequire(new URL('../arweave/package.json', import.meta.url))(name)
  } catch (cause) {
    throw new Error(`This test needs ${name}. Install it with: npm ci --prefix e2e/arweave`, { cause })
  }
}

/** A data item that the bundler has accepted. Binary fields other than `data` are in base64url, as GraphQL reports them. */
export interface AcceptedItem {
  signatureType: number
  signature: string
  owner: string
  tags: { name: string; value: string }[]
  data: Buffer
}

/** A stand-in for Turbo’s upload route. It accepts an item only if arbundles verifies it. */
export interface Bundler extends Loopback {
  items: Map<string, AcceptedItem>
}

/** Starts a bundler. */
export async function startBundler(): Promise<Bundler> {
  const { DataItem } = loadArweaveLibrary('@dha-team/arbundles')
  const items = new Map<string, AcceptedItem>()
  const server = await startLoopback(async (request, response) => {
    if (request.method !== 'POST' || request.url !== '/v1/tx') return void response.writeHead(404).end()
    const item = new DataItem(await buffer(request))
    if (request.headers['content-type'] !== 'application/octet-stream' || !(await item.isValid()))
      return void response.writeHead(400).end('Invalid Data Item!')
    const { id, signatureType, signature, owner, tags, rawData } = item
    items.set(id, { signatureType, signature, owner, tags, data: rawData })
    response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify({ id, winc: '0' }))
  })
  return { ...server, items }
}
