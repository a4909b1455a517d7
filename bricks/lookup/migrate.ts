import { isDecimal, type Migrate, type StoredBrick, type Verdict, withoutOption } from '../kit'
import { judgeEquality, judgeTimeUnit } from '../kit/comparison/migrate'
import { type LookupConfig, lookupConfig } from './config'

const PLAIN_DIGITS = 'A very large or very small number of a wired table now becomes text in plain digits, and not as 1.5e+21.'
const SPELLINGS = 'A key is now also found under another spelling, where the default was used.'

/**
 * Earlier versions found a number or a time only under its standard spelling, and took any number that stood for a time as milliseconds.
 * Version 1 also compared text letter by letter.
 */
export const migrate: Migrate = (stored) => {
  const { settings, inputs } = stored
  const { data: config } = lookupConfig.safeParse(settings)
  if (!config) return { verdict: 'same', settings }
  const seconds = findSeconds(config, stored)
  if (seconds) return { ...seconds, settings }
  // An empty table is of no use unless one is wired, even if the wire’s type is not known.
  const hasWiredTable = inputs.table !== undefined || Object.keys(config.table).length === 0
  if (hasWiredTable && config.as === 'text') return { verdict: 'corrected', change: PLAIN_DIGITS, settings }
  // Without a default, a key that is newly found used to fail the run.
  const isCorrected = config.missing === 'default' && !findsSameKeys(config, stored, hasWiredTable)
  return isCorrected ? { verdict: 'corrected', change: SPELLINGS, settings } : { verdict: 'same', settings }
}

function findSeconds({ table, as, missing, otherwise }: LookupConfig, { inputs }: StoredBrick): Verdict | undefined {
  const typed = inputs.table ? {} : table
  const times = as === 'time' ? [...Object.values(typed), ...(missing === 'default' ? [otherwise] : [])] : []
  const verdicts = [
    ...Object.keys(typed).map((key) => judgeTimeUnit(inputs.value, key)),
    ...times.map((text) => judgeTimeUnit({ kind: 'time' }, text)),
  ]
  return verdicts.find(Boolean)
}

function findsSameKeys({ table, ss58 }: LookupConfig, { version, inputs }: StoredBrick, hasWiredTable: boolean): boolean {
  const kind = withoutOption(inputs.value)?.kind
  if (kind === 'text') return version > 1 || ss58 === true
  if (hasWiredTable) return false
  // An address is found in any letter case, even under a key whose checksum is wrong.
  const hasUpperCaseHex = Object.keys(table).some((key) => /0x/i.test(key) && key !== key.toLowerCase())
  if (version === 1 && hasUpperCaseHex) return false
  const isNumeric = kind === 'decimal' || kind === 'price' || kind === 'time'
  // A word such as “other” is never found among numbers.
  const findsSameNumber = (key: string) => isDecimal(key) || !/\d/.test(key)
  return Object.keys(table).every((text) =>
    isNumeric ? findsSameNumber(text) : judgeEquality({ version, type: inputs.value, text, ss58 }).verdict === 'same',
  )
}
