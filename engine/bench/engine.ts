import path from 'node:path'
import { type Player, startPlayer } from './player'
import { print, quantile } from './print'
import type { Idle, Round } from './rounds'

// The setup is as users run it: durable commits, a local chain that mines on demand and each second, a source on loopback, committees of
// four, and one worker thread. PHAT_BENCH_BESIDE names the folder of another installed version, which is measured alternately with this
// one.
const ONE_BY_ONE = 30
// The warm-up runs, then the measured runs. There are many of those, because the first wait for admission and the last for a block.
const WARM_UP = 200
const MANY = 1000
/** The measurement is repeated, because a shared machine’s speed varies from minute to minute. */
const TURNS = 3
const IDLE_SECONDS = 60

const here = path.resolve(import.meta.dirname, '../..')
const beside = process.env.PHAT_BENCH_BESIDE

/** One version’s measurements over all its turns. */
interface Turns {
  singles: Round[]
  rounds: Round[]
  idle: Idle
}

const players = [await startPlayer(here), ...(beside ? [await startPlayer(beside)] : [])]
const turns = players.map((): Turns => ({ singles: [], rounds: [], idle: { commits: 0, core: 0 } }))
const inTurns = async (play: (player: Player, own: Turns) => Promise<void>) => {
  for (const [place, player] of players.entries()) await play(player, turns[place] as Turns)
}
for (let i = 0; i < ONE_BY_ONE; i++) await inTurns(async ({ ask }, { singles }) => void singles.push(await ask<Round>('round 1')))
await inTurns(async ({ ask }) => void (await ask(`round ${WARM_UP}`)))
for (let turn = 0; turn < TURNS; turn++)
  await inTurns(async (player, { rounds }) => {
    rounds.push(await player.ask<Round>(`round ${MANY}`))
  })
// Idle installations do not disturb each other, so they are measured together.
const idles = await Promise.all(players.map(({ ask }) => ask<Idle>(`idle ${IDLE_SECONDS}`)))
for (const [place, own] of turns.entries()) own.idle = idles[place] ?? own.idle

/** Prints a figure of this version next to the other version’s, with their ratio. */
function compare(name: string, figure: (own: Turns) => number, unit: string, digits = 0) {
  const [own = Number.NaN, other] = turns.map(figure)
  const say = (value: number) => `${value.toFixed(digits)} ${unit}`
  print(name, say(own), other === undefined ? '' : `the other version: ${say(other)}, this one ${(own / other).toFixed(2)} times that`)
}

const included = ({ singles }: Turns) => singles.flatMap(({ includedMs }) => includedMs)
const sum = (all: readonly number[]) => all.reduce((total, one) => total + one, 0)
const perRun = (figure: (round: Round) => number) => (own: Turns) =>
  sum(own.rounds.map((round) => figure(round) * round.runs)) / sum(own.rounds.map(({ runs }) => runs))

compare('trigger → in a block, p50', (own) => quantile(included(own), 0.5), 'ms')
compare('trigger → in a block, p99', (own) => quantile(included(own), 0.99), 'ms')
compare('runs settled per second', ({ rounds }) => sum(rounds.map(({ runs }) => runs)) / sum(rounds.map(({ seconds }) => seconds)), '', 1)
compare(
  'processor time a run',
  perRun(({ cpuMs }) => cpuMs.engine + cpuMs.postgres + cpuMs.chain),
  'ms',
)
compare(
  '… of the engine and Postgres',
  perRun(({ cpuMs }) => cpuMs.engine + cpuMs.postgres),
  'ms',
  1,
)
compare(
  '… of the engine',
  perRun(({ cpuMs }) => cpuMs.engine),
  'ms',
)
compare(
  '… of Postgres',
  perRun(({ cpuMs }) => cpuMs.postgres),
  'ms',
)
compare(
  '… of the chain',
  perRun(({ cpuMs }) => cpuMs.chain),
  'ms',
)
compare(
  'commits a run',
  perRun(({ commits }) => commits),
  '',
  1,
)
compare('memory after that', ({ rounds }) => rounds.at(-1)?.memoryMb ?? Number.NaN, 'MB')
compare('commits a second when idle', ({ idle }) => idle.commits, '', 1)
compare('part of a core when idle', ({ idle }) => idle.core * 100, '%', 1)

for (const { child } of players) child.stdin?.end()
await Promise.all(players.map(({ child }) => new Promise((resolve) => child.once('exit', resolve))))
