import type { Agreement } from '../../protocol/agree/agreement'
import type { TailResult } from '../../protocol/attest/evaluate-tail'
import { settledFor, settledKeys } from '../../protocol/attest/settled-feeds'
import type { ObservationBody } from '../../protocol/observe/observation'
import type { Bundle, BundleStep } from '../../workflow/bundle/bundle'
import { type Catalogue, findBrick } from '../../workflow/compile/resolve'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { RecordedRun, Targets } from './recorded-run'
import { CannotTell } from './result'

/** The key of each feed that a version reads, `<settle step>/<target index>` → its chain and address. */
function feedsRead({ content }: Bundle, targets: Targets): Map<string, string> {
  const read = new Set(content.plan.steps.flatMap(({ guards = [] }) => settledKeys(guards, targets)))
  const all = Object.entries(targets).flatMap(([node, list]) =>
    list.map(({ chain, receiver }, index): [string, string] => [`${node}/${index}`, `${chain} ${receiver}`]),
  )
  return new Map(all.filter(([key]) => read.has(key)))
}

/** The new version’s key of a feed → the key under which the recorded run read the same feed. Feeds that it did not read are absent. */
export function matchFeeds(run: RecordedRun, bundle: Bundle, targets: Targets): Map<string, string> {
  const oldKeys = new Map([...feedsRead(run.bundle, run.targets)].map(([key, feed]) => [feed, key]))
  return new Map(
    [...feedsRead(bundle, targets)].flatMap(([key, feed]): [string, string][] => {
      const oldKey = oldKeys.get(feed)
      return oldKey === undefined ? [] : [[key, oldKey]]
    }),
  )
}

/** Returns the feed values that a member read, under the new version’s keys. */
export const remapFeedValues = (settled: ObservationBody['settled'], feeds: ReadonlyMap<string, string>): ObservationBody['settled'] =>
  Object.fromEntries([...feeds].map(([key, oldKey]) => [key, ownEntryOf(settled, oldKey) ?? null]))

/** Returns the steps of a version that store state between runs. */
export const statefulSteps = ({ content }: Bundle, catalogue: Catalogue) =>
  content.plan.steps.filter(({ brick, version }) => findBrick(catalogue, brick, version)?.stateful)

/**
 * Returns the steps whose result depends on their stored state. A gate that compares with its feeds’ values, as Deviation does in front of
 * a feed, decides by those values alone and is left out.
 */
export function stepsUsingState(bundle: Bundle, targets: Targets, { settled }: Agreement, catalogue: Catalogue): BundleStep[] {
  const feedsOf = settledFor(bundle.content, targets, settled, catalogue)
  return statefulSteps(bundle, catalogue).filter(({ id, brick, version, config }) => {
    const feeds = ownEntryOf(feedsOf, id)
    return !(feeds && findBrick(catalogue, brick, version)?.flow?.gate?.quietRange(config, feeds))
  })
}

/**
 * Checks that every step that ran had its real feed values and state. State is stored by step id, so a new or renamed step has none, and
 * running it from an empty state in every run would give a wrong result. @throws {CannotTell}
 */
export function checkStateAvailable(
  run: RecordedRun,
  { bundle, targets }: { bundle: Bundle; targets: Targets },
  agreement: Agreement,
  { traces }: TailResult,
  catalogue: Catalogue,
): void {
  const hasRun = (id: string) => (ownEntryOf(traces, id)?.state ?? 'skipped') !== 'skipped'
  const feeds = matchFeeds(run, bundle, targets)
  for (const { id, guards = [] } of bundle.content.plan.steps)
    if (hasRun(id) && settledKeys(guards, targets).some((key) => !feeds.has(key)))
      throw new CannotTell(
        'feed_unknown',
        `Brick ${id} compares with the last value of a feed that the run did not read. A backtest shows how often it would write.`,
      )
  for (const { id, brick } of stepsUsingState(bundle, targets, agreement, catalogue))
    if (hasRun(id) && !run.bundle.content.plan.steps.some((old) => old.id === id && old.brick === brick))
      throw new CannotTell(
        'state_unknown',
        `Brick ${id} is new or renamed, so no state was recorded for it. It starts empty after the upgrade.`,
      )
}
