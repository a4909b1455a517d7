import { parseType, writeJson } from '../kit'
import { formatIsoTime } from '../kit/time/unix-seconds'
import { readTypedText } from '../kit/typed-text'
import { readNumberText } from '../kit/typed-text/scalars'
import type { JsonSelectConfig } from './config'
import { RFC_3339, typeOfChoice } from './convert'

const TEXTS = parseType('list<text>')

/** Reads one typed default, and returns it as a response would spell it. @throws {Fault} as `readTypedText` does. */
export function standardDefault(text: string, config: JsonSelectConfig): string {
  if (config.as === 'time') return standardTime(text)
  const type = parseType(typeOfChoice(config))
  const value = readTypedText(type, text)
  return type.kind === 'json' ? writeJson(value) : String(value)
}

/** “Time unit” declares the unit of a number. A timestamp that is copied from a response is read as the response is. */
function standardTime(text: string): string {
  const number = readNumberText(text.trim())
  if ('value' in number) return number.value
  if (RFC_3339.test(text.trim())) return text
  return formatIsoTime(Number(readTypedText({ kind: 'time' }, text)))
}

/** Like {@link standardDefault} for “Default value”, which is a list or its only item if all matches are taken. */
export function standardResult(config: JsonSelectConfig): string {
  const { defaultValue: text, take } = config
  const itemType = typeOfChoice(config)
  const isTypedList = take === 'all' && text.trimStart().startsWith('[') && itemType !== 'json'
  if (!isTypedList) return standardDefault(text, config)
  if (itemType !== 'time') return writeJson(readTypedText(parseType(`list<${itemType}>`), text))
  return writeJson([readTypedText(TEXTS, text)].flat().map((item) => standardTime(String(item))))
}

/** Returns the settings with the defaults that apply in their standard spelling. */
export const withStandardDefaults = (config: JsonSelectConfig): JsonSelectConfig => ({
  ...config,
  ...(config.ifMissing === 'default' && { itemDefault: standardDefault(config.itemDefault, config) }),
  ...(config.ifNone === 'default' && { defaultValue: standardResult(config) }),
})
