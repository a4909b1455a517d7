import { canonicalJson, Fault } from '../../../bricks/kit'
import { warn } from '../../telemetry/log'
import type { Chain, ChainSettings, SecretVault, Store } from '../../world'
import type { EngineSettings } from '../settings'
import type { NodeFetch } from './node-fetch'
import { joinChains, type KnownChains, readStoredChains, settingsToJson } from './stored-chains'

/** Which chains there are, and how their nodes are asked, for all of a process. */
export interface ChainAccess {
  followed: FollowedChains
  nodes: NodeFetch
}

/** The chains of an installation as this process knows them; they change while it runs. */
export interface FollowedChains {
  now(): KnownChains
  /** Reads what the database says, and again whenever that changes. Calling it again waits for the first time. */
  follow(): Promise<void>
  /** Has each change handed on, one after the other; they count once this has resolved. */
  tell(listener: (known: KnownChains) => Promise<void> | void): void
  close(): Promise<void>
}

/** Follows the chains that are set up, beginning with those that a process was started with. */
export function followChains(
  given: Pick<EngineSettings, 'chains' | 'readOnlyChains'>,
  store: Pick<Store, 'chainRecords' | 'saveChain' | 'secrets' | 'putSecret' | 'listen'>,
  vault: SecretVault,
  log: (message: string) => void = warn,
): FollowedChains {
  let known = joinChains(given, [])
  const listeners: ((known: KnownChains) => Promise<void> | void)[] = []
  let first: Promise<void> | undefined
  let last: Promise<void> = Promise.resolve()
  let unlisten: (() => Promise<void>) | undefined

  async function read() {
    known = joinChains(given, await readStoredChains(store, vault, log))
    for (const listener of listeners) await listener(known)
  }
  /** In their order, so that an older answer never replaces a newer one. */
  const readNext = () => {
    const reading = last.then(read)
    last = reading.catch((error: unknown) => log(`The settings of chains: ${Fault.from(error).message}`))
    return reading
  }
  const begin = async () => {
    unlisten ??= await store.listen('phat_chain_settings', () => void readNext().catch(() => {}))
    await readNext()
  }

  return {
    now: () => known,
    follow() {
      first ??= begin().catch((error) => {
        first = undefined
        throw error
      })
      return first
    },
    tell(listener) {
      listeners.push(listener)
    },
    async close() {
      await first?.catch(() => {})
      await unlisten?.()
      await last
    },
  }
}

/** Keeps a map of open chains in line with settings: what has not changed stays the same object. */
export function keepOpen(chains: Map<string, Chain>, wanted: readonly ChainSettings[], open: (settings: ChainSettings) => Chain): void {
  for (const id of chains.keys()) if (!wanted.some((settings) => settings.id === id)) chains.delete(id)
  for (const settings of wanted) {
    const known = chains.get(settings.id)
    if (!known || textOf(known.settings) !== textOf(settings)) chains.set(settings.id, open(settings))
  }
}

const textOf = ({ id, rpcUrls, typedUrls = [], samples, ...settings }: ChainSettings): string =>
  canonicalJson({ id, rpcUrls, typedUrls, samples: samples ?? null, settings: settingsToJson(settings) })
