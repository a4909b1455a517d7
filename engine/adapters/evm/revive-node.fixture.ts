import { type Hex, numberToHex } from 'viem'
import * as z from 'zod'

const moduleError = (index: number, name: string) => ({
  code: -32_000,
  message: `failed to run contract: Module(ModuleError { index: 60, error: [${index}, 0, 0, 0], message: Some("${name}") })`,
})

/** The errors of eth-rpc 0.24.0 on pallet-revive 0.20.2. */
export const REVIVE_ERRORS = {
  outOfGas: moduleError(3, 'OutOfGas'),
  trapped: moduleError(11, 'ContractTrapped'),
  timeout: {
    code: -32_000,
    message: 'Cannot call the Runtime API: Backend error: RPC error: RPC error: RPC error: client error: Request timeout',
  },
}

const MAX_OPEN_REQUESTS = 100
const MIX_HASH = numberToHex(2_500_000_000_000_000n, { size: 32 })
const requestSchema = z.object({ id: z.unknown(), method: z.string(), params: z.array(z.unknown()).default([]) })

/**
 * Returns a `fetch` that makes the node behind `inner` respond as eth-rpc does, and the state that a test can change. It meters no weight,
 * so the test names the contracts that use it up.
 */
export function asReviveNode(inner: typeof fetch = fetch) {
  const node = {
    /** The error of every simulation that names one of these addresses, unless it is an `eth_call` that overrides the code there. */
    exhausting: new Map<Hex, keyof typeof REVIVE_ERRORS>(),
    /** The transactions that count as extrinsics of Polkadot accounts, which have neither a receipt nor logs. */
    native: new Set<unknown>(),
    hasOverrides: true,
    peakRequests: 0,
  }
  let open = 0

  async function respond(...[input, init]: Parameters<typeof fetch>): Promise<object> {
    const { id, method, params } = requestSchema.parse(JSON.parse(String(init?.body)))
    const names = (param: unknown, address: Hex) =>
      JSON.stringify(param ?? '')
        .toLowerCase()
        .includes(address.slice(2).toLowerCase())
    if (method === 'web3_clientVersion') return { id, result: 'eth-rpc/unknown-unknown/x86_64-unknown-linux-gnu/rustc1.95.0' }
    if (node.native.has(params[0])) return { id, result: null }
    for (const [address, error] of node.exhausting) {
      const isRun = method === 'eth_estimateGas' || (method === 'eth_call' && !(node.hasOverrides && names(params[2], address)))
      if (isRun && names(params[0], address)) return { id, error: REVIVE_ERRORS[error] }
    }
    const reply = JSON.parse(await (await inner(input, init)).text())
    if (reply.result && method.startsWith('eth_getBlockBy')) reply.result.mixHash = MIX_HASH
    if (reply.result && method === 'eth_getLogs')
      reply.result = reply.result.filter((log: { transactionHash: Hex }) => !node.native.has(log.transactionHash))
    return reply
  }

  const limited: typeof fetch = async (...request) => {
    if (open >= MAX_OPEN_REQUESTS) return new Response('Too many connections. Please try again later.', { status: 429 })
    node.peakRequests = Math.max(node.peakRequests, ++open)
    return Response.json(await respond(...request).finally(() => open--))
  }
  return Object.assign(node, { fetch: limited })
}
