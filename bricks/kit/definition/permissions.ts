/** The external resources that a brick may access, per worker and run. */
export interface Permissions {
  /**
   * Host names, with `:port` if the port is not the scheme’s default. List a host once for each request of a run, not counting retries,
   * because the entries are also used to count requests.
   */
  hosts?: readonly string[]
  chainsRead?: readonly string[]
  gatewayTrust?: boolean
  /** The names of the secrets that the brick sends. See `secretNames`. */
  secrets?: readonly string[]
}

/** The maximum resources that a brick may use, per worker and run. */
export interface Limits extends Partial<Usage> {
  /** The part of the limits that a loop needs only once, because all its items make the same chain requests. The rest counts per item. */
  shared?: Pick<Usage, 'requests' | 'bytes'>
}

/** Resource usage: the number of requests, the bytes of responses, and the time taken. */
export interface Usage {
  requests: number
  bytes: number
  timeMs: number
}
