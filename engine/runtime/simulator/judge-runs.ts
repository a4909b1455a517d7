import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { JudgedRun, RunToJudge, WorkerRecordStore } from '../../adapters/prisma/store'
import type { NetworkWork } from '../../interfaces'
import { hasDisputedAbsence } from '../../protocol/agree/absences'
import { isOperator } from '../../protocol/committee/committee'
import type { ObservationBody } from '../../protocol/observe/observation'
import { type Basis, judgeAgreement } from '../../protocol/offences/judge-agreement'
import type { Strike } from '../../protocol/offences/strike'

/** Runs are judged in small batches, so that loading their agreements does not slow down active runs. */
const BATCH_SIZE = 50

/** Replays a run from its evidence and returns the offences found. */
export type ReplayRun = (run: Hex) => Promise<Strike[]>

/** The options of one pass over the runs that have ended. */
interface JudgeOptions {
  /** The simulated network’s current block, at which the results take effect. */
  block: number
  nowMs: number
  monotonicMs(): number
  /** The time budget of the pass, in ms. */
  withinMs: number
  /** Whether this engine must stop writing. */
  isOver(): boolean
  log(message: string, about?: { run: Hex }): void
}

/**
 * Determines which members of a run were late and which were wrong. A run whose details were pruned yields no members. An outlier only
 * counts as wrong if a replay shows that its value does not follow from its recorded responses, as if every member appealed. If the replay
 * fails, no member counts as wrong.
 */
async function judgeRun(run: RunToJudge, replay: ReplayRun, log: JudgeOptions['log']): Promise<JudgedRun> {
  const { id, epoch, members, agreement } = run
  // Named operators are not part of the simulated network: they have no stake, strikes or rewards in it.
  if (members.some(isOperator)) return { id, epoch, members: [] }
  if (run.refusal) return judgeRefused(run, run.refusal, replay, log)
  if (!agreement) return { id, epoch, members: [] }
  const basis = majorityBasis(agreement.set.map(({ body }) => body))
  const addresses = members.map(({ address }) => address)
  const strikes = new Map(judgeAgreement(agreement, addresses, basis).map((strike) => [strike.worker, strike]))
  // An outlier gets no strike in a set that spans an outage, but a replay still exposes a liar.
  const hasOutlier = Object.values(agreement.judgements).some((all) => all.some(({ inlier }) => !inlier))
  const isSuspect = hasOutlier || hasDisputedAbsence(agreement)
  const offencesByWorker = isSuspect ? await replayOffences(id, replay, log) : new Map<Hex, Strike>()
  return {
    id,
    epoch,
    members: members.map((member) => {
      const strike = strikes.get(member.address)
      const replayOffence = offencesByWorker.get(member.address)
      const offPercent = strike?.kind === 'outside' ? strike.offPercent : null
      return {
        ...member,
        isLate: strike?.kind === 'late',
        wrong: replayOffence?.kind === 'disproved' ? { node: replayOffence.node, offPercent } : null,
      }
    }),
  }
}

/**
 * Judges a run that reached no agreement. Without an agreed value there are no outliers, so a member is only wrong if a replay of its
 * recorded responses contradicts its observation.
 */
async function judgeRefused(
  { id, epoch, members }: RunToJudge,
  { heard, isDisputed }: NonNullable<RunToJudge['refusal']>,
  replay: ReplayRun,
  log: JudgeOptions['log'],
): Promise<JudgedRun> {
  const offencesByWorker = isDisputed ? await replayOffences(id, replay, log) : new Map<Hex, Strike>()
  return {
    id,
    epoch,
    members: members.map((member) => {
      const replayOffence = offencesByWorker.get(member.address)
      const wrong = replayOffence?.kind === 'disproved' ? { node: replayOffence.node, offPercent: null } : null
      return { ...member, isLate: !heard.includes(member.address), wrong }
    }),
  }
}

/** Replays a run and returns the offences by worker. If the replay fails, it logs the error and returns none. */
async function replayOffences(run: Hex, replay: ReplayRun, log: JudgeOptions['log']): Promise<Map<Hex, Strike>> {
  const found = await replay(run).catch((error: unknown) => {
    log(`Run ${run} proves no offence: ${Fault.from(error).message}`, { run })
    return []
  })
  return new Map(found.map((strike) => [strike.worker, strike]))
}

/** Returns the input, state and bundle hashes that most observations share. A run with an agreement has a quorum that shares them. */
function majorityBasis(bodies: readonly ObservationBody[]): Basis {
  const counts = new Map<string, { basis: Basis; times: number }>()
  for (const { inputHash, stateHash, bundle = '' } of bodies) {
    const key = `${inputHash}/${stateHash}/${bundle}`
    const known = counts.get(key)
    if (known) known.times++
    else counts.set(key, { basis: { inputHash, stateHash, bundle }, times: 1 })
  }
  const [most] = [...counts.values()].sort((a, b) => b.times - a.times)
  return most?.basis ?? { inputHash: '', stateHash: '', bundle: '' }
}

/**
 * Records how each worker behaved in the runs that ended since the last pass, each run exactly once, and returns the work and offences to
 * apply to the simulated network. Runs that do not fit into the time budget are left for the next pass.
 */
export async function judgeRuns(
  store: WorkerRecordStore,
  replay: ReplayRun,
  { block, nowMs, monotonicMs, withinMs, isOver, log }: JudgeOptions,
): Promise<NetworkWork[]> {
  const equivocations = await store.consumeEquivocations(block)
  const works: NetworkWork[] = equivocations ? [equivocations] : []
  const untilMs = monotonicMs() + withinMs
  const isDone = () => isOver() || monotonicMs() >= untilMs
  do {
    const runs = await store.runsToJudge(BATCH_SIZE)
    const judged: JudgedRun[] = []
    for (const run of runs) {
      judged.push(await judgeRun(run, replay, log))
      if (isDone()) break
    }
    if (judged.length === 0 || isOver()) break
    works.push(await store.saveJudged(judged, block, nowMs))
    if (runs.length < BATCH_SIZE) break
  } while (!isDone())
  return works
}
