import type { ChainWatch } from './chain-watch'
import type { Host } from './host'
import type { Value } from './values'

/**
 * How workers come to believe a trigger’s input. `derived`: it follows from the time. `refetched`: each fetches what it refers to. `signed`: each
 * verifies the sender’s signature. `gateway`: one machine saw it, and nobody else can check.
 */
export type TriggerWitness = 'derived' | 'refetched' | 'signed' | 'gateway'

/** What becomes of due times that came while no engine ran: none of them runs, only the last, or all up to a number. */
export const MISSED = ['skip', 'last', 'all'] as const
export type Missed = (typeof MISSED)[number]

/** How a trigger’s input reaches the workers, and when it is due. `deployment` is its 0x-hex id; dry runs and previews have none. */
export interface TriggerSpec<Config> {
  witness: TriggerWitness | ((config: Config) => TriggerWitness)
  /** Whether the owner lets what the gateway alone saw count as agreed. */
  trustsGateway?(config: Config): boolean
  /** The next due time after `afterMs` (Unix ms); null for a trigger without a schedule. */
  next(config: Config, afterMs: number, deployment?: string): number | null
  /** The trigger’s input for a run due at `dueMs`; null where a message or a chain brings it. */
  input(dueMs: number, deployment?: string): Value
  /** What a dry run takes for the input, where a message or a chain brings it. */
  sample?(config: Config, nowMs: number): Value
  /** How old a due time may be when a worker first hears of it, ms; a week when absent, and at most. */
  freshMs?: number
  /** Whether its runs start right at their due time. Else those of many deployments that are due together start a few seconds apart. */
  punctual?(config: Config): boolean
  /** Only the last when absent. */
  missed?(config: Config): Missed
  wake?: WakeSpec<Config>
  delivery?: DeliverySpec<Config>
  /** What it waits for on a chain. Its runs’ input is a `Sighting`, and its witness `refetched`. @throws {Fault} for settings that do not compile. */
  watch?(config: Config): ChainWatch
}

/** What a wake-up’s check found: whether to start a run, why, and what to remember until the next check. */
export interface WakeCheck {
  wake: boolean
  state: Value
  reason: string
}

/**
 * Looks at due times whether a run is worth starting. The engine alone does so, and nobody has to believe it: the run’s input is the due time, and
 * the committee looks again.
 */
export interface WakeSpec<Config> {
  check(context: { config: Config; host: Pick<Host, 'http'>; state: Value; nowMs: number }): Promise<WakeCheck>
}

/** A message as the gateway got it; header names in lower case. */
export interface Delivery {
  headers: Readonly<Record<string, string>>
  /** What stands behind the address. */
  query?: Readonly<Record<string, string>>
  body: string
}

/** The reply to a sender that only asks whether its address is right. No run starts. */
export interface Greeting {
  status: number
  headers: Readonly<Record<string, string>>
  body: string
  /** For the owner, who sees that it came. */
  what: string
}

/** How a message that started a run is answered: with the run, or with nothing where the sender shows the reply to people. */
export interface Receipt {
  status: 200 | 202
  empty: boolean
}

/** What makes one test message: its time, an id that none had before, and the secret that it is signed with. */
export interface TestMessage {
  atMs: number
  id: string
  secret: string | undefined
}

/** A trigger that messages from outside start. */
export interface DeliverySpec<Config> {
  maxBytes(config: Config): number
  /** Media types that the body may have, such as `application/json`; undefined where it does not matter. */
  contentTypes(config: Config, headers: Delivery['headers']): readonly string[] | undefined
  /** The most runs it starts a minute. */
  perMinute(config: Config): number
  /** Name of the owner’s secret that the gateway checks messages with; undefined where a public key does. */
  secret(config: Config): string | undefined
  /** The run’s input, once what only the gateway can check holds; `verify` is called next. @throws {Fault} */
  admit(config: Config, delivery: Delivery, atMs: number, secret: string | undefined): Value
  /** Checks what every worker can of a run’s input; gives the name of its message, the same for a repeat. @throws {Fault} */
  verify(config: Config, input: Value, dueMs: number): string
  /** The answer to a message that only asks whether somebody is there; undefined for one that starts a run. @throws {Fault} */
  greet?(config: Config, delivery: Delivery, atMs: number, secret: string | undefined): Greeting | undefined
  /** 202 with the run when absent. */
  receipt?(config: Config, delivery: Delivery): Receipt
  /** A shell command that sends a message. */
  example(config: Config, url: string): string
  /** The sample as its sender would send it; undefined where only the sender can sign. @throws {Fault} */
  signSample?(config: Config, test: TestMessage): Delivery | undefined
  /** Who sends, how the address is entered there, and what is put behind it. */
  sender?(config: Config): { name: string; setup: string; suffix: string } | undefined
}

/** How one config’s input is witnessed. */
export const witnessOf = <Config>({ witness }: TriggerSpec<Config>, config: Config): TriggerWitness =>
  typeof witness === 'function' ? witness(config) : witness

/** Whether a trigger’s values are the same at every honest worker and need no agreement. */
export const isAgreedTrigger = <Config>(spec: TriggerSpec<Config>, config: Config): boolean =>
  witnessOf(spec, config) !== 'gateway' || (spec.trustsGateway?.(config) ?? false)
