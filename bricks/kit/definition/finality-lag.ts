import type { ConfigIssue } from './config-issue'

/** How far the block that a brick reads is behind the chain’s head, with the setting that causes it. */
export interface FinalityLag extends Pick<ConfigIssue, 'fix'> {
  lagMs: number
  tag: 'finalized' | 'safe'
  path: string
}

/** The block that a brick reads: the newest one that `tag` has reached, and that is older than the run by an offset. */
export interface BlockRead {
  chain: string
  /** `usual` is the chain’s own finality. */
  tag: 'usual' | 'finalized' | 'safe' | 'latest'
  /** The largest offset, which includes any rounding of the time. */
  offsetMs: number
  /** Whether it reads the trigger’s own block instead, behind a trigger on the same chain. */
  followsTrigger: boolean
}
