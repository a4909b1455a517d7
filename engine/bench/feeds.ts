import path from 'node:path'
import { type Player, startPlayer } from './player'
import { print } from './print'
import type { Round } from './rounds'

// Compares one run that updates 100 feeds through a group with 100 runs that update one feed each. Every feed has the same bricks in both:
// HTTP fetch, JSON select, Median and Feed write. The single-feed runs are those of the version in PHAT_BENCH_BESIDE, or else of this one.
const FEEDS = 100
/** The first turns create the contracts and warm up the JIT compiler. */
const WARM_UP_TURNS = 3
const TURNS = 8

const beside = process.env.PHAT_BENCH_BESIDE
const own = await startPlayer(path.resolve(import.meta.dirname, '../..'))
const other: Player = beside ? await startPlayer(beside) : own

const grouped: Round[] = []
const single: Round[] = []
for (let turn = 0; turn < WARM_UP_TURNS + TURNS; turn++) {
  grouped.push(await own.ask<Round>(`group ${FEEDS}`))
  single.push(await other.ask<Round>(`round ${FEEDS}`))
}

function compare(name: string, figure: (cpuMs: Round['cpuMs']) => number) {
  const mean = (rounds: Round[]) => rounds.slice(WARM_UP_TURNS).reduce((sum, { cpuMs, runs }) => sum + figure(cpuMs) * runs, 0) / TURNS
  const [groupMs, singleMs] = [mean(grouped), mean(single)]
  print(
    name,
    `${groupMs.toFixed(0)} ms`,
    `${FEEDS} single-feed runs: ${singleMs.toFixed(0)} ms, the group ${(groupMs / singleMs).toFixed(2)} times that`,
  )
}

compare(`CPU time to update ${FEEDS} feeds`, ({ engine, postgres, chain }) => engine + postgres + chain)
compare('… of the engine and Postgres', ({ engine, postgres }) => engine + postgres)
compare('… of the engine', ({ engine }) => engine)
compare('… of Postgres', ({ postgres }) => postgres)
compare('… of the chain', ({ chain }) => chain)

const children = [...new Set([own.child, other.child])]
for (const child of children) child.stdin?.end()
await Promise.all(children.map((child) => new Promise((resolve) => child.once('exit', resolve))))
