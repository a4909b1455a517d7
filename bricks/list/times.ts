import { type ConfigIssue, Fault, parseType, type Value, type WireType, withoutOption } from '../kit'
import { describeSecondsIn } from '../kit/time/seconds-in-value'
import { couldBeSeconds, describeBothUnits } from '../kit/time/unix-seconds'
import { checkTypedText } from '../kit/typed-text'
import { givesList, type ListConfig } from './config'
import { emptyValueType } from './typed-settings'
import { resultType } from './types'

const TIMES = parseType('list<time>')

/** Says so if JSON items that are read as times could be Unix seconds. The items of a wired list of times have their unit already. */
function describeItemsInSeconds({ items, operation }: ListConfig, list: Value | undefined, wire: WireType | undefined): string | undefined {
  const given = withoutOption(wire)
  const isTyped = given?.kind === 'list' && withoutOption(given.of)?.kind === 'time'
  return items === 'time' && operation !== 'count' && !isTyped ? describeSecondsIn(TIMES, list, 'value') : undefined
}

/** @throws {Fault} `time_unit`. */
export function refuseItemsInSeconds(config: ListConfig, list: Value | undefined, wire: WireType | undefined): void {
  const seconds = describeItemsInSeconds(config, list, wire)
  if (seconds === undefined) return
  throw new Fault('time_unit', seconds, {
    remedy: 'For Unix seconds, set “Item type” to decimal, and map the items to fromUnixSeconds(item).',
  })
}

/** Says so if “Value if empty” stands for a time and could be seconds. That includes JSON, which is how items of any type are written. */
function describeEmptyValueInSeconds(config: ListConfig, list: WireType | undefined): string | undefined {
  const isTime = parseType(resultType(config, list)).kind === 'time'
  const number = Number(config.emptyValue)
  return isTime && couldBeSeconds(number) ? `“Value if empty” ${describeBothUnits(number)}.` : undefined
}

/** Checks the notation of “Value if empty”. */
export function checkEmptyValue(config: ListConfig, list: WireType | undefined): ConfigIssue[] {
  const { operation, items, emptyValue } = config
  if (!emptyValue || givesList(operation)) return []
  const seconds = items === 'any' ? describeEmptyValueInSeconds(config, list) : undefined
  if (seconds === undefined) return checkTypedText('emptyValue', emptyValueType(config), emptyValue)
  const fix = { title: 'Read it as Unix seconds', path: 'emptyValue', value: String(Number(emptyValue) * 1000) }
  return [{ code: 'time_unit', path: 'emptyValue', message: `${seconds} Write milliseconds.`, fix }]
}
