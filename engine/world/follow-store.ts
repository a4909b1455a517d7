import type { Hex } from 'viem'
import type { Sighting } from '../../bricks/kit'
import type { WatchCursor } from '../chain-watch/place'
import type { ChainId } from './chain'
import type { NewRun } from './run-store'

/** Which version of a deployment follows a chain, and since when without a pause. What was found for another is not kept. */
export interface Following {
  deployment: Hex
  version: number
  sinceMs: number
}

/** What keeps a chain from being followed. */
export interface FollowProblem {
  code: string
  message: string
  remedy: string
  sinceMs: number
}

/** A running deployment that a chain wakes. */
export interface ChainCursor extends Following {
  /** When its owner or the operator last changed it. */
  changedMs: number
  /** Null before the first look. */
  place: WatchCursor | null
  problem: FollowProblem | null
}

/** Something that is to start a run. */
export interface Sighted {
  /** Of its run. */
  key: string
  name: string
  sighting: Sighting
  /** Where it stands in its block. */
  position: readonly number[]
  /** Later than this it is too old to run, Unix ms. */
  untilMs: number
}

/** What a look found. */
export interface CursorChange extends Following {
  sighted: readonly Sighted[]
  /** Absent where blocks were only searched again. */
  moved?: Pick<ChainCursor, 'place' | 'problem'>
  /** A skipped run that tells of blocks that were left out. */
  gap?: NewRun | undefined
}

/** The first in a deployment’s queue. */
export interface NextSighted extends Following, Omit<Sighted, 'position'> {
  /** An engine still has something to do for an earlier run. */
  isDriven: boolean
  /** An earlier run has not ended. */
  isBusy: boolean
  /** It was run when it stood in another block. */
  isRepeat: boolean
  /** So many wait that no more should be looked for. */
  isFull: boolean
}

/** How far deployments have followed their chains, and what waits for its run. */
export interface FollowStore {
  followedChains(): Promise<ChainId[]>
  chainCursors(chain: ChainId): Promise<ChainCursor[]>
  /** Queues what is new and moves cursors, together. Returns whose changes were kept. */
  keepSighted(changes: readonly CursorChange[]): Promise<Hex[]>
  nextSighted(chain: ChainId): Promise<NextSighted[]>
  /** Takes one out of its queue and starts its run, together; it stays while the deployment is busy, or has changed. True when it is out. */
  runSighted(next: NextSighted, run: NewRun | null): Promise<boolean>
  /** Forgets one that waits, so that it can be found again. */
  dropSighted(next: NextSighted): Promise<void>
  /** Forgets those that were too old already at a time. */
  forgetSighted(atMs: number): Promise<void>
}
