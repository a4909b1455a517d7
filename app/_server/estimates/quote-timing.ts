import { setTimeout as sleep } from 'node:timers/promises'
import type { Quote } from '@/app/_schemas'
import type { BundleContent, DeploymentTerms } from '@/engine/core'
import { assumePace, type ChainPace, chainOverHttp, chainReaderOf, createHttp, measurePace, timingOf } from '@/engine/server'
import { catalogue } from '../catalogue'
import { installation } from '../installation'
import { createShortCache } from '../short-cache'

/** How long a quote waits for a chain. A slower measurement still serves the next quote. */
const MEASURE_MS = 3_000
const measured = createShortCache<ChainPace>({ ttlMs: 30_000, maxSize: 100 })

/** Says how soon a workflow would react and how often it could act, on its chains. */
export async function quoteTiming(content: BundleContent, terms: Pick<DeploymentTerms, 'targets'>): Promise<Quote['timing']> {
  const written = Object.values(terms.targets).flatMap((targets) => targets.map(({ chain }) => chain))
  const paceOf = await readPaces([...written, ...content.permissions.chainsRead])
  return timingOf({ content, terms, paceOf, nowMs: Date.now() }, catalogue)
}

/** Measures the pace of chains, and returns its lookup. */
export async function readPaces(chains: readonly string[]): Promise<(chain: string) => ChainPace> {
  const paces = new Map(await Promise.all([...new Set(chains)].map(async (chain) => [chain, await readPace(chain)] as const)))
  return (chain) => paces.get(chain) ?? assumePace(chain)
}

function readPace(chain: string): Promise<ChainPace> {
  const { chains, substrateChains } = installation()
  const assumed = assumePace(chain, (chains.get(chain) ?? substrateChains.get(chain))?.settings)
  const measuring = measured(JSON.stringify([chain, assumed]), async () => {
    const clock = { nowMs: () => Date.now() }
    const http = createHttp({ clock })
    const reader = chainReaderOf(chainOverHttp(installation().withChainReads(http, clock)), chain)
    return measurePace(reader, assumed).finally(() => http.close())
  })
  // Without a measurement, the timing uses the chain’s profile, or says that it is unknown.
  return Promise.race([measuring.catch(() => assumed), sleep(MEASURE_MS, assumed, { ref: false })])
}
