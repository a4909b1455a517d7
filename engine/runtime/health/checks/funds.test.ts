import { parseEther, zeroAddress } from 'viem'
import { expect, test, vi } from 'vitest'
import { NODE_DOWN } from '../../testing/stand-ins.fixture'
import type { CheckScope, HealthDeps } from './check'
import { fundsCheck, fundsProblemsOf } from './funds'

const CHAIN = 'eip155:7331'

function open() {
  const state = { balanceWei: parseEther('100'), nowMs: 0 }
  const chain = {
    settings: { id: CHAIN, name: 'Far', local: false },
    balanceWei: vi.fn(async () => state.balanceWei),
    call: vi.fn(async () => null),
    gasPriceWei: async () => 1_000_000_000n,
    head: async () => ({ number: 1n, timeMs: 0 }),
    simulate: async () => ({ ok: false }),
  }
  const store = {
    accounts: async () => [{ chain: CHAIN, address: zeroAddress }],
    learnedTip: async () => undefined,
    recentDeliveryGas: async () => 0,
    spendingHistory: async () => ({ writers: [], writes: [], fromMs: 0 }),
    shortfalls: async () => new Map(),
  }
  const clock = { nowMs: () => state.nowMs, monotonicMs: () => state.nowMs }
  const deps = { store, clock, chains: new Map([[CHAIN, chain]]), substrateChains: new Map() } as unknown as HealthDeps
  async function causes(scope: CheckScope, checked: object[] = [], previous: object[] = []) {
    const running = [{ id: '0x01', targetChains: [CHAIN], lastGas: {}, checked }] as unknown as Parameters<typeof fundsCheck.plan>[1]
    const [reading] = await fundsCheck.plan(deps, running, scope)
    return (await reading?.read(previous))?.map(({ cause }) => cause)
  }
  return { state, chain, causes }
}

test('polled pages read sufficient funds once a minute, and a chain without surcharges once', async () => {
  const { state, chain, causes } = open()
  for (; state.nowMs < 120_000; state.nowMs += 5_000) expect(await causes('page')).toEqual([])
  expect(chain.balanceWei).toHaveBeenCalledTimes(2)
  expect(chain.call).toHaveBeenCalledTimes(1)
})

test.each([
  ['a scan', 'quick', []],
  ['a page, once a scan has stored it,', 'page', [{ check: 'funds' }]],
] as const)('%s shows an empty relayer at once, and a page its funding', async (_, scope, checked) => {
  const { state, causes } = open()
  await causes('page')
  state.balanceWei = 0n
  expect(await causes(scope, [...checked])).toContain('relayer_unfunded')
  state.balanceWei = parseEther('100')
  expect(await causes('page')).toEqual([])
})

const [LOW, UNFUNDED] = [['relayer_low'], ['relayer_unfunded', 'relayer_low']]

test.each([
  ['at the low mark', { balance: 100_000n }, []],
  ['below it', { balance: 99_999n }, LOW],
  ['that was low, below twice the mark', { balance: 199_999n, previous: LOW }, LOW],
  ['that was low, at twice the mark', { balance: 200_000n, previous: LOW }, []],
  ['that just pays for the smallest write', { balance: 50_000n }, LOW],
  ['that cannot pay for it', { balance: 49_999n }, UNFUNDED],
  ['that cannot pay for the last write again', { balance: 300_000n, lastGas: 300_001 }, UNFUNDED],
  ['that has refused this deployment’s write', { balance: 300_000n, shortfalls: [['0x01', 300_001n]] }, UNFUNDED],
  ['that has refused another’s write', { balance: 300_000n, shortfalls: [['0x02', 300_001n]] }, []],
  ['of the local chain, below the mark', { balance: 99_999n, local: true }, []],
  ['without an account', {}, ['relayer_unfunded']],
])('the problems of a relayer %s', (_, { balance, previous = [], lastGas, shortfalls, local }, causes) => {
  const token = { symbol: 'ETH', decimals: 0 }
  const funds = balance ? { balance, lowBalance: 100_000n, gasPrice: 1n, perDay: 0n, shortfalls: new Map(shortfalls), token } : null
  const writer = { id: '0x01', lastGas: { [CHAIN]: lastGas } }
  const known = previous.map((cause) => ({ cause }))
  expect(fundsProblemsOf({ settings: { id: CHAIN, local } }, funds, writer, known).map(({ cause }) => cause)).toEqual(causes)
})

test('a relayer that was low stays so while its chain is down', async () => {
  const { chain, causes } = open()
  const previous = [{ cause: 'relayer_low' }]
  expect(await causes('full', [], previous)).toEqual([])
  chain.head = () => Promise.reject(NODE_DOWN)
  expect(await causes('full', [], previous)).toEqual(LOW)
})
