import type { Tally } from '../model/ledger.fixture'
import type { Copy } from './copy.fixture'
import { listItems } from './items.fixture'
import type { Job } from './ledger.fixture'
import { createJob } from './owner.fixture'
import { openRounds } from './rounds.fixture'
import { checkLedger } from './rule.fixture'
import type { Sequence } from './sequences.fixture'
import { openWorld, type World } from './world.fixture'

/** In this many rounds, a second copy stops and every report of the sequence expires. */
const CALM_ROUNDS = 3
const MAX_CATCH_UP_ROUNDS = 12

async function describeFaults(world: World, copy: Copy, job: Job): Promise<string> {
  const runs = (await copy.engine.store.runs({ deployment: job.deployment, limit: 1_000 })).toReversed()
  return [
    ...[...job.faults].map((fault) => `FAULT of ${job.name}: ${fault}`),
    ...job.log,
    ...runs.map(({ id, triggerKey, status, reason }) => `run ${id.slice(0, 8)} (${triggerKey.slice(0, 28)}) is ${status}: ${reason}`),
    ...(await listItems(world, copy, job)).map(
      ({ run, reason, orders }) => `item ${run.slice(0, 8)} of [${orders.map(({ id }) => id)}]: ${reason}`,
    ),
  ].join('\n  ')
}

/** Returns the jobs that pay no new order after their owners have resumed. An engine that only opened items would keep the rule too. */
async function payNewOrders(world: World, { play }: Awaited<ReturnType<typeof openRounds>>): Promise<Job[]> {
  for (let round = 0; round < CALM_ROUNDS; round++) await play({ owners: ['attend'] })
  const sinceMs = world.clock.nowMs()
  const newOrders = (job: Job) => job.orders.filter(({ owedMs }) => owedMs > sinceMs)
  const waiting = new Set(world.jobs)
  for (let round = 0; round < MAX_CATCH_UP_ROUNDS && waiting.size > 0; round++) {
    await play({ owners: ['attend'], customers: world.jobs.map((job) => (newOrders(job).length === 0 ? 'order' : 'none')) })
    for (const job of waiting) for (const order of newOrders(job)) if ((await world.timesPaid(job, order)) > 0) waiting.delete(job)
  }
  return [...waiting]
}

/** Plays a sequence, and returns what breaks the rule, with the history of each job that does. */
export async function playSequence({ finalityLag, jobs, rounds }: Sequence, tally: Tally = {}): Promise<string[]> {
  const world = await openWorld(finalityLag, tally)
  const installation = await openRounds(world)
  const { play, main, backUp } = installation
  try {
    for (const [name, committee] of jobs) await createJob(world, main(), name, committee)
    await world.finalize()
    for (const [at, round] of rounds.entries()) {
      if (rounds.some(({ restore, secondCopy }) => (restore ?? secondCopy)?.round === at)) await backUp()
      await play(round)
    }
    let stuck = await payNewOrders(world, installation)
    const copiedRounds = rounds.flatMap(({ restore, secondCopy }) => (restore?.keepsOld ? restore : secondCopy)?.round ?? [])
    // A second copy may have registered a committee. The error then tells the admin to restore that copy’s backup once more.
    if (stuck.length > 0 && copiedRounds.length > 0 && (await main().isLockedOut())) {
      await play({ restore: { round: Math.min(...copiedRounds) } })
      stuck = await payNewOrders(world, installation)
    }
    for (const { faults } of stuck) faults.add('It pays no new order, although its owner has resumed it.')
    const untilMs = world.clock.nowMs()
    await play({ outsiders: ['directly'] })
    await play({})
    for (const job of world.jobs) await checkLedger(world, main(), job, untilMs)
    return await Promise.all(world.jobs.filter(({ faults }) => faults.size > 0).map((job) => describeFaults(world, main(), job)))
  } finally {
    await installation.close()
    await world.close()
  }
}
