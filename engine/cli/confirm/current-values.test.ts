import { expect, test, vi } from 'vitest'
import { Fault } from '../../../bricks/kit'
import { listValuesOf, planComparison, readListValues } from './current-values'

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

test('the other valid entries are read without limits, and rates are compared apart from prices', () => {
  const others = [market('B'), market('C'), rate]
  const sources = [{ kind: 'broken' }, market('A'), ...others]
  const { entries, config } = planComparison({ sources, minSources: 3, outliers: '3', spreadLimit: '5' }, 1)
  const { of, notes } = listValuesOf(entries, { B: '2', C: 'http_status', 'Vault rate': '1.1' })
  expect(config).toEqual({
    sources: others,
    minSources: 1,
    maxSpreadAbs: expect.stringMatching(/^10{20,}$/),
  })
  expect(of(true)).toMatchObject([{ name: 'Vault', value: '1.1' }])
  expect(of(false)).toMatchObject([{ name: 'B', value: '2' }, { name: 'C' }])
  expect(notes).toEqual(['C could not be read for a comparison (http_status).'])
})

test('a list without another entry gives no values, and is not run', async () => {
  const node = { id: 'list', config: { sources: [market('A')] } }
  const network = vi.fn()
  const { of, notes } = await readListValues({ nodes: [node] }, node, { network }, 0)
  expect([of(false), notes, network.mock.calls]).toEqual([[], [], []])
})

test('a run that fails gives no values', () => {
  const { of, notes } = listValuesOf([market('B')], new Fault('http_timeout', 'It timed out.', { remedy: '' }))
  expect([of(false), notes]).toEqual([[], [expect.stringContaining('(http_timeout)')]])
})
