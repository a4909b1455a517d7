import { afterAll, expect, test } from 'vitest'
import { minCountOf, shareOf } from '../../contracts/model-share.fixture'
import { driveRun } from '../coordinator/drive'
import { SCHEDULED_SEQUENCES, sampleBatches, WEBHOOK_SEQUENCES } from './model/batches.fixture'
import { CONFIRMATIONS, VALIDITY_MS } from './model/chain.fixture'
import { count, offersRetry, originalRun } from './model/ledger.fixture'
import { openModel } from './model/open-model.fixture'

const BATCHES = shareOf(6)
const MAX_QUIET_ROUNDS = 20
const GUARDS = Array.from({ length: SCHEDULED_SEQUENCES }, (_, at) => (at % 2 === 0 ? 'perform-once' : 'dedupe'))

const model = await openModel()
const { chain, engine, scheduler, outsider, owner, tally } = model
afterAll(model.close)

async function playRound({ scheduled, webhooks }, round) {
  for (const [at, subject] of scheduled.entries()) if (round.scheduled[at].startsRun) await scheduler.startRun(subject)
  for (const [at, subject] of webhooks.entries()) {
    await model.send(subject, round.webhooks[at].sender)
    await owner.play(subject, round.webhooks[at].owner)
  }
  if (await engine.run(round.claims, round.crashAfterWrites)) count(tally, 'engine kills')
  await model.resumeCalls()
  if (round.delaysRelayer) await chain.dropPending()
  for (const [at, subject] of scheduled.entries()) await outsider.play(subject, round.scheduled[at].outsider)
  for (const [at, subject] of webhooks.entries()) if (subject.isDisturbed) await outsider.play(subject, round.webhooks[at].outsider)
  await chain.mine(round.blocks, round.skippedMs)
  if (round.reorgDepth === 0) return
  await engine.run()
  await chain.reorg(round.reorgDepth)
  count(tally, 'reorgs')
}

async function resendLost(subject, kinds) {
  const lost = subject.accepted.filter(({ isLost, repeated }) => isLost && !repeated).slice(-kinds.length)
  for (const [at, message] of lost.entries()) await model.send(subject, { kind: kinds[at], message: 0 }, message)
}

/** Lets the engine work undisturbed until every run has ended, and every undelivered report has expired. */
async function finishRuns() {
  for (let quiet = 0; quiet < MAX_QUIET_ROUNDS && (await engine.database.unfinishedRuns()).length > 0; quiet++) {
    await engine.run(Number.POSITIVE_INFINITY)
    await model.resumeCalls()
    await chain.mine(1)
    await chain.mine(CONFIRMATIONS, quiet === 0 ? 0 : VALIDITY_MS / 2)
  }
  expect(await engine.database.unfinishedRuns()).toEqual([])
}

/** The faults are in the assertion’s message, because the report of a test run shortens the compared values. */
async function expectNoFaults(webhooks, when, counts = {}) {
  const faults = await model.findFaults(webhooks, counts)
  expect.soft(faults.length, [when, ...faults].join('\n')).toBe(0)
}

/** Once its receiver accepts, the engine must make a scheduled payment by itself. A later run must not repeat it. */
async function payScheduled(scheduled) {
  const paid = () => Promise.all(scheduled.map(scheduler.paid))
  for (const subject of scheduled) await outsider.setLocked(subject, false)
  await chain.mine(CONFIRMATIONS + 1)
  for (let quiet = 0; quiet < MAX_QUIET_ROUNDS && (await paid()).includes(0); quiet++) {
    for (const [at, times] of (await paid()).entries()) if (times === 0) await scheduler.startRun(scheduled[at])
    await engine.run()
    await model.resumeCalls()
    await chain.mine(CONFIRMATIONS + 1)
  }
  expect(await paid()).not.toContain(0)
  for (const subject of scheduled) await scheduler.startRun(subject)
  await engine.run()
  for (const subject of scheduled) await outsider.submitAll(subject)
  await chain.mine(CONFIRMATIONS + 1)
}

test.for(sampleBatches(BATCHES))(
  `batch $number: in ${SCHEDULED_SEQUENCES + WEBHOOK_SEQUENCES} sequences, each accepted trigger is done once, superseded, filtered or an open item`,
  async ({ startsLocked, kinds, rounds, backupRound, roundsUntilRestore, resends }) => {
    const subjects = await model.deploy(GUARDS, kinds)
    const { scheduled, webhooks } = subjects
    for (const [at, subject] of [...scheduled, ...webhooks].entries())
      if (startsLocked[at] && subject.isDisturbed !== false) await outsider.setLocked(subject, true)
    await chain.mine(1)
    let restore: Awaited<ReturnType<typeof model.backUp>> | undefined
    // The outsider may hold back a report that the restore has lost until simulated workers have repeated its call.
    let mayRepeat = []
    for (const [at, round] of rounds.entries()) {
      if (at === backupRound) restore = await model.backUp(subjects)
      if (at === backupRound + roundsUntilRestore) {
        mayRepeat = await restore()
        for (const [place, subject] of webhooks.entries()) await resendLost(subject, resends[place])
      }
      await playRound(subjects, round)
    }

    for (const subject of webhooks) await owner.play(subject, 'resume')
    await payScheduled(scheduled)
    await finishRuns()
    await expectNoFaults(webhooks, 'while receivers are still locked')

    // The owner repairs the receivers and has every open call signed again. The outsider then submits the old reports and the new ones.
    for (const subject of webhooks) await outsider.setLocked(subject, false)
    await chain.mine(CONFIRMATIONS + 1)
    for (const subject of webhooks) await owner.play(subject, 'retry')
    await engine.run(Number.POSITIVE_INFINITY)
    for (const subject of webhooks) {
      const retried = [...subject.retries].flatMap(([run, item]) => [run, originalRun(subject, item)])
      if (subject.isDisturbed) await outsider.submitAll(subject, new Set(retried))
    }
    await finishRuns()
    await expectNoFaults(webhooks, 'after the retries', tally)
    for (const subject of webhooks) expect.soft((await owner.listItems(subject)).filter((item) => offersRetry(subject, item))).toEqual([])

    for (const subject of scheduled) {
      expect(await scheduler.paid(subject)).toBeOneOf(mayRepeat.includes(subject) ? [1, 2] : [1])
      // After a restore, a run’s page may differ from the chain.
      if (restore) continue
      expect(await engine.database.openItems(subject.deployment)).toEqual([])
      for (const run of await scheduler.runsOf(subject))
        expect(run.status === 'settled', `${run.status}: ${run.reason}`).toBe(await scheduler.isDelivered(run))
    }
  },
)

/** The counts vary a little with the machine’s speed and the seed, so each minimum is about a third of the usual count. */
const MIN_COUNTS = {
  'accepted messages': 200,
  'duplicates at the gateway': 50,
  'refused messages': 15,
  'pauses with a queue': 5,
  'upgrades with a queue': 20,
  'upgrades that carry state over': 10,
  'upgrades that discard state': 5,
  'restores that lose messages of simulated workers': 8,
  'restores that lose messages of nodes': 3,
  'engine kills': 8,
  reorgs: 8,
  dismissals: 2,
  'retries refused before the expiry': 5,
  'orders paid after a retry': 25,
  'orders whose copy Dedupe filtered': 18,
  'orders checked for their place': 35,
  'orders paid again after a loss of state': 1,
  'orders dismissed': 1,
  'orders open': 1,
  'successes announced': 20,
  'failures announced': 8,
  'successes announced by Safe calls': 8,
  'failures announced by Safe calls': 3,
  'feed messages written': 20,
  'feed messages superseded': 8,
  'feed messages that came after a newer one': 3,
}

test('the batches have reached every situation, and have paid most orders', () => {
  for (const [situation, min] of Object.entries(MIN_COUNTS))
    expect.soft(tally[situation] ?? 0, situation).toBeGreaterThanOrEqual(minCountOf(min))
  // An engine that only opened items would keep the rule too.
  expect(tally['orders open'] ?? 0).toBeLessThan(tally['orders paid once'] / 10)
})

test('a feed does not step back when an older message comes again, minutes after a restore has lost its run', async () => {
  const subjects = await model.deploy([], Array(3).fill({ payrolls: 0, hasDedupe: false, isDisturbed: false }))
  await finishRuns()
  const restore = await model.backUp(subjects)
  for (const subject of subjects.webhooks) await model.send(subject, { kind: 'burst', message: 0 })
  await finishRuns()
  await chain.mine(1, 2 * VALIDITY_MS)
  await restore()
  for (const subject of subjects.webhooks) await model.send(subject, { kind: 'repeat', message: 2 })
  await finishRuns()
  await expectNoFaults(subjects.webhooks, 'after the restore')
})

/** Drives a run until the engine dies: at its first write of the status `before`, or once it has stored `observers` observations. */
async function interrupt(run, { before, observers = Number.POSITIVE_INFINITY }) {
  const { store, workers, ...deps } = engine.deps()
  let [asked, stored] = [0, 0]
  const observe = (task) => (asked++ < observers ? workers.observe(task) : new Promise(() => {}))
  async function advance(change) {
    if (change.to === before) throw new Error('killed')
    const result = await store.advance(change)
    stored += change.observations?.length ?? 0
    if (stored >= observers) throw new Error('killed')
    return result
  }
  await store.advanceQueues(engine.clock.nowMs())
  const dying = { ...deps, store: { ...store, advance }, workers: { ...workers, observe } }
  await expect(driveRun(dying, await store.run(run))).rejects.toThrow('killed')
}

test('Dedupe filters the copy of an order that was paid after a backup, however far its run had come in that backup', async () => {
  // Every third subject runs on nodes.
  const stops = [
    ...[{ before: 'attesting' }, { before: 'attesting' }, { before: 'attesting' }],
    ...[{ before: 'settling' }, { before: 'settling' }, { before: 'settling' }],
    ...[{ observers: 0 }, { observers: 2 }],
  ]
  const subjects = await model.deploy([], Array(stops.length).fill({ payrolls: 1, hasDedupe: true, isDisturbed: false }))
  const paid = () => Promise.all(subjects.webhooks.map(({ payroll }) => chain.paidIds(payroll)))
  await finishRuns()
  for (const [at, subject] of subjects.webhooks.entries()) {
    await model.send(subject, { kind: 'send', message: 0 })
    await interrupt(subject.accepted.at(-1).run, stops[at])
  }
  const restore = await model.backUp(subjects)
  await finishRuns()
  expect(await paid()).toEqual(stops.map(() => [1, 2]))
  await chain.mine(1, 2 * VALIDITY_MS)
  await restore()
  for (const subject of subjects.webhooks) for (const kind of ['signAgain', 'send']) await model.send(subject, { kind, message: 0 })
  await finishRuns()
  expect(await paid()).toEqual(stops.map(() => [1, 2, 3]))
  await expectNoFaults(subjects.webhooks, 'after the restore')
})

async function runRounds(count) {
  for (let round = 0; round < count; round++) {
    await engine.run()
    await engine.run()
    await chain.mine(CONFIRMATIONS + 1)
  }
}

const statusesOf = async (subject) => (await scheduler.runsOf(subject)).map(({ status }) => status).filter((status) => status !== 'skipped')

test('a kept call is redelivered before its block is final, because finality may take longer than its validity', async () => {
  const subjects = (await model.deploy(['perform-once', 'dedupe', 'perform-once'])).scheduled
  await engine.run()
  for (const subject of subjects) await outsider.play(subject, { kind: 'settleWhileLocked', report: 0, isBeforeRelayer: true })
  await chain.mine(1)
  expect(await Promise.all(subjects.map(scheduler.paid))).toEqual([0, 0, 0])
  await engine.run()
  await engine.run()
  await chain.mine(1)
  expect(await Promise.all(subjects.map(scheduler.paid))).toEqual([1, 1, 1])
  await chain.reorg(CONFIRMATIONS)
  await runRounds(4)
  expect(await Promise.all(subjects.map(scheduler.paid))).toEqual([1, 1, 1])
  expect(await Promise.all(subjects.map(statusesOf))).toEqual(subjects.map(() => ['settled']))
})

test('a failed run becomes settled if the next run is the first to see that an outsider has delivered it', async () => {
  const [subject] = (await model.deploy(['perform-once'])).scheduled
  await outsider.setLocked(subject, true)
  await chain.mine(CONFIRMATIONS + 1)
  await runRounds(2)
  expect(await statusesOf(subject)).toEqual(['failed'])
  await outsider.setLocked(subject, false)
  await outsider.play(subject, { kind: 'settle', report: 0, isBeforeRelayer: false })
  await chain.mine(CONFIRMATIONS + 1)
  await engine.drive(await scheduler.startRun(subject))
  await runRounds(1)
  expect([await scheduler.paid(subject), await statusesOf(subject)]).toEqual([1, ['settled']])
})

test('of several kept calls of a scheduled workflow without state, the engine redelivers only the newest', async () => {
  const [subject] = (await model.deploy(['none'])).scheduled
  await outsider.setLocked(subject, true)
  await chain.mine(1)
  for (let run = 0; run < 3; run++) {
    await scheduler.startRun(subject)
    await runRounds(1)
    await outsider.play(subject, { kind: 'settle', report: 0, isBeforeRelayer: true })
    await chain.mine(1)
  }
  await outsider.setLocked(subject, false)
  await chain.mine(CONFIRMATIONS + 1)
  await runRounds(3)
  expect([await scheduler.paid(subject), await statusesOf(subject)]).toEqual([1, ['settled', 'failed', 'failed']])
})

test('a version that adds Perform once does not repeat the kept call of the version without it', async () => {
  const [subject] = (await model.deploy(['none'])).scheduled
  await engine.run()
  await outsider.play(subject, { kind: 'settleWhileLocked', report: 0, isBeforeRelayer: true })
  await scheduler.addPerformOnce(subject)
  await chain.mine(CONFIRMATIONS + 1)
  await engine.run()
  await engine.drive(await scheduler.startRun(subject))
  expect((await scheduler.runsOf(subject))[0]).toMatchObject({ version: 2, reason: expect.stringContaining('can still be delivered') })
  await outsider.submitAll(subject)
  await runRounds(4)
  expect([await scheduler.paid(subject), await statusesOf(subject)]).toEqual([1, ['failed', 'settled']])
})
