import type { z } from 'zod'
import type { AgreementTraits, AgreeRule } from './definition/agree'
import type { ConfigIssue } from './definition/config-issue'
import type { DataTraits } from './definition/data'
import type { EditorHints } from './definition/editor'
import type { EffectSpec } from './definition/effect'
import type { ExecuteContext } from './definition/execute'
import type { FlowTraits } from './definition/flow'
import type { Migrate } from './definition/migration'
import type { Limits, Permissions } from './definition/permissions'
import type { InputPort, InputTypes, OutputTypes } from './definition/ports'
import type { RandomnessTraits } from './definition/randomness'
import type { SettleSpec } from './definition/settle'
import type { SourceTraits } from './definition/source'
import type { StateTraits } from './definition/state'
import type { Need } from './host'
import type { TriggerSpec } from './trigger'
import type { PortValues } from './types/values'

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

/** The documentation of one Fault or diagnostic code, shown on the errors page. */
export interface CodeEntry {
  title: string
  cause: string
  remedy: string
}

/**
 * The definition of a brick, as exported by its folder. The `config` schema also holds each field’s `title`, `widget` and default. A small
 * brick needs only the members up to `execute`. The groups at the end, from `editor` on, hold what only some bricks declare. Several of
 * their methods return a `path`, which is the name of the config field that their result comes from.
 */
export interface BrickDefinition<Schema extends z.ZodObject = z.ZodObject, Needs extends Need = Need> {
  /** Must equal the name of the brick’s folder. */
  id: string
  version: number
  kind: BrickKind
  title: string
  summary: string
  /** Lower-case search terms that are not already in the title or summary. */
  keywords?: readonly string[]
  /** The kebab-case name of a Lucide icon. `npm run generate` adds it to the app. */
  icon: string
  /** The host capabilities that the brick uses. Its `host` contains only these. */
  needs: readonly Needs[]
  config: Schema
  inputs: Record<string, InputPort> | ((config: z.output<Schema>) => Record<string, InputPort>)
  /**
   * The wire type of each output. The editor wires new bricks automatically: it prefers data outputs in the order listed here, and connects
   * a brick added after a flow or state brick to that brick’s first signal. The function form may throw a Fault if the config yields no
   * valid type. The compiler reports that Fault at this brick.
   */
  outputs: OutputTypes | ((context: { config: z.output<Schema>; inputs: InputTypes }) => OutputTypes)
  /**
   * A phrase for the workflow’s plain-language summary (the “In words” card), such as “read ETH/USD from 5 markets”. It starts in lower
   * case, and has no full stop.
   */
  summaryPhrase(config: z.output<Schema>): string
  /** Computes the outputs from the inputs. Absent for agree and settle bricks, which implement `agree` and `settle` instead. */
  execute?(context: ExecuteContext<z.output<Schema>, Needs>): PortValues | Promise<PortValues>

  /** Validates the config against the input types at compile time. `constants` has the text of each input whose value is fixed. */
  check?(context: { config: z.output<Schema>; inputs: InputTypes; constants?: Readonly<Record<string, string>> }): ConfigIssue[]
  /**
   * Conditional settings, as `{ setting: { otherSetting: [values] } }`. Forms show `setting` only while `otherSetting` has one of the
   * listed values. A toggle’s values are `'true'` and `'false'`. A list of such conditions shows the setting if any of them holds.
   */
  settingConditions?: Readonly<Record<string, SettingCondition | SettingCondition[]>>
  /** What the brick may reach with this config, such as hosts and secrets. The owner signs for it. */
  permissions?(config: z.output<Schema>): Permissions
  limits?(config: z.output<Schema>): Limits
  /** Documentation of the error codes that only this brick raises. Codes shared by several bricks are documented in the app. */
  codes?: Readonly<Record<string, CodeEntry>>
  /** Set to keep state between runs, through `state` and `remember` in the execute context. */
  stateful?: boolean
  /** Set if the brick opens or closes a loop. */
  loop?: LoopEnd<z.output<Schema>>

  /** A brick of the kind `trigger`, `agree`, `settle` or `effect` has the member of that name. */
  trigger?: TriggerSpec<z.output<Schema>>
  agree?: AgreeRule<z.output<Schema>>
  settle?: SettleSpec<z.output<Schema>>
  effect?: EffectSpec<z.output<Schema>, Needs>

  /** Carries an earlier version’s settings over to this one. Every brick whose `version` is above 1 has it, in `migrate.ts`. */
  migrate?: Migrate
  /**
   * Set on a write or an effect that does no harm when it is repeated with a corrected value. A running deployment then goes on after an
   * upgrade has corrected this brick or one before it. Before any other write or effect, such a correction holds the deployment.
   */
  acceptsCorrections?: true

  editor?: EditorHints<z.output<Schema>>
  source?: SourceTraits<z.output<Schema>>
  data?: DataTraits<z.output<Schema>>
  flow?: FlowTraits<z.output<Schema>>
  state?: StateTraits<z.output<Schema>>
  randomness?: RandomnessTraits<z.output<Schema>>
  agreement?: AgreementTraits
}

// biome-ignore lint/suspicious/noExplicitAny: one catalogue holds bricks of every config type; the compiler parses each config with the brick’s own schema before any of its functions sees it
type AnyDefinition = BrickDefinition<any, any>

/**
 * A brick with its config type erased, as the catalogue holds it. Its methods must be called with a config that passed its schema. The
 * editor’s placeholders and custom bricks have no `summaryPhrase`.
 */
export interface Brick extends Omit<AnyDefinition, 'summaryPhrase'>, Partial<Pick<AnyDefinition, 'summaryPhrase'>> {}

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
 *   summaryPhrase: ({ factor }) => `multiply it by ${factor}`,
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
  const own = typeof brick.outputs === 'function' ? brick.outputs({ config, inputs }) : brick.outputs
  return brick.settle?.resultOutputs ? { ...own, ...brick.settle.resultOutputs } : own
}
