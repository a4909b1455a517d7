import { hideNodeHosts } from '@/engine/server'
import { database } from '../database'
import { Refusal } from '../http/problem'
import { installation } from '../installation'
import { runJob } from '../jobs/run-job'
import { hasLargeEvidence } from '../runs/run-size'

export const MAX_PUBLIC_EVIDENCE_BYTES = 4_000_000

/** Refuses evidence on a status page. `why` is public. */
export const evidenceWithheld = (why: string): Refusal =>
  new Refusal('evidence_private', why, 'Verify the committee’s signatures instead, or ask the feed’s owner for the evidence.')

/** Builds a run’s evidence for anonymous visitors. @throws {Refusal} `evidence_private` if it is too large or names an RPC node. */
export async function loadPublicEvidence(run: `0x${string}`): Promise<string> {
  const tooLarge = evidenceWithheld('The run’s evidence is too large for a status page.')
  if (await hasLargeEvidence(database(), run)) throw tooLarge
  // The job has no abort signal, because other visitors may be waiting for the same result.
  const response = await runJob({ name: 'evidence', run }, { lane: 'statusPage' })
  if (Number(response.headers.get('content-length')) > MAX_PUBLIC_EVIDENCE_BYTES) {
    await response.body?.cancel()
    throw tooLarge
  }
  const text = await response.text()
  const { chains, substrateChains } = installation()
  const rpcUrls = [...chains.values(), ...substrateChains.values()].flatMap(({ settings }) => settings.rpcUrls)
  // A worker’s failed chain read can name a node. The record is signed, so the host cannot be masked.
  if (hideNodeHosts(text, rpcUrls) !== text) throw evidenceWithheld('The run’s evidence names an RPC node, so it is not public.')
  return text
}
