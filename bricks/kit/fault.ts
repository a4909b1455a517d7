/** A data source that returned no value: its display name and its error message. */
export interface MissedSource {
  title: string
  message: string
}

/** A one-click fix for a fault: new values for some settings of the brick that failed. */
export interface SettingsFix {
  title: string
  settings: Record<string, string | number | boolean>
}

/**
 * What a fault’s message says, as fields for the code that decides on it. `toJSON` leaves them out, so they reach no trace, signature or
 * evidence, and a fault that is restored from that form has none.
 */
export interface FaultFacts {
  /** Whether a request to a chain took too long, for this client, for the node itself or for a gateway between them. */
  isTimeout?: boolean | undefined
  /** The HTTP status with which a chain’s node refused a request. */
  httpStatus?: number | undefined
  /** Why a call to a contract reverted. */
  revertReason?: string | undefined
  /** The code of the fault that this one reports under a more general code. */
  causeCode?: string | undefined
}

/** The details of a {@link Fault} besides its code and message. */
export interface FaultOptions {
  /** One sentence on what the workflow’s owner can do about the failure. */
  remedy: string
  /** Whether the same request may succeed later. */
  retry?: boolean
  /** How long to wait before a retry can succeed, if known. */
  retryAfterMs?: number
  /** The sources that failed, if the brick queries several and their failures caused this fault. */
  sources?: readonly MissedSource[]
  /** Changes of settings that resolve the fault, the recommended one first. */
  fixes?: readonly SettingsFix[]
  facts?: FaultFacts
  cause?: unknown
}

/** The serialised form of a {@link Fault}, as traces, events and the CLI show it. */
export interface FaultData {
  code: string
  message: string
  remedy: string
  retry: boolean
  sources?: readonly MissedSource[]
  fixes?: readonly SettingsFix[]
}

/** Replaces NUL and lone surrogates with U+FFFD. A message may quote them from a reply, and such text cannot be stored or sent. */
const toStorable = (text: string): string => text.replace(/[\0\p{Cs}]/gu, '\ufffd')

/**
 * A failure at run time, with a stable code, a message on what happened, a remedy, and whether a retry may help.
 *
 * On failure outputs the code, message and `retry` as a value, which workers sign and a replay compares. So these three must not depend on
 * the worker’s machine. The remedy is not part of that value.
 *
 * @example
 * const fault = new Fault('stale_price', 'The price is 2 hours old.', { remedy: 'Add another source.', retry: true })
 * fault.toJSON() // => { code: 'stale_price', message: 'The price is 2 hours old.', remedy: 'Add another source.', retry: true }
 */
export class Fault extends Error {
  override readonly name = 'Fault'
  readonly code: string
  readonly remedy: string
  readonly retry: boolean
  readonly retryAfterMs: number | undefined
  readonly sources: readonly MissedSource[]
  readonly fixes: readonly SettingsFix[]
  readonly facts: FaultFacts

  constructor(code: string, message: string, options: FaultOptions) {
    const { remedy, retry = false, retryAfterMs, sources = [], fixes = [], facts = {}, cause } = options
    super(toStorable(message), { cause })
    this.code = code
    this.remedy = toStorable(remedy)
    this.retry = retry
    this.retryAfterMs = retryAfterMs
    this.sources = sources
    this.fixes = fixes
    this.facts = facts
  }

  /** Returns the fault as plain data that is safe to store and send. */
  toJSON(): FaultData {
    const { code, message, remedy, retry, sources, fixes } = this
    return { code, message, remedy, retry, ...(sources.length > 0 ? { sources } : {}), ...(fixes.length > 0 ? { fixes } : {}) }
  }

  /**
   * Converts any thrown value to a Fault. An error that carries one as `asFault` becomes that. Other errors get the code `internal`, with
   * the original as `cause`.
   *
   * @example
   * Fault.from(new Error('Oops')).code // => 'internal'
   */
  static from(error: unknown): Fault {
    if (error instanceof Fault) return error
    if (error instanceof Error && 'asFault' in error && error.asFault instanceof Fault) return error.asFault
    const message = error instanceof Error ? error.message : String(error)
    return new Fault('internal', message, {
      remedy: 'This is a bug in a brick or the engine. Report it with the run’s evidence.',
      cause: error,
    })
  }
}
