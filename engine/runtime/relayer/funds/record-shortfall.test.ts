import { expect, test, vi } from 'vitest'
import { idOf, NODE_DOWN } from '../../testing/stand-ins.fixture'
import * as funds from './read-funds'
import { recordShortfall } from './record-shortfall'

const FUNDS = { balance: 0n, token: { symbol: 'ETH', decimals: 18 }, howToFund: 'Send it 1 ETH.' }

function setUp() {
  const [chain, store] = [{ settings: { id: 'eip155:1', name: 'Ethereum' } }, { saveShortfall: vi.fn() }]
  const record = (shortfall, atMs = 0) => recordShortfall({ store, clock: { nowMs: () => 7, monotonicMs: () => atMs } }, chain, shortfall)
  return { store, record, read: vi.spyOn(funds, 'readFunds').mockResolvedValue(FUNDS) }
}

test('a shortfall is stored only for a deployment, and its run keeps trying', async () => {
  const { store, record } = setUp()
  await record({ deployment: null, needed: 4n })
  expect(await record({ deployment: idOf(1), needed: 5n, nonce: 3 })).toMatchObject({
    code: 'relayer_empty',
    retry: true,
    message: expect.stringContaining('0 ETH on Ethereum'),
    remedy: expect.stringContaining('Send it 1 ETH.'),
  })
  expect(store.saveShortfall.mock.calls).toEqual([['eip155:1', idOf(1), 5n, 7, 3]])
})

test('waiting runs share a reading of the funds for ten seconds', async () => {
  const { record, read } = setUp()
  const counts = []
  for (const atMs of [0, 9_999, 10_000]) counts.push(await record({}, atMs).then(() => read.mock.calls.length))
  expect(counts).toEqual([1, 1, 2])
})

test('funds that cannot be read do not hide why the run waits', async () => {
  const { record, read } = setUp()
  read.mockRejectedValue(NODE_DOWN)
  expect(await record({})).toMatchObject({ code: 'relayer_empty', retry: true, remedy: expect.stringContaining('Chains page') })
})
