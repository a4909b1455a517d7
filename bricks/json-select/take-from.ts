import { Fault, type Json, type PortValues, type Value } from '../kit'
import { withPlainNumbers } from '../kit/json/plain-numbers'
import type { Reading } from '../kit/reading'
import type { JsonSelectConfig } from './config'
import { convert } from './convert'
import { checkFillValues } from './fill-values'

/**
 * Selects among the matches as the settings say, and converts them to the configured type. @throws {Fault} `path_missing`,
 * `path_ambiguous`, `fill_value`.
 */
export function selectFromMatches(matches: readonly Json[], config: JsonSelectConfig, reading: Reading): PortValues {
  const found = checkFillValues(matches, config, reading)
  if (config.take === 'all') {
    reading.explain(`${found.length} values match ${config.path}`)
    return { value: convertAll(found, config) }
  }
  const chosen = config.take === 'last' ? found.at(-1) : found[0]
  if (chosen === undefined)
    throw new Fault('path_missing', `Nothing matches “${config.path}”.`, {
      remedy: 'Compare the path with the response. The source may have changed its format or returned an error.',
    })
  if (config.take === 'one' && found.length > 1)
    throw new Fault('path_ambiguous', `${found.length} values match “${config.path}”.`, {
      remedy: 'Use a narrower path, or set “If several match” under More settings. “all” outputs a list.',
    })
  return { value: convertAll([chosen], config)[0] ?? null }
}

const convertAll = (values: readonly Json[], config: JsonSelectConfig): Value[] =>
  values.map((value) => convert(config.as === 'text' ? withPlainNumbers(value) : value, config))

/**
 * Returns the input as JSON. The compiler allows only JSON and records on this port, and a price within a record is a plain object. @throws
 * {Fault} `input_missing`.
 */
export function asJson(value: Value | undefined): Json {
  if (value === undefined) throw new Fault('input_missing', 'No JSON arrived.', { remedy: 'Wire a response body to its input.' })
  return value
}
