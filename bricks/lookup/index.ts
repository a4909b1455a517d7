import { defineBrick } from '../kit'
import { checkKeys, checkValues } from './check'
import { lookupConfig, valueTypeOf } from './config'
import { lookUp } from './look-up'
import { migrate } from './migrate'

export default defineBrick({
  id: 'lookup',
  version: 3,
  kind: 'transform',
  title: 'Lookup',
  summary: 'Looks up a key in a table or in a JSON object.',
  keywords: ['table', 'dictionary', 'translate', 'map', 'mapping', 'key value'],
  settingConditions: { unit: { as: ['decimal'] }, otherwise: { missing: ['default'] } },
  icon: 'table',
  needs: [],
  config: lookupConfig,
  inputs: {
    value: { title: 'Key', accepts: ['text', 'decimal', 'price', 'bool', 'time', 'bytes', 'address(evm)', 'address(substrate)', 'json'] },
    table: { title: 'Table', accepts: ['json', 'record{}'], optional: true },
  },
  outputs: ({ config }) => ({ value: valueTypeOf(config), found: 'bool' }),
  check: ({ config, inputs }) => [...checkValues(config, inputs), ...checkKeys(config, inputs)],
  codes: {
    duplicate_key: {
      title: 'The table has a duplicate key',
      cause: 'Two keys of a Lookup’s table are the same value, such as 0.5 and 0.50, or one address in two spellings.',
      remedy: 'Remove one of the two entries.',
    },
    not_found: {
      title: 'The key is not in the table',
      cause: 'The key is missing from the Lookup’s table, or from the JSON object that is wired to it.',
      remedy: 'Add the key, or set a default for missing keys.',
    },
  },
  migrate,
  summaryPhrase: ({ table }) => {
    const count = Object.keys(table).length
    return count === 0 ? 'look up the key' : `look up the key in ${count} ${count === 1 ? 'entry' : 'entries'}`
  },
  editor: {
    autoWireHints: { aside: ['found'] },
    subtitle: ({ table }) => Object.keys(table).join(', ') || 'By key',
    rows: ({ table, missing, otherwise }) => [
      ...Object.entries(table)
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([label, value]) => ({ label, value })),
      { label: 'Otherwise', value: missing === 'fail' ? 'fail' : otherwise, unlessDefault: 'missing' },
    ],
  },
  execute: (context) => lookUp(context, context.explain),
})
