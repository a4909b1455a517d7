import fc from 'fast-check'
import { expect, test } from 'vitest'
import type { NetworkFault } from './faults/fault-file'
import { isUnderWay, tallyOf } from './governance'
import { displayValueOf, GOVERNED_RULES, scaleOf, withRule } from './governed'
import { MICRO } from './ledger'
import { defaultNetworkSettings, Network } from './network'
import type { NetworkSettings } from './parts'
import { publishedRules } from './rules'
import { isOnline } from './workers'

/** A hundred blocks a day, and nobody proposes anything by itself. */
const slow = { ...publishedRules, blockSeconds: 864 }
const small = (settings: Partial<NetworkSettings> = {}) =>
  new Network({ ...defaultNetworkSettings, workers: 200, rules: slow, proposals: 0, faults: [], ...settings })
const most = (network: Network) => Math.floor((2 * network.governance.stake) / MICRO)

test('a change is proposed for 7 days, voted on for 7, and a rule after 8 more', () => {
  const network = small()
  network.run(10)
  const { id } = network.governance.propose('treasury', 50)
  const seen: [day: number, state: string | undefined, treasury: number][] = []
  for (const days of [6.99, 0.01, 6.99, 0.01, 7.99, 0.01]) {
    network.run(Math.round(days * 100))
    if (network.governance.proposals[0]?.state === 'voting') network.governance.vote(id, true, most(network))
    seen.push([(network.block - 10) / 100, network.governance.proposals[0]?.state, network.parts.economy.rules.treasury])
  }
  expect(seen).toEqual([
    [6.99, 'launched', 0.2],
    [7, 'voting', 0.2],
    [13.99, 'voting', 0.2],
    [14, 'accepted', 0.2],
    [21.99, 'accepted', 0.2],
    [22, 'enacted', 0.5],
  ])
  expect(network.governance.proposals[0]).toMatchObject({ from: 20, to: 50, enactsAt: 2210 })
})

test('every stake votes at most once, and the heavier side wins', () => {
  const network = small({ stakesPerDay: 200, leavePerDay: 0.5 })
  network.governance.propose('B', 130)
  network.governance.propose('k', 200)
  network.run(1_399)
  const { stake } = network.governance
  network.next()
  for (const proposal of network.governance.proposals) {
    // However stake moved while they voted, in the end each unit is on one side.
    expect(proposal.agreed + proposal.refused).toBe(stake)
    expect(proposal.state).toBe(proposal.agreed > proposal.refused ? 'accepted' : 'rejected')
  }
  // Nobody wants the smallest stake to be double.
  expect(network.governance.proposals[1]?.state).toBe('rejected')
})

test('the vote of whoever watches counts by its stake, once, and can be changed', () => {
  const network = small()
  const proposal = network.governance.propose('Re', 2)
  expect(() => network.governance.vote(1, true, 5)).toThrow('no vote on proposal 1')
  network.run(700)
  for (const stake of [0, 1.5, most(network) + 1])
    expect(() => network.governance.vote(1, true, stake)).toThrow('The stake must be between 1 and')
  network.governance.vote(1, true, 7)
  network.governance.vote(1, false, 5)
  expect(tallyOf(proposal)).toEqual({ agreed: proposal.agreed, refused: proposal.refused + 5 * MICRO })
})

test('what would break the network cannot be proposed', () => {
  const { governance } = small({ rules: publishedRules })
  const refusals = [
    ['window', 4, 'The value must be between 5 and 300.'],
    ['window', 7.5, 'The value must be a whole number.'],
    ['B', Number.NaN, 'The value must be between 1 and 1000.'],
    ['B', 400, 'The reserve can sustain at most 135 PHA per block.'],
    ['B', 100, 'The rule already has this value.'],
    ['k', 200, undefined],
    ['Vmax', 15_000, undefined],
  ] as const
  for (const [rule, to, refusal] of refusals) expect(governance.refusalOf(rule, to)).toBe(refusal)
  governance.propose('Vmax', 15_000)
  expect(governance.refusalOf('Vmax', 40_000)).toBe('A proposal to change this rule is already open.')
  expect(() => governance.propose('Vmax', 40_000)).toThrow('already open')
})

test('of two changes that do not fit together the later one is dropped', () => {
  const network = small()
  network.governance.propose('Vmax', 15_000)
  network.governance.propose('k', 150)
  network.run(1_399)
  for (const id of [1, 2]) network.governance.vote(id, true, most(network))
  network.run(801)
  expect(network.governance.proposals.map(({ state }) => state)).toEqual(['enacted', 'dropped'])
  expect(network.parts.economy.rules).toMatchObject({ Vmax: 15_000, k: 100 })
})

test('rules that are adopted anew as they are change nothing', () => {
  const [whole, cut] = [small({ rules: publishedRules }), small({ rules: publishedRules })]
  whole.run(600)
  for (let part = 0; part < 6; part++) {
    cut.run(100)
    cut.parts.economy.adopt(cut.parts.economy.rules)
  }
  whole.parts.workers.state.forEach((_, worker) => {
    expect(cut.parts.economy.valueOf(worker)).toBeCloseTo(whole.parts.economy.valueOf(worker), 6)
  })
  expect(cut.summary().paid).toBeCloseTo(whole.summary().paid, 3)
})

test('a rule comes back from its unit as it was', () => {
  for (const rule of GOVERNED_RULES) {
    const { least, most: end } = scaleOf(rule)
    expect(displayValueOf(rule, publishedRules)).toBeGreaterThanOrEqual(least)
    for (const to of [least, end]) expect(displayValueOf(rule, withRule(publishedRules, rule, to))).toBeCloseTo(to, 6)
  }
  expect([displayValueOf('slashRate', publishedRules), displayValueOf('costB', publishedRules)]).toEqual([0.1, 88.59375])
})

const wild: readonly NetworkFault[] = [
  { kind: 'crash', share: 1, perDay: 3 },
  { kind: 'lag', share: 0.2, blocks: 14 },
]

test('whatever is enacted, PHA is conserved, V stays within its cap, the network lives on, and a snapshot goes on alike', () => {
  const change = fc.record({ rule: fc.constantFrom(...GOVERNED_RULES), part: fc.constantFrom(0, 0.5, 1) })
  fc.assert(
    fc.property(fc.string(), fc.array(change, { minLength: 3, maxLength: 8 }), (seed, changes) => {
      const settings = { seed, faults: wild, rules: publishedRules, decisionDays: 0.005, leavePerDay: 2, stakesPerDay: 50, proposals: 1 }
      let network = small(settings)
      const total = network.parts.ledger.total()
      for (const { rule, part } of changes) {
        const { least, most: end } = scaleOf(rule)
        const to = Math.round(least + part * (end - least))
        if (network.governance.refusalOf(rule, to) === undefined) network.governance.propose(rule, to)
        for (let block = 0; block < 60; block++) {
          network.next()
          for (const { id, state, own } of network.governance.proposals)
            if (state === 'voting' && !own) network.governance.vote(id, true, most(network))
          expect(network.parts.ledger.total()).toBe(total)
          const { economy, workers } = network.parts
          workers.state.forEach((state, worker) => {
            const value = economy.valueOf(worker)
            if (isOnline(state) && !(value >= 0 && value <= economy.rules.Vmax)) expect.fail(`V of worker ${worker} is ${value}`)
          })
        }
        const resumed = Network.resume(structuredClone(network.snapshot()))
        expect(resumed.stateHash()).toBe(network.stateHash())
        for (const one of [resumed, network]) one.run(20)
        expect(resumed.stateHash()).toBe(network.stateHash())
        network = resumed
      }
      expect(network.governance.proposals.some(({ state }) => state === 'enacted')).toBe(true)
      expect(network.summary().online).toBeGreaterThan(100)
    }),
    { numRuns: 6, seed: 13 },
  )
})

test('stakers propose now and then, accept some of it and refuse some, and stay near what the network began with', () => {
  const network = small({ proposals: 4, workers: 400 })
  network.run(100 * 22 * 6)
  const { proposals, rules } = network.governance
  const states = new Set(proposals.filter((proposal) => !isUnderWay(proposal)).map(({ state }) => state))
  expect([...states].sort()).toEqual(['enacted', 'rejected'])
  expect(rules.k).toBeGreaterThan(50)
  expect(rules.k).toBeLessThan(150)
  for (const { pool } of proposals) expect(pool === null || pool < network.parts.accounts.pools).toBe(true)
})
