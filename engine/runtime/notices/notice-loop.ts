import { Fault } from '../../../bricks/kit'
import { readBundle } from '../../bundle/make-bundle'
import { hashOf } from '../../observe/witness'
import { writeGapOf } from '../../schedule/write-gap'
import type { Clock, Incident, NoticeRecord, Stopped, Store, Watched } from '../../world'
import { type PollLoop, startPollLoop } from '../async/poll-loop'
import { chainIncidents, isOfChain } from './chain-incidents'
import { incidentOf } from './find-incidents'
import { follow, isDue, notTold, told } from './follow'
import { type Addressee, findPlace, type Message, type MessengerWorld, messageOf, messageOfMany, send } from './messenger'
import { deploymentOf, isGreeting } from './places'
import { CLOSED_NEWS_MS, incidentsOfStop, isNews, isStop } from './stops'
import { watchSources } from './watch-sources'

const lookMs = 60_000
/** Who names a place for messages waits for the first one. */
const greetMs = 5_000
const maxBundles = 10_000
/** More at once come as one message: when the engine’s machine loses its network, everything fails. */
const MAX_MESSAGES = 3

/** What notices are made from. */
export type NoticingWorld = MessengerWorld & { store: Store; clock: Clock; log(message: string): void }

/**
 * Finds what owners should know of their deployments, and tells each thing once when it begins and once when it is over, until stopped. One engine
 * does so at a time.
 */
export function startNoticeLoop(world: NoticingWorld): PollLoop {
  const { store, clock, log } = world
  const scanner = createLook(world)
  // The first full scan is delayed, so that a restarted engine can work off its backlog before late runs are reported as incidents.
  let nextFullScanMs = clock.monotonicMs() + lookMs

  async function scan() {
    const isFullScan = clock.monotonicMs() >= nextFullScanMs
    if (!isFullScan && !(await scanner.isAwaited())) return
    const lease = await store.tryLead('notices')
    if (isFullScan) nextFullScanMs = clock.monotonicMs() + lookMs
    if (lease) await (isFullScan ? scanner.atAll() : scanner.atGreetings()).finally(lease.release)
  }
  const onError = (message: string) => log(`Notices: ${message}`)
  return startPollLoop({ clock, onError, initialDelayMs: greetMs, retryMs: greetMs }, () => scan().then(() => greetMs))
}

/** A notice as it is to be, and as it is stored. */
interface Item {
  notice: NoticeRecord
  known: NoticeRecord | undefined
}

type Whose = Watched | Stopped

/** Looks at deployments that run or that the operator has stopped, and at places that were named. */
export function createLook(world: NoticingWorld) {
  const { store, clock } = world
  const gapOf = createGaps(world)
  const sources = watchSources(world)

  /** All there is to tell now. What is known of sources stands until they were looked at again: an engine that has just begun has not. */
  async function findTroubles(watched: readonly Watched[], known: readonly NoticeRecord[], nowMs: number): Promise<Map<string, Incident>> {
    await sources.look(watched, nowMs)
    const troubles = new Map<string, Incident>()
    for (const one of watched) {
      const own = incidentOf(one, await gapOf(one, nowMs), nowMs)
      const isGone = ({ deploymentId, subject, state }: NoticeRecord) =>
        deploymentId === one.id && subject !== '' && (state === 'new' || state === 'told')
      for (const trouble of [...(own ? [own] : []), ...(sources.of(one.id) ?? known.filter(isGone))]) troubles.set(keyOf(trouble), trouble)
    }
    return troubles
  }

  const save = async ({ notice, known }: Item) => {
    if (JSON.stringify(notice) !== JSON.stringify(known)) await store.saveNotice(notice)
  }

  /** Sends one message about notices that are due, and writes down what came of it. */
  async function settle(items: readonly Item[], to: Addressee, message: Message) {
    const nowMs = clock.nowMs()
    const outcome = await send(world, to, message).then(
      (isTold) => (notice: NoticeRecord) => (isTold ? told(notice, nowMs) : notice),
      (error: unknown) => (notice: NoticeRecord) => notTold(notice, Fault.from(error).message, nowMs),
    )
    for (const { notice, known } of items) await save({ notice: outcome(notice), known })
  }

  async function greet(notices: readonly NoticeRecord[]) {
    for (const notice of notices.filter((one) => isGreeting(one) && isDue(one, clock.nowMs()))) {
      const deployment = deploymentOf({ name: notice.subject }) ?? undefined
      const about = deployment === undefined ? 'your deployments' : `the deployment ${deployment}`
      const text = `Phat Bricks tells you here when something is wrong with ${about}, and when it is over.`
      const owner = notice.deploymentId
      const key = hashOf('phat.greeting/1', { owner, place: notice.subject, atMs: notice.sinceMs })
      await settle(
        [{ notice, known: notice }],
        { owner, deployment },
        { deployment: deployment ?? key, subject: 'Messages come here', text, key },
      )
    }
  }

  /** Tells owners what is due: each thing by itself, and many at once in one message. */
  async function tellAll(due: readonly (Item & { of: Whose })[]) {
    const places = new Map<string, (typeof due)[number][]>()
    for (const item of due) {
      const { owner, id: deployment } = item.of
      const place = await findPlace(world, { owner, deployment })
      // Nobody is to be told: what is over is forgotten, and what is not waits for a place to be named.
      if (!place) await (item.notice.state === 'over' ? store.dropNotice(item.notice) : save(item))
      else places.set(`${owner} ${place.name}`, [...(places.get(`${owner} ${place.name}`) ?? []), item])
    }
    const addressee = ({ of }: { of: Whose }): Addressee => ({ owner: of.owner, deployment: of.id })
    const message = ({ notice, of }: { notice: NoticeRecord; of: Whose }) => messageOf(of.name, notice)
    for (const items of places.values()) {
      const [first] = items
      if (first && items.length > MAX_MESSAGES) await settle(items, addressee(first), messageOfMany(items.map(message)))
      else for (const item of items) await settle([item], addressee(item), message(item))
    }
  }

  return {
    /** Whether a place waits for its first message. */
    isAwaited: async () => (await store.notices()).some((notice) => isGreeting(notice) && isDue(notice, clock.nowMs())),
    atGreetings: async () => greet(await store.notices()),
    async atAll() {
      const nowMs = clock.nowMs()
      const [watched, stopped, all] = await Promise.all([store.watched(), store.stopped(nowMs - CLOSED_NEWS_MS), store.notices()])
      await greet(all)
      const byId = new Map([...watched, ...stopped].map((one) => [one.id, one]))
      const notices = all.filter((notice) => !isGreeting(notice))
      const troubles = await findTroubles(
        watched,
        notices.filter((notice) => !isStop(notice) && !isOfChain(notice)),
        nowMs,
      )
      for (const trouble of [...stopped.flatMap(incidentsOfStop), ...(await chainIncidents(store, nowMs))])
        troubles.set(keyOf(trouble), trouble)
      const before = new Map(notices.map((notice) => [keyOf(notice), notice]))
      const due: Parameters<typeof tellAll>[0][number][] = []
      for (const key of new Set([...before.keys(), ...troubles.keys()])) {
        const known = before.get(key)
        const trouble = troubles.get(key)
        const of = byId.get((known ?? trouble)?.deploymentId ?? '0x')
        const notice = isFollowed(of, known, trouble) ? follow(known, trouble, nowMs) : null
        if (of && notice && isDue(notice, nowMs)) due.push({ of, notice, known })
        else if (notice) await save({ notice, known })
        else if (known) await store.dropNotice(known)
      }
      await tellAll(due)
    },
  }
}

/** Without `of`, its owner has paused or closed it, and knows. */
const isFollowed = (of: Whose | undefined, known: Incident | undefined, trouble: Incident | undefined): boolean =>
  of !== undefined && (!('stop' in of) || isNews(of, known, trouble))

const keyOf = ({ deploymentId, subject }: Pick<Incident, 'deploymentId' | 'subject'>): string => `${deploymentId} ${subject}`

/** The longest that what a deployment writes may stand still, by its bundle, which never changes its meaning. */
function createGaps({ store, catalogue }: Pick<NoticingWorld, 'store' | 'catalogue'>) {
  const known = new Map<string, number | null>()
  return async ({ bundleId }: Watched, nowMs: number): Promise<number | null> => {
    const before = known.get(bundleId)
    if (before !== undefined) return before
    const { content } = readBundle(await store.bundleText(bundleId), bundleId)
    const gaps = content.settlements.map(({ node }) => writeGapOf(content, catalogue, node, nowMs))
    // A run that wrote only one of several places counts for all.
    const gap = gaps.reduce<number | null>((most, one) => (one === null ? most : Math.max(one, most ?? 0)), null)
    if (known.size >= maxBundles) known.clear()
    known.set(bundleId, gap)
    return gap
  }
}
