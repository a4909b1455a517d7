import { Fault } from '../../../bricks/kit'
import { readBundle } from '../../bundle/make-bundle'
import { hashOf } from '../../observe/witness'
import { writeGapOf } from '../../schedule/write-gap'
import type { Clock, Incident, NoticeRecord, StoppedDeployment, Store, WatchedDeployment } from '../../world'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import { chainIncidents, isChainIncident } from './chain-incidents'
import { deploymentOf, isTestNotice } from './destinations'
import { incidentOf } from './find-incidents'
import { type Addressee, digestMessage, findPlace, type Message, type MessengerWorld, messageOf, sendNotification } from './messenger'
import { isDue, markNoticeFailed, markNoticeSent, nextNoticeState } from './notice-state'
import { CLOSE_NOTICE_TTL_MS, incidentsOfStop, isOperatorStop, isStopNoticeActive } from './operator-stops'
import { watchSources } from './watch-sources'

const FULL_SCAN_INTERVAL_MS = 60_000
/** How often the loop checks for greetings, the test messages sent to new destinations. It is short because the owner is waiting. */
const GREETING_POLL_MS = 5_000
const MAX_CACHED_BUNDLES = 10_000
/**
 * If more notices than this are due for one destination, they are combined into one message. This prevents a flood of messages when all
 * deployments fail together, for example because the engine’s machine lost its network.
 */
const MAX_MESSAGES = 3

/** The dependencies of the notice loop. */
export type NoticeWorld = MessengerWorld & { store: Store; clock: Clock; log(message: string): void }

/**
 * Scans deployments for incidents until stopped, and notifies the owner once when an incident begins and once when it ends. A leader lock
 * ensures that only one engine scans at a time.
 */
export function startNoticeLoop(world: NoticeWorld): PollLoop {
  const { store, clock, log } = world
  const scanner = createNoticeScanner(world)
  // A full scan checks every deployment for incidents, whereas the polls in between only send test messages to new destinations. The first
  // full scan is delayed, so that a restarted engine can work off its backlog before late runs are reported as incidents.
  let nextFullScanMs = clock.monotonicMs() + FULL_SCAN_INTERVAL_MS

  async function scan() {
    const isFullScan = clock.monotonicMs() >= nextFullScanMs
    if (!isFullScan && !(await scanner.isAwaited())) return
    const lease = await store.tryLead('notices')
    if (isFullScan) nextFullScanMs = clock.monotonicMs() + FULL_SCAN_INTERVAL_MS
    if (lease) await (isFullScan ? scanner.atAll() : scanner.atGreetings()).finally(lease.release)
  }
  const onError = (message: string) => log(`Notices: ${message}`)
  return startPollLoop({ clock, onError, initialDelayMs: GREETING_POLL_MS, retryMs: GREETING_POLL_MS }, () =>
    scan().then(() => GREETING_POLL_MS),
  )
}

/** A notice being processed: `notice` is its new state, and `known` is the state stored in the database, if any. */
interface Item {
  notice: NoticeRecord
  known: NoticeRecord | undefined
}

type NoticeSubject = WatchedDeployment | StoppedDeployment

/**
 * Creates the scans of the notice loop. They cover running deployments, those that the operator has stopped, and newly added destinations.
 */
export function createNoticeScanner(world: NoticeWorld) {
  const { store, clock } = world
  const gapOf = createWriteGapCache(world)
  const sources = watchSources(world)

  /**
   * Returns all current incidents. Stored incidents about a deployment’s sources are kept until the sources have been checked again, so a
   * restart does not report them as resolved.
   */
  async function findIncidents(
    watched: readonly WatchedDeployment[],
    known: readonly NoticeRecord[],
    nowMs: number,
  ): Promise<Map<string, Incident>> {
    await sources.look(watched, nowMs)
    const incidents = new Map<string, Incident>()
    for (const one of watched) {
      const own = incidentOf(one, await gapOf(one, nowMs), nowMs)
      const isGone = ({ deploymentId, subject, state }: NoticeRecord) =>
        deploymentId === one.id && subject !== '' && (state === 'new' || state === 'told')
      for (const incident of [...(own ? [own] : []), ...(sources.of(one.id) ?? known.filter(isGone))])
        incidents.set(keyOf(incident), incident)
    }
    return incidents
  }

  const save = async ({ notice, known }: Item) => {
    if (JSON.stringify(notice) !== JSON.stringify(known)) await store.saveNotice(notice)
  }

  /** Sends one message for notices that are due, and stores whether it was delivered. */
  async function sendAndRecord(items: readonly Item[], to: Addressee, message: Message) {
    const nowMs = clock.nowMs()
    const outcome = await sendNotification(world, to, message).then(
      (isTold) => (notice: NoticeRecord) => (isTold ? markNoticeSent(notice, nowMs) : notice),
      (error: unknown) => (notice: NoticeRecord) => markNoticeFailed(notice, Fault.from(error).message, nowMs),
    )
    for (const { notice, known } of items) await save({ notice: outcome(notice), known })
  }

  async function greet(notices: readonly NoticeRecord[]) {
    for (const notice of notices.filter((one) => isTestNotice(one) && isDue(one, clock.nowMs()))) {
      const deployment = deploymentOf({ name: notice.subject }) ?? undefined
      const about = deployment === undefined ? 'your deployments' : `the deployment ${deployment}`
      const text = `Phat Bricks tells you here when something is wrong with ${about}, and when it is over.`
      const owner = notice.deploymentId
      const key = hashOf('phat.greeting/1', { owner, place: notice.subject, atMs: notice.sinceMs })
      await sendAndRecord(
        [{ notice, known: notice }],
        { owner, deployment },
        { deployment: deployment ?? key, subject: 'Messages come here', text, key },
      )
    }
  }

  /** Sends the notices that are due: one message each, or a combined one if a destination has more than `MAX_MESSAGES`. */
  async function sendAll(due: readonly (Item & { of: NoticeSubject })[]) {
    const places = new Map<string, (typeof due)[number][]>()
    for (const item of due) {
      const { owner, id: deployment } = item.of
      const place = await findPlace(world, { owner, deployment })
      // The owner has no destination. A resolved notice is dropped, and an open one is stored until a destination is added.
      if (!place) await (item.notice.state === 'over' ? store.dropNotice(item.notice) : save(item))
      else places.set(`${owner} ${place.name}`, [...(places.get(`${owner} ${place.name}`) ?? []), item])
    }
    const addressee = ({ of }: { of: NoticeSubject }): Addressee => ({ owner: of.owner, deployment: of.id })
    const message = ({ notice, of }: { notice: NoticeRecord; of: NoticeSubject }) => messageOf(of.name, notice)
    for (const items of places.values()) {
      const [first] = items
      if (first && items.length > MAX_MESSAGES) await sendAndRecord(items, addressee(first), digestMessage(items.map(message)))
      else for (const item of items) await sendAndRecord([item], addressee(item), message(item))
    }
  }

  return {
    /** Whether a newly added destination is waiting for its test message. */
    isAwaited: async () => (await store.notices()).some((notice) => isTestNotice(notice) && isDue(notice, clock.nowMs())),
    atGreetings: async () => greet(await store.notices()),
    async atAll() {
      const nowMs = clock.nowMs()
      const [watched, stopped, all] = await Promise.all([store.watched(), store.stopped(nowMs - CLOSE_NOTICE_TTL_MS), store.notices()])
      await greet(all)
      const byId = new Map([...watched, ...stopped].map((one) => [one.id, one]))
      const notices = all.filter((notice) => !isTestNotice(notice))
      const incidents = await findIncidents(
        watched,
        notices.filter((notice) => !isOperatorStop(notice) && !isChainIncident(notice)),
        nowMs,
      )
      for (const incident of [...stopped.flatMap(incidentsOfStop), ...(await chainIncidents(store, nowMs))])
        incidents.set(keyOf(incident), incident)
      const before = new Map(notices.map((notice) => [keyOf(notice), notice]))
      const due: Parameters<typeof sendAll>[0][number][] = []
      for (const key of new Set([...before.keys(), ...incidents.keys()])) {
        const known = before.get(key)
        const incident = incidents.get(key)
        const of = byId.get((known ?? incident)?.deploymentId ?? '0x')
        const notice = isFollowed(of, known, incident) ? nextNoticeState(known, incident, nowMs) : null
        if (of && notice && isDue(notice, nowMs)) due.push({ of, notice, known })
        else if (notice) await save({ notice, known })
        else if (known) await store.dropNotice(known)
      }
      await sendAll(due)
    },
  }
}

/** Whether a notice is still tracked. `of` is undefined when the owner has paused or closed the deployment, and so needs no notice. */
const isFollowed = (of: NoticeSubject | undefined, known: Incident | undefined, incident: Incident | undefined): boolean =>
  of !== undefined && (!('stop' in of) || isStopNoticeActive(of, known, incident))

const keyOf = ({ deploymentId, subject }: Pick<Incident, 'deploymentId' | 'subject'>): string => `${deploymentId} ${subject}`

/**
 * Returns a function that gives the longest expected time between two writes of a deployment, in ms. The result is cached by bundle id,
 * because a bundle never changes.
 */
function createWriteGapCache({ store, catalogue }: Pick<NoticeWorld, 'store' | 'catalogue'>) {
  const known = new Map<string, number | null>()
  return async ({ bundleId }: WatchedDeployment, nowMs: number): Promise<number | null> => {
    const before = known.get(bundleId)
    if (before !== undefined) return before
    const { content } = readBundle(await store.bundleText(bundleId), bundleId)
    const gaps = content.settlements.map(({ node }) => writeGapOf(content, catalogue, node, nowMs))
    // A run that wrote to only one of several targets counts as a write, so the longest gap applies.
    const gap = gaps.reduce<number | null>((most, one) => (one === null ? most : Math.max(one, most ?? 0)), null)
    if (known.size >= MAX_CACHED_BUNDLES) known.clear()
    known.set(bundleId, gap)
    return gap
  }
}
