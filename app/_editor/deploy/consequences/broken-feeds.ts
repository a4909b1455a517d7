import type { FeedChange } from '@/app/_schemas'
import { shortenId } from '@/app/_ui/format'
import { type BundleContent, type BundleStep, type ChainTerms, writeGapOf } from '@/engine/core'
import type { Consequence } from './consequence'
import { consequenceTexts } from './texts'
import {
  brickOf,
  catalogue,
  changedSettings,
  describeSetting,
  longestPauseOf,
  matchSteps,
  SCHEDULE_START_MS,
  stepsBefore,
  titleOf,
  type Versions,
} from './version'

const texts = consequenceTexts.feed

type Feed = NonNullable<FeedChange['now']>
type ChainSettings = Readonly<Record<string, ChainTerms>> | undefined

/** Names the running feeds that an upgrade keeps, by the id of the step that will write to them. */
export function nameKeptFeeds(feeds: readonly FeedChange[]): Map<string, string> {
  const names = new Map<string, string>()
  for (const { node, chain, chainName, now } of feeds)
    if (now && !names.has(node) && feeds.some((other) => other.chain === chain && other.was?.address === now.address))
      names.set(node, texts.name(shortenId(now.address), chainName))
  return names
}

/** What an upgrade does to the readers of each running feed: it abandons the address, or changes its unit or how often it is written. */
export function listBrokenFeeds(
  feeds: readonly FeedChange[],
  versions: Versions | undefined,
  chains: Record<'was' | 'now', ChainSettings>,
): Consequence[] {
  return feeds.flatMap((change): Consequence[] => {
    const { was, node, chain, chainName } = change
    if (!was) return []
    const name = texts.name(shortenId(was.address), chainName)
    const kept = feeds.find((other) => other.chain === chain && other.now?.address === was.address)
    if (!kept?.now) {
      const successor = change.now ? change : feeds.find((other) => other.chain === chain && !other.was)
      const isWriteKept = versions?.now.settlements.some((point) => point.node === node && point.feed)
      const words = successor?.now
        ? texts.moves(shortenId(successor.now.address), listMoveCauses(was, successor.now, successor.node === node, chain, chains))
        : isWriteKept
          ? texts.targetRemoved(chainName)
          : texts.writeRemoved
      return [{ harm: 'consumers', code: 'feed_left', result: texts.abandoned(name), ...words }]
    }
    if (was.values !== kept.now.values)
      return [{ harm: 'consumers', output: node, ...texts.otherMeaning(name, plain(was.values), plain(kept.now.values)) }]
    return versions ? compareGaps(name, versions, node, kept.node) : []
  })
}

/** Turns a type such as `price(ETH/USD)` into words. */
const plain = (type: string): string => type.replace(/^(?:price|decimal)\((.+)\)$/, '$1 values').replace(/^decimal$/, texts.noUnit)

function listMoveCauses(was: Feed, now: Feed, isSameBrick: boolean, chain: string, chains: Record<'was' | 'now', ChainSettings>): string[] {
  const [before, after] = [chains.was?.[chain], chains.now?.[chain]]
  const { causes } = texts
  const found = [
    was.decimals !== now.decimals && causes.decimals(was.decimals, now.decimals),
    was.description !== now.description && causes.description(was.description, now.description),
    !isSameBrick && causes.brick,
    before && after && before.keepsAll !== after.keepsAll && causes.history,
    before && after && before.controller !== after.controller && causes.controller,
  ].filter((cause) => typeof cause === 'string')
  return found.length > 0 ? found : [causes.target]
}

/** `writeGapOf` samples only the first due times, so it misses later pauses of the schedule. */
function longestGapOf(content: BundleContent, node: string): number | null {
  const gapMs = writeGapOf(content, catalogue, node, SCHEDULE_START_MS)
  const trigger = content.plan.steps.find(({ kind }) => kind === 'trigger')
  return gapMs === null || !trigger ? gapMs : Math.max(gapMs, longestPauseOf(trigger))
}

/** Compares the longest time between two writes, on which consumers base their staleness checks. */
function compareGaps(name: string, { was, now }: Versions, wasNode: string, nowNode: string): Consequence[] {
  const [before, after] = [longestGapOf(was, wasNode), longestGapOf(now, nowNode)]
  if (before === null || (after !== null && after <= before)) return []
  const timing = (steps: BundleStep[]) => steps.filter((step) => step.kind === 'trigger' || step.kind === 'flow' || step.kind === 'state')
  const { pairs, removed, added } = matchSteps(timing(stepsBefore(was, wasNode)), timing(stepsBefore(now, nowNode)))
  const causes = [
    ...pairs.flatMap(([old, next]) =>
      changedSettings(old, next)
        .filter((key) => next.kind === 'trigger' || brickOf(next)?.flow?.heartbeat?.(next.config).path === key)
        .map((key) => describeSetting(old, next, key)),
    ),
    ...removed.filter(({ kind }) => kind === 'trigger').map((step) => consequenceTexts.brickRemoved(titleOf(step))),
    ...added.map((step) => consequenceTexts.brickAdded(titleOf(step))),
  ]
  return [{ harm: 'consumers', ...texts.slower(name, before, after), cause: consequenceTexts.firstOf(causes) }]
}
