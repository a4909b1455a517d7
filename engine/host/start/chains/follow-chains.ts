import { isDeepStrictEqual } from 'node:util'
import { canonicalJson, Fault } from '../../../../bricks/kit'
import type { Store } from '../../../adapters/prisma/store'
import { createSubstrateChain } from '../../../adapters/substrate'
import type { Chain, ChainSettings, SecretVault, SubstrateChain, SubstrateSettings } from '../../../interfaces'
import { warn } from '../../telemetry/log'
import type { NodeFetch } from './node-fetch'
import { type ConfiguredChains, type KnownChains, mergeChains, readStoredChains, settingsToJson } from './stored-chains'
import { readStoredSubstrateChains } from './stored-substrate-chains'

/** The process-wide list of chains, and the `fetch` through which the process calls their RPC nodes. */
export interface ChainAccess {
  followed: FollowedChains
  nodes: NodeFetch
}

/** This process’s view of the installation’s chains, which can change at run time. */
export interface FollowedChains {
  now(): KnownChains
  /** Loads the chains from the database and reloads them on every change notification. Later calls only wait for the first load. */
  follow(): Promise<void>
  /** Loads the chains from the database now, without waiting for a change notification. */
  reload(): Promise<void>
  /** Registers a listener for changes. Listeners are awaited one after another, and a reload completes only when all have resolved. */
  onChange(listener: (known: KnownChains) => Promise<void> | void): void
  close(): Promise<void>
}

/** Tracks the installation’s chains, starting with the chains in the process’s startup settings. */
export function followChains(
  given: ConfiguredChains,
  store: Pick<Store, 'chainRecords' | 'saveChain' | 'secrets' | 'putSecret' | 'listen'>,
  vault: SecretVault,
  log: (message: string) => void = warn,
): FollowedChains {
  let known = mergeChains(given, [])
  const listeners: ((known: KnownChains) => Promise<void> | void)[] = []
  let firstLoad: Promise<void> | undefined
  let lastLoad: Promise<void> = Promise.resolve()
  let unlisten: (() => Promise<void>) | undefined

  async function reload() {
    known = mergeChains(given, ...(await Promise.all([readStoredChains(store, vault, log), readStoredSubstrateChains(store, vault, log)])))
    for (const listener of listeners) await listener(known)
  }
  /** Queues a reload. Reloads run one at a time, so an older result never overwrites a newer one. */
  const queueReload = () => {
    const reading = lastLoad.then(reload)
    lastLoad = reading.catch((error: unknown) => log(`The settings of chains: ${Fault.from(error).message}`))
    return reading
  }
  const begin = async () => {
    unlisten ??= await store.listen('phat_chain_settings', () => void queueReload().catch(() => {}))
    await queueReload()
  }

  return {
    now: () => known,
    follow() {
      firstLoad ??= begin().catch((error) => {
        firstLoad = undefined
        throw error
      })
      return firstLoad
    },
    reload: queueReload,
    onChange(listener) {
      listeners.push(listener)
    },
    async close() {
      await firstLoad?.catch(() => {})
      await unlisten?.()
      await lastLoad
    },
  }
}

/** Syncs a map of chain clients with the `wanted` settings. A chain whose settings are unchanged keeps the same client object. */
export function syncChainClients(
  chains: Map<string, Chain>,
  wanted: readonly ChainSettings[],
  open: (settings: ChainSettings) => Chain,
): void {
  for (const id of chains.keys()) if (!wanted.some((settings) => settings.id === id)) chains.delete(id)
  for (const settings of wanted) {
    const known = chains.get(settings.id)
    if (!known || serializeSettings(known.settings) !== serializeSettings(settings)) chains.set(settings.id, open(settings))
  }
}

/** Does for Substrate chains what `syncChainClients` does for EVM chains. A client measures its block time itself, so that is not compared. */
export function syncSubstrateClients(
  chains: Map<string, SubstrateChain>,
  wanted: readonly SubstrateSettings[],
  fetch: typeof globalThis.fetch,
): void {
  for (const id of chains.keys()) if (!wanted.some((settings) => settings.id === id)) chains.delete(id)
  for (const settings of wanted) {
    const known = { ...chains.get(settings.id)?.settings, blockTimeMs: settings.blockTimeMs }
    if (!isDeepStrictEqual(known, settings)) chains.set(settings.id, createSubstrateChain({ settings, fetch }))
  }
}

const serializeSettings = ({ id, rpcUrls, typedUrls = [], samples, ...settings }: ChainSettings): string =>
  canonicalJson({ id, rpcUrls, typedUrls, samples: samples ?? null, settings: settingsToJson(settings) })
