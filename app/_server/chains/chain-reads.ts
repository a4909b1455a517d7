import {
  type Address,
  BaseError,
  createPublicClient,
  type Hex,
  http,
  type PublicClient,
  RpcRequestError,
  TransactionNotFoundError,
  TransactionReceiptNotFoundError,
} from 'viem'
import type { ChainBlock, ChainTransaction, RouteCall, RouteReply, routes } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { ANCHOR_ADDRESS, type Chain, randomnessAddress } from '@/engine/server'
import { database } from '../database'
import { installation } from '../installation'
import { decodeCall, decodeEvent } from './decode-transaction'
import { samplesOf } from './sample-contracts'

const TIMEOUT_MS = 5_000
/** Pages poll every few seconds, so identical requests within about a second share one cached result. */
const CACHE_TTL_MS = 900

/** Looks up an EVM chain of this installation. @throws {Fault} `chain_unknown`. */
export function findChain(id: string): Chain {
  const chain = installation().chains.get(id)
  if (chain) return chain
  throw new Fault('chain_unknown', `This installation has no chain ${id}.`, { remedy: 'Choose one from the list of chains.' })
}

/** Lists the newest blocks of the local chain, or those before a given block. */
export async function listBlocks({
  params: { chain: id },
  query: { before, limit },
}: RouteCall<typeof routes.listBlocks>): Promise<RouteReply<typeof routes.listBlocks>> {
  const chain = localChain(id)
  return cached(`${chain.settings.rpcUrls[0]} ${before} ${limit}`, () =>
    withChainClient(chain, async (client) => {
      const newest = before === undefined ? await client.getBlockNumber() : BigInt(before) - 1n
      const numbers = Array.from({ length: limit }, (_, back) => newest - BigInt(back)).filter((number) => number >= 0n)
      return { blocks: await Promise.all(numbers.map((number) => readBlock(client, number))) }
    }),
  )
}

/** Returns a decoded transaction of the local chain. @throws {Fault} `transaction_unknown`. */
export async function getTransaction({ params: { chain: id, hash } }: RouteCall<typeof routes.getTransaction>): Promise<ChainTransaction> {
  const chain = localChain(id)
  return withChainClient(chain, async (client) => {
    const [transaction, receipt] = await Promise.all([client.getTransaction({ hash }), client.getTransactionReceipt({ hash })]).catch(
      (error: unknown) => {
        if (error instanceof TransactionNotFoundError || error instanceof TransactionReceiptNotFoundError)
          throw new Fault('transaction_unknown', `${chain.settings.name} has no mined transaction ${hash}.`, {
            remedy: 'Wait until it is in a block, or look for it in the list.',
          })
        throw error
      },
    )
    const block = await client.getBlock({ blockNumber: receipt.blockNumber })
    const nameOf = await nameContracts(chain, [...(transaction.to ? [transaction.to] : []), ...receipt.logs.map(({ address }) => address)])
    return {
      hash,
      block: Number(receipt.blockNumber),
      timeMs: Number(block.timestamp) * 1000,
      status: receipt.status,
      from: transaction.from,
      to: transaction.to,
      toName: nameOf(transaction.to),
      valueWei: transaction.value.toString(),
      gasUsed: Number(receipt.gasUsed),
      gasPriceWei: receipt.effectiveGasPrice.toString(),
      feeWei: (receipt.gasUsed * receipt.effectiveGasPrice).toString(),
      call: decodeCall(transaction.input),
      input: transaction.input,
      events: receipt.logs.map(({ address, data, topics }) => ({
        address,
        contractName: nameOf(address),
        event: decodeEvent({ data, topics }),
      })),
    }
  })
}

function localChain(id: string): Chain {
  const chain = findChain(id)
  if (chain.settings.local) return chain
  throw new Fault('chain_not_local', `${chain.settings.name} is not run by this installation.`, {
    remedy: 'Use a block explorer to see its blocks.',
  })
}

async function withChainClient<T>({ settings: { name, rpcUrls } }: Chain, read: (client: PublicClient) => Promise<T>): Promise<T> {
  const client = createPublicClient({ transport: http(rpcUrls[0], { timeout: TIMEOUT_MS, retryCount: 0 }), cacheTime: 0 })
  try {
    return await read(client)
  } catch (error) {
    if (!(error instanceof BaseError) || error.walk((cause) => cause instanceof RpcRequestError) instanceof RpcRequestError) throw error
    throw new Fault('chain_unreachable', `${name} cannot be reached.`, {
      remedy: 'See the log of phat start, which restarts the local chain if it crashes.',
      retry: true,
      cause: error,
    })
  }
}

/** Blocks are not cached by number, because a reorg gives the number to another block. */
async function readBlock(client: PublicClient, number: bigint): Promise<ChainBlock> {
  const { hash, timestamp, gasUsed, gasLimit, transactions } = await client.getBlock({ blockNumber: number })
  return {
    number: Number(number),
    hash,
    timeMs: Number(timestamp) * 1000,
    gasUsed: Number(gasUsed),
    gasLimit: Number(gasLimit),
    transactions: [...transactions],
  }
}

const responseCache = new Map<string, { atMs: number; answer: Promise<unknown> }>()

function cached<T>(key: string, load: () => Promise<T>): Promise<T> {
  const nowMs = Date.now()
  // The distance is absolute, so that an entry also expires if the clock is set back.
  for (const [old, { atMs }] of responseCache) if (Math.abs(nowMs - atMs) > CACHE_TTL_MS) responseCache.delete(old)
  const cacheEntry = responseCache.get(key)
  // The cast is safe because each key is used for only one query.
  if (cacheEntry) return cacheEntry.answer as Promise<T>
  const answer = load()
  responseCache.set(key, { atMs: nowMs, answer })
  return answer
}

/**
 * Returns a function that names those of `addresses` that are this installation’s contracts. A name never follows from a call or an event,
 * because any contract can imitate those.
 */
async function nameContracts({ settings }: Chain, addresses: readonly Address[]): Promise<(address: Hex | null) => string | null> {
  const created = await database().nonce.findMany({
    where: {
      chain: settings.id,
      purpose: 'request_contract',
      OR: [...new Set(addresses)].map((address) => ({ ref: { contains: `/${address.toLowerCase()}` } })),
    },
    select: { ref: true },
  })
  const named = [
    // The relayer creates only routers and `Randomness`, whose name below replaces this one.
    ...created.map(({ ref }) => ({ address: ref.split(/[/#]/)[1] ?? '', name: 'Functions router' })),
    { address: randomnessAddress(settings.id), name: 'Randomness' },
    { address: settings.anchor, name: 'Anchor, generation 1' },
    { address: ANCHOR_ADDRESS, name: 'Anchor, generation 2' },
    { address: settings.feedFactory, name: 'Feed factory' },
    ...samplesOf(settings),
  ]
  const names = new Map(named.map(({ address, name }) => [address.toLowerCase(), name]))
  return (address) => names.get(address?.toLowerCase() ?? '') ?? null
}
