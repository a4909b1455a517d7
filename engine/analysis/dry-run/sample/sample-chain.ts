import {
  decodeFunctionData,
  encodeAbiParameters,
  encodeFunctionData,
  encodeFunctionResult,
  erc20Abi,
  isHex,
  keccak256,
  parseAbi,
  parseAbiParameters,
  parseEther,
  parseUnits,
  toFunctionSelector,
  toHex,
} from 'viem'
import * as z from 'zod'
import type { Json } from '../../../../bricks/kit'
import { chainDefaultOf, FINALITY_METHOD } from '../../../../bricks/kit/chains/chain-finality'
import { SAMPLE_CONSUMERS } from '../../../contracts/sample-addresses'
import { SAMPLE_NOW_MS } from './responses'

const HEAD = 20_000_000
const BLOCK_SECONDS = 12
const TAGS = ['latest', 'safe', 'finalized']

const rpcSchema = z.object({ method: z.string(), params: z.array(z.unknown()) })
const callSchema = z.object({ to: z.string(), data: z.string() })

const UNISWAP_POOL = '0x88e6a0c2ddd26feeb64f039a2c41296fcb3f5640'
const POOL_ABI = parseAbi(['function observe(uint32[] secondsAgos) view returns (int56[], uint160[])'])
/** At this tick, 1 WETH costs about 3,000 USDC. */
const POOL_TICK = 196_256n
const POOL_AGE_SECONDS = 170_000_000n

const POOL_BALANCE_CALL = encodeFunctionData({ abi: erc20Abi, functionName: 'balanceOf', args: [UNISWAP_POOL] })

/** The results of calls that return one number, by contract and calldata: the pool’s USDC and WETH, and the rate of wstETH. */
const NUMBERS = new Map([
  [`0xa0b86991c6218b36c1d19d4a2e9eb0ce3606eb48 ${POOL_BALANCE_CALL}`, parseUnits('60000000', 6)],
  [`0xc02aaa39b223fe8d0a0e5c4f27ead9083c756cc2 ${POOL_BALANCE_CALL}`, parseEther('20000')],
  [`0x7f39c581f595b53c5cb19bd0b3f8da6c935e2ca0 ${toFunctionSelector('stEthPerToken()')}`, parseEther('1.25')],
])

/** The pool has had the same tick and liquidity for its whole life. */
function observePool(data: string): Json | undefined {
  if (!isHex(data) || !data.startsWith(toFunctionSelector(POOL_ABI[0]))) return undefined
  const ages = decodeFunctionData({ abi: POOL_ABI, data }).args[0].map((secondsAgo) => POOL_AGE_SECONDS - BigInt(secondsAgo))
  return encodeFunctionResult({ abi: POOL_ABI, result: [ages.map((age) => age * POOL_TICK), ages.map((age) => age << 64n)] })
}

/** The placeholder contract of the template for Phala’s consumers. */
const QUEUE = `0x${'1'.repeat(40)}`
const QUEUE_ABI = parseAbi([
  'function queueGetUint(bytes key) view returns (uint32)',
  'function queueGetBytes(bytes key) view returns (bytes)',
])

/** The queue holds one request, which has the id 1. */
function readQueue(data: string): Json | undefined {
  if (!isHex(data) || !QUEUE_ABI.some((item) => data.startsWith(toFunctionSelector(item)))) return undefined
  const { functionName, args } = decodeFunctionData({ abi: QUEUE_ABI, data })
  if (functionName === 'queueGetUint') return toHex(args[0] === toHex('_tail') ? 1 : 0, { size: 32 })
  const request = encodeAbiParameters(parseAbiParameters('uint256, string'), [1n, '0x01'])
  return encodeAbiParameters(parseAbiParameters('bytes'), [request])
}

/**
 * The sample upkeep is due for the first time, the Uniswap pool has a price, wstETH a rate, and the queue a request. Any other contract’s
 * result is unknown.
 */
function sampleCallResult(request: unknown): Json | undefined {
  const call = callSchema.safeParse(request).data
  const number = call && NUMBERS.get(`${call.to} ${call.data}`.toLowerCase())
  if (number !== undefined) return toHex(number, { size: 32 })
  if (call?.to.toLowerCase() === UNISWAP_POOL) return observePool(call.data)
  if (call?.to === QUEUE) return readQueue(call.data)
  if (call?.to !== SAMPLE_CONSUMERS.upkeep || !call.data.startsWith(toFunctionSelector('checkUpkeep(bytes)'))) return undefined
  return encodeAbiParameters(parseAbiParameters('bool, bytes'), [true, toHex(1, { size: 32 })])
}

/**
 * The sample result of a JSON-RPC request to any chain: a block every 12 seconds, and 10,000 coins in every account. Undefined for logs
 * and for calls of contracts that no template reads.
 */
export function sampleChainResult(body: string | undefined): Json | undefined {
  const { method, params } = rpcSchema.parse(JSON.parse(body ?? ''))
  if (method === FINALITY_METHOD) return chainDefaultOf()
  if (method === 'eth_getBalance') return toHex(parseEther('10000'))
  if (method === 'eth_call') return sampleCallResult(params[0])
  if (method !== 'eth_getBlockByNumber') return undefined
  const number = TAGS.includes(String(params[0])) ? HEAD : Number(params[0])
  if (!(number <= HEAD)) return undefined
  const timestamp = SAMPLE_NOW_MS / 1000 - (HEAD - number) * BLOCK_SECONDS
  return { number: toHex(number), hash: keccak256(toHex(`sample block ${number}`)), timestamp: toHex(timestamp) }
}
