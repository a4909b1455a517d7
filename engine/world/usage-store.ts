/** What deployments use, and why their runs did not settle. */
export interface UsageStore {
  /** Counts some runs that have ended, each once whoever asks; false while more wait. */
  countUsage(): Promise<boolean>
  /** Forgets the days that were over before a time. */
  forgetUsage(beforeMs: number): Promise<void>
}
