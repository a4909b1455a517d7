// Chooses a brick’s inputs by mutation testing: an input is kept if its result tells the brick from a mutant that no earlier input does,
// or if it is the first for which a mutant changes any value.
import { createReachabilityCheck, hasFeatures } from './applies.mjs'
import { METHODS } from './methods.mjs'
import { createRunner } from './run-input.mjs'
import { listSettingValues, varyInput } from './vary-input.mjs'
import { NUMBER, pick } from './vary-value.mjs'

/** @typedef {import('./run-input.mjs').Input} Input */
/** @typedef {import('../../../bricks/kit').Brick} Brick */

/** The first calls of each test are kept even if they kill no mutant, because they show what the test’s author cared about. */
const KEPT_PER_TEST = 10
/** Limits that keep the files small and the test fast. The time is that of the instrumented code. */
const LIMITS = { test: { length: 150_000, ms: 250 }, ordinary: { length: 25_000, ms: 30 } }

const MAX_STEPS = 300_000
const MAX_MS = 1500

const cpuMs = () => process.cpuUsage().user / 1000

/** Mulberry32. @param {number} seed */
const seededRandom = (seed) => () => {
  seed = (seed + 0x6d2b79f5) | 0
  const a = Math.imul(seed ^ (seed >>> 15), seed | 1)
  const b = a ^ (a + Math.imul(a ^ (a >>> 7), a | 61))
  return ((b ^ (b >>> 14)) >>> 0) / 2 ** 32
}

/**
 * @param {{ release: import('./load-release.mjs').Release, runWith: ReturnType<typeof import('./mutants.mjs').createMutants> }} instrumented
 * @param {{ versions: Brick[], stored: Input[], harvested: Input[][], words: string[], seconds: number }} brick
 * `seconds` is the CPU time in which inputs are varied, for each thousand mutants that the tests’ own inputs leave alive
 */
export async function searchInputs({ release, runWith }, { versions, stored, harvested, words, seconds }) {
  const random = seededRandom(stored.length)
  const runInput = createRunner(release)
  const isReachable = createReachabilityCheck(release)
  const seen = new Set(stored.map((input) => JSON.stringify(input)))
  /** @type {Set<number | string>} */
  const covered = new Set()
  /** @type {Map<number, number>} */
  const infections = new Map()
  /** @type {{ input: Input, numbers: string[], compared: [any, any][] }[]} */
  const parents = []
  /** @type {Input[]} */
  const added = []
  // Once the time for running mutants is used up, the first two inputs that reach a mutant are kept instead.
  let trialMsLeft = seconds * 1000

  /** @param {Brick} brick @param {Input} input @param {'stored' | 'wanted' | 'test' | 'varied'} origin @returns {Promise<boolean>} */
  async function isUseful(brick, input, origin) {
    const run = async () => JSON.stringify(await runInput(brick, input).catch(String))
    const startMs = cpuMs()
    const { result, trace } = await runWith(run, { killed: covered, maxSteps: MAX_STEPS })
    const ms = cpuMs() - startMs
    if (trace.steps > MAX_STEPS || ms > MAX_MS) return false
    const isOrdinary = ms < LIMITS.ordinary.ms && JSON.stringify(input).length < LIMITS.ordinary.length
    if (origin === 'varied' && (!isOrdinary || result.includes('{"$":"error"}'))) return false
    const before = covered.size
    // Entries of tables and options of settings are not mutated, so each counts once it has led to a result.
    const options = Object.entries(input.settings).filter(([name, value]) =>
      settingValues.some((each) => each[0] === name && each[1] === value),
    )
    const keys = [
      ...trace.keys,
      ...options.map((option) => `${brick.version} ${input.method} ${option}`),
      `${brick.version} ${input.method}`,
    ]
    if (!result.includes('"throws"')) for (const key of keys) covered.add(key)
    let isFirst = false
    let triesLeft = Math.min(trialMsLeft, LIMITS.test.ms) / Math.max(ms, 0.1)
    for (const mutant of trace.infected) {
      const count = (infections.get(mutant) ?? 0) + 1
      infections.set(mutant, count)
      isFirst ||= count === 1 || (count === 2 && trialMsLeft < 0)
      // A mutant that keeps surviving is probably equivalent, so it is tried with exponential backoff.
      if (!Number.isInteger(Math.log2(count) / (count > 4 ? 2 : 1)) || triesLeft-- <= 0) continue
      const mutated = await runWith(run, { mutant, maxSteps: 3 * trace.steps + 5000 })
      if (mutated.result !== result) covered.add(mutant)
    }
    trialMsLeft -= cpuMs() - startMs - ms
    const isKept = origin === 'stored' || covered.size > before || isFirst || (origin === 'wanted' && isOrdinary)
    if (isKept && isOrdinary && isReachable(brick, input))
      parents.push({ input, numbers: [...new Set(`${JSON.stringify(input)}${result}`.match(NUMBER))], compared: trace.compared })
    return isKept
  }

  /** @param {Input} input @param {'wanted' | 'test' | 'varied'} origin */
  async function consider(input, origin) {
    const text = JSON.stringify(input)
    if (seen.has(text) || text.length > LIMITS.test.length) return
    seen.add(text)
    const able = versions.filter((brick) => hasFeatures(brick, input) && (origin !== 'varied' || isReachable(brick, input)))
    if (able.length === 0) return
    let isKept = false
    // The versions share most of their code, so a sample of them decides.
    for (const brick of new Set([pick({ random }, able), ...able.slice(0, origin === 'wanted' ? 1 : 0)]))
      isKept = (await isUseful(brick, input, origin)) || isKept
    if (isKept) added.push(input)
  }

  const settingValues = versions.flatMap(listSettingValues)
  for (const input of stored) for (const brick of versions) if (hasFeatures(brick, input)) await isUseful(brick, input, 'stored')
  for (const inputs of harvested)
    for (const input of inputs.slice(0, KEPT_PER_TEST)) await consider(input, input.method === 'outputs' ? 'test' : 'wanted')
  const listSurvivors = () => [...infections.keys()].filter((mutant) => !covered.has(mutant))
  const deadlineMs = () => cpuMs() + seconds * Math.max(200, listSurvivors().length)
  // The remaining calls are taken from each test in turn, because a property test makes thousands.
  const remaining = harvested.flatMap((inputs) => [...inputs.slice(KEPT_PER_TEST).entries()]).sort(([a], [b]) => a - b)
  const harvestEndMs = deadlineMs()
  for (const [, input] of remaining) if (cpuMs() < harvestEndMs) await consider(input, 'test')
  const allSettings = new Map([{}, ...parents.map(({ input }) => input.settings)].map((settings) => [JSON.stringify(settings), settings]))
  for (const method of Object.keys(METHODS).filter((name) => METHODS[name] === 'only'))
    for (const settings of allSettings.values()) await consider({ method, settings, calls: [[]] }, 'test')

  const isStateful = versions.some(({ stateful }) => stateful)
  for (const endMs = deadlineMs(); parents.length > 0 && cpuMs() < endMs; ) {
    const { input, ...found } = pick({ random }, parents)
    const material = { random, words, ...found }
    const other = pick(
      material,
      parents.filter((parent) => parent.input.method === input.method),
    ).input
    let varied = input
    do varied = varyInput(varied, other, { settingValues, isStateful }, material)
    while (random() < 0.3)
    await consider(varied, 'varied')
  }
  const killed = [...covered].filter((each) => typeof each === 'number')
  return { added, killed, survivors: listSurvivors() }
}
