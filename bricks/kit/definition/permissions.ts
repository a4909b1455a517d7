/** What a brick may reach and how often, per worker and run. */
export interface Permissions {
  /** Host names, with `:port` when it is not the scheme’s own; one entry for each request of a run without retries, so that requests can be counted. */
  hosts?: readonly string[]
  chainsRead?: readonly string[]
  gatewayTrust?: boolean
  /** Names of secrets it sends; see {@link secretNames}. */
  secrets?: readonly string[]
}

/** The most a brick may use, per worker and run. */
export interface Limits extends Partial<Usage> {
  /** The part of it that a loop needs once for all its items, because they ask a chain the same; the rest counts for each. */
  shared?: Pick<Usage, 'requests' | 'bytes'>
}

/** Requests, bytes of replies and time. */
export interface Usage {
  requests: number
  bytes: number
  timeMs: number
}
