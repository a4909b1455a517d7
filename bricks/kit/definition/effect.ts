import type { Host, Need } from '../host'
import type { PortValues } from '../values'

/** What the member elected for an effect is handed, after the committee has agreed. */
export interface EffectContext<Config, Needs extends Need> {
  config: Config
  /** The agreed values at its inputs. */
  inputs: PortValues
  host: Pick<Host, Needs>
  /** 32-byte ids in 0x-hex. */
  deployment: `0x${string}`
  run: `0x${string}`
  /** The same at every attempt and every member: effects happen at least once, so receivers drop repeats by it. */
  idempotencyKey: string
  /** Median observation time of the set, Unix ms. */
  nowMs: number
}

/** The outside of an effect brick. Its `execute`, if any, is pure and runs at every member; `perform` runs at one. */
export interface EffectSpec<Config, Needs extends Need> {
  /** Resolves with one line for people, such as “sent to hooks.example.com”. */
  perform(context: EffectContext<Config, Needs>): Promise<string>
  /** There when it answers the sender of the run’s message, who is kept waiting so long for that. */
  answer?: { withinMs(config: Config): number; of(config: Config, inputs: PortValues): CallerAnswer }
}

/** What the sender of a message is told. */
export interface CallerAnswer {
  status: number
  contentType: string
  body: string
}
