/** The time of day, for code that takes timestamps but never waits. */
export interface WallClock {
  /** Unix time in milliseconds. It jumps when the machine’s clock is set. */
  nowMs(): number
}

/** Options of {@link Clock.sleep}. */
export interface SleepOptions {
  /** Ends the sleep early. The sleep then resolves; it never rejects. */
  signal?: AbortSignal | undefined
  /** Ends the sleep early when this promise settles. It costs far less CPU time than creating a signal for one sleep. */
  until?: Promise<unknown>
  /**
   * Identifies the long-running loop that sleeps, by the signal that stops the loop. A test clock treats the loop as busy from the end of
   * one sleep until its next sleep or its stop, and so can wait until every loop is idle.
   */
  loop?: AbortSignal | undefined
}

/** The runtime’s source of time and timers. It is injected so that tests can advance it instead of waiting. */
export interface Clock extends WallClock {
  /** Milliseconds since an arbitrary origin, for measuring durations. Setting the machine’s clock does not affect it. */
  monotonicMs(): number
  /** Resolves after `ms` of monotonic time. */
  sleep(ms: number, options?: SleepOptions): Promise<void>
}
