import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import { type Basis, judgeAgreement } from '../../network/offences/judge-agreement'
import type { Strike } from '../../network/offences/strike'
import type { ObservationBody } from '../../observe/observation'
import type { JudgedRun, NetworkWork, RunToJudge, WorkerRecordStore } from '../../world'

/** Few at a time: reading agreements must not hold up the runs under way. */
const runsAStep = 50

/** Works a run out again from its evidence, and says who did wrong in it. */
export type WorkOut = (run: Hex) => Promise<Strike[]>

/** One look at the runs that have ended. */
interface Look {
  /** The network’s block, in which it hears of them. */
  block: number
  nowMs: number
  /** How long it may go on while there are more. */
  withinMs: number
  /** Whether this engine must write nothing more. */
  isOver(): boolean
  log(message: string, about?: { run: Hex }): void
}

/**
 * Who took part in a run, who was late and who was wrong; nobody where the details are cleared. Whoever was too far off
 * is only wrong when that does not follow from what its sources told it: as if everybody appealed. What cannot be worked out convicts nobody.
 */
async function judgeRun(run: RunToJudge, workOut: WorkOut, log: Look['log']): Promise<JudgedRun> {
  const { id, epoch, members, agreement } = run
  if (run.refusal) return judgeRefused(run, run.refusal, workOut, log)
  if (!agreement) return { id, epoch, members: [] }
  const basis = basisOf(agreement.set.map(({ body }) => body))
  const addresses = members.map(({ address }) => address)
  const strikes = new Map(judgeAgreement(agreement, addresses, basis).map((strike) => [strike.worker, strike]))
  const isSuspect = [...strikes.values()].some(({ kind }) => kind === 'outside')
  const disproved = isSuspect ? await disprovedIn(id, workOut, log) : new Map<Hex, Strike>()
  return {
    id,
    epoch,
    members: members.map((member) => {
      const strike = strikes.get(member.address)
      const proven = disproved.get(member.address)
      const offPercent = strike?.kind === 'outside' ? strike.offPercent : null
      return { ...member, isLate: strike?.kind === 'late', wrong: proven?.kind === 'disproved' ? { node: proven.node, offPercent } : null }
    }),
  }
}

/**
 * Who took part in a run without an agreement. Nobody knows there how far off a member was, so only those are wrong who stated something else than
 * they had recorded.
 */
async function judgeRefused(
  { id, epoch, members }: RunToJudge,
  { heard, isDisputed }: NonNullable<RunToJudge['refusal']>,
  workOut: WorkOut,
  log: Look['log'],
): Promise<JudgedRun> {
  const disproved = isDisputed ? await disprovedIn(id, workOut, log) : new Map<Hex, Strike>()
  return {
    id,
    epoch,
    members: members.map((member) => {
      const proven = disproved.get(member.address)
      const wrong = proven?.kind === 'disproved' ? { node: proven.node, offPercent: null } : null
      return { ...member, isLate: !heard.includes(member.address), wrong }
    }),
  }
}

/** What working a run out again shows, by worker; nothing where that fails. */
async function disprovedIn(run: Hex, workOut: WorkOut, log: Look['log']): Promise<Map<Hex, Strike>> {
  const found = await workOut(run).catch((error: unknown) => {
    log(`Run ${run} convicts nobody: ${Fault.from(error).message}`, { run })
    return []
  })
  return new Map(found.map((strike) => [strike.worker, strike]))
}

/** What most members worked with: a quorum shares it, or there were no agreement. */
function basisOf(bodies: readonly ObservationBody[]): Basis {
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
 * Writes down what workers did in the runs that have ended since the last look, each run once, and hands the network what follows for them.
 * What is left over when the time is up comes with the next look.
 */
export async function judgeRuns(
  store: WorkerRecordStore,
  workOut: WorkOut,
  { block, nowMs, withinMs, isOver, log }: Look,
): Promise<NetworkWork[]> {
  const signedTwice = await store.hearSignedTwice(block)
  const works: NetworkWork[] = signedTwice ? [signedTwice] : []
  const untilMs = performance.now() + withinMs
  const isDone = () => isOver() || performance.now() >= untilMs
  do {
    const runs = await store.runsToJudge(runsAStep)
    const judged: JudgedRun[] = []
    for (const run of runs) {
      judged.push(await judgeRun(run, workOut, log))
      if (isDone()) break
    }
    if (judged.length === 0 || isOver()) break
    works.push(await store.saveJudged(judged, block, nowMs))
    if (runs.length < runsAStep) break
  } while (!isDone())
  return works
}
