import { createServer, type IncomingMessage } from 'node:http'
import { text } from 'node:stream/consumers'
import { type Anvil, type AnvilOptions, startAnvil } from './anvil'

/** A chain of its own behind a node that answers like a public one. */
export interface PublicNode {
  url: string
  /** The chain itself, for what a public node lets nobody do. */
  anvil: Anvil
  /** How often each method was asked since the start or the last `forget`; the newest block counts as `head`. */
  asked: Map<string, number>
  forget(): void
  /** Keeps every request waiting until it is called again with false. */
  freeze(isFrozen: boolean): void
  close(): Promise<void>
}

interface Question {
  id: unknown
  method: string
  params: unknown[]
}

/** What Geth and services in front of it do not let anybody ask, or have never heard of. */
const unknown = /^(anvil|evm|hardhat|debug|admin|txpool|miner|personal)_|^eth_(accounts|sendTransaction|sendUnsignedTransaction)$/

/** Says something else than the chain, which `pass` asks; undefined leaves it to the chain. */
export type Answer = (params: unknown[], pass: (params: unknown[]) => Promise<unknown>) => unknown

/** Refuses a question as a node or a service before it does. */
export const refuse =
  (message: string, code = -32_000) =>
  (): never => {
    throw Object.assign(new Error(message), { code })
  }

/** A chain from before base fees, which takes no other transactions than those of that time. */
export const legacyAnswers: Record<string, Answer> = {
  eth_getBlockByNumber: async (params, pass) => {
    const block = await pass(params)
    return block && { ...block, baseFeePerGas: undefined }
  },
  eth_maxPriorityFeePerGas: refuse('the method eth_maxPriorityFeePerGas does not exist/is not available', -32_601),
  eth_sendRawTransaction: ([raw]) => (String(raw).startsWith('0x02') ? refuse('transaction type not supported')() : undefined),
}

/** `answers` replaces what the node says: the result, or an error as Geth words it. */
export async function startPublicNode(options: AnvilOptions = {}, answers: Record<string, Answer> = {}): Promise<PublicNode> {
  const anvil = await startAnvil({ chainId: 7_331, accounts: 0, ...options })
  const asked = new Map<string, number>()
  let thawed: Promise<void> | undefined
  let thaw = () => {}

  async function answer({ id, method, params }: Question): Promise<object> {
    const kind = method === 'eth_getBlockByNumber' && params[0] === 'latest' ? 'head' : method
    asked.set(kind, (asked.get(kind) ?? 0) + 1)
    const reply = { jsonrpc: '2.0', id }
    if (unknown.test(method)) return { ...reply, error: { code: -32_601, message: `the method ${method} does not exist/is not available` } }
    if (method === 'web3_clientVersion') return { ...reply, result: 'Geth/v1.16.7-stable/linux-amd64/go1.25.1' }
    const ask = async (given: unknown[]) => {
      const body = JSON.stringify({ jsonrpc: '2.0', id, method, params: given })
      return (await fetch(anvil.url, { method: 'POST', headers: { 'content-type': 'application/json' }, body })).json()
    }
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
    async close() {
      thaw()
      server.closeAllConnections()
      await new Promise((resolve) => server.close(resolve))
      await anvil.stop()
    },
  }
}
