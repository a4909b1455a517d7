import { type Address, decodeFunctionResult, type Hex, size, zeroAddress } from 'viem'
import type { FeedControl, MovableControl } from '@/app/_schemas'
import { Fault } from '@/bricks/kit'
import { type Chain, callMovable, decodeMove, feedAbi, type MovableGetter, readIsFrozen, readMovableWriter } from '@/engine/server'

/** Returns null if the contract does not exist or the chain does not respond. */
const callGetter = (chain: Chain, to: Address, name: MovableGetter, maxAgeMs: number): Promise<Hex | null> =>
  callMovable(chain, to, name, { maxAgeMs, nowMs: Date.now() }).catch(nullOnFault)

/** Returns the writer of a second-generation feed or of a group, or null if it does not exist or the chain does not respond. */
export const readWriter = (chain: Chain, contract: Address): Promise<Address | null> =>
  readMovableWriter(chain, contract, { maxAgeMs: 0, nowMs: Date.now() }).catch(nullOnFault)

/** Reads who controls a second-generation feed, and its fixed settings. Returns null if the chain does not respond. */
export async function readFeedControl(chain: Chain, feed: Address, maxAgeMs = 0): Promise<FeedControl | null> {
  const get = (name: MovableGetter) => callGetter(chain, feed, name, maxAgeMs)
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
  const get = (name: MovableGetter) => callGetter(chain, contract, name, maxAgeMs)
  const [writer, controller, move] = await Promise.all([get('writer'), get('controller'), get('pendingMove')])
  if (!writer || !controller || !move || size(writer) !== 32 || size(controller) !== 32 || size(move) !== 96) return null
  const next = decodeMove(move)
  return {
    writer: decodeFunctionResult({ abi: feedAbi, functionName: 'writer', data: writer }),
    controller: accountOrNull(decodeFunctionResult({ abi: feedAbi, functionName: 'controller', data: controller })),
    pendingMove: next && { ...next, controller: accountOrNull(next.controller), state: await moveState(chain, next.fromMs, next.untilMs) },
  }
}

/** Reads whether a feed group exists, and whether it is frozen. */
export const readGroupState = (chain: Chain, group: Address): Promise<'absent' | 'active' | 'frozen' | 'unknown'> =>
  readIsFrozen(chain, group).then(
    (isFrozen) => {
      if (isFrozen === null) return 'absent'
      return isFrozen ? 'frozen' : 'active'
    },
    (error: unknown) => nullOnFault(error) ?? 'unknown',
  )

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
