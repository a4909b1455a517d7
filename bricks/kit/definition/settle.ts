import type { Fault } from '../fault'
import type { FilterField } from '../pay-list/filters'
import type { FilterWarning, RowStep } from '../pay-list/trace-filters'
import type { RequestProtocol } from '../requests/protocol'
import type { PortValues } from '../types/values'
import type { AccountContext, AccountItem, AccountList, IdSource, SettleAccount } from './account'
import type { CallLayout } from './call-layout'
import type { Output } from './output'
import type { InputTypes, OutputTypes } from './ports'
import type { SettingChange } from './token-amount'

/** The argument of a settle brick’s `call`. */
export interface SettleContext<Config> {
  config: Config
  inputs: PortValues
  inputTypes: InputTypes
  /** The text of each input whose value is fixed. */
  constants?: Readonly<Record<string, string>>
  /** For a brick that pays a list: the fields whose absence lets a row pass the filters before it. */
  filterFields?: readonly FilterField[]
  /** The median of the times at which the members made their agreed observations, in Unix ms. */
  nowMs: number
  /** `deployment`, `bundle` and `run` are 32-byte ids in 0x-hex. */
  deployment: `0x${string}`
  bundle: `0x${string}`
  run: `0x${string}`
}

/** The call that the forwarder contract makes on the target, or the payload of an extrinsic. */
export interface SettleCall {
  data: `0x${string}`
  deliveryGas: number
  /**
   * Set if the call must not be made, because rounding to the target’s decimals would distort a value. `data` then holds the rounded value, so a
   * caller must throw this fault instead of using it.
   */
  refused?: Fault
  /** Set if the call reports a failure to its receiver, as an error answer does. The call is made, and the run does not end as settled. */
  failure?: Fault
  /** Set if there is nothing to write, as for an empty list. No report is made, and this says why. */
  nothingDue?: string
  /** Set if the call pays a list row by row. The run then makes the reports of the rows that are due, and `data` is only an example. */
  list?: AccountList
}

/** A call’s name and arguments, for display. */
export interface DescribedCall {
  name: string
  args: { name: string; type: string; value: string }[]
}

/** The on-chain side of a settle brick. */
export interface SettleSpec<Config> {
  /** The signature of the function called, such as `write(int256,uint64)`. It is part of the bundle. */
  interface(config: Config): string
  /** The function’s signature with parameter names, for display. */
  signature(config: Config): string
  /** If the last argument is `bytes` that encode several values, returns their types, such as `int256 price`. */
  inside?(config: Config): string | undefined
  /** Set if the target is a feed created by the feed factory. The feed’s last settled value can then be read back. */
  feed?(config: Config, inputTypes: InputTypes): { decimals: number; description: string }
  /** Set if the brick sends an extrinsic: the Substrate chain that it is encoded for, and its `Pallet.call`. Both are part of the bundle. */
  extrinsic?(config: Config): { chain: string; name: string }
  /** Returns the account for which the deployment sends the extrinsic as a proxy, if there is one. */
  onBehalfOf?(config: Config): `0x${string}` | undefined
  /** Set if the brick answers the request that started the run. Its only target is the contract that the trigger watches. */
  answers?(config: Config): RequestProtocol
  /** Set if the brick makes its calls from a Safe. Its only target is the Safe module on that chain. @throws {Fault} if `check` has an error. */
  account?(context: AccountContext<Config>): SettleAccount
  /** For a brick with an `account`: the items that `call` encodes for these inputs, in the same order. */
  items?(context: Pick<SettleContext<Config>, 'config' | 'inputs' | 'inputTypes' | 'filterFields'>): AccountItem[]
  /** For such a brick: the key of each id in these inputs, even if `call` would throw. It is undefined for an item without a valid id. */
  listedKeys?(context: Pick<SettleContext<Config>, 'config' | 'inputs' | 'inputTypes'>): (`0x${string}` | undefined)[]
  /** For such a brick: the warning for an id with this source, if any. Without a source, the one for a message that is paid without an id. */
  warnOfId?(source: IdSource | undefined): { code: string; message: string } | undefined
  /** For such a brick: the warning for a list that is read again and again, if its ids cannot tell later payments from earlier ones. */
  warnOfPolledIds?(config: Config): { code: string; path: string; message: string } | undefined
  /** For such a brick: the warnings about the filters among the valid bricks `before` it. */
  checkFilters?(payer: RowStep, before: readonly RowStep[]): FilterWarning[]
  /** If a payment is owed at each scheduled time: the unwired input that receives that time, in ISO 8601, as the payment’s id. */
  paydayInput?(config: Config): string | undefined
  /** Describes the data that `call` returned for this config, if it is not EVM call data. */
  describe?(config: Config, data: string): DescribedCall | undefined
  /** Tells where each argument comes from and how to decode it, so that users can check a call before they sign. @throws {Fault} */
  layout?(config: Config, inputTypes: InputTypes): CallLayout
  /** Says what the data that `call` returned does, for runs and dry runs. Without `data`, it says what kind of thing the brick does. */
  results?(config: Config, data: string | undefined): Output[]
  /** Returns, for each numeric input, the number of decimals with which it is converted to an integer. */
  decimals(config: Config): Readonly<Record<string, number>>
  /** Returns the change that writes an input with these decimals, if decimals are set for each input. */
  withDecimals?(config: Config, port: string, decimals: number): SettingChange
  /**
   * Returns the inputs that may take an unverified value, which a single worker can choose. Without it, none may. It must never list an
   * input that is an amount, a recipient, a list of payments or a payment’s id. With `run`, a branch on such a value may decide the write.
   */
  unverifiedInputs?(config: Config): readonly string[]
  /**
   * Set if steps can follow the write: `RESULT_OUTPUTS`, and any further outputs that have a value once it is delivered. They are part of a
   * bundle only if they are wired.
   */
  resultOutputs?: OutputTypes
  /**
   * One of those outputs, a text that also has a value if work was left undone that no earlier run has reported. The steps that need nothing
   * else also run for a call that is signed again.
   */
  outcomePort?: string
  /** Returns the values of those further outputs for a dry run, which assumes that the whole write is delivered. */
  assumeDelivered?(context: Pick<SettleContext<Config>, 'config' | 'inputs' | 'inputTypes' | 'filterFields'>): PortValues
  /** Returns the gas that `call` gives the receiver, for checks before any run. */
  deliveryGas(config: Config): number
  call(context: SettleContext<Config>): SettleCall
}
