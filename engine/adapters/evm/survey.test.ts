import { numberToHex } from 'viem'
import { expect, test } from 'vitest'
import { surveyChain } from './survey'

/** Surveys a chain that has been idle for a minute. `counts` are the transactions of its last blocks, which are one second apart. */
function surveyIdle(chainId: number, head: number, counts: number[]) {
  const headS = Math.floor(Date.now() / 1000) - 60
  function reply({ id, method, params = [] }: { id: number; method: string; params?: string[] }) {
    const number = Number(params[0]) || head
    const transactions = Array(counts.at(number - head - 1) ?? 0).fill('0x')
    const block = { number: numberToHex(number), timestamp: numberToHex(headS + number - head), transactions }
    return { id, jsonrpc: '2.0', result: { eth_getBlockByNumber: block, eth_getLogs: [] }[method] ?? numberToHex(chainId) }
  }
  return surveyChain('https://node.example', {
    async fetch(_, init) {
      const body = JSON.parse(String(init?.body))
      return Response.json(Array.isArray(body) ? body.map(reply) : reply(body))
    },
  })
}

// Geth 1.17.12 mined these blocks for transactions that were sent in pairs.
const PAIRS = [1, 1, 0, 0, 1, 1]

test.each([
  ['geth --dev, with the empty blocks that follow a pair of transactions', 1337, 8, PAIRS, true],
  ['geth --dev after long use', 1337, 5_000, PAIRS, true],
  ['geth --dev with a period, halted', 1337, 50, [], false],
  ['another chain with empty blocks, halted', 7331, 8, PAIRS, false],
])('on-demand mining: %s', async (_, chainId, head, counts, isOnDemand) => {
  expect(await surveyIdle(chainId, head, counts)).toMatchObject({ isOnDemand })
})
