import type { Hex } from '../chains/hex'
import type { InputTypes } from './ports'

/**
 * What a value is derived from, which decides whether it can identify a payment. A `field` of a source, message, event or form can, and so
 * can the owner’s signed `action`. `whole` is an entire response or message, `schedule` the run’s scheduled time, and `block` something
 * that all events of a block share.
 */
export type ValueOrigin = 'field' | 'action' | 'schedule' | 'constant' | 'block' | 'state' | 'random' | 'clock' | 'whole'

/** A call that a Safe permits, as the module’s `grant` takes it. */
export interface CallRule {
  /** Zero permits a payment of coins to any recipient. */
  to: Hex
  /** Zero for a plain payment of coins. */
  selector: Hex
  maxValue: bigint
  /** Bit i fixes word i of the arguments. */
  pinned: number
  pinnedHash: Hex
  /** The length of the call data in bytes, or 0 if it varies. */
  size: number
  returnsTrue: boolean
}

/** How much of one asset a job may spend. */
export interface AccountAllowance {
  /** A token, or zero for the chain’s coin. */
  asset: Hex
  /** In base units. */
  limit: bigint
  /** 0 never refills. */
  periodS: number
  decimals: number
}

/** What one rule permits, for display. */
export interface PermittedCall {
  /** The function’s name, or `send coins`. */
  name: string
  /** The function with its parameter names. A plain payment of coins has none. */
  signature?: string
  /** The asset whose allowance the call uses. A function that sends no coins has none, so nothing caps it. */
  asset?: Hex
  /** The recipient of a payment, if it is fixed. */
  recipient?: Hex
  /** The spender of an approval, which is always fixed. */
  spender?: Hex
  /** The arguments that the rule leaves to the quorum. `coins` is the amount that is sent along with a function call. */
  free: string[]
}

/** The Safe that a settle brick makes its calls from, and what that Safe must grant. Addresses are in lower case. */
export interface SettleAccount {
  chain: string
  safe: Hex
  /** The hash of `jobName`. */
  job: Hex
  jobName: string
  rules: CallRule[]
  /** Describes the rule with the same index. */
  calls: PermittedCall[]
  allowances: AccountAllowance[]
  /** Where the ids come from, which the chain carries out once each: a field of each item in a list, or an input. */
  ids?: { input: string; field?: string; round?: RoundSource }
}

/** Where a list that is paid in rounds gets a round’s name, which is part of each id: from a field of each row, or from an input. */
export type RoundSource = { field: string; input?: never } | { input: string; field?: never }

/** An output that a payment’s id is derived from. `part` names what a later brick selects from it. */
export interface IdSource {
  node: string
  port: string
  origin: ValueOrigin
  part?: string
}

/** What the compiler knows of a settle step. `inputs` are the wired ones, and `constants` has the text of those whose value is fixed. */
export interface AccountContext<Config> {
  config: Config
  inputs: InputTypes
  constants: Readonly<Record<string, string>>
}

/** One call of an item. `rule` is the index of its rule, and so of the call in the brick’s settings. */
export interface SafeCall {
  rule: bigint
  to: Hex
  value: bigint
  data: Hex
  /** The call’s share of the report’s gas. */
  gas: number
}

/** Why a row of a list is not paid. The message names the row. */
export interface RowRefusal {
  code: string
  message: string
  remedy: string
}

/** One row of a list whose rows are paid independently. Without a valid id, it is refused and its key is zero. */
export interface AccountRow extends AccountItem {
  /** Its position in the list, from 0. */
  index: number
  /** Empty if they cannot be encoded. */
  calls: SafeCall[]
  refusal?: RowRefusal
  /** The round that is part of its id, in its canonical spelling. */
  round?: string
}

/** A list whose rows are paid independently, in as many reports as they need. */
export interface AccountList {
  rows: AccountRow[]
  /** Set if an input names the round, so that these are all rows of that round and of no other. */
  round?: string
  rowsPerReport: number
  isCaseSensitive: boolean
  /** Describes a row’s calls, with amounts in whole units. */
  describe(row: AccountRow): string
  /** Encodes the report that pays these rows. */
  encode(rows: readonly AccountRow[]): { data: Hex; deliveryGas: number }
}

/** One item of a report. Without an id, its key is zero, and every report repeats its calls. */
export interface AccountItem {
  id?: string
  key: Hex
}
