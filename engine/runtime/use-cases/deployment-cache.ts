import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { Store } from '../../adapters/prisma/store'
import type { DeploymentRecord } from '../../interfaces'
import { createLruCache } from '../async/lru-cache'
import type { CaseDeps } from './deps'
import type { SecretCases } from './secrets'
import { type VersionStart, versionStart } from './version-start'

/** A deployment with everything needed to start one of its runs. */
export interface CachedDeployment extends VersionStart {
  deployment: DeploymentRecord
  /** Decrypts the owner’s secret with which webhook requests are verified. @throws {Fault} `secret_missing`. */
  secret(): Promise<string | undefined>
}

/** An in-process cache of deployments for webhooks and manual runs, so that a refused request costs no database query. */
export interface DeploymentCache {
  /** Returns a deployment, possibly from the cache, or null if it does not exist. */
  find(id: Hex): Promise<CachedDeployment | null>
  /** Invalidates one deployment, or all, in this process. After an owner’s act, every process does this on a database notification. */
  forget(id?: Hex): void
  /** Invalidates all deployments in every process. Use it for changes that are not an owner’s act, such as a replaced secret. */
  forgetEverywhere(): Promise<void>
  close(): Promise<void>
}

type CacheDeps = Pick<CaseDeps, 'store' | 'catalogue' | 'clock'> & Pick<SecretCases, 'openSecrets'>

/** The lifetime of a cache entry. Notifications normally invalidate entries; this bounds the staleness if one is lost. */
const CACHE_TTL_MS = 10_000
const MAX_CACHE_ENTRIES = 10_000

interface Entry {
  found: Promise<CachedDeployment | null>
  readMs: number
}

/** Creates the deployment cache. It subscribes to change notifications at the first lookup. */
export function createDeploymentCache(deps: CacheDeps): DeploymentCache {
  const { store, clock } = deps
  const read = createBatchLoader(store)
  const known = createLruCache<Entry>(MAX_CACHE_ENTRIES)
  // Unknown ids have their own cache, so that requests for made-up ids cannot evict real deployments.
  const missing = createLruCache<Entry>(MAX_CACHE_ENTRIES)
  let listening: Promise<() => Promise<void>> | undefined
  const forget = (id?: Hex) => {
    for (const cache of [known, missing]) {
      if (id === undefined) cache.clear()
      else cache.delete(id)
    }
  }
  /** Reads a deployment only after subscribing to changes, so that no change between the two is missed. */
  const subscribeAndRead = async (id: Hex) => {
    listening ??= store.listen('phat_deployments', (changed) => forget(changed === '' ? undefined : (changed as Hex)))
    await listening.catch(() => {
      // Without a subscription, entries expire by `CACHE_TTL_MS`. The next read tries to subscribe again.
      listening = undefined
    })
    return read(id)
  }
  return {
    forget,
    async forgetEverywhere() {
      forget()
      // If the notification fails, the other processes’ entries expire by `CACHE_TTL_MS`.
      await store.notify('phat_deployments', '').catch(() => {})
    },
    find(id) {
      const before = known.get(id) ?? missing.get(id)
      // Use the absolute difference, so that setting the clock back does not extend an entry’s life.
      if (before && Math.abs(clock.nowMs() - before.readMs) < CACHE_TTL_MS) return before.found
      const entry: Entry = { found: toCachedDeployment(deps, subscribeAndRead(id)), readMs: clock.nowMs() }
      known.set(id, entry)
      const settle = (found: CachedDeployment | null | undefined) => {
        if (found || known.get(id) !== entry) return
        known.delete(id)
        if (found === null) missing.set(id, entry)
      }
      entry.found.then(settle, () => settle(undefined))
      return entry.found
    },
    async close() {
      await (await listening?.catch(() => undefined))?.()
    },
  }
}

async function toCachedDeployment(deps: CacheDeps, read: Promise<DeploymentRecord | undefined>): Promise<CachedDeployment | null> {
  const deployment = await read
  if (!deployment) return null
  const start = await versionStart(deps, deployment.id, deployment.version)
  const name = start.trigger?.delivery?.secret
  let secret: Promise<string> | undefined
  const openSecret = async (secretName: string) => {
    const [found] = await deps.openSecrets(deployment.owner, [secretName])
    if (!found) throw webhookSecretMissing()
    return found.value
  }
  return {
    ...start,
    deployment,
    async secret() {
      if (name === undefined) return undefined
      if (!secret) {
        secret = openSecret(name)
        // A missing secret stays cached, so that requests cost no query: saving a secret clears the cache. Other failures are retried.
        secret.catch((error: unknown) => {
          if (Fault.from(error).code !== 'secret_missing') secret = undefined
        })
      }
      return secret
    },
  }
}

/**
 * Creates a batching loader: one query runs at a time, and ids requested in the meantime go into the next. A flood of made-up ids therefore
 * uses only one database connection.
 */
function createBatchLoader(store: Pick<Store, 'deployments'>): (id: Hex) => Promise<DeploymentRecord | undefined> {
  let last: Promise<unknown> = Promise.resolve()
  let next: { ids: Set<Hex>; found: Promise<Map<Hex, DeploymentRecord>> } | undefined
  const readAll = async (ids: ReadonlySet<Hex>, before: Promise<unknown>) => {
    await before.catch(() => {})
    next = undefined
    return new Map((await store.deployments({ ids: [...ids] })).map((deployment) => [deployment.id, deployment]))
  }
  return async (id) => {
    if (!next) {
      const ids = new Set<Hex>()
      next = { ids, found: readAll(ids, last) }
      last = next.found
    }
    next.ids.add(id)
    return (await next.found).get(id)
  }
}

/** Builds the fault for a missing webhook secret. The caller is unauthenticated, so the secret’s name is not revealed. */
const webhookSecretMissing = (): Fault =>
  new Fault('secret_missing', 'Webhook signatures for this deployment cannot be verified.', {
    remedy: 'The owner must add the secret that the trigger names, under Settings, Secrets, or with “phat secrets set”.',
  })
