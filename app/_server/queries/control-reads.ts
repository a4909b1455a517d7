import { type Address, decodeFunctionResult, encodeFunctionData, type Hex, size, zeroAddress } from 'viem'
import type { FeedControl, MovableControl } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { type Chain, createLruCachePerDeps, feedAbi, feedGroupAbi } from '@/engine/server'

/** `MOVE_OPEN_S` of the contract: how long a move can be completed once its delay has passed. */
const MOVE_OPEN_MS = 7 * 86_400_000
const MAX_CONTROL_AGE_MS = 60_000
const CONTROL_AGE_PER_FEED_MS = 3_000

/**
 * Returns for how long the writer and the controller of each of a deployment’s `feedCount` feeds may be cached. The time grows with the
 * count, so that a page’s RPC calls do not. A move takes two days, so it is never missed.
 */
export const controlAgeMsOf = (feedCount: number): number => Math.min((feedCount - 1) * CONTROL_AGE_PER_FEED_MS, MAX_CONTROL_AGE_MS)

type Getter = 'writer' | 'controller' | 'keepsAll' | 'description' | 'pendingMove'

const resultsOf = createLruCachePerDeps<{ result: Promise<Hex | null>; readAtMs: number }>(20_000)

/** Calls a getter, unless it was called within `maxAgeMs`. Returns null if the contract does not exist or the chain does not respond. */
function callGetter(chain: Chain, to: Address, functionName: Getter, maxAgeMs: number): Promise<Hex | null> {
  const [results, key] = [resultsOf(chain), `${to} ${functionName}`]
  const known = results.get(key)
  if (known && Math.abs(Date.now() - known.readAtMs) < maxAgeMs) return known.result
  const result = chain.call({ to, data: encodeFunctionData({ abi: feedAbi, functionName }) }).catch((error: unknown) => {
    results.delete(key)
    return nullOnFault(error)
  })
  results.set(key, { result, readAtMs: Date.now() })
  return result
}

/** Returns the writer of a second-generation feed or of a group, or null if it does not exist or the chain does not respond. */
export async function readWriter(chain: Chain, contract: Address, maxAgeMs = 0): Promise<Address | null> {
  const data = await callGetter(chain, contract, 'writer', maxAgeMs)
  return data && decodeFunctionResult({ abi: feedAbi, functionName: 'writer', data })
}

/** Reads who controls a second-generation feed, and its fixed settings. Returns null if the chain does not respond. */
export async function readFeedControl(chain: Chain, feed: Address, maxAgeMs = 0): Promise<FeedControl | null> {
  const get = (name: Getter) => callGetter(chain, feed, name, maxAgeMs)
  const [movable, keepsAll, description] = await Promise.all([readMovable(chain, feed, maxAgeMs), get('keepsAll'), get('description')])
  if (!movable || !keepsAll || !description) return null
  return {
    ...movable,
    keepsAll: decodeFunctionResult({ abi: feedAbi, functionName: 'keepsAll', data: keepsAll }),
    description: decodeFunctionResult({ abi: feedAbi, functionName: 'description', data: description }),
  }
}

/**
 * Reads the writer, controller and pending writer change of a feed, a group or a router. Returns null if the chain does not respond, or the
 * contract is none of them.
 */
export async function readMovable(chain: Chain, contract: Address, maxAgeMs = 0): Promise<MovableControl | null> {
  const get = (name: Getter) => callGetter(chain, contract, name, maxAgeMs)
  const [writer, controller, move] = await Promise.all([get('writer'), get('controller'), get('pendingMove')])
  if (!writer || !controller || !move || size(writer) !== 32 || size(controller) !== 32 || size(move) !== 96) return null
  const [nextWriter, fromS, nextController] = decodeFunctionResult({ abi: feedAbi, functionName: 'pendingMove', data: move })
  const [fromMs, untilMs] = [fromS * 1000, fromS * 1000 + MOVE_OPEN_MS]
  return {
    writer: decodeFunctionResult({ abi: feedAbi, functionName: 'writer', data: writer }),
    controller: accountOrNull(decodeFunctionResult({ abi: feedAbi, functionName: 'controller', data: controller })),
    pendingMove:
      fromS === 0
        ? null
        : {
            writer: nextWriter,
            controller: accountOrNull(nextController),
            fromMs,
            untilMs,
            state: await moveState(chain, fromMs, untilMs),
          },
  }
}

/** Reads whether a feed group is frozen. The result is never cached, because a freeze acts at once. */
export async function readGroupState(chain: Chain, group: Address): Promise<'absent' | 'active' | 'frozen' | 'unknown'> {
  const getter = { abi: feedGroupAbi, functionName: 'isFrozen' } as const
  try {
    const data = await chain.call({ to: group, data: encodeFunctionData(getter) })
    if (data === null) return 'absent'
    return decodeFunctionResult({ ...getter, data }) ? 'frozen' : 'active'
  } catch (error) {
    return nullOnFault(error) ?? 'unknown'
  }
}

const pendingHeads = new WeakMap<Chain, Promise<number>>()

/** Returns the time of the head block, or 0. Concurrent callers share one request, because many feeds may be moving to a group at once. */
function readHeadTimeMs(chain: Chain): Promise<number> {
  const timeMs =
    pendingHeads.get(chain) ??
    chain
      .head()
      .then(
        (head) => head.timeMs,
        (error: unknown) => nullOnFault(error) ?? 0,
      )
      .finally(() => pendingHeads.delete(chain))
  pendingHeads.set(chain, timeMs)
  return timeMs
}

async function moveState(chain: Chain, fromMs: number, untilMs: number) {
  // The later of both clocks is used, because a chain that mines no empty blocks has an old head, and a development chain’s clock may be
  // ahead.
  const nowMs = Math.max(Date.now(), await readHeadTimeMs(chain))
  return nowMs < fromMs ? 'waiting' : nowMs > untilMs ? 'expired' : 'ready'
}

export const accountOrNull = (address: Address): Address | null => (address === zeroAddress ? null : address)

/** A chain that does not respond is a state that pages show, not an error. */
function nullOnFault(error: unknown): null {
  if (error instanceof Fault) return null
  throw error
}
