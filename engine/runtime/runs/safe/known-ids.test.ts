import { keccak256, stringToBytes, zeroAddress, zeroHash } from 'viem'
import { expect, test, vi } from 'vitest'
import { claimSpellings, findRespelled, loadKnownIds } from './known-ids'
import { chainWithModule, DONE } from './module.fixture'

const jobOf = (ids, isCaseSensitive = false) => ({
  run: {},
  account: { chain: 'eip155:1', safe: zeroAddress, job: zeroHash },
  list: { isCaseSensitive, rows: ids.map((id) => ({ id })) },
})

test.each([
  ['INV-7', { paid: 'inv-7' }, true],
  ['inv-7', { paid: 'INV-7' }, true],
  ['inv-7', { paid: 'Inv-7' }, true],
  ['inv-7', { paid: 'inv-7\r' }, true],
  ['7', { paid: '0007' }, true],
  ['7', { paid: '7.0' }, true],
  ['007', { paid: '7' }, true],
  ['inv-7', { paid: 'iNv-7', listed: ['iNv-7'] }, true],
  ['inv-7', { known: 'iNv-7' }, true],
  ['inv-7', { known: 'inv-7' }, false],
  ['inv-7', { paid: 'inv-8', listed: ['inv-8'] }, false],
  ['INV-7', { paid: 'inv-7', isCaseSensitive: true }, false],
  ['INV-7 ', { paid: 'INV-7', isCaseSensitive: true }, true],
])('the id %j with %j is held as another spelling: %s', async (id, { paid = '', known, listed = [], isCaseSensitive }, isHeld) => {
  const chain = chainWithModule({ records: [[keccak256(stringToBytes(paid)), DONE.final]] })
  const held = await findRespelled(chain, {}, jobOf([id, ...listed], isCaseSensitive), new Map(known ? [[id, known]] : []), [{ id }])
  expect(held.map(({ refusal }) => refusal.code)).toEqual(isHeld ? ['item_id_respelled'] : [])
})

test('only new spellings are stored, and apart for each way of folding', async () => {
  const store = { addKnownIds: vi.fn(async () => new Map()), knownIds: vi.fn() }
  const job = jobOf(['A', 'B'])
  await claimSpellings({ store }, job, new Map([['a', 'A']]), job.list.rows)
  await loadKnownIds({ store }, jobOf(['A'], true))
  const [[, scope, added], [, exactScope, asked]] = [store.addKnownIds.mock.lastCall, store.knownIds.mock.lastCall]
  expect([added, asked]).toEqual([[{ folded: 'b', id: 'B' }], ['A']])
  expect(exactScope).not.toBe(scope)
})
