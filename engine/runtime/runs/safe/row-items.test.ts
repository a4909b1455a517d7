import { pad } from 'viem'
import { expect, test } from 'vitest'
import { hashCalls } from '../../../protocol/settle/safe-batch/batch'
import { itemKeysOf } from '../../../protocol/settle/safe-batch/item-keys'
import { storeRowItems } from './row-items'

const account = { chain: 'eip155:1', safe: pad('0xa1', { size: 20 }), job: pad('0x01') }
const refusal = { code: 'held', message: 'It is held.', remedy: 'Wait.' }
const [large, small] = [1_000n, 5n].map((value) => ({
  index: 0,
  id: '7',
  key: pad('0x07'),
  calls: [{ to: account.safe, value, data: '0x' }],
  refusal,
}))

async function storeMessage(held, paid = [], openKeys = []) {
  const saved = { opened: [], closed: [] }
  const store = { saveRowItems: (_, items, closed) => Object.assign(saved, { opened: items.map(({ key }) => key), closed }) }
  const job = { run: { id: pad('0x02') }, account, list: { describe: () => 'Send' }, openKeys, isUnique: true }
  const records = new Map(paid.map(({ key, calls }) => [key, { callsHash: hashCalls(calls), isFinal: true }]))
  await storeRowItems({ store, clock: { nowMs: () => 0 } }, job, { due: [], paid: [], held, records })
  return saved
}

test('the item of a message’s row is replaced or closed only by the same calls', async () => {
  const keys = [...(await storeMessage([large])).opened, ...(await storeMessage([small])).opened]
  expect(new Set(keys).size).toBe(2)
  expect((await storeMessage([], [small], keys)).closed).toEqual([keys[1]])
  const ended = { chain: account.chain, batch: { ...account, items: [small] }, open: [], isUnique: true, isRepeated: false }
  expect(itemKeysOf(ended, keys).supersedes).toEqual([keys[1]])
})

test('the earlier payment of a reused id does not close its item', async () => {
  const { opened } = await storeMessage([large], [large])
  expect([opened.length, (await storeMessage([], [large], opened)).closed]).toEqual([1, []])
})
