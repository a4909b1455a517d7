// Nodes never see a queue. So each task tells them its low watermark, before which all accepted messages or events have ended.

import type { MemberTask, NewRun, RecalledDeployment } from '../../interfaces'
import { describeLostMessages, MAX_FAILED_MESSAGES, REPEAT_REMEDY } from '../../protocol/deploy/after-recovery'
import { operatorsOf } from '../../protocol/deploy/terms'
import { maxLifeMs } from '../../protocol/deploy/verify-act'
import { MESSAGES_LOST } from '../../protocol/health/open-items'
import { lostWorkRun, triggerItem } from '../../protocol/record/lost-work'
import type { RuntimeDeps } from '../deps'
import type { LoadedVersion } from '../runs/load'
import { policyOfVersion } from '../runs/policy'
import { countReports } from './verify-recalled'

/** A message is dated before it is stored, so one that arrived this recently may not be visible yet. */
const COMMIT_LAG_MS = 5_000

/** Returns when the installation was last restored, or 0. */
export const restoredMsOf = ({ gaps }: Pick<RuntimeDeps, 'gaps'>): number => gaps?.at(-1)?.toMs ?? 0

/** Returns the watermark that tasks for a version’s operators carry. */
export async function watermarkOfTask(deps: RuntimeDeps, loaded: LoadedVersion): Promise<Pick<MemberTask, 'watermarkMs' | 'failedMs'>> {
  if (!operatorsOf(loaded.terms) || policyOfVersion(deps.catalogue, loaded).queue === 'none') return {}
  const watermarkMs = await deps.store.queueWatermark(loaded.deployment.id, deps.clock.nowMs() - COMMIT_LAG_MS, restoredMsOf(deps))
  if (watermarkMs === null) return {}
  const failedMs = await deps.store.failedMessageTimes(loaded.deployment.id, watermarkMs, MAX_FAILED_MESSAGES)
  return failedMs.length > 0 ? { watermarkMs, failedMs } : { watermarkMs }
}

/** No signature covers these times, so the `f` latest are skipped, as many as nodes may lie. */
const latestHonest = (times: number[], f: number): number | undefined => times.sort((a, b) => b - a)[f]

/** Returns the watermark that nodes have kept, or undefined if too few have one. */
export const recalledWatermark = (answers: readonly RecalledDeployment[], f: number): number | undefined =>
  latestHonest(
    answers.flatMap(({ watermarkMs }) => watermarkMs ?? []),
    f,
  )

/** Returns from when triggers may have been lost. Without a watermark, the bound is the nodes’ last run, or else the terms’ signature. */
export const lostSinceMs = (answers: readonly RecalledDeployment[], f: number, signedAct: MemberTask['signedAct']): number =>
  recalledWatermark(answers, f) ??
  (latestHonest(
    answers.flatMap(({ lastRunMs }) => lastRunMs ?? []),
    f,
  ) ?? signedAct.act.expiryMs - maxLifeMs(signedAct)) - COMMIT_LAG_MS

/** Names the messages that had failed before the watermark, according to more nodes than may lie. Returns '' if there are none. */
export function describeFailedMessages(answers: readonly RecalledDeployment[], f: number): string {
  const lists = answers.map(({ failedMs }) => failedMs ?? [])
  const times = countReports<number>(lists, String).flatMap(({ item, count }) => (count > f ? [new Date(item).toISOString()] : []))
  if (times.length === 0) return ''
  const more = lists.some(({ length }) => length >= MAX_FAILED_MESSAGES) ? ', and possibly later ones,' : ''
  return `The messages that were accepted at ${times.sort().join(', ')}${more} had already failed. Check their receivers before you have them sent as new messages.`
}

/** Builds the open item that tells senders to repeat. Its run is due at `sinceMs`, which holds the watermark back until it is dismissed. */
export function lostMessagesRun(place: Parameters<typeof lostWorkRun>[0], sinceMs: number, failures = ''): NewRun {
  const reason = `${describeLostMessages(sinceMs)} ${failures}`.trim()
  const why = { code: 'messages_lost', reason, remedy: `${REPEAT_REMEDY} Then dismiss this item.` }
  return { ...lostWorkRun(place, why), dueMs: sinceMs, openItems: [{ ...triggerItem(why), key: MESSAGES_LOST }] }
}
