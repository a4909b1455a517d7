import type { OpenEnd } from '../pay-list/cells'
import type { FilterField } from '../pay-list/filters'
import type { ListColumns, ListRounds, PayList } from '../pay-list/schema'
import type { Value } from '../types/values'
import type { AccountRow, ValueOrigin } from './account'
import type { ItemFilter, ItemUse, PaymentFacts } from './execute'
import type { RowChoice } from './row-choice'

/** A product of inputs. `a * a / b` has the factors `[['a', 1], ['a', 1], ['b', -1]]`. */
export interface Product {
  factors: readonly (readonly [port: string, exponent: number])[]
  /** Whether it also has a constant other than 1, which may stand for a quantity or a fixed rate. */
  isScaled: boolean
}

/** A brick’s settings, or parts of them, by what a change does. One that is in neither group only limits spending, as an allowance does. */
export interface SettingRoles {
  /** What decides the content of each row or call. It is absent if the brick outputs rows of its input as they are. */
  content?: Readonly<Record<string, unknown>>
  /** What decides only which rows are passed on or paid, such as a filter. */
  selection?: Readonly<Record<string, unknown>>
}

/** What a brick does with the numbers, lists and documents that it receives. The compiler follows values through a workflow with it. */
export interface DataTraits<Config> {
  /** The input whose value is a key that identifies something. The workers must report it identically. */
  keyInput?: string
  /** A name for the brick’s `value` output, such as the field that it selects. Later bricks use it in their explanations. */
  outputName?(config: Config): string | undefined
  /**
   * The number of places by which a transform brick shifts its input’s decimal point to the right: 0 if it preserves the scale, or
   * undefined if the result is not a rescaled input. `without` is the setting and value that would disable the shift. This method is only
   * called on transform bricks.
   */
  decimalShift?(config: Config): { places: number; without?: { path: string; value: string } } | undefined
  /** For bricks that calculate: the products that the result adds up or chooses from, or undefined if it is computed in another way. */
  products?(config: Config): readonly Product[] | undefined
  /** Whether each input can change the result whatever the others are, as in a product. Their sources then do not check each other. */
  followsEachInput?(config: Config): boolean
  /** For bricks that gather inputs into a list and leave out the failed ones: the length of the complete list. */
  fullListLength?(config: Config): number | undefined
  /** For bricks that take a list: whether the result needs every item, and the setting that requires a minimum length. */
  listUse?(config: Config): { isTotal: boolean; minimum?: { path: string; isSet: boolean } }
  /** For bricks that take a list: what they do with its items. A change to it can change what a reader before the brick outputs. */
  itemUse?(config: Config): ItemUse | undefined
  /** For bricks that select items by their fields: the condition. A pay list is refused or held without those fields. */
  itemFilter?(config: Config): ItemFilter
  /** Whether the result is a list of unchanged items of the input list. */
  keepsItems?(config: Config): boolean
  /**
   * For writes, and for transforms that only copy values from their input or their settings. A transform that may compute a value returns
   * undefined, because it could make up a payment’s id. Without roles, every setting counts as content.
   */
  settingRoles?(config: Config): SettingRoles | undefined
  /** For triggers and sources: the origin of each output that is not a `field`. */
  origins?(config: Config): Readonly<Record<string, ValueOrigin>>
  /** Whether the result changes with every part of the inputs, as a hash does. Other transforms are taken to select a part. */
  keepsWhole?(config: Config): boolean
  /** Whether the result may depend on the current time. */
  readsClock?(config: Config): boolean
  /** For bricks that pay the rows of a list, and have the setting `confirmedList`: how they read a row. */
  payList?(config: Config): PayList | undefined
  /** For such a brick: the settings that make it read these columns, and pay in these rounds. */
  columnSettings?(config: Config, columns: ListColumns, rounds?: ListRounds): { path: (string | number)[]; value: string }[]
  /** For such a brick: what it makes of these rows, without its other inputs. @throws {Fault} */
  previewRows?(config: Config, rows: Value[], filterFields?: readonly FilterField[]): AccountRow[]
  /** For bricks that parse a file: its rows, as the brick that pays them would get them. @throws {Fault} */
  readPayRows?(config: Config, text: string, facts: PaymentFacts, explain: (note: string) => void): Value | undefined
  /** For such a brick: the file’s end, if a payment of these fields would doubt it. The filters do not matter. @throws {Fault} */
  findOpenEnd?(config: Config, text: string, paidFields: readonly string[]): OpenEnd | undefined
  /** For bricks that select from JSON: what a run selects, for the preview of a pay list. @throws {Fault} */
  previewSelection?(config: Config, json: Value): Value | undefined
  /** The text format that the brick parses. */
  parsedFormat?: 'CSV' | 'XML'
  /** For bricks that read a field from some rows of a document: which rows. */
  rowChoice?(config: Config): RowChoice | undefined
}
