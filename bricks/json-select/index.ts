import { compilePath, defineBrick } from '../kit'
import { describeSelection, fieldName } from '../kit/confirmed/describe'
import { checkConfirmed, confirmedCardRows, confirmedOutputs, namingEmptyResponse, unlessConfirmed } from '../kit/confirmed/reader'
import { TEXT_TYPES } from '../kit/confirmed/text-types'
import { pathName } from '../kit/json/path-name'
import { PREVIEW, readingOf } from '../kit/reading'
import { checkSettings } from './check'
import { jsonSelectConfig, manualConfig } from './config'
import { findStrayOption, selectConfirmed, typeOfText } from './confirmed'
import { migrate } from './migrate'
import { select } from './select'
import { settingRoles } from './setting-roles'
import { asJson } from './take-from'
import { typeOf } from './value-type'

const AS_DECIMAL = { as: ['decimal'] }
const MULTI_MATCH_ONLY = { take: ['first', 'last', 'all'] }

export default defineBrick({
  id: 'json-select',
  version: 7,
  migrate,
  kind: 'transform',
  title: 'JSON select',
  summary: 'Selects a value from JSON by its path and converts it to a type.',
  keywords: ['jsonpath', 'jq', 'field', 'pick', 'extract', 'parse'],
  icon: 'braces',
  needs: [],
  config: jsonSelectConfig,
  settingConditions: {
    ...unlessConfirmed(manualConfig, {
      size: { as: ['bytes'] },
      unit: AS_DECIMAL,
      scale: AS_DECIMAL,
      fillValues: AS_DECIMAL,
      totals: { ...AS_DECIMAL, take: ['all'] },
      timeUnit: { as: ['time'] },
      ifMissing: MULTI_MATCH_ONLY,
      itemDefault: { ...MULTI_MATCH_ONLY, ifMissing: ['default'] },
      defaultValue: { ifNone: ['default'] },
    }),
    // Confirming a source sets these two, so the form shows each only once it has a value.
    textAs: { textAs: Object.keys(TEXT_TYPES) },
    mayBeEmpty: { mayBeEmpty: ['true', 'false'] },
  },
  inputs: { json: { title: 'JSON', accepts: ['json', 'record{}'] } },
  outputs({ config, inputs }) {
    const selectedType = () => (config.take === 'all' ? `list<${typeOf(config, inputs)}>` : typeOf(config, inputs))
    const outputs = config.confirmed ? confirmedOutputs(config.confirmed, inputs.json, typeOfText(config)) : { value: selectedType() }
    if (!config.mayBeEmpty) return outputs
    return Object.fromEntries(Object.entries(outputs).map(([port, type]) => [port, type.endsWith('?') ? type : `${type}?`]))
  },
  check({ config }) {
    const strayOption = findStrayOption(config)
    if (strayOption) return [strayOption]
    return config.confirmed ? checkConfirmed(config.confirmed, config, manualConfig) : checkSettings(config)
  },
  data: {
    settingRoles,
    keepsWhole: ({ path, confirmed }) => !confirmed && pathName(path) === '',
    itemUse({ path, take, confirmed }) {
      if (confirmed) return undefined
      if (take !== 'all') return 'picks'
      // An index, a slice or a filter selects some items, whereas wildcards and names reach into all.
      return /\[\s*[-\d:?]/.test(path) ? 'filters' : 'passes'
    },
    itemFilter({ path, take }) {
      const query = compilePath(path)
      // A single match is no list, so the items that were tested are not the rows of the result.
      const absent = query.absentFields().map(({ keys, ...field }) => (keys && take === 'all' ? { ...field, keys } : field))
      return { text: path, fields: query.filteredFields(), absent, readsOnlyFields: take === 'all' && query.selectsItemsByName() }
    },
    previewSelection: (config, json) => select(asJson(json), config, PREVIEW).value,
    outputName: ({ path, confirmed }) => (confirmed ? fieldName(confirmed.value.path) : pathName(path)),
  },
  summaryPhrase: ({ path, confirmed }) =>
    confirmed ? `read ${describeSelection(confirmed)}` : `select ${pathName(path) || 'the whole response'}`,
  editor: {
    autoWireHints: { aside: ['time'] },
    subtitle: ({ path, confirmed }) => (confirmed ? describeSelection(confirmed) : path),
    rows(config) {
      if (config.confirmed) return confirmedCardRows(config.confirmed, typeOfText(config) && config.textAs)
      return [
        { label: 'Path', value: config.path },
        { label: 'Read as', value: config.as === 'same' ? 'same type' : typeOf(config, {}) },
      ]
    },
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
  execute(context) {
    const { config, inputs } = context
    if (config.confirmed) return selectConfirmed(config.confirmed, context)
    return namingEmptyResponse(inputs.json, () => select(asJson(inputs.json), config, readingOf(context)))
  },
})
