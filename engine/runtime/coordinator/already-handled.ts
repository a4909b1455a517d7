import type { RunChange } from '../../interfaces'
import { awaitedWrites } from '../../protocol/attest/after-write'
import { triggerItem } from '../../protocol/record/lost-work'
import { findBrick } from '../../workflow/compile/catalogue'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { RuntimeDeps } from '../deps'
import { endRun } from '../runs/finish'
import type { PreparedRun } from '../runs/load'
import { targetReaderOf } from '../runs/target-reader'

/**
 * Skips a queued run that its members observed at `observedMs`, before a restore, a recovery or a crash lost the record of it. They may never have
 * signed it, so it is an open item unless the chain shows all of its writes, and no step follows them. The run has no payload to compare:
 * `checkRecoveredCalls` compares the one that the nodes have signed.
 */
export async function skipHandledRun(deps: RuntimeDeps, loaded: PreparedRun, observedMs: number, change: Partial<RunChange>) {
  const judged = await judgeHandledRun(deps.catalogue, loaded.bundle.content, () => isWrittenSince(deps, loaded, observedMs))
  const why = { code: 'already_handled', reason: judged.reason, remedy: judged.remedy }
  // Writes on the chain prove that a report was signed, so their item offers no retry.
  const items = judged.isWritten && { openItems: judged.isOpen ? [triggerItem(why)] : [] }
  await endRun(deps, loaded.run, 'skipped', why, { ...change, ...items })
}

/** Explains why a handled run is skipped, and decides whether it is an open item. */
export async function judgeHandledRun(
  catalogue: RuntimeDeps['catalogue'],
  content: PreparedRun['bundle']['content'],
  areWritesOnChain: () => Promise<boolean>,
) {
  // A pay list has an unknown number of reports and held rows, so its first report does not show that it is complete.
  const hasList = content.plan.steps.some(({ brick, version, config }) => findBrick(catalogue, brick, version)?.data?.payList?.(config))
  const isWritten = !hasList && (await areWritesOnChain())
  const handled = 'The nodes have already handled this message, before a restore, a recovery or an outage.'
  // The steps after a write wait for finality, so the former installation may have stopped before them.
  const hasStepsAfter = awaitedWrites(content, content.settlements).length > 0
  const whyWritten = hasStepsAfter
    ? {
        reason: `${handled} Its writes are on chain, but the steps after them may not have run.`,
        remedy: 'Ask the receivers of those messages, and then dismiss this item. Do not send it as a new message.',
      }
    : { reason: handled, remedy: 'No action is needed: nothing is written or sent twice.' }
  const why = isWritten
    ? whyWritten
    : {
        reason: `${handled} The chain does not show that ${hasList ? 'all of its list was paid' : 'it was carried out'}.`,
        remedy: hasList
          ? 'Send the list as a new message, which pays only unpaid ids but repeats the workflow’s other steps. Then dismiss this item.'
          : 'Check its receivers. If it is missing, send it as a new message, or retry it if it is a chain event.',
      }
  return { ...why, isWritten, isOpen: !isWritten || hasStepsAfter }
}

/** Whether the chain shows all writes of a run that was observed at `observedMs`. Returns false if it cannot be read. */
export async function isWrittenSince(deps: RuntimeDeps, { run, bundle }: PreparedRun, observedMs: number): Promise<boolean> {
  const runRef = { deployment: run.deploymentId, run: run.id }
  const checks = bundle.content.settlements.flatMap(({ node, slot, feed }) =>
    (ownEntryOf(run.prepared.targets, node) ?? []).map(async (target, index) => {
      const reader = targetReaderOf(deps, target.chain)
      const times = { observedAtMs: observedMs, validUntilMs: observedMs }
      if (!target.feed) return reader?.isDelivered(runRef, { ...target, ...times, slot: slot * 256 + index, isFeed: false })
      const held = await (await reader?.feeds())?.value(target, feed?.decimals ?? 0)
      // A feed keeps its time in seconds.
      return held && held.updatedAtMs >= observedMs - (observedMs % 1_000)
    }),
  )
  return checks.length > 0 && (await Promise.all(checks).catch(() => [false])).every(Boolean)
}
