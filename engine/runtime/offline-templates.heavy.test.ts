import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { DEMO_HOST } from '../simulator/market'
import { graphSchema } from '../workflow/graph/graph'
import { bundleOf, deployGraph, openInstallation, pressRun, untilEnded } from './testing/installation.fixture'

const folder = path.join(import.meta.dirname, '../../public/templates')
/** Keeps a scheduled run from overlapping the test’s manual one. */
const withRareSchedule = (node) => (node.brick === 'cron' ? { ...node, config: { ...node.config, expression: '0 0 29 2 *' } } : node)

test('every template that needs no internet and no contract settles on a new installation', async () => {
  const graphs = readdirSync(folder)
    .map((file) => graphSchema.parse(JSON.parse(readFileSync(path.join(folder, file), 'utf8'))))
    .map((graph) => ({ ...graph, nodes: graph.nodes.map(withRareSchedule) }))
    .filter((graph) => {
      const { permissions, settlements } = bundleOf(graph).content
      if (permissions.chainsRead.some((chain) => chain !== 'eip155:31337')) return false
      return permissions.hosts.every((host) => host === DEMO_HOST) && settlements.every(({ feed }) => feed)
    })
  expect(graphs.length).toBeGreaterThanOrEqual(8)
  const installation = await openInstallation()
  onTestFinished(() => installation.close())
  await installation.engine.start()
  for (const graph of graphs) {
    const { run } = await untilEnded(installation.engine, await pressRun(installation, await deployGraph(installation, graph, 4)))
    expect(run.status, `${graph.name}: ${run.reason}`).toBe('settled')
  }
}, 180_000)
