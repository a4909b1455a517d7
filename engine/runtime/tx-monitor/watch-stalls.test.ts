import { expect, it } from 'vitest'
import { Fault } from '../../../bricks/kit'
import type { ChainStall } from '../../adapters/prisma/store'
import type { FinalityPolicy } from '../../interfaces'
import { createManualClock } from '../testing/test-clock.fixture'
import { createStallCheck, type StallDeps, type StallSubject } from './watch-stalls'

interface NodeKind {
  height: number
  blockS: number
  isEmpty: boolean
  automine?: boolean
  finality?: FinalityPolicy
}

const START_S = 1_800_000_000
const hex = (number: number) => `0x${number.toString(16)}`

/** A node whose newest block was made when the test starts. */
function open({ height, blockS, isEmpty, automine, finality }: NodeKind) {
  const clock = createManualClock(START_S * 1000)
  const node = { height, timeS: START_S, isDown: false }
  const ask: StallSubject['ask'] = async (method, at) => {
    if (node.isDown) throw new Fault('chain_unreachable', 'No answer.', { remedy: '' })
    if (method === 'eth_blockNumber') return hex(node.height)
    if (method === 'hardhat_getAutomine') return automine ?? Promise.reject(new Fault('chain_unreachable', 'Forbidden.', { remedy: '' }))
    const number = at === 'latest' ? node.height : Number(at)
    return { number: hex(number), timestamp: hex(node.timeS - (node.height - number) * blockS), gasUsed: isEmpty ? '0x0' : '0x5208' }
  }
  const stalls = new Map<string, ChainStall>()
  const subjects: StallSubject[] = [{ id: 'eip155:1', settings: finality && { name: 'Ethereum', finality }, ask }]
  const store: StallDeps['store'] = {
    chainStalls: async () => [...stalls.values()],
    saveChainStall: async (stall) => void stalls.set(stall.chain, stall),
    clearChainStall: async (chain) => void stalls.delete(chain),
  }
  const deps = { store, clock, chains: () => subjects, log: () => {} }
  let check = createStallCheck(deps)
  async function stallsAfter(minutes: number, eachMinute = () => {}) {
    await check()
    for (let minute = 0; minute < minutes; minute++) {
      await clock.advance(60_000)
      eachMinute()
      await check()
    }
    return [...stalls.values()]
  }
  function restart() {
    check = createStallCheck(deps)
  }
  return { node, subjects, stallsAfter, restart }
}

const mainnet: NodeKind = {
  height: 20_000_000,
  blockS: 12,
  isEmpty: false,
  finality: { tag: 'finalized', confirmations: 0, timeoutMs: 1_200_000 },
}
const young: NodeKind = { height: 50, blockS: 1, isEmpty: true }
const instant = (timeoutMs: number): FinalityPolicy => ({ tag: 'latest', confirmations: 0, timeoutMs })

it.each([
  ['a busy chain', mainnet, 5],
  ['a read-only chain with empty blocks', young, 2],
  ['a development node that mined at intervals', { ...young, automine: false, finality: instant(60_000) }, 2],
])('%s is stalled after its timeout, until its next block', async (_name, kind, minutes) => {
  const { node, stallsAfter } = open(kind)
  expect(await stallsAfter(minutes - 1)).toEqual([])
  expect(await stallsAfter(1)).toMatchObject([{ block: kind.height, sinceMs: START_S * 1000 }])
  node.height++
  expect(await stallsAfter(0)).toEqual([])
})

it.each([
  ['a node that mines for each transaction', { ...young, isEmpty: false }],
  ['a development node after blocks were mined on request', { ...young, automine: true }],
  ['a development node that forks a busy chain', { ...mainnet, automine: true }],
  ['a chain that was set up as mining on demand', { ...young, finality: instant(3_000) }],
  ['a busy chain that its admin declared to mine on demand', { ...mainnet, finality: instant(60_000) }],
  ['a quiet rollup', { ...mainnet, blockS: 90 }],
  ['a chain without blocks', { ...young, height: 0 }],
])('%s may be idle for hours', async (_name, kind) => {
  expect(await open(kind).stallsAfter(120)).toEqual([])
})

it('a chain whose clock is far behind is not stalled while it makes blocks', async () => {
  const { node, stallsAfter } = open(young)
  node.timeS -= 86_400
  expect(await stallsAfter(30, () => void node.height++)).toEqual([])
})

it('a stall outlasts a restart and an outage, and ends when the chain is reset or removed', async () => {
  const { node, subjects, stallsAfter, restart } = open(young)
  await stallsAfter(2)
  restart()
  expect(await stallsAfter(1)).toHaveLength(1)
  node.isDown = true
  expect(await stallsAfter(1)).toHaveLength(1)
  Object.assign(node, { isDown: false, height: 20, timeS: START_S + 240 })
  expect(await stallsAfter(0)).toEqual([])
  expect(await stallsAfter(3)).toMatchObject([{ block: 20 }])
  subjects.pop()
  expect(await stallsAfter(0)).toEqual([])
})
