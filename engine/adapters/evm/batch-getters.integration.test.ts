import { type Hex, numberToHex, pad, size } from 'viem'
import { generatePrivateKey } from 'viem/accounts'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { firstChain } from '../../host/start/settings'
import { assemble } from '../../protocol/settle/assemble'
import { minerOf } from '../../runtime/testing/saved-chain.fixture'
import { batchGetters } from './batch-getters'
import { createEvmChain } from './create-evm-chain'
import { type Answer, type PublicNode, refuse, startPublicNode } from './public-node.fixture'

const addressOf = (at: number) => numberToHex(0x1000 + at, { size: 20 })
const GETTERS = Array.from({ length: 45 }, (_, at) => addressOf(at))
/** Each contract returns its index, in a result of one to five words. */
const resultOf = (at: number) => pad(numberToHex(at, { size: 32 }), { size: 32 * (1 + (at % 5)), dir: 'right' })
const [REVERTS, BURNS_GAS, MISSING] = [addressOf(100), addressOf(101), addressOf(102)]
let node: PublicNode

beforeAll(async () => {
  node = await startPublicNode()
  const codes: [Hex, Hex][] = GETTERS.map((to, at) => [to, assemble([at, 0, 'MSTORE', size(resultOf(at)), 0, 'RETURN'])])
  // The revert has a word of data, which must not pass for a result.
  codes.push([REVERTS, '0x60205ffd'], [BURNS_GAS, '0xfe'])
  await Promise.all(codes.map(([address, bytecode]) => minerOf(node.anvil.url).setCode({ address, bytecode })))
})
afterAll(() => node.close())

/** Returns a function that reads contracts at the same time, and gives their results or fault codes, and the number of calls. */
function connect(answerBatch?: Answer) {
  node.answers.eth_call = (params, pass) => (Object.hasOwn(Object(params[0]), 'to') ? undefined : answerBatch?.(params, pass))
  const settings = firstChain(node.url, { chainId: 7_331, anchor: '0x', feedFactory: '0x', local: false })
  const chain = createEvmChain({ settings, relayerKey: generatePrivateKey() })
  return async (contracts: readonly Hex[]) => {
    node.forget()
    const reads = contracts.map((to) => chain.call({ to, data: '0xfeaf968c' }).catch((error: unknown) => Fault.from(error).code))
    return { results: await Promise.all(reads), calls: node.asked.get('eth_call') }
  }
}

test('45 getters take two requests', async () => {
  expect(await connect()(GETTERS)).toEqual({ results: GETTERS.map((_, at) => resultOf(at)), calls: 2 })
})

test('a getter that fails ends as it does by itself, and spoils no other', async () => {
  const read = connect()
  const contracts = [addressOf(3), REVERTS, BURNS_GAS, MISSING, addressOf(4)]
  const alone = []
  for (const to of contracts) alone.push(...(await read([to])).results)
  expect(alone).toEqual([resultOf(3), 'call_reverted', expect.any(String), null, resultOf(4)])
  expect((await read(contracts)).results).toEqual(alone)
})

test.each<[string, Answer]>([
  ['refuses a call without a recipient', refuse('missing to address')],
  ['returns nothing', () => '0x'],
  ['returns too few results', () => pad('0x')],
  ['cuts a result off', () => `${pad('0x')}${pad('0x40').slice(2)}`],
])('a node that %s gets single calls from then on', async (_, answer) => {
  const read = connect(answer)
  expect((await read(GETTERS.slice(0, 2))).results).toEqual([resultOf(0), resultOf(1)])
  expect((await read(GETTERS.slice(0, 2))).calls).toBe(2)
})

test('a node that is over its rate limit gets no single calls', async () => {
  const { results } = await connect(refuse('too many requests', 429))(GETTERS.slice(0, 2))
  expect(results).toEqual([expect.stringMatching(/^chain_/), expect.stringMatching(/^chain_/)])
})

/** Returns a function that makes two concurrent calls to a node that runs no batch, and gives the number of batches so far. */
function countBatches(isRevive = false, nowMs = () => 0) {
  let batches = 0
  const call = batchGetters({ call: async () => '0x01', tryCall: async () => void batches++, isRevive: async () => isRevive }, nowMs)
  return async (request = {}, at = undefined) => {
    await Promise.all([1, 2].map(() => call({ to: MISSING, data: '0xfeaf968c', ...request }, at)))
    return batches
  }
}

test('calls at a block, with gas, with arguments or on pallet-revive are never batched', async () => {
  const read = countBatches()
  expect([await read({}, { number: 1n }), await read({ gas: 1n }), await read({ data: pad('0x1') })]).toEqual([0, 0, 0])
  expect(await countBatches(true)()).toBe(0)
})

test('a node that ran no batch is offered another after ten minutes', async () => {
  let nowMs = 0
  const read = countBatches(false, () => nowMs)
  const counts = []
  for (nowMs of [0, 599_999, 600_000]) counts.push(await read())
  expect(counts).toEqual([1, 1, 2])
})
