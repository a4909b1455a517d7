/** The kind of a value on a wire: its wire type without unit, scale, pair, item type or fields. */
export type ValueKind = 'bool' | 'text' | 'json' | 'time' | 'bytes' | 'address' | 'decimal' | 'price' | 'list' | 'record'

/** The kind of a wire. A signal only starts a brick, and carries no value. */
export type Kind = ValueKind | 'signal'

/** Represents a kind or port that only `compile` can determine. */
// biome-ignore lint/suspicious/noExplicitAny: it must fit every input, also through an index signature with noUncheckedIndexedAccess
export type Dynamic = any

/** An output port of a brick in a workflow. Pass it as another brick’s input to wire the two. */
export class Output<K extends Kind = Kind> {
  /** A phantom property that carries the port’s kind. It does not exist at run time. */
  declare readonly '~kind': K
  constructor(
    readonly node: string,
    readonly port: string,
  ) {}
}

/** What an input takes: a wire, or a fixed value written as text, such as `'0.5'` or `'true'`. */
export type Input<K extends Kind = ValueKind> = Output<K> | string

/** The ports of a brick whose port names come from its settings, so that TypeScript cannot infer them. */
export interface DynamicPorts {
  readonly [port: string]: Dynamic
}

/** The inputs of a brick with `DynamicPorts`. */
export interface DynamicInputs {
  [port: string]: Input<Kind> | undefined
}

/** The kind that `Kinds` lists for a setting’s value. It is dynamic if the value is not a single literal. */
export type KindFor<Value, Kinds, All = Value> = Value extends keyof Kinds ? ([All] extends [Value] ? Kinds[Value] : Dynamic) : Dynamic

type KindsMatching<Type extends string> = { [K in Kind]: Type extends K | `${K}${'(' | '<' | '{' | '?'}${string}` ? K : never }[Kind]

/** The kind of a wire type: `decimal(USD,8)` gives `decimal`. */
export type KindOf<Type extends string> = [KindsMatching<Type>] extends [never] ? Dynamic : KindsMatching<Type>

/** The inputs that a setting declares, as wire types by name. A `decimal` input also takes the kind `ForDecimal`. */
export type DeclaredInputs<Types extends Record<string, string>, ForDecimal extends Kind = never> = string extends keyof Types
  ? DynamicInputs
  : {
      -readonly [Port in keyof Types]: Input<KindOf<Types[Port]> | (Types[Port] extends 'decimal' ? ForDecimal : never)>
    }

type UpTo<Count extends number, Seen extends unknown[] = [unknown]> = Seen['length'] extends Count | 100
  ? Seen['length']
  : Seen['length'] | UpTo<Count, [...Seen, unknown]>

/** The ports `value1` to `value3`, for the prefix `value` and the count 3. */
export type Numbered<Prefix extends string, Count extends number, Port> = number extends Count
  ? DynamicPorts
  : { [N in UpTo<Count> as `${Prefix}${N}`]: Port }

/** Makes the argument `inputs` optional if no input is required. */
export type InputsArgument<Inputs> = Record<never, never> extends Inputs ? [inputs?: Inputs] : [inputs: Inputs]

type TakeOf<Source> = Source extends { rows?: infer Rows } ? (Rows extends { take: infer Take } ? Take : never) : never

type ValueKindOf<Source> = Source extends { rows: { take: 'all' } }
  ? 'list'
  : 'all' extends TakeOf<Source>
    ? Dynamic
    : Source extends { value: { as: infer As } }
      ? KindFor<As, { decimal: 'decimal'; text: 'text'; bool: 'bool' }>
      : Dynamic

/** The outputs of a reader: those of its confirmed source, which has `time` only if a time was confirmed, or else `Unconfirmed`. */
export type ReaderOutputs<Source, Unconfirmed> = [Source] extends [undefined]
  ? Unconfirmed
  : undefined extends Source
    ? DynamicPorts
    : { value: Output<ValueKindOf<Source>> } & ('time' extends keyof Source ? { time: Output<'text'> } : unknown)
