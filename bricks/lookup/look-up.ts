import { type ExecuteContext, Fault, parseType, type Value } from '../kit'
import { showOperand } from '../kit/comparison'
import { readTypedText } from '../kit/typed-text'
import { type LookupConfig, valueTypeOf } from './config'
import { findEntry, keyOf, objectAt, textOfEntry } from './table'

type LookupRun = Pick<ExecuteContext<LookupConfig, never>, 'config' | 'inputs' | 'inputTypes'>

type LookupResult = { value: Value; found: boolean }

/** Returns the key’s value or the default. @throws {Fault} `not_found`, and those of the table and of the reader of typed text. */
export function lookUp({ config, inputs, inputTypes }: LookupRun, explain: (reason: string) => void): LookupResult {
  const key = keyOf(inputs.value, inputTypes?.value)
  const type = parseType(valueTypeOf(config))
  const shownKey = showOperand(key)
  const isWired = inputs.table !== undefined
  const entry = findEntry(inputs.table === undefined ? config.table : objectAt(inputs.table), key, config.ss58)
  explain(`“${shownKey}” is ${entry === undefined ? 'not ' : ''}in the table`)
  if (entry !== undefined) {
    const text = isWired ? textOfEntry(type, entry) : String(entry)
    return { value: readTypedText(type, text, { name: `the key “${shownKey}”` }), found: true }
  }
  if (config.missing === 'default') return { value: readTypedText(type, config.otherwise), found: false }
  throw new Fault('not_found', `The table has no “${shownKey}”.`, { remedy: 'Add the key to the table, or set a default.' })
}
