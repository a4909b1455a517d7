import type { ConfigIssue } from './config-issue'

/** How far the block that a brick reads is behind the chain’s head, with the setting that causes it. */
export interface FinalityLag extends Pick<ConfigIssue, 'fix'> {
  lagMs: number
  tag: 'finalized' | 'safe'
  path: string
}
