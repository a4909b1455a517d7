import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import * as z from 'zod'
import {
  type ConfigIssue,
  canonicalJson,
  compilePath,
  defineBrick,
  Fault,
  formatType,
  isPrice,
  type Json,
  plainValue,
  type Value,
} from '../kit'
import { comparisonValue } from '../kit/types/same-value'
import { migrate } from './migrate'

const config = z.object({
  path: z.string().max(2000).default('').meta({
    title: 'Key path',
    widget: 'path',
    placeholder: '$.id',
    description: 'For JSON: the path of the field that identifies a value. Leave empty to compare the whole value.',
  }),
  keep: z
    .int()
    .min(1)
    .max(500)
    .default(100)
    .meta({ title: 'History size', widget: 'number', unit: 'values', description: 'How many recent values are stored.' }),
})

const stateSchema = z.object({ seen: z.array(z.string()) })

export default defineBrick({
  id: 'dedupe',
  version: 2,
  migrate,
  kind: 'state',
  title: 'Dedupe',
  summary: 'Continues only if a value has not been seen before.',
  keywords: ['duplicate', 'unique', 'once', 'new', 'changed', 'deduplicate', 'idempotent', 'distinct', 'rbe'],
  icon: 'filter',
  needs: [],
  config,
  inputs: { value: { title: 'Value', accepts: ['any'] } },
  outputs: ({ inputs }) => ({
    value: inputs.value ? formatType(inputs.value) : 'json',
    isNew: 'bool',
    pass: 'signal',
    repeated: 'signal',
  }),
  stateful: true,
  flow: { withheldOutputs: ['value'] },
  state: {
    acceptsLateRuns: () => true,
    storedKeys: ({ path, keep }) => ({ input: 'value', format: path, capacity: keep }),
    accumulatingOutputs: [],
  },
  check: ({ config }) => checkPath(config.path),
  summaryPhrase: ({ path }) => `continue if ${path === '' ? 'it' : path} is new`,
  data: { keyInput: 'value' },
  editor: {
    autoWireHints: { aside: ['isNew'] },
    subtitle: ({ path }) => (path === '' ? 'By the whole value' : path),
    rows: ({ keep }) => [{ label: 'History size', value: `${keep} values` }],
  },
  execute({ config, inputs, inputName, state, remember, explain }) {
    const { value } = inputs
    if (value === undefined) throw new Fault('input_missing', 'No value arrived at Dedupe.', { remedy: 'Wire a value to it.' })
    const identity = plainValue(config.path === '' ? withoutTime(value) : selected(value, config.path))
    // Stored state may hold keys that version 1 made from the exact spelling.
    const exactKey = keyOf(identity)
    // All spellings of an address or a `bytes32` symbol are one value.
    const key = keyOf(comparisonValue(identity))
    const known = stateSchema.safeParse(state)
    const seen = known.success ? known.data.seen : []
    const isNew = !seen.includes(key) && !seen.includes(exactKey)
    remember({ seen: [...seen.filter((each) => each !== key && each !== exactKey), key].slice(-config.keep) })
    explain(`${inputName?.('value') ?? 'the value'} ${isNew ? 'is new' : 'was seen before'}`)
    return isNew ? { value, isNew, pass: true } : { isNew, repeated: true }
  },
})

/** Returns a value’s deduplication key: 128 bits of the SHA-256 hash of its canonical JSON. */
const keyOf = (identity: Value): string => bytesToHex(sha256(utf8ToBytes(canonicalJson(identity))).slice(0, 16))

/** Two readings of the same price at different times count as duplicates. */
const withoutTime = (value: Value): Value => (isPrice(value) ? { amount: value.amount, base: value.base, quote: value.quote } : value)

function selected(value: Value, path: string): Json[] {
  const found = compilePath(path).select(value)
  if (found.length > 0) return found
  throw new Fault('path_missing', `Nothing matches “${path}”.`, { remedy: 'Compare the path with the value, or leave it empty.' })
}

function checkPath(path: string): ConfigIssue[] {
  if (path === '') return []
  try {
    compilePath(path)
    return []
  } catch (error) {
    const { code, message } = Fault.from(error)
    return [{ code, message, path: 'path' }]
  }
}
