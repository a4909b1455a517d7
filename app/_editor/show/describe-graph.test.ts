import { readdirSync } from 'node:fs'
import { expect, test } from 'vitest'
import { formatSetting } from '@/app/_format/format-setting'
import { formatParameter } from '@/app/_graph/custom-bricks'
import { catalogue } from '@/app/_server/catalogue'
import { findBrick } from '@/engine/core'
import { type FieldSchema, formFields } from '../inspector/schema-fields'
import { resolveField } from '../parameters/fields/resolve-field'
import { shippedTemplate } from '../template-form/template.fixture'
import { describeGraph } from './describe-graph'

function expectReadable(text: string | undefined, value: unknown, schema: FieldSchema | undefined, where: string): void {
  if (schema?.widget === 'duration' && typeof value === 'number') expect(text, where).toMatch(/^\d+(\.\d+)?\u00a0(ms|s|min|h|d)$/)
  if (typeof value === 'object' && value !== null) expect(text, where).not.toMatch(/^\[|^\{"|^\{\}|\[object/)
}

const withInner = (name: string, schema: FieldSchema): [string, FieldSchema][] => [
  [name, schema],
  ...(schema.items ? withInner(name, schema.items) : []),
  ...Object.entries(schema.properties ?? {}).flatMap(([key, inner]) => withInner(key, inner)),
]

test('no brick’s duration is shown as bare milliseconds and no list as JSON, with or without its schema', () => {
  for (const brick of catalogue.values())
    for (const [name, schema] of formFields(brick).flatMap((field) => withInner(field.name, field.schema))) {
      const where = `${brick.id} ${name}`
      if (schema.widget === 'duration') expect(name, where).toMatch(/Ms$/)
      const value = schema.widget === 'duration' ? 300_000 : schema.default
      for (const format of [{ schema }, { path: [name] }]) expectReadable(formatSetting(value, format), value, schema, where)
    }
})

test('the same holds for the settings and parameters of every template', () => {
  for (const file of readdirSync('public/template-parameters')) {
    const graph = shippedTemplate(file.replace('.json', ''))
    const { settings } = describeGraph(graph, catalogue)
    for (const { id, brick, version, config } of graph.nodes) {
      const found = findBrick(catalogue, brick, version)
      for (const { name, schema } of found ? formFields(found) : [])
        expectReadable(settings[id]?.find((one) => one.name === name)?.text, config[name], schema, `${file} ${id} ${name}`)
    }
    for (const parameter of graph.meta.parameters ?? []) {
      const { schema } = resolveField(graph, catalogue, parameter).field
      expectReadable(formatParameter(parameter, parameter.default), parameter.default, schema, `${file} ${parameter.name}`)
    }
  }
})

test('the demo shows its heartbeat in minutes, its deviation in percent and its sources as a list', () => {
  const { deviation = [], oracle = [] } = describeGraph(shippedTemplate('eth-usd-demo'), catalogue).settings
  expect(deviation.map(({ text }) => text)).toEqual(['0.1\u00a0%', '5\u00a0min'])
  expect(oracle.find(({ name }) => name === 'sources')?.text).toMatch(/^coinbase, kraken, /i)
})

test('a duration is never rounded, and a list of records keeps its structure', () => {
  expect(formatSetting(61_234, { path: ['timeoutMs'] })).toBe('61234\u00a0ms')
  expect(formatSetting([{ name: 'a', tags: ['x', 'y'] }, { name: 'b' }], { multiline: true })).toBe('name: a, tags: (x, y)\nname: b')
})
