import { expect, test } from 'vitest'
import * as z from 'zod'
import { defineBrick } from '../../../bricks/kit'
import { makeBundle } from '../bundle/make-bundle'
import { graphSchema } from '../graph/graph'
import { applyUpgrades } from '../graph/upgrade'
import { compile } from './compile'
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

const grow = defineBrick({
  id: 'grow',
  version: 2,
  kind: 'transform',
  title: 'Grow',
  summary: 'Multiplies.',
  icon: 'sigma',
  needs: [],
  config: z.object({ by: z.string().default('1') }),
  inputs: {},
  outputs: { value: 'decimal' },
  migrate: ({ settings }) =>
    String(settings.by).endsWith('%')
      ? { verdict: 'reinterpreted', change: 'A percentage is now a factor.', settings }
      : { verdict: 'same', settings: { by: '1.02', ...settings } },
  execute: ({ config }) => ({ value: config.by }),
})

const catalogue = catalogueOf([press, grow])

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

test('today’s brick stands for its earlier versions, but not for a later one', () => {
  expect([1, 2, 3].map((version) => findBrick(catalogue, 'grow', version))).toEqual([grow, grow, undefined])
  expect([newestBrick(catalogue, 'grow'), newestBrick(catalogue, 'shrink')]).toEqual([grow, undefined])
})

test('an earlier version compiles to the bundle of today’s, with its former default written out', () => {
  const [earlier, today] = [graph(1, {}), graph(2, { by: '1.02' })].map((one) => makeBundle(compile(one, catalogue).compiled))
  expect(earlier.id).toBe(today.id)
})

test('a setting that now means something else is an error, which its fix clears', () => {
  const { ok, diagnostics } = compile(graph(1, { by: '2%' }), catalogue)
  const error = diagnostics.find(({ code }) => code === 'brick_changed')
  expect([ok, error]).toMatchObject([false, { severity: 'error', node: 'grow', message: expect.stringContaining('now a factor') }])
  expect(compile(applyUpgrades(graph(1, { by: '2%' }), [error.fix]), catalogue).ok).toBe(true)
})
