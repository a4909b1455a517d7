import type { ChainWatch } from './chains/chain-watch'
import type { Host } from './host'
import type { Zone } from './standards/time-zones/periods'
import type { FormField, TypedValue } from './types/form-field'
import type { Value } from './types/values'

/**
 * How workers verify a trigger’s input. `derived`: it is computed from the due time. `refetched`: each worker fetches it again from its
 * source. `signed`: each worker verifies the sender’s signature. `gateway`: only the receiving machine saw it, so workers cannot verify it.
 */
export type TriggerWitness = 'derived' | 'refetched' | 'signed' | 'gateway'

/** Policies for due times missed during downtime: run none, run only the last one, or run all of them up to a limit. */
export const MISSED_RUN_POLICIES = ['skip', 'last', 'all'] as const
export type MissedRunPolicy = (typeof MISSED_RUN_POLICIES)[number]

/**
 * The trigger-specific part of a brick: when it is due, and how its input reaches the workers. `deployment` parameters are the deployment’s
 * 0x-hex id, and are absent in dry runs and previews.
 */
export interface TriggerSpec<Config> {
  witness: TriggerWitness | ((config: Config) => TriggerWitness)
  /** Whether the owner has chosen to treat input that only the gateway saw as agreed. */
  trustsGateway?(config: Config): boolean
  /** Returns the next due time after `afterMs` (Unix ms), or null for a trigger without a schedule. */
  next(config: Config, afterMs: number, deployment?: string): number | null
  /** Returns the time between two runs. A schedule whose due times depend on the deployment must declare it. */
  periodMs?(config: Config): number
  /** Returns the time zone whose clock changes move the due times. */
  zone?(config: Config): Zone | undefined
  /** Returns the input of the run due at `dueMs`, or null if the input comes from a message or a chain. */
  input(dueMs: number, deployment?: string): Value
  /** Returns a sample input for dry runs, for a trigger whose input comes from a message or a chain. */
  sample?(config: Config, nowMs: number): Value
  /**
   * The maximum age of a due time when a worker first receives the run, in ms. One week is both the default and the upper limit. A message
   * may be older if it has waited in its queue, as long as no feed shows it as newer than this.
   */
  freshMs?: number
  /** Whether runs start exactly at their due time. Otherwise, deployments that are due together are staggered by a few seconds. */
  punctual?(config: Config): boolean
  /** The policy for missed due times. Defaults to `last`. */
  missed?(config: Config): MissedRunPolicy
  form?: FormSpec<Config>
  wake?: WakeSpec<Config>
  delivery?: DeliverySpec<Config>
  backtest?: TriggerBacktestSpec<Config>
  /**
   * Returns the on-chain condition that the trigger waits for. Such a trigger’s input is a `Sighting`, and its witness is `refetched`.
   * @throws {Fault} for settings that do not compile.
   */
  watch?(config: Config): ChainWatch
  /** Says how the newest version of this brick can also do the work of a second such trigger, or returns undefined if it cannot. */
  mergeAdvice?(config: Config, other: Config): string | undefined
}

/** For a trigger whose manual runs carry values that the owner has typed and signed. */
interface FormSpec<Config> {
  fields(config: Config): FormField[]
  /** Returns the input of a run with these values. @throws {Fault} `bad_value` unless they fit the fields. */
  input(config: Config, dueMs: number, values: readonly TypedValue[]): Value
}

/** The result of a wake check: whether to start a run, the reason, and the state to pass to the next check. */
export interface WakeCheck {
  wake: boolean
  state: Value
  reason: string
}

/**
 * A pre-check at each due time that decides whether a run is worth starting. Only the engine runs the check, and its result need not be
 * trusted: the run’s input is just the due time, and the committee fetches the data again.
 */
export interface WakeSpec<Config> {
  check(context: { config: Config; host: Pick<Host, 'http'>; state: Value; nowMs: number }): Promise<WakeCheck>
}

/** For a trigger that watches a number: lets a backtest take that number from a history, instead of from its source. */
export interface TriggerBacktestSpec<Config> {
  /** The wire type of the number, such as `price(ETH/USD)`. */
  type(config: Config): string
  /** Checks one reading. `input` is set if it starts a run, and `state` is passed to the next check. @throws {Fault} */
  check(context: { config: Config; amount: string; state: Value; nowMs: number }): { input?: Value; state: Value }
}

/** An incoming message as the gateway received it. Header names are lower case. */
export interface Delivery {
  headers: Readonly<Record<string, string>>
  /** The URL’s query parameters. */
  query?: Readonly<Record<string, string>>
  body: string
}

/** The response to a handshake request, by which a sender only verifies the webhook’s URL. A handshake starts no run. */
export interface HandshakeResponse {
  status: number
  headers: Readonly<Record<string, string>>
  body: string
  /** A description of the handshake, shown to the owner. */
  what: string
}

/** The response to a message that started a run. It describes the run, or is `empty` if the sender shows responses to its users. */
export interface Receipt {
  status: 200 | 202
  empty: boolean
}

/** The parameters of one test message: its time, a unique id, and the secret to sign it with. */
export interface TestMessage {
  atMs: number
  id: string
  secret: string | undefined
}

/** The part of a trigger that handles incoming messages, such as webhooks. */
export interface DeliverySpec<Config> {
  maxBytes(config: Config): number
  /** The allowed media types of the body, such as `application/json`. Undefined allows any. */
  contentTypes(config: Config, headers: Delivery['headers']): readonly string[] | undefined
  /** The maximum number of runs started per minute. */
  perMinute(config: Config): number
  /** The name of the owner’s secret that the gateway verifies messages with. Undefined if a public key verifies them. */
  secret(config: Config): string | undefined
  /** Runs the checks that only the gateway can make, and returns the run’s input. `verify` is called next. @throws {Fault} */
  admit(config: Config, delivery: Delivery, atMs: number, secret: string | undefined): Value
  /**
   * Runs the checks that every worker can make on a run’s input. Returns the message’s deduplication key, which is the same for a
   * redelivery.
   * @throws {Fault}
   */
  verify(config: Config, input: Value, dueMs: number): string
  /** Identifies how `verify` derives a key. Two configs with the same format give a message the same key, so it runs only once. */
  keyFormat(config: Config): string
  /** Whether the key is the sender’s id of the message, which stays the same when it is sent again with another time or body. */
  identifiesWork?(config: Config): boolean
  /** Returns when the message in a verified input was sent, in Unix ms. */
  sentMs?(input: Value): number
  /** Returns the response to a handshake request, or undefined for a message that should start a run. @throws {Fault} */
  greet?(config: Config, delivery: Delivery, atMs: number, secret: string | undefined): HandshakeResponse | undefined
  /** Chooses the response to a message that started a run. Defaults to 202 with a description of the run. */
  receipt?(config: Config, delivery: Delivery): Receipt
  /** Returns an example shell command that sends a message to `url`. */
  example(config: Config, url: string): string
  /** Returns the sample message, signed as its sender would sign it. Undefined if only the real sender can sign. @throws {Fault} */
  signSample?(config: Config, test: TestMessage): Delivery | undefined
  /** Describes the sending service: its name, instructions for entering the webhook’s URL there, and a suffix to append to the URL. */
  sender?(config: Config): { name: string; setup: string; suffix: string } | undefined
}

/** Resolves a trigger’s `witness` for one config. */
export const witnessOf = <Config>({ witness }: TriggerSpec<Config>, config: Config): TriggerWitness =>
  typeof witness === 'function' ? witness(config) : witness

/** Whether a trigger’s values are the same at every honest worker and need no agreement. */
export const isAgreedTrigger = <Config>(spec: TriggerSpec<Config>, config: Config): boolean =>
  witnessOf(spec, config) !== 'gateway' || (spec.trustsGateway?.(config) ?? false)
