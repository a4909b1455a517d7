import { describe, expect, test } from 'vitest'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { checklistOf } from './checklist-of'
import type { ChecklistChain, ChecklistFacts } from './facts'

type Change = Partial<ChecklistFacts>

const nowMs = 100 * DAY_MS
const relayer = { address: '0x01', daysLeft: 14, isKnown: true, hasRate: true, howToFund: 'Send 2 ETH.' }
const chain: ChecklistChain = { id: 'eip155:1', name: 'Ethereum', controllers: ['set'], gas: relayer, budgets: [1n] }
const ready = {
  nowMs,
  versionMs: 0,
  owner: { key: '0x0a', isThrowaway: false },
  chains: [chain],
  sources: { count: 3, lost: 0, unguarded: [], isDemo: false, trial: { deciding: [], untried: [], state: 'tried' }, trustsGateway: false },
  operators: { count: 4, offline: [], pendingChains: [], hasCopies: true },
  approvers: { count: 3, threshold: 2, unconfirmed: [] },
  channel: { updatedMs: 5, sentMs: 5, problem: null },
  monitor: { source: 'setting', host: 'hc-ping.com', pingedMs: nowMs, checkedMs: nowMs, error: null },
  backupMs: nowMs - DAY_MS,
} satisfies ChecklistFacts

const on = (part: Partial<ChecklistChain>): Change => ({ chains: [{ ...chain, ...part }] })
const gas = (daysLeft: number | null) => on({ gas: { ...relayer, daysLeft: daysLeft ?? 14, hasRate: daysLeft !== null } })
const untried = (state: ChecklistFacts['sources']['trial']['state'], isDemo = false): Change => ({
  sources: { ...ready.sources, isDemo, trial: { deciding: [], untried: ['a.example'], state } },
})
const notDone = (change: Change) => checklistOf({ ...ready, ...change }, []).filter(({ state }) => state !== 'done')

test.each<[string, string, Change]>([
  ['nothing missing', '', {}],
  ['a throwaway owner', 'owner', { owner: { key: '0x0a', isThrowaway: true } }],
  ['an unknown owner', 'owner', { owner: { key: '0x0a', isThrowaway: null } }],
  ['one feed without a controller', 'controller', on({ controllers: ['set', 'none'] })],
  ['the owner’s key as the controller beside approvers', 'controller', on({ controllers: ['owner'] })],
  ['rare writes with a balance that raises an alert', 'gas', on({ gas: { ...relayer, daysLeft: 45, isLow: true } })],
  ['a chain that is down', 'controller,gas', on({ controllers: ['unknown'], gas: null })],
  ['demo data', 'sources', { sources: { ...ready.sources, isDemo: true } }],
  ['an unconfirmed pay list', 'sources', { unconfirmedLists: ['pay'] }],
  ['a source without guards', 'sources', { sources: { ...ready.sources, unguarded: ['api.example.com'] } }],
  ['a source in which the trial has found no number', 'sources', untried('tried')],
  ['a lost source', 'sources', { sources: { ...ready.sources, lost: 1 } }],
  ['simulated workers', 'operators,approvers', { operators: null }],
  ['three operators', 'operators', { operators: { ...ready.operators, count: 3 } }],
  ['a pending handover', 'operators', { operators: { ...ready.operators, pendingChains: ['Ethereum'] } }],
  ['an unconfirmed approver', 'approvers', { approvers: { ...ready.approvers, unconfirmed: ['0x0b'] } }],
  ['1 of 3 approvers', 'approvers', { approvers: { ...ready.approvers, threshold: 1 } }],
  ['3 of 3 approvers', 'approvers', { approvers: { ...ready.approvers, threshold: 3 } }],
  ['13 days of gas', 'gas', gas(13.9)],
  ['unknown spending', 'gas', gas(null)],
  ['a budget of 0', 'budget', on({ budgets: [1n, 0n] })],
  ['a changed channel', 'alerts', { channel: { ...ready.channel, updatedMs: 6 } }],
  ['a failing channel', 'alerts', { channel: { ...ready.channel, problem: '' } }],
  ['an old ping', 'monitor', { nowMs: nowMs + 3_600_000 }],
  ['an old backup', 'backup', { backupMs: nowMs - 7 * DAY_MS }],
  ['a version after the backup', 'backup', { versionMs: nowMs }],
])('with %s, the open items are “%s”', (_, ids, change) => {
  expect(
    notDone(change)
      .map(({ id }) => id)
      .join(),
  ).toBe(ids)
})

test.each<[string, string, Change, Change]>([
  ['the gas falls a little', 'waived', gas(12), gas(8)],
  ['the gas falls below a week', 'open', gas(12), gas(6)],
  ['unknown spending turns out high', 'open', gas(null), gas(6)],
  ['another feed lacks a controller', 'open', on({ controllers: ['none'] }), on({ controllers: ['none', 'none'] })],
  ['it moves to another chain', 'open', on({ budgets: [] }), on({ id: 'eip155:10', budgets: [] })],
  ['an operator joins', 'waived', { operators: { ...ready.operators, count: 2 } }, { operators: { ...ready.operators, count: 3 } }],
  ['an untried provider stays untried', 'waived', untried('tried'), untried('running')],
  ['a provider is untried beside the accepted risk', 'open', { sources: { ...ready.sources, isDemo: true } }, untried('no-run', true)],
  ['the item is fixed', 'done', { backupMs: null }, {}],
])('when %s, a waived item is %s', (_, state, before, after) => {
  const waivers = notDone(before).map(({ id, findings }) => ({ item: id, risks: findings, reason: '', by: null, atMs: 0 }))
  expect(checklistOf({ ...ready, ...after }, waivers).find(({ id }) => id === waivers[0]?.item)?.state).toBe(state)
})

test('a new feed’s gas can be done, but its duration is not promised', () => {
  const items = checklistOf({ ...ready, ...on({ gas: { ...relayer, isKnown: false } }) }, [])
  const summary = 'It lasts 14 days, or less if a new deployment writes more often.'
  expect(items.find(({ id }) => id === 'gas')).toMatchObject({ state: 'done', summary })
})

test.each([
  ['no-run', 'Run now'],
  ['no-recording', 'Run now'],
  ['running', 'in a minute'],
  ['failed', 'stress test'],
  ['tried', 'waive'],
] as const)('a provider that is untried in the state %s opens the item, which says what to do', (state, advice) => {
  const findings = [{ key: 'untried', message: expect.stringContaining('a.example'), remedy: expect.stringContaining(advice) }]
  expect(notDone(untried(state))).toMatchObject([{ id: 'sources', state: 'open', findings }])
})

test('names the first of many untried providers, and counts the rest', () => {
  const trial = { deciding: [], untried: ['a', 'b', 'c', 'd', 'e', 'f'], state: 'running' as const }
  const summary = 'It is not known yet whether a, b, c or 3 more can move a written value alone.'
  expect(notDone({ sources: { ...ready.sources, trial } })).toMatchObject([{ summary }])
})

describe('sources that are contracts', () => {
  const contract = (provider: string, kind: 'pool' | 'rate') => ({ provider, kind, chain: chain.id, isVault: kind === 'rate' })
  function sourcesItem(deciding: string[], contracts: ReturnType<typeof contract>[], chains = [chain]) {
    const roles = { contracts, quotes: [{ pair: 'ETH/USD', providers: ['kraken.com'] }] }
    const sources = { ...ready.sources, trial: { ...ready.sources.trial, deciding }, roles, chainNames: { [chain.id]: chain.name } }
    return checklistOf({ ...ready, chains, sources }, []).find(({ id }) => id === 'sources')
  }

  test('a vault alone is done, and adapters are mentioned only on its own chain', () => {
    const item = sourcesItem(['Vault'], [contract('Vault', 'rate')])
    expect(item).toMatchObject({ state: 'done', summary: expect.stringMatching(/The rate of Vault can move .* Morpho, Euler and Comet/) })
    expect(sourcesItem(['Vault'], [contract('Vault', 'rate')], [{ ...chain, id: 'eip155:10' }])?.summary).not.toContain('Morpho')
  })

  test('one pool is named as such', () => {
    expect(sourcesItem(['A'], [contract('A', 'pool')])).toMatchObject({ state: 'open', findings: [{ key: 'one-pool' }] })
  })

  test('an open item names the quote’s provider, and the pools that share a node', () => {
    const { summary } = sourcesItem(['kraken.com'], [contract('A', 'pool'), contract('B', 'pool')]) ?? {}
    expect(summary).toMatch(/kraken.com, which gives ETH\/USD, can move it alone.* A and B share each worker’s RPC node for Ethereum/)
  })
})

test('the consumer is an item only if it is named and there is a feed', () => {
  const [consumer, feeds] = [{ kind: 'aave' }, [{ description: 'ETH / USD', decimals: 18, generation: 2, fallGuards: [] }]]
  const stateOf = (change) => checklistOf({ ...ready, ...change }, []).find(({ id }) => id === 'consumer')?.state
  expect([{ consumer, feeds }, { feeds }, { consumer, feeds: [] }].map(stateOf)).toEqual(['open', undefined, undefined])
})
