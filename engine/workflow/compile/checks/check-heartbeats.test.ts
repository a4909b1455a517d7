import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { bricks } from '../../../../bricks'
import { graphSchema } from '../../graph/graph'
import { compile } from '../compile'
import { catalogueOf } from '../resolve'

const example = graphSchema.parse(
  JSON.parse(readFileSync(path.resolve(import.meta.dirname, '../../../../bricks/deviation/example.json'), 'utf8')),
)
type Config = (typeof example)['nodes'][number]['config']

const found = (brick: string, config: Config, heartbeatMs: number) =>
  compile(
    {
      ...example,
      nodes: example.nodes.map((node) =>
        node.brick === 'deviation'
          ? { ...node, config: { ...node.config, heartbeatMs } }
          : example.wires.every(({ to }) => to.node !== node.id)
            ? { ...node, brick, config }
            : node,
      ),
    },
    catalogueOf(bricks),
  ).diagnostics
const warnings = (...given: Parameters<typeof found>) => found(...given).filter(({ code }) => code === 'heartbeat_short')

const MINUTE = 60_000
const DAY = 86_400_000

it.each<[string, Config, number, number]>([
  ['cron', { expression: '* * * * *' }, MINUTE, 60 * MINUTE],
  ['cron', { expression: '* * * * *' }, 2 * MINUTE, 60 * MINUTE],
  ['cron', { expression: '*/30 * * * *' }, 30 * MINUTE, DAY],
  ['cron', { expression: '0 * * * *' }, 60 * MINUTE, DAY],
  ['cron', { expression: '0 9 * * 1-5' }, DAY, 7 * DAY],
  ['interval', { everyMs: 5 * MINUTE }, MINUTE, 60 * MINUTE],
])('a %s of %j makes every run write with a heartbeat of %i ms', (brick, config, heartbeatMs, longer) => {
  expect(warnings(brick, config, heartbeatMs)).toMatchObject([
    { severity: 'warning', path: 'heartbeatMs', fix: { kind: 'set-config', path: 'heartbeatMs', value: longer } },
  ])
  expect(warnings(brick, config, longer)).toEqual([])
})
it.each<[string, Config, number]>([
  ['cron', { expression: '* * * * *' }, 3 * MINUTE],
  // Some of its runs are an hour apart.
  ['cron', { expression: '0 9,10,11 * * *' }, 3 * 60 * MINUTE],
  ['manual', {}, MINUTE],
  ['price-move', {}, MINUTE],
])('a %s of %j does not with one of %i ms', (brick, config, heartbeatMs) => {
  expect(warnings(brick, config, heartbeatMs)).toEqual([])
})
it.each<[string, Config, string[]]>([
  ['cron', { expression: '0 18 * * *', timeZone: 'America/New_York' }, ['heartbeat_short']],
  ['cron', { expression: '0 18 * * *' }, ['heartbeat_short']],
  ['interval', { everyMs: 5 * MINUTE }, []],
  ['manual', {}, []],
])('a daily heartbeat after a %s of %j gives %j', (brick, config, codes) => {
  expect(found(brick, config, DAY).map(({ code }) => code)).toEqual(codes)
})
it('leaves a schedule that cannot be read to its own message', () => {
  expect(found('cron', { expression: 'every minute, please' }, MINUTE)).toMatchObject([{ severity: 'error', code: 'bad_cron' }])
})
