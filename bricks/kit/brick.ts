import type { z } from 'zod'
import type { AgreeRule } from './definition/agree'
import type { ConfigIssue } from './definition/config-issue'
import type { EffectSpec } from './definition/effect'
import type { ExecuteContext } from './definition/execute'
import type { Limits, Permissions } from './definition/permissions'
import type { InputPort, InputTypes, Onward, OutputTypes } from './definition/ports'
import type { SettleSpec } from './definition/settle'
import type { Need } from './host'
import type { Json } from './json'
import type { TriggerSpec } from './trigger'
import type { PortValues } from './values'

/** Where a brick runs: triggers start a run, heads run per worker, agree bricks are the frontier, the rest follows. */
export type BrickKind = 'trigger' | 'observe' | 'transform' | 'state' | 'flow' | 'agree' | 'settle' | 'effect'

/**
 * An end of a loop, between which every brick runs once for each item of a list. What `execute` of the end that opens it gives at a port is a
 * list, of which each item gets one entry. The one that closes it takes at each port the list of what the items gave.
 */
export type LoopEnd<Config> = { end: 'opens'; mostItems(config: Config): number } | { end: 'closes' }

/** A row of the brick’s body on the canvas. */
export interface BrickRow {
  label: string
  value: string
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
