import { type Hex, numberToHex } from 'viem'
import * as z from 'zod'
import type { HttpRequest } from '../../../bricks/kit'
import { chainOfUrl } from '../../protocol/observe/chain-reads'
import type { Compiled } from '../../workflow/compile/plan'
import type { Reply, RunOptions } from '../options'
import { type RpcAnswer, readContractMocks } from './contract-mocks'

const rpcSchema = z.object({ method: z.string(), params: z.array(z.unknown()) })
const callSchema = z.object({ to: z.string().toLowerCase(), data: z.string().transform((data): Hex => `0x${data.slice(2).toLowerCase()}`) })

function readRpc({ url, body = '' }: HttpRequest) {
  const chain = chainOfUrl(url)
  if (!chain?.startsWith('eip155:')) return undefined
  const { method, params } = rpcSchema.parse(JSON.parse(body))
  return { method, params, call: method === 'eth_call' ? { chain, ...callSchema.parse(params[0]) } : undefined }
}

/** The mock chain makes a block every second, which is final at once. A block’s number and hash are its Unix time. */
function blockAt(id: string, nowMs: number): RpcAnswer {
  const head = BigInt(Math.floor(nowMs / 1000))
  const number = id.startsWith('0x') ? BigInt(id) : head
  const quantity = numberToHex(number)
  return { result: number > head ? null : { number: quantity, timestamp: quantity, hash: numberToHex(number, { size: 32 }) } }
}

const asReply = (json: RpcAnswer | undefined): Reply | undefined => json && { json }

/** Answers EVM requests from the `contracts` option. Each function returns undefined for a request that it leaves to others. */
export function mockChain(contracts: NonNullable<RunOptions['contracts']>, compiled: Compiled | undefined) {
  const mocks = readContractMocks(contracts, compiled)
  return {
    /** Answers a call that has a mock. */
    async mocked(request: HttpRequest): Promise<Reply | undefined> {
      const call = readRpc(request)?.call
      return call && asReply(await mocks.answer(call))
    },
    /** Answers for a chain that is neither recorded nor live. A real node would not know the blocks that this makes up. */
    async offline(request: HttpRequest, nowMs: number): Promise<Reply | undefined> {
      const rpc = readRpc(request)
      if (rpc?.call) return asReply(mocks.answerUnmocked(rpc.call))
      return rpc?.method.startsWith('eth_getBlockBy') ? asReply(blockAt(String(rpc.params[0]), nowMs)) : undefined
    },
  }
}
