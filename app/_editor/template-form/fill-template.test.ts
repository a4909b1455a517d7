import { describe, expect, it } from 'vitest'
import { runnableOf } from './template.fixture'

it.each([
  ['eth-usd-feed', { pair: 'DOT/EUR' }, 'DOT/EUR feed', /ETH/],
  ['btc-usd-feed', { base: 'SOL' }, 'SOL price with bounds', /BTC|Bitcoin/],
  ['cross-rate', { base: 'DOT' }, 'DOT/ETH cross rate', /SOL/],
  ['stablecoin-peg', { base: 'USDC' }, 'Stablecoin peg', /USDT/],
  ['twap-feed', { base: 'BTC' }, 'Time-weighted average price', /ETH/],
])('%s with %o keeps nothing of the old pair', async (slug, values, name, old) => {
  const { graph, compiled } = await runnableOf(slug, values)
  expect(graph.name).toBe(name)
  expect(graph.meta.summary).not.toBe('')
  expect([graph.meta.summary, ...compiled.settlements.map(({ feed }) => feed?.description)].join()).not.toMatch(old)
})

it('drops a summary that describes other values', async () => {
  expect((await runnableOf('eth-usd-demo', { threshold: '5' })).graph.meta.summary).toBe('')
})

it.each(['large-transfer', 'governance-vote', 'large-dot-transfer', 'liquidation-alert', 'peg-lost', 'polkadot-treasury'])(
  'the form of %s sets the alert’s destination',
  async (slug) => {
    const { compiled } = await runnableOf(slug, { channel: 'slack', url: 'https://hooks.slack.com/services/{secret:HOOK}' })
    expect(compiled.permissions).toMatchObject({ hosts: ['hooks.slack.com'], secrets: ['HOOK'] })
  },
)

describe('the form of pay-operators', () => {
  const addressOf = (byte: string) => `0x${byte.repeat(20)}`
  const own = { safe: addressOf('aa'), job: 'Feed operators', token: addressOf('bb') }
  const threeOperators = { operator1: addressOf('01'), operator2: addressOf('02'), operator3: addressOf('03') }
  const operators = { ...threeOperators, operator4: addressOf('04') }

  it.each([
    ['a real chain', { chain: 'eip155:8453' }, 'calls.0.to'],
    ['a real Safe', own, 'calls.0.to'],
    ['one forgotten operator', { ...own, ...threeOperators, chain: 'eip155:8453' }, 'calls.3.to'],
    ['the sample’s job name', { safe: own.safe, ...operators }, 'job'],
  ])('warns of a placeholder with %s, and still compiles', async (_, values, path) => {
    const { diagnostics } = await runnableOf('pay-operators', values)
    expect(diagnostics).toContainEqual(expect.objectContaining({ severity: 'warning', code: 'sample_kept', path }))
  })

  it('gives each operator the fee on a real chain', async () => {
    const { graph } = await runnableOf('pay-operators', { ...own, ...operators, chain: 'eip155:8453', fee: '40', allowance: '80' })
    const calls = Object.values(operators).map((to) => ({ to, contract: own.token, amount: '40', allowance: '80' }))
    expect(graph.nodes.find(({ id }) => id === 'pay')?.config).toMatchObject({ owedEachTime: true, calls })
  })
})
