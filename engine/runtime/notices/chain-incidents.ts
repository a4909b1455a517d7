import type { ChainCursor, Incident, Store } from '../../world'
import type { PassedOver } from '../../world/notice-store'

/** A node that is away for less is made up for without a word. */
const AWAY_MS = 300_000
/** So long what was missed stays a trouble. */
const MISSED_MS = 3_600_000
/** No brick’s id begins so, as the subjects of sources do. */
const SUBJECT = '(chain) '

const OVER: Readonly<Record<string, string>> = {
  blocks_left_out: 'No more blocks are left out. Those that were are not made up for.',
  sighting_too_old: 'Nothing waits too long any more. What did is not made up for.',
}

/** Whether a trouble is one with the chain that wakes a deployment. */
export const isOfChain = ({ subject }: Incident): boolean => subject.startsWith(SUBJECT)

/** What deployments miss of the chains that wake them. A chain on which nothing happens is no trouble. */
export async function chainIncidents(
  store: Pick<Store, 'followedChains' | 'chainCursors' | 'passedOver'>,
  nowMs: number,
): Promise<Incident[]> {
  const troubles = (await store.passedOver(nowMs - MISSED_MS)).flatMap((passed) => missed(passed, nowMs))
  for (const chain of await store.followedChains())
    troubles.push(...(await store.chainCursors(chain)).flatMap((cursor) => notFollowed(cursor, nowMs)))
  return troubles
}

function notFollowed({ deployment, problem }: ChainCursor, nowMs: number): Incident[] {
  if (!problem || nowMs - problem.sinceMs < AWAY_MS) return []
  const { message, remedy, sinceMs } = problem
  const words = {
    text: `Its chain cannot be followed, so nothing there starts a run. ${message}`,
    overText: 'Its chain is followed again.',
  }
  return [{ deploymentId: deployment, subject: `${SUBJECT}following`, code: 'chain_not_followed', ...words, remedy, mend: null, sinceMs }]
}

function missed({ deployment, code, reason, remedy, atMs }: PassedOver, nowMs: number): Incident[] {
  const trouble = { deploymentId: deployment, code, remedy, mend: null, sinceMs: atMs }
  const overText = OVER[code]
  if (overText) return nowMs - atMs > MISSED_MS ? [] : [{ ...trouble, subject: `${SUBJECT}${code}`, text: reason, overText }]
  // Time does not mend a wrong signature.
  const text = `An event could not be read, and its run was skipped. ${reason}`
  return [{ ...trouble, subject: `${SUBJECT}reading`, text, overText: 'No more events are skipped as unreadable.' }]
}
