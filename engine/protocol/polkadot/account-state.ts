import { type Hex, hexToBytes } from 'viem'
import * as z from 'zod'
import { decodeAnySs58, encodeSs58 } from '../../../bricks/kit/chains/ss58'
import type { SubstrateBlock, SubstrateChain } from '../../interfaces/substrate-chain'
import { countsRelayBlocks, dialectOf, MAX_LIFE_BLOCKS } from './dialect'
import { notWritable, toHex } from './encode-call'
import { decodeFeedValue, decodeMark, decodeWorkers, type FeedValue, MARK_KEY, type Mark, parseReceiver, WORKERS_KEY } from './feed-value'
import type { ProxyEntry } from './proxies'
import { decodeRecord, NO_COLLECTION } from './proxy-record'
import { type DeploymentAccount, timepointSchema } from './request'

/** The methods that reading an account’s state needs. */
export type StateReader = Pick<SubstrateChain, 'runtimeAt' | 'storage' | 'storageKeys'>

/** An account as the codecs decode it, converted to hex. */
export const decodedAccount = z.string().transform((address, context) => {
  const id = decodeAnySs58(address)
  if (!id) context.addIssue({ code: 'custom', message: 'Not an account.' })
  return id ?? z.NEVER
})

/** Reads a storage entry by the metadata of `block`. Returns null if the key or the entry is absent. @throws {Fault} `chain_not_writable`. */
export async function readEntry<Schema extends z.ZodType>(
  chain: StateReader,
  [pallet, entry, ...keys]: [pallet: string, entry: string, ...keys: unknown[]],
  schema: Schema,
  block: Hex,
): Promise<z.output<Schema> | null> {
  const { build, decoded } = (await chain.runtimeAt(block)).metadata
  if (!decoded.pallets.find(({ name }) => name === pallet)?.storage?.items.some(({ name }) => name === entry)) return null
  const codecs = build.buildStorage(pallet, entry)
  const bytes = await chain.storage(codecs.keys.enc(...keys), block)
  if (bytes === null) return null
  const parsed = schema.safeParse(codecs.value.dec(bytes))
  if (parsed.success) return parsed.data
  throw notWritable(`${pallet}.${entry} has an unknown layout`)
}

const balanceSchema = z.object({ nonce: z.number(), data: z.object({ free: z.bigint(), reserved: z.bigint() }) })

/** Reads an account’s nonce, and its free and reserved balance in planck. */
export async function readBalance(
  chain: StateReader,
  account: Hex,
  block: Hex,
): Promise<{ nonce: number; free: bigint; reserved: bigint }> {
  const found = await readEntry(chain, ['System', 'Account', encodeSs58(account)], balanceSchema, block)
  return { nonce: found?.nonce ?? 0, free: found?.data.free ?? 0n, reserved: found?.data.reserved ?? 0n }
}

const proxySchema = z.object({ delegate: decodedAccount, proxy_type: z.object({ type: z.string() }), delay: z.number() })

/** Reads the proxies of an account. */
export async function readProxies(chain: StateReader, account: Hex, block: Hex): Promise<ProxyEntry[]> {
  const found = await readEntry(chain, ['Proxy', 'Proxies', encodeSs58(account)], z.tuple([z.array(proxySchema), z.unknown()]), block)
  return (found?.[0] ?? []).map(({ delegate, proxy_type, delay }) => ({ delegate, type: proxy_type.type, delay }))
}

/** Reads the owner of a collection, or null if there is no such collection. */
export async function readCollectionOwner(chain: StateReader, collection: number, block: Hex): Promise<Hex | null> {
  const { pallet, storage } = dialectOf((await chain.runtimeAt(block)).metadata)
  return (await readEntry(chain, [pallet, storage.collection, collection], z.object({ owner: decodedAccount }), block))?.owner ?? null
}

/** Reads an attribute of a collection, or null if it is not set. */
export async function readAttribute(chain: StateReader, collection: number, key: Hex, block: Hex): Promise<Hex | null> {
  const { pallet, attributeKeys } = dialectOf((await chain.runtimeAt(block)).metadata)
  const schema = z.tuple([z.instanceof(Uint8Array), z.unknown()])
  const found = await readEntry(chain, [pallet, 'Attribute', ...attributeKeys(collection, key)], schema, block)
  return found && toHex(found[0])
}

/** Reads the feed that a report’s receiver names, or null if it has no value yet. */
export async function readFeedValue(chain: StateReader, receiver: Hex, block: Hex): Promise<FeedValue | null> {
  const { collection, key } = parseReceiver(receiver)
  const value = key && collection !== NO_COLLECTION && (await readAttribute(chain, collection, key, block))
  return (value && decodeFeedValue(value)) || null
}

type AccountRef = Pick<DeploymentAccount, 'address' | 'collection'>

/** Reads an account’s mark, which identifies the last run that was delivered to it. Returns null if none was. */
export async function readMark(chain: StateReader, { address, collection }: AccountRef, block: Hex): Promise<Mark | null> {
  if (collection === NO_COLLECTION) return decodeRecord(await readProxies(chain, address, block))?.mark ?? null
  const value = await readAttribute(chain, collection, MARK_KEY, block)
  return value && decodeMark(value)
}

/** Reads the roster indexes that an account’s handovers last listed. Operators are not listed. */
export async function readWorkers(chain: StateReader, { address, collection }: AccountRef, block: Hex): Promise<readonly number[]> {
  if (collection === NO_COLLECTION) return decodeRecord(await readProxies(chain, address, block))?.workers ?? []
  return decodeWorkers((await readAttribute(chain, collection, WORKERS_KEY, block)) ?? '0x')
}

/** Reads the number of a collection’s only item, which counts its updates. Returns null before the first handover. */
export async function readCounter(chain: StateReader, collection: number, block: Hex): Promise<number | null> {
  const { metadata } = await chain.runtimeAt(block)
  const { pallet, storage } = dialectOf(metadata)
  const [key] = await chain.storageKeys(metadata.build.buildStorage(pallet, storage.item).keys.enc(collection), 1, block)
  // The key ends with the item’s number, a little-endian u32.
  return key ? new DataView(hexToBytes(`0x${key.slice(-8)}`).buffer).getUint32(0, true) : null
}

/** The on-chain state that decides whether a call on a deployment’s account may be signed. */
export interface AccountState {
  proxies: ProxyEntry[]
  /** Also true for an account that needs no collection. */
  ownsCollection: boolean
  counter: number | null
  mark: Mark | null
}

/** Reads the state of a deployment’s account. */
export async function readAccountState(chain: StateReader, account: AccountRef, block: Hex): Promise<AccountState> {
  const { address, collection } = account
  if (collection === NO_COLLECTION) {
    const proxies = await readProxies(chain, address, block)
    const { counter = null, mark = null } = decodeRecord(proxies) ?? {}
    return { proxies, ownsCollection: true, counter, mark }
  }
  const [proxies, owner, counter, mark] = await Promise.all([
    readProxies(chain, address, block),
    readCollectionOwner(chain, collection, block),
    readCounter(chain, collection, block),
    readMark(chain, account, block),
  ])
  // An account must never have two counters, or a run could be delivered once with each.
  return { proxies, ownsCollection: owner === address && !decodeRecord(proxies), counter, mark }
}

const operationSchema = z.object({ when: timepointSchema, depositor: decodedAccount, approvals: z.array(decodedAccount) })

/** Reads an open multisig operation, or null if there is none for this call. */
export const readOperation = (chain: StateReader, multisig: Hex, callHash: Hex, block: Hex) =>
  readEntry(chain, ['Multisig', 'Multisigs', encodeSs58(multisig), callHash], operationSchema, block)

/** Reads the relay chain’s height as a parachain’s block knows it, or null on other chains. */
export const readRelayHeight = (chain: StateReader, block: Hex): Promise<number | null> =>
  readEntry(chain, ['ParachainSystem', 'LastRelayChainBlockNumber'], z.number(), block)

/** Reads the relay chain’s height if that is what `nfts` counts. Returns null if it counts the chain’s own blocks. */
export const readCountedRelayHeight = async (chain: StateReader, block: Hex): Promise<number | null> =>
  countsRelayBlocks((await chain.runtimeAt(block)).metadata) ? readRelayHeight(chain, block) : null

const RELAY_BLOCK_MS = 6_000
const MIN_BLOCK_MS = 500

/** Returns the number that the block at `untilMs` will have, in the blocks that `nfts` counts. */
export async function lastBlockAt(
  chain: StateReader & Pick<SubstrateChain, 'settings'>,
  at: Omit<SubstrateBlock, 'parentHash'>,
  untilMs: number,
): Promise<number> {
  const relayHeight = await readCountedRelayHeight(chain, at.hash)
  const blockMs = relayHeight === null ? Math.max(chain.settings.blockTimeMs, MIN_BLOCK_MS) : RELAY_BLOCK_MS
  return (relayHeight ?? at.number) + Math.min(Math.max(0, Math.ceil((untilMs - at.timeMs) / blockMs)), MAX_LIFE_BLOCKS)
}
