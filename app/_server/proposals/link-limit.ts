import { Fault } from '@/bricks/kit'
import { createMinuteCounts, restOfMinuteMs } from '@/engine/server'
import { callerOf } from '../access/caller'

/** How often a web process lets one client that has not signed in read one proposal in a minute, send it approvals, and challenge its nodes. */
export const PROPOSAL_REQUESTS_PER_MINUTE = { read: 300, approve: 60, challenge: 20 }

/** How many such clients together get their full limit. Without a proxy, a client can forge its address. */
export const MAX_BUSY_CLIENTS = 10

const MAX_ADDRESS_LENGTH = 45

const requestCounts = createMinuteCounts()

/**
 * Resolves a link, and counts the request for its client, so that somebody who has the link cannot lock the approvers out. Members are not
 * limited. Unknown ids are not counted, which keeps the counters few.
 */
export async function withinLinkLimit<Found>(
  kind: keyof typeof PROPOSAL_REQUESTS_PER_MINUTE,
  id: string,
  request: Request,
  find: (id: string) => Promise<Found>,
): Promise<Found> {
  if ((await callerOf(request)).role !== null) return find(id)
  // A proxy appends its client’s address to this header. Next.js sets it to the socket’s address if it is missing.
  const client = request.headers.get('x-forwarded-for')?.split(',').at(-1)?.trim().slice(0, MAX_ADDRESS_LENGTH)
  const [totalKey, max] = [`${kind}/${id}`, PROPOSAL_REQUESTS_PER_MINUTE[kind]]
  const key = `${totalKey}/${client}`
  const checkLimit = () => {
    const isClientBusy = requestCounts.of(key, Date.now()) >= max
    if (!isClientBusy && requestCounts.of(totalKey, Date.now()) < MAX_BUSY_CLIENTS * max) return
    const count = isClientBusy ? `${max} such requests from your address` : `${MAX_BUSY_CLIENTS * max} such requests`
    throw new Fault('proposal_busy', `This link has had ${count} in this minute, which is the rate limit.`, {
      remedy: 'Try again in the next minute, or sign in.',
      retry: true,
      retryAfterMs: restOfMinuteMs(Date.now()),
    })
  }
  checkLimit()
  const found = await find(id)
  checkLimit()
  for (const counted of [key, totalKey]) requestCounts.add(counted, Date.now())
  return found
}
