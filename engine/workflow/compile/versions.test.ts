import { expect, test } from 'vitest'
import * as z from 'zod'
import { defineBrick } from '../../../bricks/kit'
import { makeBundle } from '../bundle/make-bundle'
import { graphSchema } from '../graph/graph'
import { compile } from './compile'
import { checkVersion } from './newer-version'
import { catalogueOf, findBrick, newestBrick } from './resolve'

const press = defineBrick({
  id: 'press',
  version: 1,
  kind: 'trigger',
  title: 'Press',
  summary: 'Starts a run.',
  icon: 'play',
  needs: [],
  config: z.object({}),
  inputs: {},
  outputs: { run: 'signal' },
  trigger: { witness: 'derived', next: () => null, input: () => null },
  execute: () => ({ run: true }),
})

const settings = (by: string) => z.object({ by: z.string().default(by), unit: z.string().default('') })

const first = defineBrick({
  id: 'grow',
  version: 1,
  kind: 'transform',
  title: 'Grow',
  summary: 'Multiplies.',
  icon: 'sigma',
  needs: [],
  config: settings('1.02'),
  inputs: {},
  outputs: { value: 'decimal' },
  replaced: {
    differs: ({ by }) =>
      by === '1.02' ? 'Grow multiplies by 1.02 here because nothing else is set; version 2 leaves the value as it is.' : undefined,
    upgrade: ({ by: _, ...kept }) => kept,
  },
  execute: ({ config }) => ({ value: config.by }),
})
const { replaced: _, ...same } = first
const second = defineBrick({ ...same, version: 2, config: settings('1'), earlier: [first] })

const catalogue = catalogueOf([press, second])

const graph = (version: number, config: Record<string, string>) =>
  graphSchema.parse({
    format: 'phat.graph/1',
    name: 'Growth',
    nodes: [
      { id: 'press', brick: 'press', version: 1, config: {}, position: { x: 0, y: 0 } },
      { id: 'grow', brick: 'grow', version, config, position: { x: 0, y: 100 } },
    ],
    wires: [{ from: { node: 'press', port: 'run' }, to: { node: 'grow', port: 'run' } }],
    meta: {},
  })

const warnings = (version: number, config: Record<string, string>) =>
  compile(graph(version, config), catalogue).diagnostics.filter(({ code }) => code === 'newer_version')

test('a catalogue holds the earlier versions of its bricks, and knows the newest', () => {
  expect(findBrick(catalogue, 'grow', 1)).toBe(first)
  expect(findBrick(catalogue, 'grow', 2)).toBe(second)
  expect(findBrick(catalogue, 'grow', 3)).toBeUndefined()
  expect(newestBrick(catalogue, 'grow')).toBe(second)
  expect(newestBrick(catalogue, 'shrink')).toBeUndefined()
})

test('a graph keeps the version it names, and is warned where the newest would do otherwise', () => {
  const { compiled } = compile(graph(1, { unit: 'kWh' }), catalogue)
  expect(compiled?.plan.steps.find(({ id }) => id === 'grow')).toMatchObject({ version: 1, config: { by: '1.02', unit: 'kWh' } })
  expect(warnings(1, { unit: 'kWh' })).toEqual([
    {
      severity: 'warning',
      code: 'newer_version',
      node: 'grow',
      message: expect.stringContaining('version 2 leaves the value as it is'),
      fix: { kind: 'upgrade-node', title: 'Upgrade Grow to version 2', node: 'grow', version: 2, config: { unit: 'kWh' } },
    },
  ])
})

test('where both versions do the same, nothing is said', () => {
  expect(warnings(1, { by: '3' })).toEqual([])
  expect(warnings(2, {})).toEqual([])
})

test('a newer version beside it leaves a bundle as it was', async () => {
  const before = compile(graph(1, {}), catalogueOf([press, first])).compiled
  const after = compile(graph(1, {}), catalogue).compiled
  expect(before && after && makeBundle(after).id === makeBundle(before).id).toBe(true)
})

test('an upgrade that could loosen a guard asks, and offers the plain one first', () => {
  const ask = () => ({ question: 'Loosen it?', keep: 'Keep', loosen: 'Loosen', settings: { by: '9' } })
  const brick = { ...first, replaced: { ...first.replaced, ask } }
  const [warning] = checkVersion({ node: { id: 'grow', config: {} }, brick, config: { by: '1.02' } }, {}, catalogue)
  expect(warning.fix).toBeUndefined()
  expect(warning.choices.map(({ title, config }) => [title, config])).toEqual([
    ['Keep', {}],
    ['Loosen', { by: '9' }],
  ])
})
