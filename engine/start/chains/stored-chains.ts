import { createHash } from 'node:crypto'
import * as z from 'zod'
import { canonicalJson, type Json } from '../../../bricks/kit'
import type { ChainSettings, ChainState, SecretVault, Store } from '../../world'
import { chainSettingsSchema, type EngineSettings, type ReadableChain } from '../settings'

/** An RPC address with whether it was typed on a page. */
const nodesSchema = z.array(z.object({ url: z.url(), isTyped: z.boolean() }))
export type StoredNode = z.output<typeof nodesSchema>[number]

/** What the database says of a chain beside its RPC addresses; contracts are missing until they stand, and all of it where a chain is only read. */
export const storedSettingsSchema = chainSettingsSchema.omit({ id: true, rpcUrls: true }).partial()
export type StoredSettings = z.output<typeof storedSettingsSchema>

/** A chain as the database has it, its RPC addresses opened. */
export interface StoredChain {
  id: string
  state: ChainState
  settings: StoredSettings
  nodes: StoredNode[]
  takenFrom: string | null
  setup: Json
}

/** Under whom RPC addresses are sealed: no key that could sign in. */
const NOBODY = '0x'

type Place = Pick<Store, 'chainRecords' | 'saveChain' | 'secrets' | 'putSecret'>

/** Reads every chain of the database. One whose addresses do not open is told and left out. */
export async function readStoredChains(store: Place, vault: SecretVault, log: (message: string) => void): Promise<StoredChain[]> {
  const records = await store.chainRecords()
  if (records.length === 0) return []
  const sealed = await store.secrets(NOBODY)
  return records.flatMap(({ settings, ...record }) => {
    const secret = sealed.find(({ name }) => name === record.id)
    try {
      const nodes = secret ? nodesSchema.parse(JSON.parse(vault.open(secret))) : []
      return [{ ...record, settings: storedSettingsSchema.parse(settings), nodes }]
    } catch (error) {
      log(`The settings of chain ${record.id} cannot be read: ${error instanceof Error ? error.message : error}`)
      return []
    }
  })
}

/** Writes a chain down with its RPC addresses. */
export async function storeChain(store: Place, vault: SecretVault, chain: StoredChain, atMs: number): Promise<void> {
  const { nodes, settings, ...record } = chain
  const hosts = [...new Set(nodes.map(({ url }) => new URL(url).host))].sort()
  await store.putSecret(vault.seal(JSON.stringify(nodes), { owner: NOBODY, name: chain.id, hosts }), atMs)
  await store.saveChain({ ...record, settings: settingsToJson(settings) }, atMs)
}

/** Settings as JSON, wei as decimal strings. */
export const settingsToJson = ({ fees, ...settings }: StoredSettings): Record<string, Json> =>
  z
    .record(z.string(), z.json())
    .parse(JSON.parse(JSON.stringify({ ...settings, ...(fees ? { fees: { ...fees, capWei: String(fees.capWei) } } : {}) })))

/** What settings files say of chains beside the first one, as it would be stored. */
function chainsOfFiles({ chains, readOnlyChains = [] }: Pick<EngineSettings, 'chains' | 'readOnlyChains'>): StoredChain[] {
  const nodesOf = ({ rpcUrls }: ReadableChain) => rpcUrls.map((url) => ({ url, isTyped: false }))
  const written = chains.slice(1).map(
    ({ id, rpcUrls, typedUrls: _, samples: __, ...settings }): Omit<StoredChain, 'takenFrom'> => ({
      ...{ id, settings, state: 'ready', setup: null },
      nodes: nodesOf({ id, rpcUrls }),
    }),
  )
  const read = readOnlyChains
    .filter(({ id }) => !chains.some((chain) => chain.id === id))
    .map((chain): Omit<StoredChain, 'takenFrom'> => ({ id: chain.id, settings: {}, state: 'reading', setup: null, nodes: nodesOf(chain) }))
  return [...written, ...read].map((chain) => ({ ...chain, takenFrom: digestOf(chain) }))
}

const digestOf = ({ id, settings, nodes }: Omit<StoredChain, 'takenFrom'>): string =>
  createHash('sha256')
    .update(canonicalJson({ id, settings: settingsToJson(settings), nodes }))
    .digest('hex')

/**
 * Takes over what `chains.json` and `nodes.json` say, each entry once: what is changed on a page afterwards stands until the entry itself changes.
 */
export async function takeOverFiles(
  settings: Pick<EngineSettings, 'chains' | 'readOnlyChains'>,
  store: Place,
  vault: SecretVault,
  atMs: number,
): Promise<void> {
  const files = chainsOfFiles(settings)
  if (files.length === 0) return
  // What cannot be read any more is taken over anew.
  const stored = await readStoredChains(store, vault, () => {})
  for (const chain of files) {
    const standing = stored.find(({ id }) => id === chain.id)
    if (standing?.takenFrom === chain.takenFrom) continue
    const isWritten = standing?.state === 'ready' || standing?.state === 'adding'
    await storeChain(store, vault, isWritten && chain.state === 'reading' ? withNodesOf(chain, standing) : chain, atMs)
  }
}

/** An entry of `nodes.json` names nodes: it takes no contracts from a chain that is written to. */
const withNodesOf = ({ nodes, takenFrom }: StoredChain, standing: StoredChain): StoredChain => ({
  ...standing,
  takenFrom,
  nodes: withTyped(nodes, urlsOf(standing.nodes).typedUrls),
})

/** Nodes, and after them those addresses typed on a page that are new. */
export const withTyped = (nodes: readonly StoredNode[], urls: readonly string[]): StoredNode[] => [
  ...nodes,
  ...[...new Set(urls)].filter((url) => !nodes.some((node) => node.url === url)).map((url) => ({ url, isTyped: true })),
]

/** Chains as they are to be used: those that are written to, the first one first, and all that may be read. */
export interface KnownChains {
  chains: ChainSettings[]
  readable: ReadableChain[]
  /** What the database says, those too that are being added or were removed. */
  stored: readonly StoredChain[]
}

/** Joins what a process was started with and what the database says. A process that was started with files reads them until an engine took them over. */
export function joinChains(given: Pick<EngineSettings, 'chains' | 'readOnlyChains'>, stored: readonly StoredChain[]): KnownChains {
  const [home] = given.chains
  const isStored = ({ id }: ReadableChain) => stored.some((chain) => chain.id === id)
  const chains = [
    ...(home ? [withChanges(home, stored)] : []),
    ...given.chains.slice(1).filter((chain) => !isStored(chain)),
    ...stored.filter(({ id, state }) => id !== home?.id && state === 'ready').flatMap((chain) => settingsOf(chain) ?? []),
  ]
  const onlyRead = [
    ...(given.readOnlyChains ?? []).filter((chain) => !isStored(chain)),
    ...stored.filter(({ state }) => state === 'reading' || state === 'adding').map(({ id, nodes }) => ({ id, ...urlsOf(nodes) })),
  ]
  return { chains, readable: [...chains, ...onlyRead.filter(({ id }) => !chains.some((chain) => chain.id === id))], stored }
}

/** The first chain is the one that the process was started with; what a page changed about it counts beside that. */
function withChanges(home: ChainSettings, stored: readonly StoredChain[]): ChainSettings {
  const changes = stored.find(({ id, state }) => id === home.id && state === 'ready')
  if (!changes) return home
  const { settings } = changes
  const { blockTimeMs = home.blockTimeMs, finality = home.finality, fees = home.fees, gas = home.gas, name = home.name } = settings
  const more = changes.nodes.filter(({ url }) => !home.rpcUrls.includes(url))
  const { rpcUrls, typedUrls } = urlsOf(more)
  return { ...home, blockTimeMs, finality, fees, gas, name, rpcUrls: [...home.rpcUrls, ...rpcUrls], typedUrls }
}

const none = `0x${'00'.repeat(20)}`

/** A chain’s settings as they are used; without contracts these are at address zero. Undefined where something else is missing. */
export function settingsOf({ id, settings, nodes }: StoredChain): ChainSettings | undefined {
  const urls = urlsOf(nodes)
  const whole = chainSettingsSchema.safeParse({ anchor: none, feedFactory: none, ...settingsToJson(settings), id, rpcUrls: urls.rpcUrls })
  return whole.success ? { ...whole.data, ...urls } : undefined
}

const urlsOf = (nodes: readonly StoredNode[]) => ({
  rpcUrls: nodes.map(({ url }) => url),
  typedUrls: nodes.filter(({ isTyped }) => isTyped).map(({ url }) => url),
})
