import type { z } from 'zod'
import type { AgreeRule } from './definition/agree'
import type { ConfigIssue } from './definition/config-issue'
import type { EffectSpec } from './definition/effect'
import type { ExecuteContext, ItemUse, WorkflowFacts } from './definition/execute'
import type { FinalityLag } from './definition/finality-lag'
import type { GateSpec } from './definition/gate'
import type { HoldSpec } from './definition/hold'
import type { Limits, Permissions } from './definition/permissions'
import type { AutoWireHints, InputPort, InputTypes, OutputTypes } from './definition/ports'
import type { RowChoice } from './definition/row-choice'
import type { SettleSpec } from './definition/settle'
import type { TokenAmount } from './definition/token-amount'
import type { Need } from './host'
import type { Json } from './json/json'
import type { PastRelease } from './releases/past-releases'
import type { TriggerSpec } from './trigger'
import type { PortValues, Value } from './types/values'

/** The values that other settings must have for a setting to apply. */
type SettingCondition = Readonly<Record<string, readonly string[]>>

/**
 * A brick’s role in a run. A `trigger` starts the run. Bricks before an `agree` brick (the head) run on each worker independently. The
 * `agree` bricks (the frontier) combine the workers’ values, and the bricks after them (the tail) work on the agreed values.
 */
export type BrickKind = 'trigger' | 'observe' | 'transform' | 'state' | 'flow' | 'agree' | 'settle' | 'effect'

/**
 * Marks a brick as the start or the end of a loop. The bricks in between run once for each item of a list. Each output of the opening brick
 * is a list with one entry per item. Each input of the closing brick receives the list of the items’ results.
 */
export type LoopEnd<Config> = { end: 'opens'; mostItems(config: Config): number } | { end: 'closes' }

/** A label and value shown on the brick’s card on the canvas. */
export interface BrickRow {
  label: string
  value: string
}

/** The documentation of one Fault or diagnostic code, shown on the errors page. */
export interface CodeEntry {
  title: string
  cause: string
  remedy: string
}

/**
 * Describes how an old version of a brick differs from the newest one. Graphs keep the version they were made with, and show a warning
 * where the newest version would behave differently.
 */
export interface VersionDifference<Config> {
  /**
   * Returns one sentence on how the newest version behaves differently with this config, or undefined if it behaves the same. `settings`
   * are the raw settings in the graph, without defaults.
   */
  differs(config: Config, settings: Readonly<Record<string, unknown>>, workflow?: Pick<WorkflowFacts, 'needs50df2656'>): string | undefined
  /** Migrates the graph’s raw settings to the newest version. If absent, the settings are carried over unchanged. */
  upgrade?(settings: Readonly<Record<string, unknown>>): Record<string, unknown>
}

/**
 * The definition of a brick, as exported by its folder. The `config` schema also holds each field’s `title`, `widget` and default. Several
 * methods return a `path`, which is the name of the config field that their result comes from.
 */
export interface BrickDefinition<Schema extends z.ZodObject = z.ZodObject, Needs extends Need = Need> {
  /** Must equal the name of the brick’s folder. */
  id: string
  version: number
  /** Older versions, still used by the graphs that refer to them. Each describes its differences in `replaced`. */
  earlier?: readonly Brick[]
  replaced?: VersionDifference<z.output<Schema>>
  /**
   * Returns the `execute` with which a past release gave this version other results, so that its evidence verifies. Never add one for a new
   * change: that needs a new version.
   */
  asReleased?: ((release: PastRelease) => Pick<Brick, 'execute'> | undefined) | undefined
  kind: BrickKind
  title: string
  summary: string
  /** Lower-case search terms that are not already in the title or summary. */
  keywords?: readonly string[]
  /** The settings that the editor adds the brick with when it was found by one of these terms. The options of a select need no entry. */
  presets?: readonly { terms: readonly string[]; settings: Readonly<Record<string, z.core.util.JSONType>> }[]
  /** The kebab-case name of a Lucide icon. `npm run generate` adds it to the app. */
  icon: string
  /** The host capabilities that the brick uses. Its `host` contains only these. */
  needs: readonly Needs[]
  config: Schema
  /**
   * Set if the settings marked `exampleDefault` are required. Their example values then serve only as placeholders: they give the brick its
   * ports while the graph is incomplete, and apply while `only` hides the setting. Released versions without this flag run with the example
   * value, and show a warning.
   */
  refusesExamples?: true
  /**
   * Conditional settings, as `{ setting: { otherSetting: [values] } }`. Forms show `setting` only while `otherSetting` has one of the
   * listed values. A toggle’s values are `'true'` and `'false'`. A list of such conditions shows the setting if any of them holds.
   */
  only?: Readonly<Record<string, SettingCondition | SettingCondition[]>>
  inputs: Record<string, InputPort> | ((config: z.output<Schema>) => Record<string, InputPort>)
  /**
   * The wire type of each output. The editor wires new bricks automatically: it prefers data outputs in the order listed here, and connects
   * a brick added after a flow or state brick to that brick’s first signal. The function form may throw a Fault if the config yields no
   * valid type. The compiler reports that Fault at this brick.
   */
  outputs: OutputTypes | ((context: { config: z.output<Schema>; inputs: InputTypes }) => OutputTypes)
  /** Validates the config against the input types at compile time. `constants` has the text of each input whose value is fixed. */
  check?(context: { config: z.output<Schema>; inputs: InputTypes; constants?: Readonly<Record<string, string>> }): ConfigIssue[]
  permissions?(config: z.output<Schema>): Permissions
  limits?(config: z.output<Schema>): Limits
  onward?: AutoWireHints
  /**
   * The data sources that the brick requests, if their URLs give more detail than the hosts in `permissions`. `title` is a source’s display
   * name, `symbol` is the market that it quotes, and `id` identifies it in a setting that lists sources. `read` throws `source_error` if a
   * response is the source’s own error message.
   */
  asks?(config: z.output<Schema>): readonly { url: string; title?: string; symbol?: string; id?: string; read?(body: Json): unknown }[]
  /**
   * A phrase for the workflow’s plain-language summary (the “In words” card), such as “read ETH/USD from 5 markets”. It starts in lower
   * case, and has no full stop.
   */
  words(config: z.output<Schema>): string
  /** A name for the brick’s `value` output, such as the field that it selects. Later bricks use it in their explanations. */
  outputName?(config: z.output<Schema>): string | undefined
  /** The line under the title on the canvas. */
  subtitle?(config: z.output<Schema>): string
  /** The rows of the brick’s card on the canvas, at most five. */
  rows?(config: z.output<Schema>): BrickRow[]
  /** Documentation of the error codes that only this brick raises. Codes shared by several bricks are documented in the app. */
  codes?: Readonly<Record<string, CodeEntry>>
  /** Set to receive the values last written to the workflow’s on-chain feeds, in the `settled` field of the execute context. */
  reads?: 'settled'
  /** Set to keep state between runs, through `state` and `remember` in the execute context. */
  stateful?: boolean
  /**
   * For stateful bricks that must know what was written: returns the state to store in place of `state` if the brick’s value reaches a
   * write that is dated `timeMs`. Later runs wait for that write.
   */
  afterWrite?(state: Value, timeMs: number): Value
  /**
   * For stateful bricks that filter values: the data outputs that a run may leave empty. A write that depends on one has no heartbeat.
   * Signals always count as such outputs.
   */
  withholds?: readonly string[]
  /** Set if the brick may skip what follows for any length of time. A write behind it has no heartbeat, even if a later brick sets one. */
  suspendsHeartbeat?: true
  /** The input that makes the brick skip what follows while it is null. Workers need not agree on its other inputs meanwhile. */
  awaitedInput?(config: z.output<Schema>): string
  /** Set if what follows the brick is written at most once. */
  writesOnce?: true
  /**
   * For stateful bricks that store a key for each value of `input`. The keys stop matching if that input or `format` changes, and only
   * `capacity` of them are kept. An upgrade that loses keys needs the owner’s confirmation.
   */
  storedKeys?(config: z.output<Schema>): { input: string; format: string; capacity: number }
  /** The outputs of a stateful brick whose values depend on earlier runs, if its others only pass an input on or filter it. The default is all. */
  accumulatingPorts?: readonly string[]
  /** Whether the brick’s `value` output, if it has one in a run, is always its `value` input. Gates and holds need not declare it. */
  passesValue?(config: z.output<Schema>): boolean
  /** Set if the brick’s `value` output is its `value` input of the previous run, even if that run was stopped. */
  delaysValue?: true
  /** Whether the brick reads its chain as of the trigger’s time, however long the run has waited, unless its input `at` gives another. */
  readsAtTrigger?(config: z.output<Schema>): boolean
  /** Set if the brick exists to prevent a repeated call. Later runs then wait for every call of its workflow, even if the state is unchanged. */
  preventsRepeats?: true
  loop?: LoopEnd<z.output<Schema>>
  /**
   * For bricks that suppress updates while a value is unchanged: the heartbeat interval, after which the brick triggers an update anyway.
   */
  heartbeat?(config: z.output<Schema>): { everyMs: number; path: string }
  /** How far back one run searches for events, or undefined if it does not search. Runs spaced further apart would miss events. */
  looksBack?(config: z.output<Schema>): { forMs: number; path: string } | undefined
  /** For bricks that read a chain: how far their block is behind the head. A faster schedule reads the same state several times. */
  finalityLag?(config: z.output<Schema>): FinalityLag | undefined
  /** The time window within which the brick compares values from different runs. */
  compares?(config: z.output<Schema>): { withinMs: number; path: string }
  /**
   * For bricks that suppress small changes: the percentage, as a decimal string, by which a value must differ from the last written value
   * to trigger an update.
   */
  band?(config: z.output<Schema>): string
  /** For bricks with a `band` and a `heartbeat`: lets a backtest vary both. */
  gate?: GateSpec<z.output<Schema>>
  /** For bricks that hold a suspicious value: lets the engine report the hold. */
  hold?: HoldSpec<z.output<Schema>>
  /**
   * Returns the setting that makes the brick use randomness, or undefined if this config uses none. The random values are derived from the
   * trigger’s input, so the compiler warns if that input is predictable.
   */
  draws?(config: z.output<Schema>): string | undefined
  /**
   * For bricks that draw from the beacon round that follows the run’s scheduled time: whether the beacon is the predictable demo beacon,
   * and the setting and value that select the real one. Whoever chooses a run’s time chooses the round, so such a brick needs a schedule.
   */
  beacon?(config: z.output<Schema>): { isSimulated: boolean; real: { path: string; value: string } }
  /**
   * The number of places by which a transform brick shifts its input’s decimal point to the right: 0 if it preserves the scale, or
   * undefined if the result is not a rescaled input. `without` is the setting and value that would disable the shift. This method is only
   * called on transform bricks.
   */
  shifts?(config: z.output<Schema>): { places: number; without?: { path: string; value: string } } | undefined
  /** The token amounts that the brick reads from a contract. `settings` are the raw settings in the graph, without defaults. */
  tokenAmounts?(config: z.output<Schema>, settings: Readonly<Record<string, unknown>>): readonly TokenAmount[]
  /** For bricks that gather inputs into a list and leave out the failed ones: the length of the complete list. */
  gathers?(config: z.output<Schema>): number | undefined
  /** For bricks that take a list: whether the result needs every item, and the setting that requires a minimum length. */
  listUse?(config: z.output<Schema>): { isTotal: boolean; minimum?: { path: string; isSet: boolean } }
  /** For bricks that take a list: what they do with its items. The results of earlier readers depend on it, so it must not change. */
  itemUse?(config: z.output<Schema>): ItemUse | undefined
  /** The text format that the brick parses. */
  parses?: 'CSV' | 'XML'
  /** For bricks that read a field from some rows of a document: which rows. */
  readsRow?(config: z.output<Schema>): RowChoice | undefined
  /** For sources that parse their reply as JSON under this config: the setting and value with which they give the text unparsed. */
  unparsedText?(config: z.output<Schema>): { path: string; value: string } | undefined
  /**
   * Set if running this brick stops the run: nothing settles, and the run is skipped with the reason given to `explain`. If the brick runs
   * before agreement, only that worker abstains.
   */
  stops?: boolean
  /** Set if the brick passes its `value` input on unless the source’s timestamp is too old. A backtest cannot replay that check. */
  checksAge?: true
  trigger?: TriggerSpec<z.output<Schema>>
  agree?: AgreeRule<z.output<Schema>>
  settle?: SettleSpec<z.output<Schema>>
  effect?: EffectSpec<z.output<Schema>, Needs>
  /** Computes the outputs from the inputs. Absent for agree and settle bricks, which implement `agree` and `settle` instead. */
  execute?(context: ExecuteContext<z.output<Schema>, Needs>): PortValues | Promise<PortValues>
}

// biome-ignore lint/suspicious/noExplicitAny: one catalogue holds bricks of every config type; the compiler parses each config with the brick’s own schema before any of its functions sees it
type AnyDefinition = BrickDefinition<any, any>

/**
 * A brick with its config type erased, as the catalogue holds it. Its methods must be called with a config that passed its schema. The
 * editor’s placeholders and custom bricks have no `words`.
 */
export interface Brick extends Omit<AnyDefinition, 'words'>, Partial<Pick<AnyDefinition, 'words'>> {}

/**
 * Defines a brick. It returns the definition unchanged, and exists to infer the types of `config` and `host` in the brick’s methods from
 * the `config` schema and `needs`.
 *
 * @example
 * const scale = defineBrick({
 *   id: 'scale',
 *   version: 1,
 *   kind: 'transform',
 *   title: 'Scale',
 *   summary: 'Multiplies a number by a factor.',
 *   icon: 'calculator',
 *   needs: [],
 *   config: z.object({ factor: decimalSetting().default('2').meta({ title: 'Factor', widget: 'number' }) }),
 *   inputs: { value: { title: 'Value', accepts: ['decimal', 'price'] } },
 *   outputs: { value: 'decimal' },
 *   words: ({ factor }) => `multiply it by ${factor}`,
 *   execute({ config, inputs }) {
 *     const amount = amountOf(inputs.value)
 *     if (amount === undefined) throw new Fault('bad_input', 'The input is not a number.', { remedy: 'Wire a number to Value.' })
 *     return { value: writeDecimal(multiply(readDecimal(amount), readDecimal(config.factor))) }
 *   },
 * })
 * defaultConfig(scale) // => { factor: '2' }
 */
export function defineBrick<Schema extends z.ZodObject, const Needs extends Need = never>(
  definition: BrickDefinition<Schema, Needs>,
): BrickDefinition<Schema, Needs> {
  return definition
}

/** Returns a brick’s input ports for one config, including the optional `run` signal that every brick except a trigger has. */
export function inputPorts(brick: Brick, config: unknown): Record<string, InputPort> {
  const own: Record<string, InputPort> = typeof brick.inputs === 'function' ? brick.inputs(config) : brick.inputs
  return brick.kind === 'trigger' ? own : { run: { title: 'Run', accepts: ['signal'], optional: true }, ...own }
}

/** Returns a brick’s output types for one config and the types at its inputs. @throws {Fault} if the config yields no valid type. */
export function outputTypes(brick: Brick, config: unknown, inputs: InputTypes): OutputTypes {
  return typeof brick.outputs === 'function' ? brick.outputs({ config, inputs }) : brick.outputs
}
