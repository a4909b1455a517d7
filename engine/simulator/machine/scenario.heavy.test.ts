import fc from 'fast-check'
import { expect, test } from 'vitest'
import { playExactly } from './exact-model.fixture'
import { playScenario, type Scenario, scenarioSchema } from './scenario'

const one = { id: 'a', P: 1000, V: 5000, confidence: 1 }
const play = (scenario: unknown) => playScenario(scenarioSchema.parse(scenario))

/** Scenarios with up to `most` workers, who live through everything that the rules know. */
const scenarios = (most: number, blocks: number, count: number) =>
  fc
    .record({
      params: fc.record({
        Re: fc.double({ min: 1, max: 2, noNaN: true }),
        Vmax: fc.constantFrom(30_000, 9_000),
        rho: fc.constantFrom(1.000000666600231, 1.00001, 1),
        slashRate: fc.constantFrom(0.001 / 300, 0.01),
        treasury: fc.constantFrom(0.2, 0),
        window: fc.integer({ min: 1, max: 20 }),
      }),
      startBlock: fc.integer({ min: 0, max: 1_000_000 }),
      workers: fc.array(
        fc.record({
          P: fc.integer({ min: 50, max: 6000 }),
          V: fc.double({ min: 10, max: 9_000, noNaN: true }),
          S: fc.option(fc.integer({ min: 1600, max: 20_000 }), { nil: undefined }),
          confidence: fc.integer({ min: 1, max: 5 }),
        }),
        { minLength: most > 64 ? 65 : 1, maxLength: most },
      ),
      events: fc.array(
        fc.record({
          after: fc.integer({ min: 0, max: blocks }),
          type: fc.constantFrom('challenge', 'challenge', 'heartbeat', 'heartbeat', 'heartbeat', 'stop'),
          worker: fc.nat(),
          iterations: fc.option(fc.integer({ min: 0, max: 10_000_000 }), { nil: undefined }),
        }),
        { maxLength: count },
      ),
    })
    .map(
      ({ params, startBlock, workers, events }): Scenario =>
        scenarioSchema.parse({
          params,
          startBlock,
          until: startBlock + blocks + 30,
          workers: workers.map((worker, id) => ({ id, ...worker })),
          events: events
            .map(({ after, worker, ...event }) => ({ ...event, block: startBlock + after, worker: worker % workers.length }))
            .sort((a, b) => a.block - b.block),
        }),
    )

function agrees(scenario: Scenario) {
  const played = playScenario(scenario)
  const { rows, end } = playExactly(scenario)
  const wanted = [...rows, ...end]
  expect(played).toHaveLength(wanted.length)
  wanted.forEach((row, at) => {
    for (const [name, value] of Object.entries(row)) {
      const got = played[at]?.[name as 'V']
      const near = typeof value === 'number' && typeof got === 'number' && Math.abs(got - value) <= 1e-11 * Math.max(Math.abs(value), 1e-3)
      if (!near && got !== value) expect.fail(`row ${at}: ${name} is ${got}, exactly ${value}`)
    }
  })
}

test('every number is that of an exact model of the published rules, to 1e-11', () => {
  fc.assert(fc.property(scenarios(8, 300, 40), agrees), { numRuns: 150, seed: 13 })
})

test('it is also where a sum of shares is followed instead of added up', () => {
  fc.assert(fc.property(scenarios(90, 300, 60), agrees), { numRuns: 12, seed: 13 })
})

test('it still is after a month in which next to nothing happens', () => {
  const scenario = { startBlock: 0, until: 220_000, workers: [one, { id: 'b', P: 300, confidence: 5 }] }
  agrees(scenarioSchema.parse({ ...scenario, events: [{ block: 210_000, type: 'heartbeat', worker: 'a' }] }))
})

test('a silent worker loses V from the eleventh block after its challenge on, and its return pays nothing', () => {
  const rows = play({
    startBlock: 100,
    until: 130,
    workers: [one, { ...one, id: 'b' }],
    events: [
      { block: 101, type: 'challenge', worker: 'a' },
      { block: 111, type: 'challenge', worker: 'b' },
      { block: 112, type: 'challenge', worker: 'a' },
      { block: 120, type: 'heartbeat', worker: 'a' },
      { block: 121, type: 'heartbeat', worker: 'a' },
    ],
  })
  expect(rows.map(({ state }) => state)).toEqual(['idle', 'idle', 'unresponsive', 'idle', 'idle', 'idle', 'unresponsive'])
  expect(rows[3]?.payout).toBe(0)
  expect(rows[4]?.payout).toBeGreaterThan(0)
})

test('a stop gives back the stake in the proportion that V has kept', () => {
  const scenario = { startBlock: 0, until: 10, events: [{ block: 10, type: 'stop', worker: 'a' }] }
  const [whole] = play({ ...scenario, workers: [{ ...one, S: 4000 }] })
  const [part] = play({ ...scenario, params: { rho: 1, costK: 0, costB: 0 }, workers: [{ ...one, V: 2795, S: 4000 }] })
  expect(whole?.state).toBe('cooling down')
  expect(whole?.payout).toBeCloseTo((4000 * (whole?.V ?? 0)) / 5590, 9)
  expect(part?.payout).toBeCloseTo(2000, 9)
})

test('its cool-down takes a week', () => {
  const scenario = { startBlock: 0, workers: [one], events: [{ block: 10, type: 'stop', worker: 'a' }] }
  expect(play({ ...scenario, until: 10 + 50_399 }).at(-1)?.state).toBe('cooling down')
  expect(play({ ...scenario, until: 10 + 50_400 }).at(-1)?.state).toBe('stopped')
})

test('a machine that begins needs the least score and stake, and no more V than the cap', () => {
  const refusals = [{ P: 49 }, { P: 100, S: 999 }, { P: 100, S: 23_100 }].map((machine) => {
    const scenario = { startBlock: 0, until: 1, workers: [{ id: 'a', confidence: 1, ...machine }] }
    return scenarioSchema.safeParse(scenario).error?.issues[0]?.message
  })
  expect(refusals).toEqual([
    'The network rejects this machine. Its score is 49, and the minimum is 50.',
    'The network rejects this machine. Its stake is 999 PHA, and the minimum for its score is 1000 PHA.',
    'The network rejects this machine. Its V would be 30069 PHA, and the maximum is 30000 PHA.',
  ])
  expect(play({ startBlock: 0, until: 0, workers: [{ id: 'a', P: 100, S: 1_000, confidence: 4 }] })[0]?.V).toBeCloseTo(1.24 * 1_030, 9)
})

test('a scenario that contradicts itself is refused, and says where', () => {
  const { error } = scenarioSchema.safeParse({
    startBlock: 5,
    until: 9,
    workers: [one, one],
    events: [{ block: 10, type: 'stop', worker: 'x' }],
  })
  expect(error?.issues.map(({ path }) => path.join('.'))).toEqual(['workers.1.id', 'events.0.worker', 'events.0.block'])
})
