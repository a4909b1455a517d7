import { encodeFunctionData } from 'viem'
import type { Hex } from '@/bricks/kit'
import type { Beacon } from '@/bricks/kit/drand/beacons'
import { fetchRound } from '@/bricks/kit/drand/fetch-round'
import { coordinatorAbi } from '@/bricks/kit/requests/abi'
import { allowedAddresses, createHttp, createLruCache, ssrfExemptionFor } from '@/engine/server'
import { hostLimits, isLocal } from '../../installation'
import { orOnFault } from './chain-view'

/** Verifying a round blocks the process for tens of milliseconds, so only this many are fetched at a time. The rest follow on later calls. */
const MAX_FETCHES = 4
/** How long a caller waits for a fetch, which then continues for the next caller. */
const WAIT_MS = 2_000
/** How long a round that no relay returned is not requested again. */
const RETRY_MS = 10_000

const signatures = createLruCache<{ result: Promise<Hex | null>; untilMs: number }>(1_000)
let fetches = 0

/**
 * Returns the call that answers a VRF request whose round has been published, or null while its signature is not available. `proof` is the
 * signature if the engine has already fetched and verified it.
 */
export async function roundCalldata(beacon: Beacon, { id, round }: { id: Hex; round: number }, proof?: Hex): Promise<Hex | null> {
  const key = `${beacon.key}:${round}`
  let entry = signatures.get(key)
  if (!entry || Date.now() >= entry.untilMs) {
    if (!proof && fetches >= MAX_FETCHES) return null
    const fresh = { result: loadSignature(beacon, round, proof), untilMs: Number.POSITIVE_INFINITY }
    const retryLater = () => Object.assign(fresh, { untilMs: Date.now() + RETRY_MS })
    fresh.result.then((signature) => signature ?? retryLater(), retryLater)
    signatures.set(key, fresh)
    entry = fresh
  }
  const timeout = new Promise<null>((resolve) => setTimeout(resolve, WAIT_MS, null).unref())
  const signature = await Promise.race([entry.result, timeout])
  return signature && encodeFunctionData({ abi: coordinatorAbi, functionName: 'answer', args: [id, signature] })
}

async function loadSignature(beacon: Beacon, round: number, proof: Hex | undefined): Promise<Hex | null> {
  const signature = proof ?? (await fetchSignature(beacon, round))
  return signature && (await import('@/bricks/kit/drand/points')).signatureOnChain(signature)
}

async function fetchSignature(beacon: Beacon, round: number): Promise<Hex | null> {
  const http = createHttp({
    clock: { nowMs: () => Date.now() },
    ...hostLimits(),
    demoMarket: isLocal(),
    allow: ssrfExemptionFor(allowedAddresses()),
  })
  fetches++
  try {
    return await fetchRound(beacon, round, { http })
  } catch (error) {
    return orOnFault(error, null)
  } finally {
    fetches--
    await http.close()
  }
}
