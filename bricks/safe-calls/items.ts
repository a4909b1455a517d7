import { encodeFunctionData, type Hex, zeroAddress, zeroHash } from 'viem'
import { type AccountItem, Fault, type SettleContext, truncate } from '../kit'
import type { Plain } from '../kit/codec/plain'
import { isJsonObject } from '../kit/json/json-fields'
import { readItemField } from '../kit/safe/argument-source'
import { lowerHex, type SafeCall } from '../kit/safe/payload'
import type { SafeCallsConfig } from './config'
import { gasOf } from './gas'
import { canonicalId, hashName } from './item-id'
import { ID_PORT, LIST_PORT, type ListedCall, readCalls } from './listed-calls'
import { hasId } from './payday'
import { fieldOf, inputAt, plainValueOf, type Scope, type Typed, withoutOptional } from './values'

/** An item with its encoded calls. */
export interface EncodedItem extends AccountItem {
  calls: SafeCall[]
}

type Context = Pick<SettleContext<SafeCallsConfig>, 'config' | 'inputs' | 'inputTypes'>

/**
 * Encodes the calls of a run without a list, as its only item. A payment of zero is left out. If no other call remains, there is no item,
 * and the id stays unused.
 * @throws {Fault} with the call named.
 */
export function encodeSingleItem(context: Context): EncodedItem[] {
  const { config, inputs, inputTypes } = context
  const listed = readCalls(config)
  const id = naming('The input Id', () => idOf(context, undefined))
  const subject = id === undefined ? 'Call' : `Item “${truncate(id, 70)}”, call`
  const calls = listed.flatMap((call) =>
    naming(`${subject} ${call.index + 1} (${call.name})`, () => encodeCall(call, { inputs, inputTypes }, config)),
  )
  if (calls.length === 0) return []
  return [id === undefined ? { key: zeroHash, calls } : { id, key: hashName(id), calls }]
}

/** Returns the key of each listed id, whether or not its item can be encoded. It is undefined for an item or a single payment without a valid id. */
export function listedKeys(context: Context): (Hex | undefined)[] {
  const items: (Typed | undefined)[] = context.config.forEach ? (unlessFault(() => listOf(context)) ?? []) : [undefined]
  return items.map((item) => {
    const id = unlessFault(() => idOf(context, item))
    return id === undefined ? undefined : hashName(id)
  })
}

function unlessFault<Result>(work: () => Result): Result | undefined {
  try {
    return work()
  } catch (error) {
    if (error instanceof Fault) return undefined
    throw error
  }
}

/** Returns a text that is equal for equal calls. */
export const textOf = (calls: readonly SafeCall[]): string =>
  calls.map(({ rule, to, value, data }) => `${rule}/${to}/${value}/${data}`).join()

/** Returns the items at the input List. @throws {Fault} `not_a_list`. */
export function listOf({ inputs, inputTypes }: Context): Typed[] {
  const { value, type } = inputAt(inputs, inputTypes, LIST_PORT)
  const list = withoutOptional(type)
  if (Array.isArray(value)) return value.map((item) => ({ value: item, type: list?.kind === 'list' ? list.of : undefined }))
  const inside = isJsonObject(value)
    ? Object.keys(value)
        .sort()
        .find((key) => Array.isArray(value[key]))
    : undefined
  throw new Fault('not_a_list', 'The value at “List” is not a list.', {
    remedy: `Put a JSON select before this brick that selects the list${inside === undefined ? '' : `, such as $.${truncate(inside, 60)}`}.`,
  })
}

function idOf({ config, inputs, inputTypes }: Context, item: Typed | undefined): string | undefined {
  if (item) return canonicalId(fieldOf(item, readItemField(config.idField)).value)
  return hasId(config, inputTypes) ? canonicalId(inputAt(inputs, inputTypes, ID_PORT).value) : undefined
}

/** Encodes one call of an item, or none for a payment of zero. @throws {Fault} */
export function encodeCall({ index, settings, abi, args, coins }: ListedCall, scope: Scope, { safe }: SafeCallsConfig): SafeCall[] {
  const values = args.map((argument) => plainValueOf(argument, scope))
  const value = coins ? BigInt(String(plainValueOf(coins, scope))) : 0n
  const { action, contract } = settings
  const [first, amount] = values
  if (action === 'pay' || action === 'transfer') {
    if ((action === 'pay' ? value : amount) === 0n) return []
    refuseRecipient(first, safe, action === 'transfer' ? contract : '')
  }
  const data = abi ? encodeFunctionData({ abi: [abi], functionName: abi.name, args: values }) : '0x'
  return [{ rule: BigInt(index), to: lowerHex(abi ? contract : String(first)), value, data, gas: gasOf(settings) }]
}

/** Refuses a recipient at which a payment would be lost or pointless. @throws {Fault} `recipient_invalid`. */
export function refuseRecipient(recipient: Plain | undefined, safe: string, token: string): void {
  const refused = [
    [zeroAddress, 'the zero address'],
    [safe.toLowerCase(), 'the Safe itself'],
    [token.toLowerCase(), 'the token’s own contract'],
  ].find(([address]) => address === recipient)
  if (refused)
    throw new Fault('recipient_invalid', `The recipient is ${refused[1]}.`, {
      remedy:
        'Correct the recipient, or leave the item out with a filter in JSON select’s path, such as $[?@.id != "inv-7"], or with “Rows where” in CSV.',
    })
}

/** Puts the item and the call before the message of a fault. */
export function naming<Result>(subject: string, work: () => Result): Result {
  try {
    return work()
  } catch (cause) {
    if (!(cause instanceof Fault)) throw cause
    throw new Fault(cause.code, `${subject}: ${cause.message}`, { remedy: cause.remedy, cause })
  }
}
