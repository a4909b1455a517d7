import { defineBrick } from '../kit'
import { checkSettings } from './check'
import { checkedSelectConfig } from './config'
import { earlierVersion } from './earlier'
import { select } from './select'
import { asJson } from './take-from'
import { typeOf } from './type-of'

const jsonSelect = defineBrick({
  id: 'json-select',
  version: 3,
  kind: 'transform',
  title: 'JSON select',
  summary: 'Takes one value out of JSON and gives it a type.',
  keywords: ['jsonpath', 'field', 'pick', 'extract', 'parse'],
  icon: 'braces',
  needs: [],
  config: checkedSelectConfig,
  only: { ifMissing: { take: ['first', 'last', 'all'] }, itemDefault: { ifMissing: ['default'] }, defaultValue: { ifNone: ['default'] } },
  inputs: { json: { title: 'JSON', accepts: ['json', 'record{}'] } },
  outputs({ config, inputs }) {
    const type = typeOf(config, inputs)
    return { value: config.take === 'all' ? `list<${type}>` : type }
  },
  check: ({ config }) => checkSettings(config),
  words: ({ path }) => `take ${path}`,
  subtitle: ({ path }) => path,
  rows: (config) => [
    { label: 'Path', value: config.path },
    { label: 'Read as', value: config.as === 'same' ? 'same type' : typeOf(config, {}) },
  ],
  codes: {
    item_missing: {
      title: 'An item has no value',
      cause: 'Some items of a list lack the selected field, or have null there. The other items are only part of the list.',
      remedy: 'Check the source. If such items are normal, skip them or give them a default in “If an item has no value”.',
    },
    bad_default: {
      title: 'The default does not fit',
      cause: 'The default of a JSON select brick is not of the type that the brick gives.',
      remedy: 'Write a value of that type, such as 0 for a decimal.',
    },
  },
  execute: ({ config, inputs, explain }) => select(asJson(inputs.json), config, explain),
})

export default { ...jsonSelect, earlier: [earlierVersion(jsonSelect, 1), earlierVersion(jsonSelect, 2)] }
