import { Fault } from '@/bricks/kit'
import { chainOverHttp, permitOnly } from '@/engine/server'
import { type AddressResult, PROBE_HOSTS, probeAddress } from '@/engine/workflow/source'
import { statuses } from '../http/problem'
import type { JobHttp, JobNamed } from '../jobs/protocol'

/** A contract decides which others are read, so the lookup is bounded like a run. A token with every possible pool stays well below this. */
const LIMITS = { requests: 2000, bytes: 32_000_000, timeMs: 0 }

/** Looks at an address. It may read only the given chain and the known exchanges. */
export async function performProbeAddress(
  { body: { settings, ...query } }: JobNamed<'probeAddress'>,
  outside: JobHttp,
): Promise<AddressResult> {
  const http = permitOnly(outside, { permissions: { hosts: PROBE_HOSTS, chainsRead: [query.chain], gatewayTrust: false }, limits: LIMITS })
  try {
    return await probeAddress(query, { host: { http, chain: chainOverHttp(http) }, nowMs: Date.now(), settings })
  } catch (error) {
    // A guard’s fault, such as that of an empty pool, has no HTTP status, and is not a server bug.
    if (!(error instanceof Fault) || statuses[error.code] !== undefined) throw error
    const { code, message, remedy, retry } = error
    throw new Fault('address_unsupported', message, { remedy, retry, facts: { causeCode: code }, cause: error })
  }
}
