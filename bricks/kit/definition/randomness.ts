/** Where a brick’s random values come from, so that a predictable source causes a warning. */
export interface RandomnessTraits<Config> {
  /**
   * Returns the setting that makes the brick use randomness, or undefined if this config uses none. The random values are derived from the
   * trigger’s input, so the compiler warns if that input is predictable.
   */
  enablingSetting?(config: Config): string | undefined
  /**
   * For bricks that draw from the beacon round that follows the run’s scheduled time: whether the beacon is the predictable demo beacon,
   * and the setting and value that select the real one. Whoever chooses a run’s time chooses the round, so such a brick needs a schedule.
   */
  beacon?(config: Config): { isSimulated: boolean; real: { path: string; value: string } }
}
