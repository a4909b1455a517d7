import type { Graph } from '../../../engine/core'
import { expect, waitForStressTest } from '../shared-steps'
import type { State } from '../state'

type Edit = (graph: Graph) => Graph

const setting =
  (id: string, config: Graph['nodes'][number]['config']): Edit =>
  (graph) => ({ ...graph, nodes: graph.nodes.map((node) => (node.id === id ? { ...node, config: { ...node.config, ...config } } : node)) })

const withJumpLimit =
  (id: string): Edit =>
  (graph) => ({
    ...graph,
    nodes: [...graph.nodes, { id, brick: 'jump-limit', version: 1, config: {}, position: { x: 600, y: 320 } }],
    wires: [
      ...graph.wires.map((wire) => (wire.from.node === 'agree' ? { ...wire, from: { node: id, port: 'value' } } : wire)),
      { from: { node: 'agree', port: 'value' }, to: { node: id, port: 'value' } },
    ],
  })

/** Deploys the demo with a key of its own, edits it, and shows the first screen of the new version’s sheet. */
const upgrading = (name: string, result: RegExp, edits: readonly Edit[], first: Edit = (graph) => graph): State => ({
  name: `deploy-harm-${name}`,
  steps: async ({ page }) => {
    const created = await (await page.request.post('/api/v1/workflows', { data: { template: 'eth-usd-demo' } })).json()
    async function openSheetOf(graph: Graph) {
      const address = `/api/v1/workflows/${created.id}`
      const { revision } = await (await page.request.get(address)).json()
      await expect(await page.request.put(address, { data: { revision, graph } })).toBeOK()
      await page.goto(`/w/${created.id}?deploy=1`)
    }
    const sheet = page.getByRole('dialog')
    await openSheetOf(first(created.graph))
    await sheet.getByRole('button', { name: 'Use a throwaway key' }).click()
    await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
    await expect(sheet.getByRole('link', { name: 'Open the deployment' })).toBeVisible()
    await openSheetOf(edits.reduce((graph: Graph, edit) => edit(graph), created.graph))
    await expect(sheet.getByRole('list', { name: 'What you sign' })).toContainText('You replace')
    await waitForStressTest(page)
    await expect(sheet.getByRole('region', { name: 'Rehearsal' })).toContainText(/would have|to compare|Cannot tell/)
    await expect(sheet.getByRole('region', { name: 'Before you sign' }).getByText(result).first()).toBeInViewport({ ratio: 1 })
  },
})

/** The deploy sheet of harmful upgrades. These states add deployments, so they come after the states that show lists. */
export const deployHarmStates: readonly State[] = [
  upgrading('address', /will keep its last value forever/, [setting('feed', { decimals: 2 })]),
  upgrading('heartbeat', /as stale/, [setting('deviation', { heartbeatMs: 86_400_000, percent: '5' })]),
  upgrading('state', /A sudden jump/, [withJumpLimit('limit')], withJumpLimit('jump')),
  upgrading('sources', /harder to detect/, [
    setting('oracle', { sources: ['coinbase'], minSources: 1 }),
    setting('agree', { maxDispersion: '50' }),
  ]),
]
