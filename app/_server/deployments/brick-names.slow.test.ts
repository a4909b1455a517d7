import type { Hex } from 'viem'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { Deployment, Run } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import type { Graph } from '@/engine/core'
import { bundleOf, feedGraph, type Installation, pressRun, termsOf, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

let installation: Installation

beforeAll(async () => {
  installation = await serveInstallation()
}, 90_000)
afterAll(() => installation.close())

test('a failed run and its finding use the name that the brick was deployed with', async () => {
  const plain = feedGraph(installation.source.origin)
  const broken = { name: 'Rainfall', config: { path: '$.missing', as: 'decimal' } }
  const graph: Graph = { ...plain, nodes: plain.nodes.map((node) => (node.id === 'select' ? { ...node, ...broken } : node)) }
  const signed = installation.owner.deploy(termsOf(bundleOf(graph), 4))
  const { id } = (await ask<{ id: Hex }>(handlers.deploy, { method: 'POST', body: { graph, signed } })).body
  const runId = await pressRun(installation, id)
  await untilEnded(installation.engine, runId)

  const { body: run } = await ask<Run>(handlers.getRun, { params: { id: runId } })
  expect(run.brickNames).toEqual({ select: 'Rainfall' })
  expect(run.titledReason).toContain('Rainfall: ')
  expect(run.reason).not.toContain('Rainfall')
  await vi.waitFor(async () => {
    const { body } = await ask<Deployment>(handlers.getDeployment, { params: { id } })
    expect(JSON.stringify(body)).toContain('“Rainfall” failed')
  }, 20_000)
}, 90_000)
