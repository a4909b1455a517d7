import type { Hex } from 'viem'
import { Fault } from '../../../bricks/kit'
import type { DeploymentRecord, Store } from '../../world'
import { createLruCache } from '../async/lru-cache'
import type { SecretCases } from './secrets'
import { type VersionStart, versionStart } from './version-start'
import type { CaseWorld } from './world'

/** What it takes to start a run of a deployment. */
export interface KnownDeployment extends VersionStart {
  deployment: DeploymentRecord
  /** The owner’s secret that messages are checked with. @throws {Fault} `secret_missing`. */
  secret(): Promise<string | undefined>
}

/** Deployments that somebody wants to run, remembered in this process, so that who is refused costs no query. */
export interface KnownDeployments {
  /** A deployment as it was a moment ago; null when there is none. */
  find(id: Hex): Promise<KnownDeployment | null>
  /** Forgets a deployment that has changed, or all, in this process. An owner’s act is heard of by every process. */
  forget(id?: Hex): void
  /** Forgets all, in every process: for what no owner’s act changes, such as a secret. */
  forgetEverywhere(): Promise<void>
  close(): Promise<void>
}

type KnownWorld = Pick<CaseWorld, 'store' | 'catalogue' | 'clock'> & Pick<SecretCases, 'openSecrets'>

/** Changes are told; this is how long one may go unnoticed when its notification was lost. */
const knownMs = 10_000
const maxKnown = 10_000

interface Entry {
  found: Promise<KnownDeployment | null>
  readMs: number
}

/** Remembers deployments, and listens for their changes from the first one on. */
export function createKnownDeployments(world: KnownWorld): KnownDeployments {
  const { store, clock } = world
  const read = createReader(store)
  const known = createLruCache<Entry>(maxKnown)
  // Apart, so that made-up addresses push out no deployment.
  const missing = createLruCache<Entry>(maxKnown)
  let listening: Promise<() => Promise<void>> | undefined
  const forget = (id?: Hex) => {
    for (const memory of [known, missing]) {
      if (id === undefined) memory.clear()
      else memory.delete(id)
    }
  }
  /** Reads a deployment once its changes are heard of, so that none falls between. */
  const readHeard = async (id: Hex) => {
    listening ??= store.listen('phat_deployments', (changed) => forget(changed === '' ? undefined : (changed as Hex)))
    await listening.catch(() => {
      // Without it, what is known ends by its age.
      listening = undefined
    })
    return read(id)
  }
  return {
    forget,
    async forgetEverywhere() {
      forget()
      // Where this does not come through, what is known ends by its age.
      await store.notify('phat_deployments', '').catch(() => {})
    },
    find(id) {
      const before = known.get(id) ?? missing.get(id)
      // A clock that went back makes nothing young again.
      if (before && Math.abs(clock.nowMs() - before.readMs) < knownMs) return before.found
      const entry: Entry = { found: open(world, readHeard(id)), readMs: clock.nowMs() }
      known.set(id, entry)
      const settle = (found: KnownDeployment | null | undefined) => {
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

async function open(world: KnownWorld, read: Promise<DeploymentRecord | undefined>): Promise<KnownDeployment | null> {
  const deployment = await read
  if (!deployment) return null
  const start = await versionStart(world, deployment.id, deployment.version)
  const name = start.trigger?.delivery?.secret
  let secret: Promise<string> | undefined
  const openSecret = async (wanted: string) => {
    const [found] = await world.openSecrets(deployment.owner, [wanted])
    if (!found) throw uncheckable()
    return found.value
  }
  return {
    ...start,
    deployment,
    async secret() {
      if (name === undefined) return undefined
      if (!secret) {
        secret = openSecret(name)
        // It may be there at the next message.
        secret.catch(() => {
          secret = undefined
        })
      }
      return secret
    },
  }
}

/** Reads deployments by one query at a time, for all that are asked for meanwhile: however many addresses are made up, they hold one connection. */
function createReader(store: Pick<Store, 'deployments'>): (id: Hex) => Promise<DeploymentRecord | undefined> {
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

/** Anybody may send a message, so the secret is not named. */
const uncheckable = (): Fault =>
  new Fault('secret_missing', 'Messages for this deployment cannot be checked.', {
    remedy: 'Its owner adds the secret that its trigger names, under Settings, Secrets.',
  })
