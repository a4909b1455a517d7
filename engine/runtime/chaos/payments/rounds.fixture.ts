import { encodeFunctionData } from 'viem'
import { DAY_MS } from '../../../../bricks/kit/time/day'
import { count } from '../model/ledger.fixture'
import { payrollAbi } from '../payroll.fixture'
import { recover } from './acts.fixture'
import { type Backup, type Copy, openCopy } from './copy.fixture'
import { enterPaydays, playCustomer } from './customers.fixture'
import { editRow, isBetweenAttempts } from './edits.fixture'
import { listItems } from './items.fixture'
import type { Job } from './ledger.fixture'
import { playOwner } from './owner.fixture'
import { checkFence, checkInstalments, checkNewReport, isBeyondFence } from './rule.fixture'
import type { Round } from './sequences.fixture'
import { checkStatements } from './statement.fixture'
import { DOWNTIME_DAYS, ROUND_MS, START_MS } from './workflows.fixture'
import type { World } from './world.fixture'

const SECOND_COPY_ROUNDS = 2

/** Opens the installation, and returns the function that plays a round. Owners and customers use only the `main` copy. */
export async function openRounds(world: World) {
  const { chain, clock, jobs, tally } = world
  const backups: Backup[] = []
  let main = await openCopy(world, noteAll)
  let second: { copy: Copy; untilRound: number } | undefined
  let played = 0
  let upSinceMs = clock.nowMs()
  let isRefusing = false

  function noteAll(text: string) {
    for (const job of jobs) world.note(job, text)
  }

  async function setSecond(copy?: Copy) {
    await second?.copy.close()
    second = copy && { copy, untilRound: played + SECOND_COPY_ROUNDS }
    noteAll(copy ? 'a second copy runs' : 'the second copy stops')
  }

  async function playAdmin({ restore, secondCopy }: Round) {
    if (second?.untilRound === played) await setSecond()
    if (secondCopy) await setSecond(await openCopy(world, noteAll, backups[secondCopy.round]))
    if (!restore) return
    noteAll(`RESTORE of round ${restore.round}`)
    const old = main
    main = await openCopy(world, noteAll, backups[restore.round])
    await (restore.keepsOld ? setSecond(old) : old.close())
    await main.engine.pollNodes()
    for (const job of jobs) if (await recover(main.engine, job)) world.note(job, 'the owner recovers it from the nodes')
  }

  async function work(copy: Copy, crashAfterWrites?: number) {
    enterPaydays(world)
    await copy.trigger(upSinceMs)
    if (await copy.work(crashAfterWrites)) count(tally, 'kills')
    for (const job of jobs) {
      for (const report of await copy.reportsOf(job)) {
        if (!copy.memory.has(report.redeliver))
          world.note(job, `${copy === main ? 'signed' : 'the second copy signed'} ${report.run.slice(0, 8)}`)
        if (!job.reports.has(report.redeliver)) checkNewReport(job, report)
        copy.memory.add(report.redeliver)
        job.reports.set(report.redeliver, report)
      }
      await checkFence(world, copy, job)
    }
  }

  /** The outsider keeps every report, also those that a restore has lost. */
  async function submitReports(job: Job, whileLocked: boolean) {
    for (const report of [...job.reports.values()].slice(-2)) {
      const { run, anchor, settle, redeliver } = report
      if (await isBeyondFence(world, main, job, report)) continue
      world.note(job, `an outsider submits ${run.slice(0, 8)}${whileLocked ? ' through the locked payroll' : ''}`)
      if (whileLocked)
        await chain.send(
          job.places.payroll,
          encodeFunctionData({ abi: payrollAbi, functionName: 'callWhileLocked', args: [anchor, settle] }),
          true,
        )
      else for (const data of [settle, redeliver]) await chain.send(anchor, data, true)
    }
  }

  async function play(round: Round) {
    const { customers = [], owners = [], edits = [], outsiders = [], disruption = 'none', endsWhen = 'final' } = round
    const moveOf = <Move>(moves: Move[], job: Job) => moves[jobs.indexOf(job) % moves.length] ?? 'none'
    if (round.followsDowntime) {
      await chain.mine(1)
      await chain.mine(1, START_MS + DOWNTIME_DAYS * DAY_MS - ROUND_MS - clock.nowMs())
      await world.finalize()
      upSinceMs = clock.nowMs()
      count(tally, 'deleted runs', await main.prune())
    }
    clock.shiftWallClock(ROUND_MS - (clock.nowMs() % ROUND_MS))
    noteAll(`--- round ${played}, disruption: ${disruption}, ends when ${endsWhen}`)
    enterPaydays(world)
    await playAdmin(round)
    for (const job of jobs) {
      await playOwner(world, main, job, moveOf(owners, job))
      const isEditable = job.workflow.work === 'list' && (await isBetweenAttempts(second ? [main, second.copy] : [main], job))
      if (isEditable) await editRow(world, job, moveOf(edits, job))
      await playCustomer(world, main, job, moveOf(customers, job))
      if (job.workflow.work === 'list') await world.setAboveThreshold(job, played % 2 === 0)
    }
    await main.sendCopies()
    if (isRefusing !== (disruption === 'refusals')) await world.setRefusing(!isRefusing)
    isRefusing = disruption === 'refusals'
    await chain.mine(2)
    if (second) await work(second.copy).then(() => chain.mine(2))
    await work(main, disruption === 'kill' ? round.crashAfterWrites : undefined)
    if (disruption === 'drop') await chain.dropPending()
    for (const job of jobs) if (moveOf(outsiders, job) !== 'none') await submitReports(job, moveOf(outsiders, job) === 'whileLocked')
    if (endsWhen !== 'pending') {
      await chain.mine(1)
      if (disruption === 'reorg') await Promise.all([main.engine.monitor(), world.submittedRuns()]).then(() => chain.reorg(1, 0))
      if (endsWhen === 'final') await world.finalize().then(main.syncPayments)
      await work(main)
    }
    if (endsWhen === 'final') {
      // A run that has found an outsider’s delivery is due again at once, and a turn claims each run only once.
      if ((await main.engine.database.dueRuns(clock.nowMs())).length > 0) await work(main)
      await checkStatements(world, main)
    }
    for (const job of jobs) await Promise.all([checkInstalments(world, main, job), listItems(world, main, job)])
    played++
  }

  return {
    play,
    main: () => main,
    async backUp() {
      backups[played] = await main.backUp()
    },
    close: () => Promise.all([main.close(), second?.copy.close()]),
  }
}
