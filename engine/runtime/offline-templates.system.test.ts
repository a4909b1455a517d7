import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { DEMO_HOST } from '../simulator/market'
import { graphSchema } from '../workflow/graph/graph'
import { bundleOf, deployGraph, openInstallation, pressRun, untilEnded } from './testing/installation.fixture'

const folder = path.join(import.meta.dirname, '../../public/templates')

test('every template that needs no internet and no contract settles on a new installation', async () => {
  const graphs = readdirSync(folder)
    .map((file) => graphSchema.parse(JSON.parse(readFileSync(path.join(folder, file), 'utf8'))))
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
    // Its schedule must not come between.
    for (const node of graph.nodes) if (node.brick === 'cron') node.config.expression = '0 0 29 2 *'
    const { run } = await untilEnded(installation.engine, await pressRun(installation, await deployGraph(installation, graph, 4)))
    expect(run.status, `${graph.name}: ${run.reason}`).toBe('settled')
  }
}, 180_000)
