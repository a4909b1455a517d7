import { expect, it } from 'vitest'
import { migrateSettings } from '../../engine/workflow/compile/migrate-nodes'
import brick from '.'

const url = (name: string, more = {}) => ({
  name,
  request: { url: `https://${name}.example/` },
  confirmed: { value: { path: '$.price', as: 'decimal' } },
  ...more,
})
const urls = (names: string) => [...names].map((name) => url(name))

it.each([
  [1, 'a', {}, 'same', {}],
  [1, 'abc', {}, 'corrected', { spreadLimit: '0' }],
  [2, 'abc', { outliers: '3' }, 'same', {}],
  [2, 'abc', { pair: 'TKN/USD' }, 'corrected', { spreadLimit: '25' }],
  [2, 'abcdefg', { pair: 'TKN/USD', spreadLimit: '10' }, 'corrected', { minSources: 4 }],
  [2, 'abcdefg', { pair: 'TKN/USD', spreadLimit: '10', minSources: 2 }, 'corrected', {}],
])('counts version %i with the sources %s and %j as %s, and adds %j', (version, names, more, verdict, added) => {
  const settings = { sources: urls(names), ...more }
  const migration = migrateSettings(brick, version, settings)
  expect([migration.verdict, migration.settings]).toEqual([verdict, { ...settings, ...added }])
})

it('keeps the range of version 1', () => {
  const settings = { sources: [url('a', { guards: { range: { min: '1', max: '9' } } })] }
  expect(migrateSettings(brick, 1, settings)).toEqual({ verdict: 'same', settings })
})

it('leaves invalid settings to the compiler', () => {
  expect(migrateSettings(brick, 1, { sources: 5 }).settings).toEqual({ sources: 5 })
})
