import { type Address, formatUnits, type Hex, slice, zeroAddress } from 'viem'
import { matchesCode } from '../../../adapters/evm/deploy'
import { isRevert } from '../../../adapters/evm/reverts'
import { readRpcError } from '../../../adapters/evm/rpc/rpc'
import { feedAbi, feedGroupAbi, phatFeedAbi } from '../../../contracts/abi.gen'
import { feedDeployed, feedGroupDeployed, phatFeedDeployed, safeCallsDeployed } from '../../../contracts/deployed.gen'
import { type ChainReader, lower, readCode } from './chain-reader'
import type { Control, InspectedFeed, Inspection } from './inspection'
import { readAccount } from './read-account'

/** `MOVE_OPEN_S` of Movable.sol. */
const MOVE_OPEN_MS = 7 * 86_400_000

const OTHER_CODES = new Map<Hex, Inspection['code']>([
  ['0x', 'none'],
  [feedGroupDeployed.code, 'group'],
  [safeCallsDeployed.code, 'safe_module'],
])

/** What the state of a feed and of its group shows, without any history. */
export type FeedState = Omit<InspectedFeed, 'writer'> & { writer: Address }

/** Compares an address’s code with the released feeds, and reads its state if it is one. */
export async function readContracts(reader: ChainReader, address: Address): Promise<{ code: Inspection['code']; feed: FeedState | null }> {
  const { client, blockNumber } = reader
  const code = await readCode(reader, address)
  if (code !== feedDeployed.code && !matchesCode(code, phatFeedDeployed)) return { code: OTHER_CODES.get(code) ?? 'foreign', feed: null }
  const at = { address, abi: phatFeedAbi, blockNumber }
  const [description, decimals, round] = await Promise.all([
    client.readContract({ ...at, functionName: 'description' }),
    client.readContract({ ...at, functionName: 'decimals' }),
    client.readContract({ ...at, functionName: 'latestRoundData' }).catch(nullIfReverted),
  ])
  const value = round && {
    answer: formatUnits(round[1], decimals),
    round: String(round[0]),
    updatedAtMs: Number(round[3]) * 1000,
    isByWriter: null,
  }
  const common = { description, decimals, value, group: null }

  if (code !== feedDeployed.code) {
    const writer = lower(await client.readContract({ ...at, functionName: 'forwarder' }))
    if (!hasOnlyImmutables(code, [BigInt(writer), BigInt(decimals)])) return { code: 'foreign', feed: null }
    const controller = await readAccount(reader, zeroAddress)
    return { code: 'feed', feed: { generation: 1, ...common, writer, controller, pendingMove: null } }
  }

  const feed: FeedState = { generation: 2, ...common, ...(await readMovable(reader, address)) }
  if ((await readCode(reader, feed.writer)) !== feedGroupDeployed.code) return { code: 'feed', feed }
  const { writer, ...control } = await readMovable(reader, feed.writer)
  const isFrozen = await client.readContract({ address: feed.writer, abi: feedGroupAbi, blockNumber, functionName: 'isFrozen' })
  return { code: 'feed', feed: { ...feed, writer, group: { address: feed.writer, isFrozen, ...control } } }
}

/** The code has a copy of an immutable for each use, so a forged feed could report one forwarder and obey another. */
const hasOnlyImmutables = (code: Hex, values: readonly bigint[]): boolean =>
  phatFeedDeployed.immutables.every(({ start, length }) => values.includes(BigInt(slice(code, start, start + length))))

async function readMovable(reader: ChainReader, address: Address): Promise<Control & { writer: Address }> {
  const { client, blockNumber, timeMs } = reader
  const at = { address, abi: feedAbi, blockNumber }
  const [writer, controller, [nextWriter, fromS, nextController]] = await Promise.all([
    client.readContract({ ...at, functionName: 'writer' }).then(lower),
    client.readContract({ ...at, functionName: 'controller' }).then(lower),
    client.readContract({ ...at, functionName: 'pendingMove' }),
  ])
  const move = { writer: lower(nextWriter), controller: lower(nextController), fromMs: fromS * 1000, untilMs: fromS * 1000 + MOVE_OPEN_MS }
  // A controller withdraws a move by proposing the present writer and controller.
  const isPending = fromS !== 0 && timeMs <= move.untilMs && (move.writer !== writer || move.controller !== controller)
  return { writer, controller: await readAccount(reader, controller), pendingMove: isPending ? move : null }
}

function nullIfReverted(error: unknown): null {
  const refusal = readRpcError(error)
  if (refusal && isRevert(refusal)) return null
  throw error
}
