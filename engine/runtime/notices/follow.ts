import type { Incident, NoticeRecord } from '../../world'

/** What comes back sooner is told no sooner: a source that is there one minute and gone the next would fill a mailbox. */
export const REST_MS = 3_600_000
const FIRST_RETRY_MS = 60_000
/** That a trouble is over is old news after a day of attempts. */
const MAX_TRIES = 24

/** A notice as a trouble that is there, or is not, leaves it; null when there is nothing left to say of it. */
export function follow(before: NoticeRecord | undefined, trouble: Incident | undefined, nowMs: number): NoticeRecord | null {
  if (trouble) {
    if (!before) return { ...trouble, state: 'new', toldMs: null, tries: 0, nextMs: nowMs, problem: null }
    // That it was over was told to nobody yet: it goes on.
    if (before.state !== 'rest')
      return { ...before, ...trouble, sinceMs: before.sinceMs, state: before.state === 'over' ? 'told' : before.state }
    return { ...before, ...trouble, state: 'new', tries: 0, nextMs: Math.max(nowMs, (before.toldMs ?? 0) + REST_MS) }
  }
  if (!before) return null
  if (before.state === 'told') return { ...before, state: 'over', tries: 0, nextMs: nowMs, problem: null }
  if (before.state === 'over') return before
  const isFresh = before.toldMs !== null && nowMs < before.toldMs + REST_MS
  return isFresh ? { ...before, state: 'rest', problem: null } : null
}

/** Whether a message is due. */
export const isDue = ({ state, nextMs }: NoticeRecord, nowMs: number): boolean => (state === 'new' || state === 'over') && nowMs >= nextMs

/** A notice whose message was taken. */
export const told = (notice: NoticeRecord, nowMs: number): NoticeRecord => ({
  ...notice,
  state: notice.state === 'new' ? 'told' : 'rest',
  toldMs: nowMs,
  tries: 0,
  problem: null,
})

/** A notice whose message was not taken: it is tried again, ever more seldom. */
export function notTold(notice: NoticeRecord, problem: string, nowMs: number): NoticeRecord {
  const tries = notice.tries + 1
  if (notice.state === 'over' && tries >= MAX_TRIES) return { ...notice, state: 'rest', tries, problem }
  return { ...notice, tries, problem, nextMs: nowMs + Math.min(REST_MS, FIRST_RETRY_MS * 2 ** (tries - 1)) }
}
