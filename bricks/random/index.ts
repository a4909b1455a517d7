import { zeroHash } from 'viem'
import { amountOf, type ConfigIssue, defineBrick, Fault, hostOf, type InputPort, type Value } from '../kit'
import { type Beacon, DEMO_BEACON, QUICKNET, roundAfter } from '../kit/drand/beacons'
import { randomWord } from '../kit/drand/random-word'
import { scheduledTimeMs } from '../kit/time/scheduled-time'
import { awaitLimits, awaitRound } from './await-round'
import { type RandomConfig, randomConfig } from './config'
import { drawIntegers, seedOf } from './draw'

/** Returns how many integers the brick draws. */
const countOf = ({ result, count }: RandomConfig): number => (result === 'distinct' ? count : 1)

/** Returns why the draw does not fit in the range from Min to `max`, or undefined if it does. */
function rangeProblem(config: RandomConfig, max: number): string | undefined {
  const { min } = config
  if (max < min) return `Max (${max}) is below Min (${min}), so there is nothing to draw.`
  const size = max - min + 1
  return size < countOf(config) ? `${countOf(config)} distinct integers cannot be drawn from the ${size} from ${min} to ${max}.` : undefined
}

/** Returns the highest integer to draw: the wired value, or else the setting. @throws {Fault} `bad_range`. */
function readMax(config: RandomConfig, wired: Value | undefined): number {
  const text = wired === undefined ? String(config.max) : amountOf(wired)
  const max = Number(text)
  if (!/^-?\d+$/.test(text ?? '') || !Number.isSafeInteger(max))
    throw new Fault('bad_range', 'The value wired to Max is not an integer, or is too large.', {
      remedy: 'Wire a whole number below 2^53, such as a number of tickets.',
    })
  const problem = rangeProblem(config, max)
  if (problem) throw new Fault('bad_range', problem, { remedy: 'Widen the range, or skip the draw with a Condition.' })
  return max
}

const VALUE_TYPES = { integer: 'decimal', distinct: 'list<decimal>', bytes: 'bytes(32)' }

/** The ids of a brick that runs alone, as in `phat brick run`. */
const STANDALONE_IDS = { run: zeroHash, step: '' }

const beaconOf = ({ beacon }: RandomConfig): Beacon => (beacon === 'demo' ? DEMO_BEACON : QUICKNET)

/** Names the result without its range, since a wire may replace Max. */
const resultText = ({ result, count }: RandomConfig): string =>
  ({ integer: 'an integer', distinct: `${count} distinct integer${count === 1 ? '' : 's'}`, bytes: '32 bytes' })[result]

export default defineBrick({
  id: 'random',
  version: 1,
  kind: 'observe',
  title: 'Random',
  summary: 'Draws verifiable random numbers from the drand round that follows the scheduled time.',
  keywords: ['randomness', 'raffle', 'lottery', 'winner', 'giveaway', 'dice', 'shuffle', 'beacon', 'quicknet', 'rng'],
  icon: 'dices',
  needs: ['http'],
  config: randomConfig,
  settingConditions: {
    min: { result: ['integer', 'distinct'] },
    max: { result: ['integer', 'distinct'] },
    count: { result: ['distinct'] },
  },
  inputs: ({ result }): Record<string, InputPort> =>
    result === 'bytes' ? {} : { max: { title: 'Max', accepts: ['decimal'], optional: true } },
  outputs: ({ config }) => ({ value: VALUE_TYPES[config.result], round: 'decimal', seed: 'bytes(32)' }),
  check({ config, inputs }): ConfigIssue[] {
    const message = config.result === 'bytes' || inputs.max ? undefined : rangeProblem(config, config.max)
    return message ? [{ code: 'bad_range', path: 'max', message: `${message} Raise Max.` }] : []
  },
  permissions: (config) => ({ hosts: beaconOf(config).relays.map(hostOf) }),
  limits: (config) => awaitLimits(beaconOf(config)),
  randomness: { beacon: (config) => ({ isSimulated: beaconOf(config).isSimulated, real: { path: 'beacon', value: 'quicknet' } }) },
  data: { origins: () => ({ value: 'random', seed: 'random', round: 'clock' }) },
  summaryPhrase: (config) => `draw ${resultText(config)} from ${beaconOf(config).name}`,
  editor: {
    autoWireHints: { first: 'value', aside: ['round', 'seed'] },
    subtitle: (config) => (beaconOf(config).isSimulated ? 'Demo beacon: predictable' : QUICKNET.name),
    rows: (config) => [{ label: 'Draws', value: resultText(config) }],
  },
  codes: {
    bad_range: {
      title: 'The range is too small for the draw',
      cause: 'Max is below Min or is not an integer, or the range holds fewer integers than Count.',
      remedy: 'Widen the range. If Max is wired, skip the draw with a Condition while there are too few entries.',
    },
    draw_needs_schedule: {
      title: 'Random needs a schedule',
      cause:
        'The Random brick uses the first number that a public randomness beacon publishes after the run’s time. Without a schedule, whoever starts the run could pick a time whose number is already known.',
      remedy: 'Use Cron or Interval as the trigger. To draw when a contract requests it, use Random request.',
    },
    draw_in_loop: {
      title: 'Random cannot run in a loop',
      cause: 'A Random brick has one seed in each run, so every item of the loop would get the same random result.',
      remedy: 'Put the Random brick before the loop, have it pick several distinct integers, and loop over those.',
    },
  },
  async execute({ config, inputs, host, trigger, ids, nowMs, explain }) {
    // A brick that runs alone has neither a trigger nor ids.
    const dueMs = trigger === null && !ids ? nowMs : scheduledTimeMs(trigger)
    if (dueMs === undefined)
      throw new Fault('draw_needs_schedule', 'The run has no scheduled time.', { remedy: 'Use Cron or Interval as the trigger.' })
    const max = config.result === 'bytes' ? undefined : readMax(config, inputs.max)
    const beacon = beaconOf(config)
    const round = roundAfter(beacon, dueMs)
    const seed = seedOf(await awaitRound(beacon, round, host, nowMs), ids ?? STANDALONE_IDS)
    explain(`Drawn ${max === undefined ? '' : `between ${config.min} and ${max} `}from round ${round} of ${beacon.name}.`)
    if (max === undefined) return { value: randomWord(seed, 0), round: String(round), seed }
    const drawn = drawIntegers(seed, BigInt(config.min), BigInt(max), countOf(config)).map(String)
    return { value: config.result === 'distinct' ? drawn : (drawn[0] ?? null), round: String(round), seed }
  },
})
