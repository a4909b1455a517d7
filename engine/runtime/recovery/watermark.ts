// Nodes never see a queue. So each task tells them its low watermark, before which all accepted messages or events were carried out.

import type { MemberTask, NewRun, RecalledDeployment } from '../../interfaces'
import { describeLostMessages, REPEAT_REMEDY } from '../../protocol/deploy/after-recovery'
import { operatorsOf } from '../../protocol/deploy/terms'
import { maxLifeMs } from '../../protocol/deploy/verify-act'
import { MESSAGES_LOST } from '../../protocol/health/open-items'
import { lostWorkRun, triggerItem } from '../../protocol/record/lost-work'
import type { RuntimeDeps } from '../deps'
import type { LoadedVersion } from '../runs/load'
import { policyOfVersion } from '../runs/policy'

/** A message is dated before it is stored, so one that arrived this recently may not be visible yet. */
const COMMIT_LAG_MS = 5_000

/** Returns when the installation was last restored, or 0. */
export const restoredMsOf = ({ gaps }: Pick<RuntimeDeps, 'gaps'>): number => gaps?.at(-1)?.toMs ?? 0

/** Returns the watermark that tasks for a version’s operators carry. */
export async function watermarkOfTask(deps: RuntimeDeps, loaded: LoadedVersion): Promise<Pick<MemberTask, 'watermarkMs'>> {
  if (!operatorsOf(loaded.terms) || policyOfVersion(deps.catalogue, loaded).queue === 'none') return {}
  const watermarkMs = await deps.store.queueWatermark(loaded.deployment.id, deps.clock.nowMs() - COMMIT_LAG_MS, restoredMsOf(deps))
  return watermarkMs === null ? {} : { watermarkMs }
}

/** No signature covers these times, so the `f` latest are skipped, as many as nodes may lie. */
const latestHonest = (times: number[], f: number): number | undefined => times.sort((a, b) => b - a)[f]

/** Returns the watermark that nodes have kept, or undefined if too few have one. */
export const recalledWatermark = (answers: readonly RecalledDeployment[], f: number): number | undefined =>
  latestHonest(
    answers.flatMap(({ watermarkMs }) => watermarkMs ?? []),
    f,
  )

/** Returns from when triggers may have been lost. Nodes before 0.4.0 know only their last run, and else the terms’ signature is the bound. */
export const lostSinceMs = (answers: readonly RecalledDeployment[], f: number, signedAct: MemberTask['signedAct']): number =>
  recalledWatermark(answers, f) ??
  (latestHonest(
    answers.flatMap(({ lastRunMs }) => lastRunMs ?? []),
    f,
  ) ?? signedAct.act.expiryMs - maxLifeMs(signedAct)) - COMMIT_LAG_MS

/** Builds the open item that tells senders to repeat. Its run is due at `sinceMs`, which holds the watermark back until it is dismissed. */
export function lostMessagesRun(place: Parameters<typeof lostWorkRun>[0], sinceMs: number): NewRun {
  const why = { code: 'messages_lost', reason: describeLostMessages(sinceMs), remedy: `${REPEAT_REMEDY} Then dismiss this item.` }
  return { ...lostWorkRun(place, why), dueMs: sinceMs, openItems: [{ ...triggerItem(why), key: MESSAGES_LOST }] }
}
