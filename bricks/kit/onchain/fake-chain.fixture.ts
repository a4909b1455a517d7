import { decodeAbiParameters, encodeAbiParameters, getAddress, type Hex, pad, parseAbiParameters, toFunctionSelector, toHex } from 'viem'
import { Fault } from '../fault'
import type { Host } from '../host'

export const BLOCK_MS = 12_000

/** Returns an address that differs for each number. */
export const addressOf = (number: number): string => getAddress(pad(toHex(number), { size: 20 }))

/** A view function, which gets its arguments as words and the block’s time. It returns words, a text or raw bytes, or undefined to revert. */
type View = (args: bigint[], timeMs: number, data: Hex) => bigint | bigint[] | { text: string } | Hex | undefined
export type Contract = Record<string, View>

/** A chain with a block every 12 seconds up to `nowMs()`, whose contracts are functions of the time. */
export function fakeChain(contracts: Record<string, Contract>, nowMs: () => number): Host['chain'] {
  const find = (address: unknown) => Object.entries(contracts).find(([each]) => each.toLowerCase() === String(address).toLowerCase())?.[1]
  return {
    async request({ method, params: [first, second] }) {
      if (method === 'eth_getCode') return find(first) ? '0x00' : '0x'
      if (method === 'eth_getBlockByNumber') {
        const number = first === 'latest' ? Math.floor(nowMs() / BLOCK_MS) : Number(first)
        return { number: toHex(number), hash: toHex(number, { size: 32 }), timestamp: toHex((number * BLOCK_MS) / 1000) }
      }
      const { to, data } = Object(first)
      const contract = find(to)
      if (!contract) return '0x'
      const view = Object.entries(contract).find(([signature]) => data.startsWith(toFunctionSelector(signature)))?.[1]
      const args = (String(data).slice(10).match(/.{64}/g) ?? []).map((word) => BigInt(`0x${word}`))
      const result = view?.(args, Number(Object(second).blockHash) * BLOCK_MS, `0x${data.slice(10)}`)
      if (result === undefined) throw new Fault('rpc_error', 'execution reverted', { remedy: 'Check the call.', cause: { code: 3 } })
      if (typeof result === 'string') return result
      if (typeof result === 'object' && 'text' in result) return encodeAbiParameters([{ type: 'string' }], [result.text])
      return `0x${[result]
        .flat()
        .map((word) => toHex(BigInt.asUintN(256, word), { size: 32 }).slice(2))
        .join('')}`
    },
  }
}

/** A token of which every pool holds `balance` whole units. */
export const fakeToken = (symbol: string, decimals = 18, balance: (holder: bigint, timeMs: number) => number = () => 1e12): Contract => ({
  'symbol()': () => ({ text: symbol }),
  'decimals()': () => BigInt(decimals),
  'balanceOf(address)': ([holder = 0n], timeMs) => BigInt(Math.round(balance(holder, timeMs) * 10 ** decimals)),
})

interface PoolModel {
  tokens: [string, string]
  /** The price of token 0 in base units of token 1, and the liquidity, during the block that starts at a time. */
  price(timeMs: number): number
  liquidity(timeMs: number): number
  historyMs?(timeMs: number): number
}

/** A pool of Uniswap v3’s kind. Its counters start near their limits, so every read crosses an overflow. */
export function fakePool({ tokens, price, liquidity, historyMs = () => 86_400_000 }: PoolModel): Contract {
  function countersAt(timeMs: number, agoS: number): [bigint, bigint] {
    let [ticks, perLiquidity] = [0n, 0n]
    for (let startMs = timeMs - BLOCK_MS, leftS = agoS; leftS > 0; startMs -= BLOCK_MS, leftS -= BLOCK_MS / 1000) {
      const seconds = BigInt(Math.min(leftS, BLOCK_MS / 1000))
      ticks += seconds * BigInt(Math.floor(Math.log(price(startMs)) / Math.log(1.0001)))
      perLiquidity += (seconds << 128n) / BigInt(Math.max(1, Math.round(liquidity(startMs))))
    }
    return [BigInt.asIntN(56, (1n << 55n) - ticks), BigInt.asUintN(160, -perLiquidity)]
  }
  return {
    'token0()': () => BigInt(tokens[0]),
    'token1()': () => BigInt(tokens[1]),
    'fee()': () => 3000n,
    'slot0()': () => [0n, 0n, 0n, 1000n, 1000n, 0n, 1n],
    'observe(uint32[])'(_, timeMs, data) {
      const [ages] = decodeAbiParameters([{ type: 'uint32[]' }], data)
      if (ages.some((agoS) => agoS * 1000 > historyMs(timeMs))) return undefined
      const counters = ages.map((agoS) => countersAt(timeMs, agoS))
      return encodeAbiParameters(parseAbiParameters('int56[], uint160[]'), [
        counters.map(([each]) => each),
        counters.map(([, each]) => each),
      ])
    },
  }
}
