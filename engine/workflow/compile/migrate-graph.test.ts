import { expect, test } from 'vitest'
import { expandGraph } from '../graph/custom/expand'
import type { Graph } from '../graph/graph'
import { compile } from './compile'
import { migrateGraph } from './migrate-graph'
import { catalogue, definitionOf, graphOf, nodeOf } from './migrating.fixture'
import { upgradeGraph } from './upgrade-graph'

const errorsOf = (graph: Graph) => compile(graph, catalogue).diagnostics.filter(({ severity }) => severity === 'error')
const delaysOf = (graph: Graph) =>
  expandGraph(graph).graph.nodes.flatMap(({ id, brick, version, config }) => (brick === 'delay' ? [[id, version, config.delay]] : []))
const parameterFor = (...settings: { node: string; path: string[] }[]) => ({
  name: 'wait',
  label: 'Wait',
  type: 'number' as const,
  default: 2,
  settings,
})

test('a brick is migrated when it is read, once, and compiles as before', () => {
  const stored = graphOf([nodeOf('a', 'delay', { delay: 2 })])
  const read = migrateGraph(stored, catalogue)
  expect(delaysOf(read)).toEqual([['a', 2, 2000]])
  expect(migrateGraph(read, catalogue)).toBe(read)
  expect(compile(read, catalogue).compiled).toEqual(compile(stored, catalogue).compiled)
})

test('a changed brick keeps its version and has an error until it is upgraded', () => {
  const stored = graphOf([nodeOf('a', 'delay', { delay: 2, label: 'old' }), nodeOf('b', 'delay', { label: 'old' })])
  expect(migrateGraph(stored, catalogue)).toBe(stored)
  expect(errorsOf(upgradeGraph(stored, catalogue, ['a']))).toMatchObject([{ code: 'brick_changed', node: 'b' }])
  expect(errorsOf(upgradeGraph(stored, catalogue))).toEqual([])
})

test('a disabled brick does not lose its question', () => {
  const stored = graphOf([{ ...nodeOf('a', 'delay', { label: 'old' }), disabled: true }])
  expect(migrateGraph(stored, catalogue)).toBe(stored)
  expect(errorsOf(stored)).toEqual([])
})

test('a parameter keeps its meaning until its brick is upgraded, and then takes the migrated value', () => {
  const stored = graphOf([nodeOf('a', 'delay', { delay: 2 })], { parameters: [parameterFor({ node: 'a', path: ['delay'] })] })
  expect(migrateGraph(stored, catalogue)).toBe(stored)
  expect(upgradeGraph(stored, catalogue).meta.parameters).toMatchObject([{ default: 2000, settings: [{ node: 'a' }] }])
})

test('a parameter that another brick shares no longer fills the migrated setting', () => {
  const nodes = [nodeOf('a', 'delay', { delay: 2 }), { ...nodeOf('b', 'delay', { delay: 2 }), version: 2 }]
  const stored = graphOf(nodes, { parameters: [parameterFor({ node: 'a', path: ['delay'] }, { node: 'b', path: ['delay'] })] })
  expect(upgradeGraph(stored, catalogue).meta.parameters).toMatchObject([{ default: 2, settings: [{ node: 'b' }] }])
})

test('the fix of one row upgrades the definition of its table', () => {
  const definition = { ...definitionOf(['label']), repeat: { label: 'Labels', key: 'label', overrides: [] } }
  const stored = graphOf([nodeOf('t', 'custom:wait', { $rows: [{ label: 'old' }, { label: 'new' }] })], { definitions: [definition] })
  const [{ code, node, fix }] = errorsOf(stored)
  expect([code, node]).toEqual(['brick_changed', 't'])
  const upgraded = upgradeGraph(stored, catalogue, [fix.node])
  expect(upgraded.nodes).toEqual(stored.nodes)
  expect(upgraded.meta.definitions[0].nodes).toMatchObject([{ version: 2, config: { delay: 2000 } }])
  expect(errorsOf(upgraded)).toEqual([])
})

test('instances whose own values are migrated are unpacked', () => {
  const instances = [nodeOf('a', 'custom:wait', { delay: 3 }), nodeOf('b', 'custom:wait', { delay: 4 })]
  const upgraded = upgradeGraph(graphOf(instances, { definitions: [definitionOf(['delay'])] }), catalogue, ['a-in'])
  expect(delaysOf(upgraded)).toEqual([
    ['a-in', 2, 3000],
    ['b-in', 2, 4000],
  ])
  expect(compile(upgraded, catalogue).diagnostics.map(({ code }) => code)).not.toContain('parameter_mismatch')
  expect(errorsOf(upgraded)).toEqual([])
})
