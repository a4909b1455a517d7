import { expect, test, vi } from 'vitest'
import * as batches from '../../../protocol/settle/safe-batch/batch'
import * as load from '../load'
import * as outcomes from '../outcome'
import * as names from './batch-names'
import { replaySignedCalls } from './signed-calls'

const reportOf = (node, slot) => ({ node, slot, chain: 'eip155:1', payload: '0x' })
const rows = [
  { index: 0, id: 'due' },
  { index: 1, id: 'paid' },
  { index: 2, id: 'large' },
  { index: 3, id: 'bad', refusal: { message: 'It has no address.' } },
]

function replay(run) {
  const reports = [reportOf('list', 0), reportOf('list', 1), reportOf('feed', 256), reportOf('fee', 512)]
  vi.spyOn(load, 'withVersion').mockResolvedValue({ run })
  vi.spyOn(outcomes, 'outcomeOf').mockResolvedValue({ reports, lists: new Map([['list', { rows, describe: () => '9 USDC' }]]) })
  vi.spyOn(outcomes, 'agreementOf').mockResolvedValue({ otherRows: { list: { paid: [1], held: [2, 3] } } })
  vi.spyOn(batches, 'batchOf').mockImplementation(({ node }) => (node === 'feed' ? undefined : {}))
  vi.spyOn(names, 'loadBatchNames').mockImplementation(async (_deps, _loaded, slot) => ({
    ids: new Map([['0x', slot < 256 ? 'due' : 'fee']]),
  }))
  return replaySignedCalls({ store: { run: async () => run } }, '0x01')
}

test('a run’s calls are its reports to Safes, with each step’s ids once, and the rows that it held back', async () => {
  const { reports, items, held } = await replay({ prepared: {} })
  expect(reports.map(({ slot }) => slot)).toEqual([0, 1, 512])
  expect(items.map(({ id }) => id)).toEqual(['due', 'fee'])
  expect(held).toEqual([
    { id: 'large', note: 'Held back: 9 USDC.' },
    { id: 'bad', note: 'It has no address.' },
  ])
})

test.each([null, { prepared: null }])('a run that is missing or has no committee has no calls (%j)', async (run) => {
  expect(await replay(run)).toBeUndefined()
})
