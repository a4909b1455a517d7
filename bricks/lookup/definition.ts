import * as z from 'zod'
import {
  amountOf,
  type ConfigIssue,
  decimalLiteral,
  defineBrick,
  Fault,
  isLosslessNumber,
  isPrice,
  type Json,
  parseType,
  readValue,
  serializeValue,
  truncate,
  unitSetting,
  type Value,
} from '../kit'
import { checkSs58Literals, ss58Setting } from '../kit/chains/ss58-setting'
import { checkDuplicateKeys, findEntry } from './equal-keys'

const config = z.object({
  table: z
    .record(z.string().max(200), z.string().max(2000))
    .refine((table) => Object.keys(table).length <= 500, 'A table can have at most 500 entries.')
    .default({})
    .meta({ title: 'Table', widget: 'map', description: 'Keys and their values. Ignored if the Table input is wired.' }),
  as: z.enum(['decimal', 'text', 'bool', 'time', 'json']).default('text').meta({ title: 'Value type', widget: 'select' }),
  unit: unitSetting().meta({
    title: 'Unit',
    widget: 'text',
    placeholder: 'USD',
    description: 'The unit of the decimal, such as USD.',
    advanced: true,
  }),
  missing: z.enum(['fail', 'default']).default('fail').meta({ title: 'If the key is missing', widget: 'select' }),
  otherwise: z
    .string()
    .max(2000)
    .default('')
    .meta({ title: 'Default', widget: 'text', description: 'The output for a key that is not in the table.' }),
  ss58: ss58Setting(),
})

type Config = z.output<typeof config>

/** Defines one version of the brick. From version 2 on, all spellings of an address or a `bytes32` symbol are one key. */
export const defineLookup = (version: 1 | 2) =>
  defineBrick({
    id: 'lookup',
    version,
    kind: 'transform',
    title: 'Lookup',
    summary: 'Looks up a key in a table or in a JSON object.',
    keywords: ['table', 'dictionary', 'translate', 'map', 'mapping', 'key value'],
    settingConditions: { unit: { as: ['decimal'] }, otherwise: { missing: ['default'] } },
    icon: 'table',
    needs: [],
    config,
    inputs: {
      value: { title: 'Key', accepts: ['text', 'decimal', 'price', 'bool', 'time', 'bytes', 'address(evm)', 'address(substrate)', 'json'] },
      table: { title: 'Table', accepts: ['json', 'record{}'], optional: true },
    },
    outputs: ({ config }) => ({ value: typeOf(config), found: 'bool' }),
    check: ({ config, inputs }) => [
      ...checkTable(config, inputs.table !== undefined),
      ...(version > 1 && inputs.table === undefined ? checkDuplicateKeys(config.table, config.ss58) : []),
      ...checkSs58Literals(inputs.table ? [] : Object.keys(config.table).map((key) => [`table.${key}`, key]), config.ss58, inputs.value),
    ],
    codes: {
      duplicate_key: {
        title: 'The table has a duplicate key',
        cause: 'Two keys of a Lookup’s table are spellings of the same address or symbol.',
        remedy: 'Remove one of the two entries.',
      },
      not_found: {
        title: 'The key is not in the table',
        cause: 'The key is missing from the Lookup’s table, or from the JSON object that is wired to it.',
        remedy: 'Add the key, or set a default for missing keys.',
      },
    },
    summaryPhrase: ({ table }) => {
      const count = Object.keys(table).length
      return count === 0 ? 'look up the key' : `look up the key in ${count} ${count === 1 ? 'entry' : 'entries'}`
    },
    editor: {
      autoWireHints: { aside: ['found'] },
      subtitle: ({ table }) => Object.keys(table).slice(0, 4).join(', ') || 'By key',
      rows: ({ table, missing, otherwise }) => [
        ...Object.entries(table)
          .sort(([a], [b]) => (a < b ? -1 : 1))
          .slice(0, 4)
          .map(([label, value]) => ({ label, value })),
        { label: 'Otherwise', value: missing === 'fail' ? 'fail' : otherwise },
      ],
    },
    execute({ config, inputs, nowMs, explain }) {
      const key = keyOf(inputs.value)
      const type = parseType(typeOf(config))
      const find: typeof findEntry = version > 1 || config.ss58 ? findEntry : findExactEntry
      const found =
        inputs.table === undefined ? find(config.table, key, config.ss58) : textOf(config, find(objectAt(inputs.table), key, config.ss58))
      explain(`“${shortenKey(key)}” is ${found === undefined ? 'not ' : ''}in the table`)
      if (found !== undefined) return { value: readValue(type, found, nowMs), found: true }
      if (config.missing === 'default') return { value: readValue(type, config.otherwise, nowMs), found: false }
      throw new Fault('not_found', `The table has no “${shortenKey(key)}”.`, { remedy: 'Add the key to the table, or set a default.' })
    },
  })

const typeOf = ({ as, unit }: Config): string => (as === 'decimal' && unit !== '' ? `decimal(${unit})` : as)

const findExactEntry = <T>(table: Record<string, T>, key: string): T | undefined => (Object.hasOwn(table, key) ? table[key] : undefined)

const shortenKey = (key: string): string => (key.length > 60 ? `${truncate(key, 59)}…` : key)

/** Converts a value to a table key: numbers in canonical form, and booleans as `true` or `false`. @throws {Fault} `bad_input`. */
function keyOf(value: Value | undefined): string {
  if (value === undefined) throw new Fault('input_missing', 'No key arrived at Lookup.', { remedy: 'Wire a value to its Key input.' })
  if (typeof value === 'string') return value
  if (typeof value === 'boolean') return String(value)
  if (isPrice(value)) return amountOf(value) ?? ''
  if (typeof value === 'number' || isLosslessNumber(value)) return serializeValue(value)
  throw new Fault('bad_input', 'A key is text or a number, not a list or an object.', { remedy: 'Select the key with JSON select.' })
}

/** Returns the wired table. @throws {Fault} `bad_input` if it is not a JSON object. */
function objectAt(value: Value): Record<string, Json> {
  if (typeof value === 'object' && value !== null && !Array.isArray(value) && !isLosslessNumber(value)) return value
  throw new Fault('bad_input', 'What arrived at “table” is not an object.', { remedy: 'Select an object such as {"ETH": 18}.' })
}

/** Converts an entry of a wired table to the text that a setting would hold: text and exact numbers as they are, and the rest as JSON. */
function textOf({ as }: Config, found: Json | undefined): string | undefined {
  if (found === undefined) return undefined
  return (as === 'json' ? undefined : decimalLiteral(found)) ?? serializeValue(found)
}

function checkTable(config: Config, isTableWired: boolean): ConfigIssue[] {
  const issue = (path: string, message: string): ConfigIssue => ({ code: 'bad_value', message, path, wants: typeOf(config) })
  const parseError = (text: string): string | undefined => {
    try {
      readValue(parseType(typeOf(config)), text, 0)
      return undefined
    } catch (error) {
      return Fault.from(error).message
    }
  }
  const issues = isTableWired
    ? []
    : Object.entries(config.table).flatMap(([key, text]) => {
        const message = parseError(text)
        return message === undefined ? [] : [issue(`table.${key}`, `${shortenKey(key)}: ${message}`)]
      })
  const otherwise = config.missing === 'default' ? parseError(config.otherwise) : undefined
  return otherwise === undefined ? issues : [...issues, issue('otherwise', otherwise)]
}
