import fc from 'fast-check'
import { expect, test } from 'vitest'
import { cities } from '../cities'
import { known } from './columns'
import type { NetworkFault } from './faults/fault-file'
import { defaultNetworkSettings, Network } from './network'
import type { NetworkSettings } from './parts'
import { publishedRules } from './rules'
import { isOnline, State } from './workers'

const small = (settings: Partial<NetworkSettings> = {}) => new Network({ ...defaultNetworkSettings, workers: 400, ...settings })

/** Everything goes wrong at once, and machines and stakes change hands all the time. */
const wild: Partial<NetworkSettings> = {
  leavePerDay: 2,
  stakesPerDay: 50,
  faults: [
    { kind: 'crash', share: 1, perDay: 3 },
    { kind: 'outage', share: 1, region: 'Europe', at: 150, lasts: 90 },
    { kind: 'flap', share: 0.1, up: 60, down: 25 },
    { kind: 'lag', share: 0.2, blocks: 14 },
    { kind: 'lie', share: 0.1, from: 90, until: 250 },
    { kind: 'equivocate', share: 0.1, perDay: 50 },
    { kind: 'late-quote', share: 0.3, blocks: 40, from: 50 },
    { kind: 'advisory', share: 0.1, at: 120, level: 5 },
    { kind: 'advisory', share: 0.1, at: 200 },
  ],
}

test('the ordinary network has 23,000 workers with 160,000 vCPUs in more than fifty cities', () => {
  const { parts } = new Network(defaultNetworkSettings)
  expect(parts.workers.state.filter(isOnline)).toHaveLength(23_000)
  expect(parts.machines.vcpus.subarray(0, 23_000).reduce((sum, vcpus) => sum + vcpus, 0)).toBe(160_000)
  expect(cities.length).toBeGreaterThan(50)
})

test('in every block PHA is conserved to the last unit, V stays within its cap, and stakes are where the ledger has them', () => {
  let stopped = 0
  fc.assert(
    fc.property(fc.string(), fc.constantFrom('published' as const, 'ours' as const), (seed, rule) => {
      const network = small({ ...wild, seed, rule })
      const { ledger, economy, workers, pools, settings } = network.parts
      const total = ledger.total()
      for (let block = 0; block < 400; block++) {
        network.next()
        expect(ledger.total()).toBe(total)
        expect(ledger.balances.every((balance) => balance >= 0 && Number.isInteger(balance))).toBe(true)
        expect(ledger.balances[2]).toBe(pools.locked.reduce((sum, locked) => sum + locked, 0))
        for (let worker = 0; worker < workers.state.length; worker++) {
          const value = economy.valueOf(worker)
          if (!(value >= 0 && value <= settings.rules.Vmax)) expect.fail(`V of worker ${worker} is ${value} in block ${block}`)
        }
      }
      stopped += workers.state.filter((state) => state === State.coolingDown).length
    }),
    { numRuns: 6, seed: 13 },
  )
  expect(stopped).toBeGreaterThan(0)
})

test('a network that goes on from a snapshot is the one that never stopped', () => {
  fc.assert(
    fc.property(fc.integer({ min: 0, max: 400 }), fc.constantFrom('published' as const, 'ours' as const), (at, rule) => {
      const whole = small({ ...wild, rule })
      whole.run(at)
      const resumed = Network.resume(structuredClone(whole.snapshot()))
      expect(resumed.stateHash()).toBe(whole.stateHash())
      for (const network of [whole, resumed]) network.run(301)
      expect(resumed.stateHash()).toBe(whole.stateHash())
      expect(resumed.summary()).toEqual(whole.summary())
      expect(resumed.parts.records).toEqual(whole.parts.records)
    }),
    { numRuns: 10, seed: 13 },
  )
})

test('what workers earned is what was paid, less that of machines that left', () => {
  const network = small({ leavePerDay: 0 })
  network.run(7_200)
  const { records, machines } = network.parts
  expect(records.earned.reduce((sum, earned) => sum + earned, 0) / 1e6).toBeCloseTo(network.summary().paid, 6)
  expect(records.down.some((blocks) => blocks > 0)).toBe(true)
  expect(records.down.every((blocks, worker) => blocks <= known(machines.upSince[worker]))).toBe(true)
})

test('looking at a network does not change it', () => {
  const [watched, alone] = [small(wild), small(wild)]
  for (let block = 0; block < 300; block++) {
    watched.next()
    watched.summary()
  }
  alone.run(300)
  expect(watched.stateHash()).toBe(alone.stateHash())
  expect(small({ ...wild, seed: '2' }).stateHash()).not.toBe(small(wild).stateHash())
})

test('its state hash is the same on every machine', () => {
  const network = small()
  network.run(500)
  expect(network.stateHash()).toMatchInlineSnapshot(`"b2fd2f82f918548ae262137960ab0175796b40eb340f6c01cb01589e3a76a4ac"`)
})

test('by the published rule a dead machine of 23,000 goes unnoticed for some 1,150 blocks, by ours for less than 15, however many there are', () => {
  const published = new Network({ ...defaultNetworkSettings, workers: 23_000 })
  published.run(7_200)
  const { mean } = published.summary().detectionBlocks
  expect(mean).toBeGreaterThan(1_000)
  expect(mean).toBeLessThan(1_350)
  for (const workers of [3_000, 23_000, 60_000]) {
    const ours = new Network({ ...defaultNetworkSettings, rule: 'ours', workers })
    ours.run(2_000)
    const { detectionBlocks } = ours.summary()
    expect(detectionBlocks.mean).toBeLessThan(15)
    expect(detectionBlocks.p99).toBeLessThan(20)
    expect(ours.messages).toBeLessThanOrEqual(published.messages)
  }
})

test('an outage of a whole region is noticed by those who listen from outside, and all come back', () => {
  const faults: NetworkFault[] = [{ kind: 'outage', share: 1, region: 'Europe', at: 10, lasts: 100 }]
  const network = small({ workers: 3_000, rule: 'ours', faults, leavePerDay: 0 })
  network.run(40)
  const { machines, workers } = network.parts
  const silent = [...workers.state.subarray(0, 3_000)].map((state) => state === State.unresponsive)
  expect(silent).toEqual(Array.from(machines.region.subarray(0, 3_000), (region) => region === 0))
  network.run(80)
  expect(network.summary().online).toBe(3_000)
})

test('two colluders of a hundred bring nobody down, and most of all workers can', () => {
  const alarms = (share: number) => {
    const network = small({ workers: 3_000, rule: 'ours', faults: [{ kind: 'collude', share }] })
    network.run(2_000)
    return network.falseAlarms
  }
  expect(alarms(0.02)).toBe(0)
  expect(alarms(0.8)).toBeGreaterThan(0)
})

test('whatever others do, an honest worker loses no more than silence costs', () => {
  fc.assert(
    fc.property(fc.string(), fc.constantFrom('published' as const, 'ours' as const), (seed, rule) => {
      const wrong = { share: 0.8, workers: Array.from({ length: 130 }, (_, worker) => worker) }
      const faults: NetworkFault[] = [
        { kind: 'lie', ...wrong },
        { kind: 'equivocate', ...wrong, perDay: 20 },
        { kind: 'collude', ...wrong },
        { kind: 'late-quote', ...wrong, blocks: 900 },
      ]
      const network = small({ seed, rule, faults, leavePerDay: 0 })
      const { workers, economy, misbehaviour, records } = network.parts
      const slashed = new Set<number>()
      let before = Array.from(workers.state, (_, worker) => economy.valueOf(worker))
      for (let block = 0; block < 600; block++) {
        const earned = records.earned.slice()
        network.next()
        const now = Array.from(workers.state, (_, worker) => economy.valueOf(worker))
        for (let worker = 0; worker < 400; worker++) {
          const paid = (known(records.earned[worker]) - known(earned[worker]) + 1) / 1e6
          const least = known(before[worker]) * (1 - economy.rules.slashRate) - paid
          if (known(now[worker]) < least) slashed.add(worker)
        }
        before = now
      }
      expect(slashed.size).toBeGreaterThan(0)
      expect(Math.max(...slashed)).toBeLessThan(130)
      expect(misbehaviour.colludes).toBe(true)
    }),
    { numRuns: 4, seed: 13 },
  )
})

test('claiming twice the work brings a liar no more than the cap on its pace', () => {
  const honest = small({ faults: [], busy: 0 })
  const lying = small({ faults: [{ kind: 'lie', share: 1 }], busy: 0 })
  for (const network of [honest, lying]) network.run(1_000)
  const { pace, score } = lying.parts.workers
  expect(pace.every((now, at) => now <= 1.2 * known(score[at]) + 1e-9)).toBe(true)
  expect(lying.summary().paid).toBeLessThan(honest.summary().paid * 1.1)
})

test('a network grows until it is complete, and notices the dead meanwhile', () => {
  const network = small({ workers: 3_000, begin: 0.1, joinPerDay: 0.5, rule: 'ours', faults: [{ kind: 'crash', share: 1, perDay: 1 }] })
  expect(network.summary().workers).toBe(300)
  network.run(7_200)
  const { workers, detectionBlocks } = network.summary()
  expect(workers).toBeGreaterThan(1_700)
  expect(workers).toBeLessThan(1_900)
  expect(detectionBlocks.mean).toBeLessThan(15)
  network.run(10_000)
  expect(network.summary().workers).toBe(3_000)
})

test('the budget shrinks by a quarter after 180 days', () => {
  const network = small({ workers: 20, proposals: 0, rules: { ...publishedRules, blockSeconds: 864 } })
  network.run(180 * 100 - 1)
  expect(network.parts.economy.budget).toBe(100)
  network.next()
  expect(network.parts.economy.budget).toBe(75)
})
