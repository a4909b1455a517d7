import { formatDuration } from '../../../../bricks/kit'
import { isMixed, isPoolEntry } from '../../../../bricks/kit/sources/entry-traits'
import { MAX_PRICE_DELAY_MS, RUN_EVERY_MINUTE } from '../../../protocol/go-live/consumers/market-price'
import { findBrick } from '../../../workflow/compile/resolve'
import { marketPricesOf } from '../../timing/market-prices'
import { isFinal, type Target } from '../cases'
import { numbersOf } from '../compare'
import type { EventResult, TrueEvent } from '../result'
import type { Run, Runner } from '../runner'
import { type Replies, replay } from '../sources'
import { type Blocker, findClamp, stepsBefore } from './blocker'
import { type Arrival, amountIn, follow, type Lag, type Written } from './follow'
import { movedBodies } from './levels'
import { groupByQuantity, providersOf } from './quantities'

/** Each event’s factors for the first and the last provider. The others lie evenly between them. */
const FACTORS: Record<TrueEvent, [number, number]> = { crash: [0.15, 0.15], rally: [10, 10], depeg: [0.8, 0.9] }
const EVENTS: TrueEvent[] = ['crash', 'rally', 'depeg']
/** The moves that show how a write depends on its sources. The small one passes narrow guards, and the large one survives rounding. */
const PROBES = [1.01, 0.99, 1.0005, 0.9]

/** Sources that move together, and a written number that follows them. */
interface Market {
  targets: Target[]
  written: Written
  /** The power of a factor by which the sources move. It is −1 for an inverted pair, and 0.5 for a pool’s square root of its price. */
  exponent: number
}

/** Runs the workflow as a deployment’s first run, with each source moved by its factor. */
type Move = (targets: readonly Target[], factorOf: (target: Target) => number, lost?: Target, sinceMs?: number) => Promise<Run>

/** Liquidity leaves the pools when a price falls below this share. */
const PANIC = 0.5

interface EventOptions {
  /** The events to try, with their factors. */
  factors?: Partial<typeof FACTORS>
  /** How many of a quantity’s sources are lost in turn. */
  maxLost?: number
}

/**
 * Moves all sources of each quantity together, also with one of them lost, and reports what the chain then holds. Conversion rates and the
 * second pair of a cross rate stay as they are. The result is empty if no written number follows the sources.
 */
export async function tryTrueEvents(
  runner: Runner,
  replies: Replies,
  targets: readonly Target[],
  { factors = FACTORS, maxLost = targets.length }: EventOptions = {},
): Promise<EventResult[]> {
  const move: Move = async (moved, factorOf, lost, sinceMs = Number.POSITIVE_INFINITY) => {
    const bodiesOf = (target: Target, factor: number) => [...movedBodies(target.levels, factor, { sinceMs, drains: factor < PANIC })]
    const bodies = new Map(moved.flatMap((target) => bodiesOf(target, factorOf(target))))
    return runner.repeat(await runner.run(replay(replies, { down: lost ? [lost.source] : [], bodies })))
  }
  const normal = await move([], () => 1)
  const groups = groupByQuantity(
    targets.filter((target) => (!target.source.group || target.source.listings.length > 0) && !isFinal(target)),
  )

  async function arrivalOf({ targets: moved, written, exponent }: Market, event: TrueEvent, lost?: Target): Promise<Arrival> {
    const [low, high] = factors[event] ?? FACTORS[event]
    const venues = [...new Set(moved.map(venueOf))]
    const positionOf = (target: Target) => (venues.length > 1 ? venues.indexOf(venueOf(target)) / (venues.length - 1) : 0.5)
    const runWith = (extra: number, sinceMs?: number) =>
      move(moved, (target) => (extra * (low + (high - low) * positionOf(target))) ** exponent, lost, sinceMs)
    const run = await runWith(1)
    const showing = moved.filter((target) => target !== lost)
    const arrival = await follow(
      runner,
      written,
      normal,
      run,
      lagOf(showing, (sinceMs) => runWith(1, sinceMs)),
    )
    if (amountIn(run, written) === undefined) return arrival
    // A clamped or substituted value is written too, but it stays the same when the sources move further.
    const further = await runWith(low < 1 ? 0.25 : 4)
    const isStuck = amountIn(further, written) === amountIn(run, written)
    return isStuck ? { value: arrival.value, blocker: findClamp(runner, written.node, run, further) } : arrival
  }

  const marketPriceOf = marketPricesOf(runner.bundle.content, runner.catalogue, runner.nowMs)
  const results: EventResult[] = []
  for (const group of groups)
    for (const found of await findMarkets(runner, group, normal, move)) {
      // Sources that the workflow checks against each other report one quantity, even if their numbers do not show it.
      const joint = { ...found, targets: [...found.targets, ...groups.filter((other) => other !== group).flat()] }
      const isCrossChecked =
        groups.length > 1 && (await arrivalOf(found, 'crash')).blocker?.kind === 'other' && !(await arrivalOf(joint, 'crash')).blocker
      const market = isCrossChecked ? joint : found
      const scheduleMs = marketPriceOf(market.written.node)?.scheduleMs ?? 0
      const isRise = (event: TrueEvent) => FACTORS[event][0] ** market.exponent > 1
      for (const event of EVENTS.filter((name) => name in factors && !(isRise(name) && found.targets.some(isPegged))))
        for (const lost of [undefined, ...(found.targets.length > 1 ? found.targets.slice(0, maxLost) : [])]) {
          const arrival = await arrivalOf(market, event, lost)
          // A value for which the workflow’s own condition does not hold is not meant to be written.
          if (!arrival.blocker?.isDecision) results.push(resultOf(event, market, lost, withSchedule(runner, arrival, scheduleMs)))
        }
    }
  return results
}

/** Adds the wait for the first run, if a market price is read so seldom that it matters. A move can come just after a run. */
function withSchedule({ bundle }: Runner, arrival: Arrival, scheduleMs: number): Arrival {
  const trigger = bundle.content.plan.steps.find(({ part }) => part === 'trigger')
  const neverArrives = arrival.blocker !== undefined && arrival.delayMs === undefined
  if (!trigger || neverArrives || scheduleMs <= MAX_PRICE_DELAY_MS) return arrival
  const reason = `The workflow reads the market only every ${formatDuration(scheduleMs)}.`
  const { value, blocker, delayMs = 0 } = arrival
  const schedule: Blocker = { node: trigger.id, kind: 'schedule', reason }
  return { value, blocker: blocker ? { ...blocker, reason: `${blocker.reason} ${reason}` } : schedule, delayMs: delayMs + scheduleMs }
}

/** Arbitrage keeps the pools of one chain at one price. */
function venueOf({ source }: Target): string {
  const entry = source.listings[0]?.entry
  return entry && isPoolEntry(entry) ? entry.chain : source.provider
}

/** A rate only grows by its yield, and so do the lower of both and the coin of a stable pool. A sudden rise is a donation or a fault. */
const isPegged = ({ source }: Target): boolean =>
  source.listings.some(({ entry, list }) => entry.kind === 'rate' || entry.kind === 'curve' || isMixed(list))

function lagOf(targets: readonly Target[], runAfter: Lag['runAfter']): Lag | undefined {
  const lagging = targets.flatMap(({ source }) => (source.model?.lagMs ? { ...source, lagMs: source.model.lagMs } : []))
  const node = lagging[0]?.listings[0]?.node
  if (node === undefined) return undefined
  const reason = 'A pool’s average still includes the prices from before the move.'
  return { blocker: { node, kind: 'lag', reason }, forMs: Math.max(...lagging.map(({ lagMs }) => lagMs)), runAfter }
}

/** Finds the written numbers that follow a group of sources. In a ratio, the moves cancel out, so only the first number moves there. */
async function findMarkets(runner: Runner, group: Target[], normal: Run, move: Move): Promise<Market[]> {
  const firstLevels = group.map((target) => ({ ...target, levels: target.levels.slice(0, 1) }))
  const again = await runner.repeat(normal, { previous: normal, laterMs: 60_000 })

  async function marketOf(written: Written, amount: number): Promise<Market | undefined> {
    // A number that changes while the sources do not, such as a running total, has no level to reach.
    if ((amountIn(again, written) ?? amount) !== amount) return undefined
    for (const targets of [group, firstLevels, firstLevels.slice(0, 1)])
      for (const factor of PROBES) {
        const ratio = (amountIn(await move(targets, () => factor), written) ?? amount) / amount
        const elasticity = Math.log(ratio) / Math.log(factor)
        // A steeper response is a step, such as the index of the best route.
        if (Math.abs(elasticity) > 0.001 && Math.abs(elasticity) < 60)
          return { targets, written, exponent: Math.abs(elasticity) > 1.5 ? 1 / elasticity : Math.sign(elasticity) }
      }
    return undefined
  }

  const markets: Market[] = []
  for (const { node, feed, account } of runner.bundle.content.settlements) {
    // A payment or a result that is written once is not meant to follow anything.
    const traits = stepsBefore(runner, node).map(({ brick, version }) => findBrick(runner.catalogue, brick, version)?.state)
    if (account || traits.some((state) => state?.writesOnce || (!feed && state?.preventsRepeats))) continue
    // A quote currency that only converts some entries stays as it is, because the others would have to move with it.
    const quotes = group.flatMap(({ source }) => source.quoteFor).filter(({ convertsAll }) => !convertsAll)
    if (stepsBefore(runner, node).some(({ id }) => quotes.some((quote) => quote.node === id))) continue
    let market: Market | undefined
    for (const [index, amount] of numbersOf(normal.outputs.get(node)?.value ?? '')
      .slice(0, MAX_NUMBERS)
      .entries())
      market ??= await marketOf({ node, index }, amount)
    if (market) markets.push(market)
  }
  return markets
}

/** How many of a call’s numbers are searched for one that follows the sources. */
const MAX_NUMBERS = 8

function resultOf(
  event: TrueEvent,
  { targets, written }: Market,
  lost: Target | undefined,
  { value, blocker, delayMs }: Arrival,
): EventResult {
  const showing = targets.filter((target) => target !== lost)
  const providers = providersOf(showing).length
  const tried = {
    event,
    sources: showing.map(({ source }) => source.name),
    providers,
    ...(lost && { lost: lost.source.name }),
    node: written.node,
    value,
  }
  if (!blocker) return { ...tried, outcome: 'followed' }
  const isNeeded = blocker.kind === 'other' && lost?.source.nodes.includes(blocker.node)
  const cause = { node: blocker.node, reason: blocker.reason, remedy: isNeeded ? NEEDS_EVERY_SOURCE : remedyFor(blocker, providers) }
  if (delayMs !== undefined) return { ...tried, outcome: 'late', delayMs, cause }
  return { ...tried, outcome: blocker.kind === 'hold' ? 'held' : 'missed', cause }
}

const NEEDS_EVERY_SOURCE = 'The workflow needs this source. Compare three or more in a Sources brick, which can go on without one.'

function remedyFor({ kind, code, reason, remedy, crashRemedy }: Blocker, providers: number): string {
  if (kind === 'schedule') return RUN_EVERY_MINUTE
  if (kind === 'average') return 'Shorten the average if consumers need the current value.'
  if (kind === 'lag')
    return 'If consumers need it sooner, list three independent exchanges or APIs in the newest version of Sources. A shorter window is easier to manipulate.'
  if (kind === 'threshold') return 'Lower its threshold, or shorten its heartbeat.'
  if (kind === 'hold')
    return providers > 1
      ? 'Compare the sources with each other and remove this limit, or be ready to release the value.'
      : 'Be ready to release the value on the deployment’s page. With three independent sources, you need no hold.'
  // A comparison quotes why it left each source out. Those messages have no codes, so they are parsed.
  if (kind === 'range' || (kind === 'comparison' && /\brange\b| is (?:below|above) -?\d/.test(reason)))
    return providers > 1
      ? 'If the value can move this far, widen or remove the range. Sources that are compared with each other need none.'
      : 'If the value can move this far, replace the range with a Jump limit, which holds the value until you release it.'
  if (kind !== 'comparison') return remedy ?? 'If the value can move this far, loosen or remove this check.'
  if (crashRemedy) return crashRemedy
  if (providers < 3) return 'Add an independent source. Two that differ cannot outvote each other, and one cannot be compared.'
  return code === 'sources_disagree'
    ? 'Add an independent source, or raise its “Spread limit”.'
    : 'Add an independent source, or lower “Min sources”.'
}
