import * as z from 'zod'
import { chainIdError, LOCAL_SUBSTRATE_CHAIN, SUBSTRATE_CHAIN_ID } from '../chains/chain-id'
import type { ConfigIssue } from '../definition/config-issue'
import type { InputPort } from '../definition/ports'
import { Fault } from '../fault'
import { unitSetting } from '../numbers/number-settings'
import type { PortValues } from '../types/values'
import { bitsOfWords, hasBigInteger, isBigInteger } from './big-integers'
import { memberOf } from './encode'
import { type EntryKind, type Excerpt, entryName, excerptSchema } from './excerpt-schema'
import { argumentsOf, encodeField, type Field, resultsOf } from './fields'
import { checkMovedEntry } from './moved-entries'
import { quotedTextOf, readArgument } from './read-argument'
import type { IntegerPart, Scaling } from './wire-form'

/** The settings that all Substrate bricks share. Spread them into a config. `kinds` lists the entries that may be chosen. */
export const substrateSettings = (kinds: readonly EntryKind[]) => ({
  chain: z
    .string()
    .regex(
      SUBSTRATE_CHAIN_ID,
      chainIdError('Use a Substrate chain’s CAIP-2 id: polkadot: and the first 32 hex digits of its genesis hash.'),
    )
    .default(LOCAL_SUBSTRATE_CHAIN)
    .meta({ title: 'Chain', widget: 'substrate-chain' }),
  entry: excerptSchema
    .refine(({ kind }) => kinds.includes(kind), `Choose an entry of the kind ${kinds.join(' or ')}.`)
    .nullable()
    .default(null)
    .meta({ title: 'Entry', widget: 'substrate-entry', kinds, description: 'Chosen from the chain’s metadata. Its types give the ports.' }),
  arguments: z
    .record(z.string(), z.string().max(20_000))
    .default({})
    .meta({ title: 'Arguments', widget: 'substrate-arguments', description: 'An argument without a value becomes an input.' }),
  amounts: z
    .record(z.string(), z.object({ decimals: z.int().min(0).max(77), unit: unitSetting() }))
    .default({})
    .meta({ title: 'Amounts', widget: 'substrate-amounts', description: 'The decimals and unit of each integer that is an amount.' }),
})

/** The parsed values of {@link substrateSettings}. `entry` is null until one is chosen. */
export interface EntrySettings {
  chain: string
  entry: Excerpt | null
  arguments: Readonly<Record<string, string>>
  amounts: Scaling
}

/** Returns the text that the settings give for a field, or undefined if it is missing or empty. */
export const argumentText = (config: EntrySettings, { name }: Field): string | undefined => memberOf(config.arguments, name) || undefined

/** Returns the port of an argument. A name that the brick uses for a port of its own, listed in `reserved`, gets the suffix `_arg`. */
export const portOf = ({ name }: Field, reserved: readonly string[]): string =>
  name === 'run' || reserved.includes(name) ? `${name}_arg` : name

/** Returns an input port for each argument without text. */
export function argumentPorts(config: EntrySettings, reserved: readonly string[] = []): Record<string, InputPort> {
  const wiredArguments = config.entry
    ? argumentsOf(config.entry, config.amounts).filter((field) => argumentText(config, field) === undefined)
    : []
  return Object.fromEntries(
    wiredArguments.map((field) => [
      portOf(field, reserved),
      { title: field.title, accepts: [field.type], ...(field.wire.kind === 'optional' ? { optional: true } : {}) },
    ]),
  )
}

/** Returns the arguments by name, each from its text or else from its input. @throws {Fault} `bad_argument`. */
export function argumentValues(config: EntrySettings, inputs: PortValues, reserved: readonly string[] = []): PortValues {
  const { entry } = config
  if (!entry) return {}
  return Object.fromEntries(
    argumentsOf(entry).map((field) => {
      const text = argumentText(config, field)
      return [field.name, text === undefined ? (memberOf(inputs, portOf(field, reserved)) ?? null) : readArgument(entry, field, text)]
    }),
  )
}

/**
 * Reports a missing or moved entry, a text that cannot be encoded, a name that the entry does not have, and a `u128` or ratio without
 * decimals. For an event, the texts are those of its fields. `usedResults` limits the warning about decimals to these results.
 */
export function checkEntrySettings(config: EntrySettings, usedResults?: readonly string[]): ConfigIssue[] {
  const { entry, amounts } = config
  if (!entry) return [{ code: 'entry_not_chosen', path: 'entry', message: 'Choose an entry from the chain’s metadata.' }]
  const [args, results] = [argumentsOf(entry), resultsOf(entry)]
  const configurableFields = entry.kind === 'event' ? results : args
  const integersOf = (fields: Field[]) => fields.flatMap(({ integers }) => integers)
  const warnUnknownNames = (path: 'arguments' | 'amounts', known: string[], what: string): ConfigIssue[] =>
    Object.keys(config[path])
      .filter((name) => !known.includes(name))
      .map((name) => ({
        code: 'unknown_parameter',
        severity: 'warning',
        path,
        message: `${entryName(entry)} has no ${what} named “${name}”, so its setting has no effect.`,
      }))
  const names = configurableFields.map(({ name }) => name)
  const paths = integersOf([...args, ...results]).map(({ path }) => path)
  const used = integersOf([...args, ...results.filter(({ name }) => usedResults?.includes(name) ?? true)])
  const unscaled = used.filter(({ path }) => !Object.hasOwn(amounts, path))
  const balances = unscaled.filter(({ path, bits, fixed }) => bits === 128 && fixed === undefined && !path.endsWith('flags'))
  return [
    ...checkMovedEntry(config.chain, entry),
    ...configurableFields.flatMap((field) => checkText(config, entry, field)),
    ...warnUnknownNames('arguments', names, entry.kind === 'event' ? 'field' : 'argument'),
    ...warnUnknownNames('amounts', paths, 'integer'),
    ...(balances.length > 0 ? [unscaledWarning(balances.map(({ path }) => `“${path}”`))] : []),
    ...unscaled.flatMap((integer) => checkRatio(integer, amounts)),
    ...checkBigIntegers(entry, unscaled),
  ]
}

/** Metadata does not say which integers are balances, but nearly every `u128` is one. */
const unscaledWarning = (names: string[]): ConfigIssue => ({
  code: 'balance_unscaled',
  severity: 'warning',
  path: 'amounts',
  message: `No decimals are set for ${names.join(', ')}. A balance is counted in its smallest unit, so 1 DOT is 10000000000. Set the decimals under “Amounts”, or 0 to keep the integer.`,
})

/** Warns about big integers without decimals, and about an earlier excerpt that may have one as a list of words. */
function checkBigIntegers(entry: Excerpt, unscaled: readonly IntegerPart[]): ConfigIssue[] {
  const names = unscaled.filter(isBigInteger).map(({ path }) => `“${path}”`)
  if (names.length > 0) {
    const message = `No decimals are set for ${names.join(', ')}. An Ethereum-style balance has 18, even if the chain’s token has fewer. Set the decimals under “Amounts”, or 0 to keep the integer.`
    return [{ ...unscaledWarning(names), message }]
  }
  const bits = hasBigInteger(entry) ? undefined : entry.types.map((type) => bitsOfWords(entry.types, type)).find(Boolean)
  if (!bits) return []
  const message = `${entryName(entry)} has a list of ${bits / 64} integers that may be the 64-bit words of one U${bits}. Neither a word nor their sum is that number. Choose “Update types”, or the entry again, to get it as one integer.`
  return [{ code: 'integer_as_words', severity: 'warning', path: 'entry', message }]
}

/** The decimals of Substrate’s fixed-point types. */
const RATIO_DECIMALS = { Percent: 2, Permill: 6, Perbill: 9, Perquintill: 18, FixedI64: 9, FixedU64: 9, FixedI128: 18, FixedU128: 18 }

function checkRatio({ path, fixed = '' }: IntegerPart, amounts: Scaling): ConfigIssue[] {
  const decimals = memberOf(RATIO_DECIMALS, fixed)
  if (decimals === undefined) return []
  return [
    {
      code: 'ratio_unscaled',
      severity: 'warning',
      path: 'amounts',
      message: `“${path}” is a ${fixed}, so 1 is stored as ${10n ** BigInt(decimals)}. Set its decimals under “Amounts”, or 0 to keep the integer.`,
      fix: { title: `Use ${decimals} decimals`, path: 'amounts', value: { ...amounts, [path]: { decimals, unit: '' } } },
    },
  ]
}

function checkText(config: EntrySettings, entry: Excerpt, field: Field): ConfigIssue[] {
  const text = argumentText(config, field)
  try {
    if (text !== undefined) encodeField(entry, field, readArgument(entry, field, text), config.amounts)
    return []
  } catch (error) {
    if (!(error instanceof Fault)) throw error
    return [{ code: error.code, path: 'arguments', message: error.message }]
  }
}

/** Warns of quoted hex that is given for bytes, because quotes mark a text there. */
export function checkQuotedHex(config: EntrySettings): ConfigIssue[] {
  const { entry } = config
  if (!entry) return []
  return (entry.kind === 'event' ? resultsOf(entry) : argumentsOf(entry)).flatMap((field): ConfigIssue[] => {
    const quoted = quotedTextOf(field, argumentText(config, field) ?? '')
    if (quoted === undefined || !/^0x(?:[\da-f]{2})*$/i.test(quoted)) return []
    return [
      {
        code: 'bad_argument',
        severity: 'warning',
        path: 'arguments',
        message: `“${field.name}” is in quotes, so it means ${quoted.length} characters of text and not the bytes that the hex spells.`,
        fix: { title: 'Remove the quotes', path: 'arguments', value: { ...config.arguments, [field.name]: quoted } },
      },
    ]
  })
}
