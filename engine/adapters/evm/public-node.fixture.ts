import { createServer, type IncomingMessage } from 'node:http'
import { text } from 'node:stream/consumers'
import { type Anvil, type AnvilOptions, startAnvil } from './anvil'
import { asFullNode, FINALITY_LAG, type FinalityLag, type SendRpc } from './full-node.fixture'
import { postLoopback } from './rpc/post-loopback'

const ANVIL_TIMEOUT_MS = 300_000

/** A private anvil chain behind a proxy that behaves like a public RPC node. Its final block lags, and it prunes state. */
export interface PublicNode {
  url: string
  /** Direct access to the chain, for methods that the proxy rejects, such as mining a block. */
  anvil: Anvil
  /** The overrides by RPC method, which a test may change. */
  answers: Record<string, Answer>
  /** Request counts by RPC method since the start or the last `forget`. Requests for the latest block are counted under `head`. */
  asked: Map<string, number>
  forget(): void
  /** `freeze(true)` holds every request until `freeze(false)` is called. */
  freeze(isFrozen: boolean): void
  /** Mines as many blocks as make the current head final. */
  finalize(): Promise<void>
  close(): Promise<void>
}

export interface PublicNodeOptions extends AnvilOptions {
  finalityLag?: FinalityLag
}

interface Question {
  id: unknown
  method: string
  params?: unknown[]
}

/** Matches the RPC methods that Geth and hosted RPC providers block or do not implement. */
const unknown = /^(anvil|evm|hardhat|debug|admin|txpool|miner|personal)_|^eth_(accounts|sendTransaction|sendUnsignedTransaction)$/

/** Overrides the response to an RPC method. `pass` forwards the request to the chain. Returning undefined keeps the chain’s response. */
export type Answer = (params: unknown[], pass: (params: unknown[]) => Promise<unknown>) => unknown

/** Creates an `Answer` that fails with a JSON-RPC error, as a node or an RPC provider would. */
export const refuse =
  (message: string, code = -32_000) =>
  (): never => {
    throw Object.assign(new Error(message), { code })
  }

/** Overrides that simulate a chain without EIP-1559: blocks have no base fee, and type 2 transactions are rejected. */
export const legacyAnswers: Record<string, Answer> = {
  eth_getBlockByNumber: async (params, pass) => {
    const block = await pass(params)
    return block && { ...block, baseFeePerGas: undefined }
  },
  eth_maxPriorityFeePerGas: refuse('the method eth_maxPriorityFeePerGas does not exist/is not available', -32_601),
  eth_sendRawTransaction: ([raw]) => (String(raw).startsWith('0x02') ? refuse('transaction type not supported')() : undefined),
}

/** Starts a chain and its proxy. `answers` overrides the responses by RPC method, with a result or a Geth-style error. */
export async function startPublicNode(options: PublicNodeOptions = {}, answers: Record<string, Answer> = {}): Promise<PublicNode> {
  return servePublicNode(await startAnvil({ chainId: 7_331, accounts: 0, ...options }), options.finalityLag, answers)
}

/** Starts the proxy for a running chain. Closing it stops the chain too. */
export async function servePublicNode(
  anvil: Anvil,
  lag: FinalityLag = FINALITY_LAG,
  answers: Record<string, Answer> = {},
): Promise<PublicNode> {
  const send: SendRpc = async (method, params) => {
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params })
    return JSON.parse((await postLoopback(anvil.url, body, ANVIL_TIMEOUT_MS)).text)
  }
  const fullNode = asFullNode(send, lag)
  const asked = new Map<string, number>()
  let thawed: Promise<void> | undefined
  let thaw = () => {}

  async function answer({ id, method, params = [] }: Question): Promise<object> {
    const kind = method === 'eth_getBlockByNumber' && params[0] === 'latest' ? 'head' : method
    asked.set(kind, (asked.get(kind) ?? 0) + 1)
    const reply = { jsonrpc: '2.0', id }
    if (unknown.test(method)) return { ...reply, error: { code: -32_601, message: `the method ${method} does not exist/is not available` } }
    if (method === 'web3_clientVersion' && !answers[method]) return { ...reply, result: 'Geth/v1.16.7-stable/linux-amd64/go1.25.1' }
    const ask = async (given: unknown[]) => ({ ...(await fullNode(method, given)), ...reply })
    try {
      const own = answers[method]?.(params, async (given) => (await ask(given)).result)
      if (own !== undefined) return { ...reply, result: await own }
    } catch (error) {
      if (!(error instanceof Error)) throw error
      return { ...reply, error: { code: 'code' in error ? error.code : -32_000, message: error.message } }
    }
    return ask(params)
  }

  async function reply(request: IncomingMessage): Promise<string> {
    const question: Question | Question[] = JSON.parse(await text(request))
    await thawed
    return JSON.stringify(Array.isArray(question) ? await Promise.all(question.map(answer)) : await answer(question))
  }

  const server = createServer((request, response) => {
    reply(request).then(
      (body) => response.writeHead(200, { 'content-type': 'application/json' }).end(body),
      () => response.writeHead(502).end(),
    )
  })
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const address = server.address()
  if (address === null || typeof address === 'string') throw new Error('The node does not listen.')
  return {
    url: `http://127.0.0.1:${address.port}`,
    anvil,
    answers,
    asked,
    forget: () => asked.clear(),
    freeze(isFrozen) {
      thaw()
      thawed = isFrozen
        ? new Promise((resolve) => {
            thaw = resolve
          })
        : undefined
    },
    finalize: async () => void (await send('anvil_mine', [typeof lag === 'number' ? lag : 2, 0])),
    async close() {
      thaw()
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
      await anvil.stop()
    },
  }
}
