import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Deployment, Drawing, Run, Workflow } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import type { Hex } from '@/bricks/kit'
import { type Graph, upgradeGraph } from '@/engine/core'
import { bundleOf, feedGraph, guardedGraph, type Installation, pressRun, termsOf } from '@/engine/runtime/testing/installation.fixture'
import { earlierGraph, todaysBundle } from '@/engine/workflow/bundle/earlier-bundles.fixture'
import { catalogue } from '../catalogue'
import { database } from '../database'
import { readStoredGraph } from '../stored-graph'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const {
  getDeployment,
  getVersionDrawing: versionDrawing,
  upgradeDeployment: upgrade,
  deploy,
  listDeployments,
  getRunDrawing: runDrawing,
  getRun,
  createWorkflow,
} = handlers

let installation: Installation
let plain: Graph
let guarded: Graph

beforeAll(async () => {
  installation = await serveInstallation({ isRunning: false })
  plain = readStoredGraph(feedGraph(installation.source.origin))
  guarded = readStoredGraph(guardedGraph(installation.source.origin))
}, 60_000)
afterAll(() => installation.close())

const pinned = (graph: Graph): Graph => ({ ...graph, meta: { ...graph.meta, pins: { fetch: { body: { price: 'private' } } } } })
const saved = async (graph: Graph) => (await ask<Workflow>(createWorkflow, { method: 'POST', body: { graph } })).body.id
const drawing = async (id: Hex, n = 1) => (await ask<Drawing>(versionDrawing, { params: { id, n: String(n) } })).body
const shown = async (id: Hex) => (await ask<Deployment>(getDeployment, { params: { id } })).body

async function deployed(graph: Graph, more: object = {}): Promise<Hex> {
  const signed = installation.owner.deploy(termsOf(bundleOf(graph), 4))
  const { status, body } = await ask<{ id: Hex }>(deploy, { method: 'POST', body: { graph, signed, ...more } })
  expect(status).toBe(201)
  return body.id
}

test('a deployment lists its changed bricks, on its page and in the list, until it is upgraded', async () => {
  const id = await deployed(plain)
  // Only an earlier release could store such a graph, because today’s refuses it until the change is confirmed.
  await database().drawing.updateMany({ where: { deploymentId: id }, data: { text: JSON.stringify(earlierGraph('weights')) } })
  const { outdatedBricks, upgradedBundleId, graph: stored } = await shown(id)
  expect(outdatedBricks).toMatchObject([{ brick: 'contract-write', title: 'Contract write', version: 4, newestVersion: 5 }])
  expect([upgradedBundleId, bundleOf(upgradeGraph(stored, catalogue)).id]).toEqual([todaysBundle('weights').id, upgradedBundleId])
  expect((await ask(listDeployments)).body.deployments.find((one) => one.id === id).outdatedBricks).toEqual(outdatedBricks)

  const graph = guarded
  await ask(upgrade, {
    method: 'POST',
    params: { id },
    body: { graph, signed: installation.owner.upgrade(id, termsOf(bundleOf(graph), 4)) },
  })
  expect((await shown(id)).outdatedBricks).toEqual([])
})

test('each version keeps its drawing without a workflow, a run shows its own, and pinned replies stay behind', async () => {
  const id = await deployed(pinned(plain))
  const run = await pressRun(installation, id)
  const signed = installation.owner.upgrade(id, termsOf(bundleOf(guarded), 4))
  await ask(upgrade, { method: 'POST', params: { id }, body: { graph: guarded, signed } })
  expect((await drawing(id, 1)).graph).toEqual(plain)
  expect(await drawing(id, 2)).toMatchObject({ source: 'deployed', graph: guarded, titles: { agree: 'Median' } })
  expect((await shown(id)).graph).toEqual(guarded)
  expect((await ask(runDrawing, { params: { id: run } })).body).toEqual(await drawing(id, 1))
  expect((await ask<Run>(getRun, { params: { id: run } })).body.graph).toEqual(plain)

  expect(await drawing(id, 3)).toMatchObject({ status: 404, remedy: 'The latest is version 2.' })
  expect(await drawing(run)).toMatchObject({ code: 'deployment_unknown' })
  expect((await ask(runDrawing, { params: { id } })).body).toMatchObject({ code: 'run_unknown' })
})

test('the drawing outlives every revision of its workflow', async () => {
  const workflowId = await saved(plain)
  const id = await deployed(plain, { workflowId, revision: 1 })
  await database().workflow.update({ where: { id: workflowId }, data: { deletedMs: 1, revision: 2, revisions: { deleteMany: {} } } })
  expect(await shown(id)).toMatchObject({ graph: plain, versions: [{ revision: 1 }], workflow: { deleted: true, ahead: false } })
})

test('a revision that is not what was signed is neither shown nor named', async () => {
  const workflowId = await saved(guarded)
  for (const revision of [1, 7])
    expect(await shown(await deployed(plain, { workflowId, revision }))).toMatchObject({ graph: plain, versions: [{ revision: null }] })
})

test('a workflow is ahead if it differs from what runs, whichever revision the request named', async () => {
  const notes = [{ id: 'note', text: '\\\0\ud800\0 \\u0000', position: { x: 0, y: 0 }, size: { width: 80, height: 40 }, colour: 'grey' }]
  const graph = { ...plain, wires: plain.wires.toReversed(), meta: { ...plain.meta, notes } }
  const [same, other] = [await saved(plain), await saved(guarded)]
  for (const revision of [undefined, 1, 7]) {
    const isAhead = async (workflowId: string) => (await shown(await deployed(graph, { workflowId, revision }))).workflow?.ahead
    expect([revision, await isAhead(same), await isAhead(other)]).toEqual([revision, false, true])
  }
})

test('a version without a drawing shows its revision if that gives its bundle, and otherwise the bundle', async () => {
  const bundle = bundleOf(plain)
  const earlier = async (workflowId: string | null, revision: number | null) => {
    const signed = installation.owner.deploy(termsOf(bundle, 4))
    return drawing((await installation.engine.deploy({ signed, bundleText: bundle.text, name: 'Old', workflowId, revision })).deployment)
  }
  const own = await earlier(await saved(pinned(plain)), 1)
  expect(own).toMatchObject({ source: 'revision', graph: { nodes: plain.nodes } })
  expect(own.graph.meta.pins).toBeUndefined()
  for (const other of [await earlier(await saved(guarded), 1), await earlier(await saved(plain), 2), await earlier(null, null)]) {
    expect(other).toMatchObject({ source: 'bundle', graph: { name: 'Old', meta: { targets: termsOf(bundle, 4).targets } } })
    expect(bundleOf(other.graph).id).toBe(bundle.id)
  }
})
