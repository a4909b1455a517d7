import type { z } from 'zod'
import type { Fault, FaultData } from './fault'
import type { Host, Need } from './host'
import type { Json } from './json'
import type { TriggerSpec } from './trigger'
import type { WireType } from './types'
import type { PortValues, Value } from './values'

/** Where a brick runs: triggers start a run, heads run per worker, agree bricks are the frontier, the rest follows. */
export type BrickKind = 'trigger' | 'observe' | 'transform' | 'state' | 'flow' | 'agree' | 'settle' | 'effect'

/** The closed set of form widgets, owned by the app; named in a config field’s `.meta({ widget })`. */
export type Widget =
  | 'text'
  | 'url'
  | 'pair'
  | 'cron'
  | 'duration'
  | 'code'
  | 'formula'
  | 'path'
  | 'chain'
  | 'contract'
  | 'abi-function'
  | 'headers'
  | 'secret'
  | 'select'
  | 'toggle'
  | 'number'
  | 'list'
  | 'map'

/** Languages that fields with the widget `code` may hold. A `javascript` field beside a setting `language` of `typescript` holds that. */
export type CodeLanguage = 'javascript' | 'json' | 'template' | 'graphql'

/** What a brick does with an item of a contract’s ABI. */
export type AbiUse = 'read' | 'write' | 'event'

declare module 'zod' {
  interface GlobalMeta {
    widget?: Widget
    unit?: string
    placeholder?: string
    /** Shown behind “More settings”. */
    advanced?: boolean
    /** What is written in a field with the widget `code`. */
    language?: CodeLanguage
    /** The names that a formula sees, where they are not the brick’s inputs. */
    variables?: readonly string[]
    /** What the values of a map are, where they are no plain text. */
    values?: 'types'
    /** What people call the choices of an enum whose codes are not their names. */
    names?: Readonly<Record<string, string>>
    /** Which names are suggested in a field with the widget `text`. */
    suggest?: 'time-zones'
    /** What a field with the widget `abi-function` names: a function that is read, one that is called to write, or an event. */
    abi?: AbiUse
  }
}

/** An input port. `accepts` lists type strings; `['any']` takes every value but a signal. */
export interface InputPort {
  title: string
  accepts: readonly string[]
  optional?: boolean
  /**
   * What happens when the wire brings nothing: the brick is skipped with its source (the default), or it runs without the value, and
   * `failures` says whether the source failed. A brick with a wired `omit` port rejoins branches.
   */
  absent?: 'skip' | 'omit'
}

/** An output port: its wire type as a string. */
export type OutputTypes = Record<string, string>

/** The types that reach a brick’s wired inputs. */
export type InputTypes = Record<string, WireType>

/** A mistake in a brick’s settings, found when compiling. `path` names the config field. */
export interface ConfigIssue {
  code: string
  message: string
  severity?: 'error' | 'warning'
  path?: string
  port?: string
  /** The wire type as which the text at `path` is read, where the field does not say it: what is written is then read as people write that type. */
  wants?: string
  /** One click that repairs it: the config field and its new value, or the part of its text to be kept as a secret and the name for that. */
  fix?: { title: string; path: string } & ({ value: z.core.util.JSONType } | { secret: { from: number; to: number; name: string } })
}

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

/**
 * An end of a loop, between which every brick runs once for each item of a list. What `execute` of the end that opens it gives at a port is a
 * list, of which each item gets one entry. The one that closes it takes at each port the list of what the items gave.
 */
export type LoopEnd<Config> = { end: 'opens'; mostItems(config: Config): number } | { end: 'closes' }

/** What the target’s feed said last; `amount` is a canonical decimal. */
export interface SettledValue {
  amount: string
  updatedAtMs: number
}

/** What `execute` is handed. */
export interface ExecuteContext<Config, Needs extends Need> {
  config: Config
  inputs: PortValues
  /** Input port → the failure that left it empty, for ports whose `absent` is `omit`; a branch not taken leaves no failure. */
  failures: Readonly<Record<string, FaultData>>
  host: Pick<Host, Needs>
  /** In the head the worker’s clock when it began; in the tail the median of the set. Unix ms. */
  nowMs: number
  /** The trigger’s input, for bricks of kind trigger. */
  trigger: Value
  /** What this brick remembered in the last run that settled or was skipped; null at first. Only for bricks with `stateful`. */
  state: Value
  /** Keeps a value for the next run. */
  remember(state: Value): void
  /** Last settled values of the feeds this brick guards; null when there is none to read, so that state decides. Only with `reads: 'settled'`. */
  settled: readonly SettledValue[] | null
  /** Says in words why a branch was or was not taken, or what else is worth knowing. All that is said stands together. */
  explain(reason: string): void
  /** Says what one choice of its settings gave, such as the price of a market by its id. Shown beside that choice; no value of the run. */
  note(choice: string, said: string): void
}

/** A row of the brick’s body on the canvas. */
export interface BrickRow {
  label: string
  value: string
}

/** What one member saw at an agree brick. */
export interface Vote {
  worker: string
  inputs: PortValues
}

/** Committee size, faults tolerated, quorum. */
export interface QuorumPolicy {
  n: number
  f: number
  q: number
}

/** How an agree brick judged one member; `offPercent` is null when it cannot be said. */
export interface Judgement {
  worker: string
  inlier: boolean
  offPercent: string | null
}

/** An agree brick’s verdict over one set of votes. */
export type AgreeOutcome =
  | { ok: true; outputs: PortValues; judgements: Judgement[] }
  | { ok: false; message: string; got: number; need: number; judgements: Judgement[] }

/** The agree brick’s rule; pure, and the same for coordinator and workers. `inputTypes` are those of its wires, which the votes fit. */
export type AgreeRule<Config> = (votes: readonly Vote[], config: Config, policy: QuorumPolicy, inputTypes?: InputTypes) => AgreeOutcome

/** What a settle brick is told when it encodes its call. */
export interface SettleContext<Config> {
  config: Config
  inputs: PortValues
  inputTypes: InputTypes
  /** Median observation time of the set, Unix ms. */
  nowMs: number
  /** 32-byte ids in 0x-hex. */
  deployment: `0x${string}`
  bundle: `0x${string}`
  run: `0x${string}`
}

/** A call as the forwarder makes it on the target. */
export interface SettleCall {
  data: `0x${string}`
  deliveryGas: number
  /** Why it must not be made: the target’s decimals make another value of one that arrived. Said beside the call, as runs before this rule made it. */
  refused?: Fault
}

/** The on-chain side of a settle brick. */
export interface SettleSpec<Config> {
  /** The function it calls, such as `write(int256,uint64)`: part of the bundle. */
  interface(config: Config): string
  /** The same with the names of its parameters, for people. */
  signature(config: Config): string
  /** What its last argument encodes, where that is bytes of several values: their types, such as `int256 price`. */
  inside?(config: Config): string | undefined
  /** Set when the target is a feed of the factory, which this brick reads back as the last settled value. */
  feed?(config: Config, inputTypes: InputTypes): { decimals: number; description: string }
  /** With how many decimals it makes integers of the numbers at its inputs. */
  decimals(config: Config): Readonly<Record<string, number>>
  call(context: SettleContext<Config>): SettleCall
}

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

/** What a code that a brick’s Faults or diagnostics carry means, for the page of errors. */
export interface CodeEntry {
  title: string
  cause: string
  remedy: string
}

/** What became of a version that a newer one replaced. Graphs made with it keep it, and are told where the newer one would do otherwise. */
export interface Replaced<Config> {
  /**
   * What the newest version does otherwise with these settings, as one sentence; undefined where it does the same. `settings` are those in
   * the graph, without the defaults.
   */
  differs(config: Config, settings: Readonly<Record<string, unknown>>): string | undefined
  /** The settings that the newest version needs, from those in the graph; without it they stay as they are. */
  upgrade?(settings: Readonly<Record<string, unknown>>): Record<string, unknown>
}

/** Which outputs the next brick takes, where their order and kinds do not say. */
export interface Onward {
  /** The one that it takes before all others. */
  first?: string
  /** Of the others it takes numbers first: their order is not the brick’s own. */
  numbersFirst?: true
  /** Those that only tell of the value, such as its age, or that open another road: they are taken when somebody asks for them. */
  aside?: readonly string[]
  /** It hands its value on also when its signal does not come, so that only what waits for the signal heeds what it decides. */
  always?: true
}

/** A brick, as its folder defines it. Config fields carry `title`, `widget` and defaults in their schema. */
export interface BrickDefinition<Schema extends z.ZodObject = z.ZodObject, Needs extends Need = Need> {
  /** Equals the folder’s name. */
  id: string
  version: number
  /** The versions before this one, which graphs that name them go on using. Each says in `replaced` what became of it. */
  earlier?: readonly Brick[]
  replaced?: Replaced<z.output<Schema>>
  kind: BrickKind
  title: string
  summary: string
  /** What people look for when they mean it, in lower case, where title and summary do not say it. */
  keywords?: readonly string[]
  /** A lucide icon’s kebab-case name. */
  icon: string
  needs: readonly Needs[]
  config: Schema
  /** Setting → the choices of another with which it means something. Forms leave it out with any other. */
  only?: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>
  inputs: Record<string, InputPort> | ((config: z.output<Schema>) => Record<string, InputPort>)
  /**
   * May throw a Fault for settings that fit no type; the compiler reports it at this brick. Those with data come in the order in which the next
   * brick would like them; what follows a flow or state brick runs on its first signal.
   */
  outputs: OutputTypes | ((context: { config: z.output<Schema>; inputs: InputTypes }) => OutputTypes)
  check?(context: { config: z.output<Schema>; inputs: InputTypes }): ConfigIssue[]
  permissions?(config: z.output<Schema>): Permissions
  limits?(config: z.output<Schema>): Limits
  onward?: Onward
  /**
   * The sources it asks, by URL, where they say more than the hosts of its permissions. `title` is what people call one, and `id` what a setting
   * does that lists them. `read` throws `source_error` for a reply by which the source itself says that it has no answer.
   */
  asks?(config: z.output<Schema>): readonly { url: string; title?: string; id?: string; read?(body: Json): unknown }[]
  /** One phrase for the “In words” card, such as “read ETH/USD from 5 markets”. */
  words?(config: z.output<Schema>): string
  /** The line under the title on the canvas. */
  subtitle?(config: z.output<Schema>): string
  /** At most five rows of the canvas card. */
  rows?(config: z.output<Schema>): BrickRow[]
  /** The codes that only this brick raises; those it shares with others are explained in the app. */
  codes?: Readonly<Record<string, CodeEntry>>
  reads?: 'settled'
  stateful?: boolean
  loop?: LoopEnd<z.output<Schema>>
  /** The time after which it lets a value pass although nothing happened, and the setting that says so. */
  heartbeat?(config: z.output<Schema>): { everyMs: number; path: string }
  /** How far back one run looks for events, ms; undefined where it looks for none. Runs that are further apart miss some. */
  looksBack?(config: z.output<Schema>): { forMs: number; path: string } | undefined
  /** Within which time it compares the values of runs, and the setting that says so. */
  compares?(config: z.output<Schema>): { withinMs: number; path: string }
  /** By how many percent a value must differ from the one written last to pass: a decimal. */
  band?(config: z.output<Schema>): string
  /** The setting by which it draws lots, where these settings do: the draw follows from the trigger’s input alone. */
  draws?(config: z.output<Schema>): string | undefined
  /**
   * By how many places it moves the point of its number to the right: 0 where it hands the number on, undefined where it may give any other.
   * `without` is the setting with which it moves nothing. Asked of transforms only.
   */
  shifts?(config: z.output<Schema>): { places: number; without?: { path: string; value: string } } | undefined
  /** When it runs, nothing settles: the run ends as skipped, for the reason it explains. At a worker alone, before any agreement, that worker abstains. */
  stops?: boolean
  trigger?: TriggerSpec<z.output<Schema>>
  agree?: AgreeRule<z.output<Schema>>
  settle?: SettleSpec<z.output<Schema>>
  effect?: EffectSpec<z.output<Schema>, Needs>
  /** Absent for agree and settle bricks, which are judged and encoded instead. */
  execute?(context: ExecuteContext<z.output<Schema>, Needs>): PortValues | Promise<PortValues>
}

/** A brick whose config type has been forgotten; the catalogue holds these, and `config` has passed its schema. */
// biome-ignore lint/suspicious/noExplicitAny: one catalogue holds bricks of every config type; the compiler parses each config with the brick’s own schema before any of its functions sees it
export type Brick = BrickDefinition<any, any>

/** Types a brick’s definition by its own config schema and needs. */
export function defineBrick<Schema extends z.ZodObject, const Needs extends Need = never>(
  definition: BrickDefinition<Schema, Needs>,
): BrickDefinition<Schema, Needs> {
  return definition
}

/** The input ports of a brick for one config, with the `run` signal that every brick but a trigger has. */
export function inputPorts(brick: Brick, config: unknown): Record<string, InputPort> {
  const own: Record<string, InputPort> = typeof brick.inputs === 'function' ? brick.inputs(config) : brick.inputs
  return brick.kind === 'trigger' ? own : { run: { title: 'Run', accepts: ['signal'], optional: true }, ...own }
}

/** The output types of a brick for one config and the types at its inputs. @throws {Fault} when the config fits no type. */
export function outputTypes(brick: Brick, config: unknown, inputs: InputTypes): OutputTypes {
  return typeof brick.outputs === 'function' ? brick.outputs({ config, inputs }) : brick.outputs
}
