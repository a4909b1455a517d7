/** The kinds of harm that a deployment can do, worst first. */
export const HARMS = ['consumers', 'state', 'data', 'other'] as const
export type Harm = (typeof HARMS)[number]

/** The codes of the compiler’s and the quote’s warnings, by their harm. */
const CODES: Readonly<Record<Exclude<Harm, 'other'>, readonly string[]>> = {
  consumers: ['feed_left', 'feed_writer_changed', 'router_moved'],
  state: ['state_discarded', 'deduplication_changed', 'state_restarted'],
  data: [
    ...[
      'demo_data',
      'demo_beacon',
      'randomness_simulated',
      'known_draw',
      'feed_description_differs',
      'state_code_changed',
      'unguarded_source',
      'feed_name_differs',
      'range_stops_feed',
    ],
    ...['consumer_decimals', 'consumer_age', 'consumer_history', 'consumer_interface', 'consumer_hold'],
    ...['consumer_crash', 'consumer_delay', 'stops_in_crash'],
    ...['secret_over_http', 'insecure_url', 'group_partial_writes', 'native_events_missed', 'receiver_must_verify', 'unverified_state'],
    ...['base_units', 'decimals_shared', 'decimals_unset', 'scaled_twice', 'partial_total', 'time_of_other_row', 'unused_decision'],
  ],
}

/** Returns the harm that a warning announces: it strands consumers, discards state, lets a wrong value through, or something else. */
export function harmOf(code: string): Harm {
  return HARMS.find((harm) => harm !== 'other' && CODES[harm].includes(code)) ?? 'other'
}

export const HARM_TITLES: Readonly<Record<Harm, string>> = {
  consumers: 'Breaks consumers',
  state: 'Discards state',
  data: 'Risks bad data',
  other: 'Other warnings',
}

/** Whether everybody who signs must accept each consequence of this kind. */
export const isSevere = (harm: Harm): harm is 'consumers' | 'state' => harm === 'consumers' || harm === 'state'

/** Leaves out the compiler’s warnings that the quote repeats in order to have them confirmed. */
export const withoutConfirmed = <Diagnostic extends { code: string }>(
  diagnostics: readonly Diagnostic[],
  quoted: readonly { code: string }[],
): Diagnostic[] => diagnostics.filter(({ code }) => code !== 'feed_name_differs' || !quoted.some((warning) => warning.code === code))
