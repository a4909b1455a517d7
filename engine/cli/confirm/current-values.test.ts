import { expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import * as address from '../../workflow/source/address'
import { readListValues } from './current-values'
import * as fetching from './fetch-response'

const market = (name: string) => ({ kind: 'market', name, exchange: 'kraken', pair: 'TKN/USD', maxAgeMs: 60_000 })
const rate = {
  kind: 'feed',
  name: 'Vault',
  chain: 'eip155:1',
  contract: `0x${'0b'.repeat(20)}`,
  pair: 'TKN/USD',
  maxAgeMs: 60_000,
  isRate: true,
}

function read(sources: object[], except: number, notes: object) {
  vi.spyOn(address, 'wireQuotePrices').mockImplementation((graph) => graph)
  const trace = vi.spyOn(fetching, 'traceUpTo').mockImplementation(async () => {
    if (notes instanceof Fault) throw notes
    return { traces: new Map([['list', { notes }]]) }
  })
  const node = { id: 'list', config: { sources, minSources: 3, outliers: '3', spreadLimit: '5' } }
  return { trace, values: readListValues({ nodes: [node] }, node, {}, except) }
}

test('the other valid entries are read without limits, and rates are compared apart from prices', async () => {
  const others = [market('B'), market('C'), rate]
  const { trace, values } = read([{ kind: 'broken' }, market('A'), ...others], 1, { B: '2', C: 'http_status', 'Vault rate': '1.1' })
  const { of, notes } = await values
  expect(trace.mock.calls[0][0].nodes[0].config).toEqual({
    sources: others,
    minSources: 1,
    maxSpreadAbs: expect.stringMatching(/^10{20,}$/),
  })
  expect(of(true)).toMatchObject([{ name: 'Vault', value: '1.1' }])
  expect(of(false)).toMatchObject([{ name: 'B', value: '2' }, { name: 'C' }])
  expect(notes).toEqual(['C could not be read for a comparison (http_status).'])
})

test.each([
  ['no other entry', [market('A')], []],
  ['a run that fails', [market('A'), market('B')], [expect.stringContaining('(http_timeout)')]],
])('%s gives no values', async (_, sources, expected) => {
  const { of, notes } = await read(sources, 0, new Fault('http_timeout', 'It timed out.', { remedy: '' })).values
  expect([of(false), notes]).toEqual([[], expected])
})
