import { expect, it } from 'vitest'
import { UsageError } from '../command'
import { readersToConfirm, readSources } from './dry-run'

it('reads which sources misbehave, and for how many workers', () => {
  expect(readSources(['api.example.com:8443=429:2', 'market.demo.invalid/kraken=stale', 'eip155:1=slow'], 7)).toEqual({
    'api.example.com:8443': { fault: '429', workers: 2 },
    'market.demo.invalid/kraken': { fault: 'stale' },
    'eip155:1': { fault: 'slow' },
  })
})

it.each(['api.example.com', 'api.example.com=500', '=429', 'api.example.com=429:8'])('refuses “%s”', (text) => {
  expect(() => readSources([text], 7)).toThrow(UsageError)
})

const contract = { chain: 'eip155:1', contract: `0x${'0b'.repeat(20)}` }
const sources = [
  { kind: 'market', name: 'Kraken', exchange: 'kraken', pair: 'TKN/USD', maxAgeMs: 60_000 },
  { kind: 'feed', name: 'Feed', ...contract, pair: 'TKN/USD', maxAgeMs: 60_000 },
  { kind: 'feed', name: 'Vault', ...contract, pair: 'TKN/USD', maxAgeMs: 60_000, isRate: true },
  { kind: 'broken' },
]

it.each([
  [{ Feed: 'source_changed' }, ['Feed']],
  [{ Feed: 'pool_too_thin', 'Vault rate': 'rate_above_limit' }, ['Feed', 'Vault']],
  [{ Feed: 'chain_unreachable', 'Vault rate': '1.1' }, []],
  [{ Kraken: 'source_deviates' }, []],
])('after the notes %j, it suggests confirming %j', (notes, names) => {
  const graph = { nodes: [{ id: 'list', brick: 'sources', config: { sources } }], wires: [] }
  expect(readersToConfirm(graph, { steps: { list: { notes } }, diagnostics: [] })).toEqual(
    names.map((name) => ['--reader', 'list', '--source', name]),
  )
})
