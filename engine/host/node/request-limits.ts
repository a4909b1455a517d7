import type { Hex } from 'viem'
import * as z from 'zod'
import { Fault } from '../../../bricks/kit'
import type { Http, WallClock } from '../../interfaces'
import { openJsonFile, readJson } from '../supervisor/json-file'
import { checkHost } from './admit'
import type { Policy } from './policy'

/** Caps the size of the counts file, which is rewritten with every request. Anybody can create owner keys. */
export const MAX_OWNERS_PER_DAY = 1_000

const countsSchema = z.object({ day: z.string(), owners: z.record(z.string(), z.int()) })

const dayOf = (nowMs: number): string => new Date(nowMs).toISOString().slice(0, 10)

/** Returns the number of requests that the node has made for each owner on the current UTC day. */
export function readRequestCounts(file: string, nowMs: number): Record<string, number> {
  const counts = countsSchema.safeParse(readJson(file)).data
  return counts?.day === dayOf(nowMs) ? counts.owners : {}
}

/**
 * Returns a function that applies a policy to the requests of one observation. A request is counted in `file` before it is sent, so a restart
 * resets no limit. The first is counted in advance: an observation then costs something even if it only computes, and an owner over the
 * limit is refused before the node signs anything. @throws {Fault} `node_request_limit`, `node_host_refused`.
 */
export function createRequestLimiter(file: string, policy: () => Policy, clock: WallClock): (http: Http, owner: Hex) => Http {
  const saved = openJsonFile(file)
  let counts = { day: dayOf(clock.nowMs()), owners: readRequestCounts(file, clock.nowMs()) }

  function count(owner: Hex): void {
    const day = dayOf(clock.nowMs())
    if (counts.day !== day) counts = { day, owners: {} }
    const { owners, requestsPerDay, totalRequestsPerDay = Number.POSITIVE_INFINITY } = policy()
    const used = counts.owners[owner] ?? 0
    if (used >= requestsPerDay) throw limitFault(requestsPerDay, 'this owner', 'requestsPerDay')
    if (Object.values(counts.owners).reduce((sum, one) => sum + one, 0) >= totalRequestsPerDay)
      throw limitFault(totalRequestsPerDay, 'all owners together', 'totalRequestsPerDay')
    if (owners === 'any' && used === 0 && Object.keys(counts.owners).length >= MAX_OWNERS_PER_DAY)
      throw new Fault('node_request_limit', `The node has reached its limit of ${MAX_OWNERS_PER_DAY} different owners a day.`, {
        remedy: 'The count restarts at 00:00 UTC.',
      })
    counts.owners[owner] = used + 1
    saved.write(counts)
  }

  return (http, owner) => {
    count(owner)
    let sent = 0
    return {
      async request(request) {
        checkHost(policy(), request.url)
        if (sent++ > 0) count(owner)
        return http.request(request)
      },
    }
  }
}

const limitFault = (max: number, whom: string, setting: string): Fault =>
  new Fault('node_request_limit', `The node has reached its limit of ${max} requests a day for ${whom}.`, {
    remedy: `The count restarts at 00:00 UTC. Its operator can raise ${setting} in policy.json.`,
  })
