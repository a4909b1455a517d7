import { execFile, execFileSync } from 'node:child_process'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { promisify } from 'node:util'
import type { BurstRounds } from './burst-rounds'
import { print, quantile } from './print'

// 500 feeds that request one host are due in the same second. In the first round, each also creates its feed and registers its committee.
// PHAT_BENCH_BESIDE names the folder of another installed version. All installations run at once, and each has its own minutes.
const RUNS = 500
const LATER_ROUNDS = Number(process.env.PHAT_BENCH_ROUNDS ?? 3)
/** The values of `PHAT_HOST_RATE`: one that does not limit the engine, as in `bench engine`, and the default. */
const HOST_RATES = process.env.PHAT_HOST_RATE ? [Number(process.env.PHAT_HOST_RATE)] : [100_000, 100]
const MINUTE_MS = 60_000
const SETUP_MS = 100_000
const FOLDER = '.cache/bench/burst'

/** Builds this version’s `burst-rounds.ts` with the engine and the build script of the version in `root`. */
function build(root: string) {
  const source = readFileSync(path.join(import.meta.dirname, 'burst-rounds.ts'), 'utf8')
  mkdirSync(path.join(root, FOLDER), { recursive: true })
  writeFileSync(path.join(root, FOLDER, 'rounds.ts'), source.replaceAll("from '../", "from '../../../engine/"))
  const script = `const { PROGRAMS: { member, network }, providePrograms } = await import('./scripts/build/programs.mjs')
    await providePrograms(process.cwd(), { programs: { member, network, rounds: '${FOLDER}/rounds.ts' }, into: '${FOLDER}' })`
  execFileSync(process.execPath, ['--input-type=module', '-e', script], { cwd: root, stdio: 'inherit' })
}

const beside = process.env.PHAT_BENCH_BESIDE
const roots = [path.resolve(import.meta.dirname, '../..'), ...(beside ? [beside] : [])]
for (const root of roots) build(root)
const players = HOST_RATES.flatMap((rate) => roots.map((root) => ({ rate, root })))
const firstMs = Math.ceil((Date.now() + SETUP_MS) / MINUTE_MS) * MINUTE_MS
// The period is at least two minutes, because jitter is limited to half of it. The first round gets two periods.
const periodMs = Math.max(2, players.length) * MINUTE_MS
const dueTimes = [firstMs, ...Array.from({ length: LATER_ROUNDS }, (_, round) => firstMs + (round + 2) * periodMs)]

console.log(`This takes about ${Math.round((firstMs + (LATER_ROUNDS + 2) * periodMs - Date.now()) / MINUTE_MS)} minutes.`)
const failed = new AbortController()
const results = await Promise.all(
  players.map(async ({ rate, root }, place) => {
    const args = [`${FOLDER}/rounds.js`, rate, ...dueTimes.map((ms) => ms + place * MINUTE_MS)].map(String)
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: root, signal: failed.signal })
    const rounds: BurstRounds = JSON.parse(stdout.trim().split('\n').at(-1) ?? '')
    return { rate, rounds }
  }),
).finally(() => failed.abort())

/** Returns a figure’s median over the later rounds. */
const median = (figure: (round: BurstRounds['later'][number]) => number) => (own: BurstRounds) => quantile(own.later.map(figure), 0.5)

for (const rate of HOST_RATES) {
  const compare = (name: string, figure: (own: BurstRounds) => number, unit: string, digits = 1) => {
    const [own = Number.NaN, other] = results.filter((result) => result.rate === rate).map(({ rounds }) => figure(rounds))
    const say = (value: number) => `${value.toFixed(digits)} ${unit}`
    print(name, say(own), other === undefined ? '' : `the other version: ${say(other)}, this one ${(own / other).toFixed(2)} times that`)
  }
  console.log(`PHAT_HOST_RATE=${rate}`)
  compare('first round, the last run ends after', ({ first }) => first.seconds, 's')
  compare('… runs settled', ({ first }) => first.settled, `of ${RUNS}`, 0)
  compare(
    'later rounds, the last run ends after',
    median(({ scheduled }) => scheduled.seconds),
    's',
  )
  compare('… runs settled, at least', ({ later }) => Math.min(...later.map(({ scheduled }) => scheduled.settled)), `of ${RUNS}`, 0)
  compare(
    '… longest jitter',
    median(({ scheduled }) => scheduled.jitterSeconds),
    's',
  )
  compare(
    '… processor time of the engine a run',
    median(({ scheduled }) => scheduled.cpuMs),
    'ms',
  )
  compare(
    'sustained, runs settled per second',
    median(({ manual }) => manual.settled / manual.seconds),
    '',
  )
  compare(
    '… processor time of the engine a run',
    median(({ manual }) => manual.cpuMs),
    'ms',
  )
  compare(
    'later rounds ÷ time at the sustained rate',
    median(({ scheduled, manual }) => (scheduled.seconds * manual.settled) / manual.seconds / RUNS),
    '',
    2,
  )
}
