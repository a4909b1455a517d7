import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { Agreement } from '../../agree/agreement'
import type { Attestation, Outcome } from '../../attest/attestation'
import { dueEffects, type TailResult } from '../../attest/evaluate-tail'
import type { NewRunEvent } from '../../record/events'
import type { RunChange } from '../../world'
import { monotonicClock } from '../async/monotonic-clock'
import { digestsOf } from '../member/attest'
import { endRun, joinSentences, statesOf } from '../runs/finish'
import type { PreparedRun } from '../runs/load'
import { agreementOf, outcomeOf } from '../runs/outcome'
import type { RuntimeWorld } from '../world'
import { type Answered, type Asked, askMembers, commonReason, countLate, describeLate, type MemberRefusal, slowRemedy } from './ask-members'
import { effectsOf } from './effect'
import { accuse } from './equivocation'
import type { SharedTask } from './member-task'
import { settleAttested } from './settle'

/** How long a quorum’s signatures wait for the rest, which usually come with them, ms. */
const companyMs = 20
/** Times are looked at anew this often: a clock may be set. */
const lookAgainMs = 5_000

/**
 * Steps 5 and 6: shows every member the agreed set, and once a quorum has signed what follows from it, settles that or ends the run. What members
 * signed is written together with what comes of it. `isFresh`: nobody can have signed yet. Null when nothing more is to be done.
 */
export async function attest(world: RuntimeWorld, loaded: PreparedRun, task: SharedTask, isFresh: boolean): Promise<PreparedRun | null> {
  const { run } = loaded
  const { committee } = run.prepared
  const [agreement, outcome, stored] = await Promise.all([
    agreementOf(world, run.id),
    outcomeOf(world, loaded),
    isFresh ? [] : world.store.attestations(run.id),
  ])
  const signed = new Set(stored.map(({ worker }) => worker))
  const asked = askMembers(
    committee.members.filter(({ address }) => !signed.has(address)),
    world.clock.nowMs,
    // Asked again after a crash, a member hands out what it signed then.
    async (worker) => {
      const answer = await world.workers.attest({ ...task, worker }, agreement)
      if (answer.length === outcome.reports.length + 1) return matching(answer, outcome, worker.address, world)
      const place = { deployment: run.deploymentId, run: run.id, bundle: loaded.bundle.digest, setHash: agreement.setHash }
      await accuse(world, worker, answer, outcome, place)
      throw differs()
    },
  )
  try {
    await untilQuorum(world, loaded, asked, agreement, committee.q - signed.size)
    const attestations = asked.answers.flatMap(({ answer }) => answer)
    const attested = [...stored, ...attestations]
    const change = { attestations, events: [...asked.answers.flatMap(receivedEvents), ...asked.refusals.flatMap(refusalEvent)] }
    if (signed.size + asked.answers.length >= committee.q) return await conclude(world, loaded, outcome, attested, change)
    await endRun(world, run, 'failed', whyShort(world, loaded, asked, agreement, signed.size), change)
    return null
  } finally {
    asked.stop()
  }
}

/** Members sign for a set as long as its report is good, and those at work are waited for until then. */
async function untilQuorum(world: RuntimeWorld, { terms }: PreparedRun, asked: Asked<Attestation[]>, agreement: Agreement, need: number) {
  const nowMs = monotonicClock(world.clock)
  const deadlineMs = nowMs() + world.timeouts.attestMs
  const endMs = Math.max(deadlineMs, agreement.nowMs + terms.validityMs)
  while (asked.answers.length < need && countLate(asked) > 0 && nowMs() < endMs) await asked.changed(Math.min(endMs - nowMs(), lookAgainMs))
  for (const untilMs = nowMs() + companyMs; asked.working > 0 && nowMs() < untilMs; ) await asked.changed(untilMs - nowMs())
}

/** Signatures over this very outcome, by this member. What it says about anything else does not count. */
function matching(signed: readonly Attestation[], outcome: Outcome, worker: Hex, { recover }: RuntimeWorld): Attestation[] {
  const found = digestsOf(outcome).flatMap(({ slot, digest }) =>
    signed
      .filter((one) => one.slot === slot && one.digest === digest && one.worker === worker && recover(digest, one.signature) === worker)
      .slice(0, 1),
  )
  if (found.length === outcome.reports.length + 1) return found
  throw differs()
}

const differs = (): Fault =>
  new Fault('attestation_differs', 'It signed something else than what follows from the set.', { remedy: 'Nothing: it does not count.' })

const receivedEvents = ({ answer, atMs }: Answered<Attestation[]>): NewRunEvent[] =>
  answer.map(({ worker, slot, digest, signature }) => ({ type: 'attestation.received', data: { worker, slot, digest, signature }, atMs }))

const refusalEvent = ({ worker, fault, atMs }: MemberRefusal): NewRunEvent[] =>
  fault.code === 'worker_silent'
    ? []
    : [{ type: 'observation.rejected', data: { worker: worker.address, reason: `Does not attest: ${fault.message}` }, atMs }]

function whyShort(world: RuntimeWorld, { run, terms }: PreparedRun, asked: Asked<Attestation[]>, agreement: Agreement, before: number) {
  const { n, f, q } = run.prepared.committee
  const isOutdated = world.clock.nowMs() >= agreement.nowMs + terms.validityMs
  // To attest is to compute: nothing outside is waited for.
  const isMachine = countLate(asked) > 0 ? asked.working > 0 : isOutdated
  const cause =
    countLate(asked) > 0
      ? joinSentences([commonReason(asked, f), describeLate(asked, isMachine)])
      : isOutdated
        ? 'It went out of date before more could.'
        : commonReason(asked, f)
  const reason = joinSentences([`${before + asked.answers.length} of ${n} members attested the report; ${q} must.`, cause])
  return isMachine
    ? { reason, code: 'machine_slow', remedy: slowRemedy }
    : {
        reason,
        code: 'attestation_shortfall',
        remedy: 'Look at which members are missing: they may be unreachable, or have signed for another set.',
      }
}

async function conclude(
  world: RuntimeWorld,
  loaded: PreparedRun,
  outcome: TailResult,
  attested: readonly Attestation[],
  change: Pick<RunChange, 'attestations' | 'events'>,
): Promise<PreparedRun | null> {
  const { run, bundle } = loaded
  const effects = outcome.kind === 'fail' ? {} : effectsOf(dueEffects(bundle, outcome.traces))
  const { reason, code, remedy } = outcome
  const why = { reason, ...(code === undefined ? {} : { code }), ...(remedy === undefined ? {} : { remedy }) }
  if (outcome.kind === 'fail') {
    await endRun(world, run, 'failed', why, change)
    return null
  }
  if (outcome.kind === 'settle') return settleAttested(world, loaded, outcome, attested, { ...change, ...effects })
  const isEnded = await endRun(world, run, 'skipped', why, { ...change, ...effects, ...statesOf(outcome) })
  return isEnded && effects.effects ? { ...loaded, run: { ...run, status: 'skipped' } } : null
}
