import { pad } from 'viem'
import { expect, test, vi } from 'vitest'
import { hashCalls } from '../../../protocol/settle/safe-batch/batch'
import { itemKeysOf, jobKeyOf, rowKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import * as outcomes from '../outcome'
import { replacedByLists, storeRowItems } from './row-items'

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

const keyOf = (variant) => rowKeyOf(jobKeyOf(account), small.key, variant)
const record = { callsHash: hashCalls(small.calls), isFinal: true }

test.each([
  ['is paid in a final block', { record }, ['closed']],
  ['is paid in a block that is not final', { record: { ...record, isFinal: false } }, ['paying']],
  ['is due', { due: [small] }, ['paying']],
  ['is due with other calls than its item has', { due: [small], variant: hashCalls(large.calls) }, []],
  ['has left the list unpaid', {}, ['dropped']],
  ['is on its way in another run', { sent: [small] }, []],
  ['a message has opened', { variant: hashCalls(small.calls) }, []],
  ['is held again', { held: [small] }, ['opened']],
  ['is marked as done', { record: { ...record, callsHash: '0x00' }, variant: hashCalls(large.calls) }, ['closed']],
  ['had changed, and is listed as it was paid', { record, variant: 'changed', paid: [small] }, ['closed']],
  ['had changed, and has left the list', { record, variant: 'changed' }, []],
  ['has changed again', { record, variant: 'changed', held: [large] }, ['opened']],
])('the item of a polled row that %s', async (_, { record, variant, due = [], paid = [], held = [], sent = [] }, expected) => {
  const key = keyOf(variant)
  let changes = []
  function saveRowItems(_run, items, closed, _nowMs, paying) {
    changes = [
      ...items.map((item) => (item.key === key ? 'opened' : item.key)),
      ...(closed.length > 0 ? ['closed'] : paying.map(() => 'paying')),
    ]
  }
  const replaceShortfalls = (_run, keys) => changes.push(...keys.map(() => 'dropped'))
  const list = { describe: () => 'Send', rows: [...due, ...paid, ...held, ...sent] }
  const job = { run: {}, account, list, openKeys: [key], isUnique: false }
  await storeRowItems({ store: { saveRowItems, replaceShortfalls }, clock: { nowMs: () => 0 } }, job, {
    due,
    paid,
    held,
    records: new Map(record ? [[small.key, record]] : []),
  })
  expect(changes).toEqual(expected)
})

test('equal rows without an id each get an item', async () => {
  const row = { ...small, id: undefined }
  expect(new Set((await storeMessage([row, row])).opened).size).toBe(2)
})

test.each([
  ['due', [0], {}, true],
  ['paid', [], { paid: [0] }, true],
  ['held', [], { held: [0] }, true],
  ['paid, but not compared', [], { uncompared: [0] }, true],
  ['left out', [], {}, false],
])('a list replaces the item of a failed report whose row is %s', async (_, due, others, isReplaced) => {
  vi.spyOn(outcomes, 'agreementOf').mockResolvedValue({ dueRows: { pay: due }, otherRows: { pay: { paid: [], held: [], ...others } } })
  const batch = { ...account, items: [small] }
  const { key } = itemKeysOf({ chain: account.chain, batch, isUnique: false }, [])
  const loaded = { run: {}, bundle: { content: { settlements: [{ node: 'feed' }, { node: 'pay', account }] } } }
  const lists = new Map([['pay', { rows: [small] }]])
  expect(await replacedByLists({}, loaded, { lists }, [key, key.replace('eip155:1', 'eip155:2')])).toEqual(isReplaced ? [key] : [])
})
