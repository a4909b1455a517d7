import { agreeOn } from '../../agree/agree-on'
import type { Agreement } from '../../agree/agreement'
import type { Observation } from '../../observe/observation'
import type { MemberObservation, RunChange } from '../../world'
import { monotonicClock } from '../async/monotonic-clock'
import { TIME_SLACK_MS } from '../member/time-limit'
import { advance } from '../runs/advance'
import { basisOf } from '../runs/basis'
import { endRun } from '../runs/finish'
import type { PreparedRun } from '../runs/load'
import { rememberAgreement } from '../runs/outcome'
import type { RuntimeWorld } from '../world'
import { reachedEvent, refusedEvent, whyRefused } from './agree'
import { type Asked, askMembers, countLate } from './ask-members'
import { checkedObservation, receivedEvent, rejectedEvent } from './checked-observation'
import { answerByOf } from './deadline'
import type { SharedTask } from './member-task'

/** A run that takes longer is written down as far as it got, so that it can be watched. */
const untilShownMs = 400
/** Times are looked at anew this often: a clock may be set. */
const lookAgainMs = 5_000

/**
 * Steps 2 to 4: asks every member what it sees, and judges what they say: once all have answered, or a quorum and nobody else for a moment, or
 * when the time is over. The agreement is written before any member is shown it, so that a takeover proposes the same. Null when there is none.
 */
export async function observe(world: RuntimeWorld, loaded: PreparedRun, task: SharedTask): Promise<PreparedRun | null> {
  const { run, bundle, deployment } = loaded
  const { committee } = run.prepared
  const { n, f, q } = committee
  const nowMs = monotonicClock(world.clock)
  const stored = run.status === 'observing' ? await world.store.observations(run.id) : []
  const { secrets } = bundle.content.permissions
  if (secrets && run.status === 'due') await world.store.markSecretsUsed(deployment.owner, secrets, nowMs())

  const basis = basisOf(task)
  const heard = new Set(stored.map(({ body }) => body.worker))
  const askedMs = nowMs()
  const deadlineMs = askedMs + world.timeouts.observeMs
  const asked = askMembers(
    committee.members.filter(({ address }) => !heard.has(address)),
    nowMs,
    async (worker) => checkedObservation(await world.workers.observe({ ...task, worker }), worker.address, run, basis, world),
  )
  const log = createLog(world, loaded, asked, { askedMs, deadlineMs })
  const judge = (observations: Observation[]) =>
    agreeOn({ bundle, catalogue: world.catalogue, run: run.id, observations, policy: { n, f, q }, basis })

  let quorumMs: number | undefined
  let judged = 0
  try {
    for (;;) {
      const observations = [...stored, ...asked.answers.map(({ answer: { body, signature } }) => ({ body, signature }))]
      const seenMs = observations.map(({ body }) => body.observedAtMs)
      const atMs = nowMs()
      const endMs = atMs < deadlineMs ? deadlineMs : answerByOf(world, loaded, askedMs, seenMs)
      const isOver = countLate(asked) === 0 || atMs >= endMs
      if (await log.isUnseen(atMs >= deadlineMs)) return null
      if (observations.length >= q) quorumMs ??= atMs
      const graceMs = quorumMs === undefined ? Number.POSITIVE_INFINITY : quorumMs + world.timeouts.graceMs - atMs
      if (isOver || (graceMs <= 0 && observations.length > judged)) {
        judged = observations.length
        const result = judge(observations)
        if (result.ok) return await log.agreed(result.agreement)
        if (isOver) {
          const { shortfall } = result
          // A head that waits for its sources for longer than this is given up, so who is still at work then waits for this machine.
          const isMachine = asked.working > 0 && atMs - deadlineMs > bundle.content.limits.timeMs + TIME_SLACK_MS
          const why = whyRefused(shortfall, asked, f, isMachine)
          await endRun(world, run, 'refused', why, log.rest([refusedEvent({ ...shortfall, message: why.reason })]))
          return null
        }
      }
      const shownMs = await log.show(atMs)
      if (shownMs === null) return null
      const nextMs = Math.min(endMs, shownMs, graceMs > 0 ? atMs + graceMs : Number.POSITIVE_INFINITY, atMs + lookAgainMs)
      await asked.changed(Math.max(1, nextMs - atMs))
    }
  } finally {
    asked.stop()
  }
}

/** Writes down what was heard, each thing once. */
function createLog(
  world: RuntimeWorld,
  loaded: PreparedRun,
  asked: Asked<MemberObservation>,
  { askedMs, deadlineMs }: { askedMs: number; deadlineMs: number },
) {
  const { run } = loaded
  const { committee, targets } = run.prepared
  let isOpen = run.status === 'observing'
  let answers = 0
  let refusals = 0
  let nextMs = world.clock.nowMs() + untilShownMs

  /** What was not written yet, with the events that follow. */
  const rest = (events: NonNullable<RunChange['events']> = []): Partial<RunChange> => {
    const heard = asked.answers.slice(answers)
    const refused = asked.refusals.slice(refusals)
    answers += heard.length
    refusals += refused.length
    const [first] = Object.values(targets).flat()
    const opening = isOpen
      ? []
      : [
          {
            type: 'committee.ready',
            data: { ...committee, setVersion: first?.setVersion ?? 0, rosterSize: world.roster.size, deadlineMs },
            atMs: askedMs,
          } as const,
        ]
    const change = isOpen ? {} : { prepared: run.prepared, deadlineMs }
    isOpen = true
    return {
      ...change,
      ...(heard.length > 0 ? { observations: heard.map(({ answer: { tookMs: _, ...kept } }) => kept) } : {}),
      events: [...opening, ...heard.map(receivedEvent), ...refused.flatMap(rejectedEvent), ...events],
    }
  }
  const from = () => [isOpen ? ('observing' as const) : ('due' as const)]
  return {
    rest,
    async agreed(agreement: Agreement): Promise<PreparedRun | null> {
      const change = {
        run: run.id,
        from: from(),
        to: 'attesting',
        agreement,
        reason: run.prepared.note,
        ...rest([reachedEvent(agreement)]),
      } as const
      if (!(await advance(world, change))) return null
      rememberAgreement(world, run.id, agreement)
      return { ...loaded, run: { ...run, status: 'attesting' } }
    },
    /** Whether too many members cannot see what woke the run. It then ends with its block, or once `isLate` is put off: nothing else would make up for it. */
    async isUnseen(isLate: boolean): Promise<boolean> {
      const faults = [...asked.refusals.map(({ fault }) => fault), ...asked.troubles]
      const ofTooMany = (code: string) => faults.filter((fault) => fault.code === code)[committee.n - committee.q]
      const replaced = ofTooMany('block_replaced')
      const behind = isLate ? ofTooMany('chain_behind') : undefined
      if (replaced) await endRun(world, run, 'skipped', { reason: replaced.message, code: replaced.code, remedy: replaced.remedy }, rest())
      else if (behind) {
        const wakeMs = world.clock.nowMs() + lookAgainMs
        await advance(world, { run: run.id, from: from(), to: 'observing', reason: behind.message, wakeMs, ...rest() })
      }
      return Boolean(replaced ?? behind)
    },
    /** Lets the run be watched once it takes long. Returns when to do so next; null when another process, or the owner, has changed the run. */
    async show(atMs: number): Promise<number | null> {
      const isNews = !isOpen || asked.answers.length > answers || asked.refusals.length > refusals
      if (atMs < nextMs) return isNews ? nextMs : Number.POSITIVE_INFINITY
      if (!isNews) return Number.POSITIVE_INFINITY
      if (!(await advance(world, { run: run.id, from: from(), to: 'observing', ...rest() }))) return null
      nextMs = atMs + untilShownMs
      return Number.POSITIVE_INFINITY
    },
  }
}
