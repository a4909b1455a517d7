import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, type Graph, graphSchema } from '@/engine/core'
import { listWorkflowChanges } from './workflow-changes'

const catalogue = catalogueOf(bricks)
const running = graphSchema.parse(JSON.parse(readFileSync('public/templates/eth-usd-demo.json', 'utf8')))
const withDeviation = (config: Graph['nodes'][number]['config']): Graph => ({
  ...running,
  nodes: running.nodes.map((node) => (node.brick === 'deviation' ? { ...node, config } : node)),
})

it('lists a changed setting by its label, and a removed wire', () => {
  const next = {
    ...withDeviation({ percent: '3', heartbeatMs: 7_200_000 }),
    wires: running.wires.filter(({ from }) => from.port !== 'pass'),
  }
  expect(listWorkflowChanges(withDeviation({ percent: '2' }), next, catalogue)).toMatchObject([
    {
      sign: 'changed',
      settings: [
        { path: ['Deviation threshold'], before: '2\u00a0%', after: '3\u00a0%' },
        { path: ['Heartbeat'], after: '2\u00a0h' },
      ],
    },
    { sign: 'removed', text: expect.stringMatching(/^Wire from Deviation pass to .* run removed$/) },
  ])
})

it('compares an unset setting by its default', () => {
  expect(listWorkflowChanges(withDeviation({}), withDeviation({ percent: '0.5' }), catalogue)).toEqual([])
  expect(listWorkflowChanges(withDeviation({}), withDeviation({ percent: '3' }), catalogue)).toMatchObject([
    { settings: [{ before: '0.5\u00a0%' }] },
  ])
})

it('ignores the name, the layout and the summary', () => {
  const nodes = running.nodes.map((node) => ({ ...node, position: { x: 1, y: 1 } }))
  expect(listWorkflowChanges(running, { ...running, name: 'Other', nodes, meta: { ...running.meta, summary: 'x' } }, catalogue)).toEqual([])
})

it('shows the limits that apply once they are unset', () => {
  const limits = { minSources: 4, spreadLimit: '25' }
  const nodes = running.nodes.map((node) => (node.brick === 'price-oracle' ? { ...node, config: { ...node.config, ...limits } } : node))
  const old = { ...running, nodes }
  expect(listWorkflowChanges(old, running, catalogue).flatMap(({ settings }) => settings)).toMatchObject([
    { path: ['Min sources'], after: '3\u00a0markets (default)' },
    { path: ['Spread limit'], before: '25\u00a0%', after: '200\u00a0% (default)' },
  ])
})
