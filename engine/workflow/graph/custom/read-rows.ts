import { truncate } from '../../../../bricks/kit'
import type { Diagnostic } from '../diagnostic'
import type { BrickDefinition, GraphNode } from '../graph'
import { ownEntryOf } from '../of-node'
import { explainMisfit, type ParameterValues } from '../parameters/write-parameters'
import { isRow, MAX_ROWS, type Repeat, ROWS } from '../rows'

/** A valid row of an instance’s table. */
export interface Row {
  /** The row’s position in the table, from 0. */
  at: number
  key: string
  /** The key, and the values that the row overrides. */
  values: ParameterValues
}

/**
 * Turns a row’s key into a part of an id. Feed addresses and stored state depend on the result, so it must never change. A short key of
 * letters and digits between slashes stays readable: ETH/USD gives `ETH_USD`. Any other key gives its 64-bit FNV-1a hash after `__`, which
 * no readable id contains.
 */
export function idOfKey(key: string): string {
  if (key.length <= 24 && /^[A-Za-z0-9]+(\/[A-Za-z0-9]+)*$/.test(key)) return key.replaceAll('/', '_')
  let hash = 0xcbf29ce484222325n
  for (const char of key) hash = BigInt.asUintN(64, (hash ^ BigInt(char.codePointAt(0) ?? 0)) * 0x100000001b3n)
  return `${key.replace(/[^A-Za-z0-9]/g, '').slice(0, 8)}__${hash.toString(36)}`
}

/** Reads an instance’s table. A row without a usable key is left out, and so is an invalid value. Codes: `bad_rows`, `bad_parameter`. */
export function readRows(node: GraphNode, { parameters }: BrickDefinition, repeat: Repeat): { rows: Row[]; diagnostics: Diagnostic[] } {
  const diagnostics: Diagnostic[] = []
  const report = (path: string, message: string, isValue = false) =>
    void diagnostics.push({ severity: 'error', code: isValue ? 'bad_parameter' : 'bad_rows', node: node.id, path, message })
  const table = node.config[ROWS]
  const keyLabel = parameters.find(({ name }) => name === repeat.key)?.label || repeat.key
  const columns = [repeat.key, ...repeat.overrides]
  const example = `{"${repeat.key}": "…"}`
  if (Object.hasOwn(node.config, repeat.key)) report(repeat.key, `“${keyLabel}” cannot be shared by all rows. Set it in each row instead.`)
  if (!Array.isArray(table)) report(ROWS, `“${repeat.label}” must be a list of rows, such as [${example}].`)
  else if (table.length === 0) report(ROWS, `“${repeat.label}” has no rows. Add at least one.`)
  else if (table.length > MAX_ROWS)
    report(
      `${ROWS}.${MAX_ROWS}`,
      `“${repeat.label}” has ${table.length} rows, and the limit is ${MAX_ROWS}. Move the others to another workflow.`,
    )

  const rows = new Map<string, Row>()
  for (const [at, item] of (Array.isArray(table) ? table.slice(0, MAX_ROWS) : []).entries()) {
    const [path, name] = [`${ROWS}.${at}`, `Row ${at + 1}`]
    if (!isRow(item)) {
      report(path, `${name} must be an object, such as ${example}.`)
      continue
    }
    const unknown = Object.keys(item).find((column) => !columns.includes(column))
    if (unknown !== undefined) report(path, `${name} cannot set “${truncate(unknown, 60)}”. A row can set: ${columns.join(', ')}.`)
    const values = Object.fromEntries(
      parameters.flatMap((parameter) => {
        const value = columns.includes(parameter.name) ? ownEntryOf(item, parameter.name) : undefined
        const misfit = value !== undefined && explainMisfit(parameter, value)
        if (misfit) report(`${path}.${parameter.name}`, `${name}: ${misfit}`, true)
        return value === undefined || misfit ? [] : [[parameter.name, value] as const]
      }),
    )
    const key = ownEntryOf(values, repeat.key)
    const first = typeof key === 'string' && rows.get(key)
    if (!Object.hasOwn(item, repeat.key) || (typeof key === 'string' && key.trim() === ''))
      report(`${path}.${repeat.key}`, `${name} has no “${keyLabel}”. Enter one, or remove the row.`)
    else if (first)
      report(`${path}.${repeat.key}`, `${name} repeats “${truncate(first.key, 60)}” of row ${first.at + 1}. Remove one of the two.`)
    else if (typeof key === 'string') rows.set(key, { at, key, values })
  }
  return { rows: [...rows.values()], diagnostics }
}
