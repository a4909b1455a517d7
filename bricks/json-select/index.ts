import { compilePath, defineBrick, type ExecuteContext, formatType, type InputTypes, keysOfPath, type Value, type WireType } from '../kit'
import { withConfirmedSource } from '../kit/confirmed/confirmed-version'
import { pathName } from '../kit/json/path-name'
import { PREVIEW, type Reading, readingWith, STRICT_RULES } from '../kit/releases/reader-rules'
import { checkSettings, checkTypedSettings } from './check'
import { type CheckedSelectConfig, checkedSelectConfig, hexSelectConfig, type JsonSelectConfig, TYPE_SETTINGS } from './config'
import { withConfirmedText } from './confirmed-text'
import { withConstantWarning } from './constant-exponents'
import { typeOfChoice } from './convert'
import { earlierVersions } from './earlier'
import { withEmptyValues } from './empty-value'
import { select } from './select'
import { settingRoles } from './setting-roles'
import { asJson } from './take-from'
import { withStandardDefaults } from './typed-defaults'
import { withTextTypes } from './typed-value'

/** The type of one selected value. */
function typeOf(config: JsonSelectConfig, inputs: InputTypes): string {
  const { as, unit, scale } = config
  if (as === 'same') return formatType(typeAt(inputs.json, keysOfPath(config.path)))
  if (as !== 'decimal' || unit === '') return typeOfChoice(config)
  return scale === undefined ? `decimal(${unit})` : `decimal(${unit},${scale})`
}

const JSON_TYPE: WireType = { kind: 'json' }

/** Returns the type at a path of keys and indices within a type, or `json` if it is not known. */
function typeAt(type: WireType = JSON_TYPE, keys: readonly (string | number)[] | undefined): WireType {
  const [key, ...rest] = keys ?? ['']
  if (key === undefined) return type
  if (type.kind === 'optional') return typeAt(type.of, keys)
  if (type.kind === 'list' && typeof key === 'number') return typeAt(type.of, rest)
  if (type.kind === 'record' && typeof key === 'string' && Object.hasOwn(type.fields, key)) return typeAt(type.fields[key], rest)
  return JSON_TYPE
}

const MULTI_MATCH_ONLY = { take: ['first', 'last', 'all'] }

const jsonSelect = defineBrick({
  id: 'json-select',
  version: 4,
  kind: 'transform',
  title: 'JSON select',
  summary: 'Selects a value from JSON by its path and converts it to a type.',
  keywords: ['jsonpath', 'jq', 'field', 'pick', 'extract', 'parse'],
  icon: 'braces',
  needs: [],
  config: checkedSelectConfig,
  settingConditions: {
    ...TYPE_SETTINGS,
    ifMissing: MULTI_MATCH_ONLY,
    itemDefault: { ...MULTI_MATCH_ONLY, ifMissing: ['default'] },
    defaultValue: { ifNone: ['default'] },
  },
  inputs: { json: { title: 'JSON', accepts: ['json', 'record{}'] } },
  outputs({ config, inputs }) {
    const type = typeOf(config, inputs)
    return { value: config.take === 'all' ? `list<${type}>` : type }
  },
  check: ({ config }) => checkSettings(config),
  data: {
    settingRoles,
    keepsWhole: ({ path }) => pathName(path) === '',
    // An index, a slice or a filter selects some items, whereas wildcards and names reach into all.
    itemUse: ({ path, take }) => (take !== 'all' ? 'picks' : /\[\s*[-\d:?]/.test(path) ? 'filters' : 'passes'),
    itemFilter({ path, take }) {
      const query = compilePath(path)
      // A single match is no list, so the items that were tested are not the rows of the result.
      const absent = query.absentFields().map(({ keys, ...field }) => (keys && take === 'all' ? { ...field, keys } : field))
      return { text: path, fields: query.filteredFields(), absent, readsOnlyFields: take === 'all' && query.selectsItemsByName() }
    },
    previewSelection: (config, json) => select(asJson(json), config, PREVIEW).value,
    outputName: ({ path }) => pathName(path),
  },
  summaryPhrase: ({ path }) => `select ${pathName(path) || 'the whole response'}`,
  editor: {
    subtitle: ({ path }) => path,
    rows: (config) => [
      { label: 'Path', value: config.path },
      { label: 'Read as', value: config.as === 'same' ? 'same type' : typeOf(config, {}) },
    ],
  },
  codes: {
    item_missing: {
      title: 'An item has no value',
      cause: 'The selected field is missing or null in some items of a list, so the result would cover only part of the list.',
      remedy: 'Check the source. If such items are normal, skip them or give them a default in “If an item has no value”.',
    },
    bad_default: {
      title: 'The default has the wrong type',
      cause: 'The default of a JSON select brick is not of the type that the brick outputs.',
      remedy: 'Enter a value of that type, such as 0 for a decimal.',
    },
  },
  execute: readingWith(STRICT_RULES, ({ config, inputs }, reading) => select(asJson(inputs.json), config, reading)),
})

const READER = { port: 'json', open: (input: Value | undefined) => ({ tree: asJson(input) }), differs: () => undefined }

const { earlier = [], ...v6 } = withConfirmedSource({ ...jsonSelect, refusesExamples: true, earlier: earlierVersions(jsonSelect) }, READER)

const selectTyped = (json: Value | undefined, config: CheckedSelectConfig, reading: Reading) =>
  select(asJson(json), withStandardDefaults(config), reading)

/** Version 7 also reads EVM addresses and bytes, keeps a number’s plain digits as text, and reads its defaults as typed text. */
const v7 = withConfirmedSource(
  {
    ...jsonSelect,
    refusesExamples: true,
    config: hexSelectConfig,
    settingConditions: { ...jsonSelect.settingConditions, size: { as: ['bytes'] } },
    check: ({ config }) => checkTypedSettings(config),
    data: { ...jsonSelect.data, previewSelection: (config, json) => selectTyped(json, config, { ...PREVIEW, exponents: 'expand' }).value },
    execute: readingWith(
      { ...STRICT_RULES, exponents: 'expand' },
      ({ config, inputs }: ExecuteContext<CheckedSelectConfig, never>, reading) => selectTyped(inputs.json, config, reading),
    ),
  },
  READER,
)

export default {
  ...withEmptyValues(withTextTypes(withConfirmedText(v7, 'expand'))),
  version: 7,
  earlier: [...earlier, v6].map((brick) => withConstantWarning(withConfirmedText(brick, 'warn'))),
}
