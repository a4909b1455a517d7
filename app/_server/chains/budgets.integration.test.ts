import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Budgets, Problem, Quote } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { addressOf } from '@/engine/core'
import { deployGraph, feedGraph, type Installation, pressRun, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { secondGeneration } from '@/engine/runtime/testing/second-generation.fixture'
import { installation as served } from '../installation'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const { deleteBudget: remove, saveBudget: save, getBudgets: view, quote } = handlers

const chain = 'eip155:31337'
const params = { chain }
let installation: Installation
beforeAll(async () => {
  installation = await serveInstallation()
}, 180_000)
afterAll(() => installation.close())

const put = async (body: object) => (await ask<Budgets & Problem>(save, { method: 'PUT', params, body })).body
const runOnce = async (deployment: `0x${string}`) => (await untilEnded(installation.engine, await pressRun(installation, deployment))).run

test('a run that would write while its budget is spent is skipped before any worker is asked, and others go on', async () => {
  const { source, owner, engine } = installation
  const [relayer] = await engine.relayers()
  const deployment = await deployGraph(installation, feedGraph(source.origin), 4, secondGeneration([], { group: true }))
  expect((await runOnce(deployment)).status).toBe('settled')

  // Everything the relayer paid is somebody’s: the feed, its group, its committee and the value.
  const paidWei = (relayer?.balanceWei ?? 0n) - ((await engine.relayers())[0]?.balanceWei ?? 0n)
  await expect
    .poll(async () => (await ask<Budgets>(view, { params })).body, { timeout: 20_000 })
    .toEqual({
      budgets: [],
      spentWei: paidWei.toString(),
      spenders: [{ deployment, name: expect.any(String), owner: addressOf(owner.key), wei: paidWei.toString() }],
    })

  await put({ kind: 'owner', weiPerDay: '0' })
  await put({ kind: 'owner', of: addressOf(owner.key), weiPerDay: '1000000000000000000' })
  expect((await runOnce(deployment)).status).toBe('settled')

  const asked = source.asked.length
  const { budgets } = await put({ kind: 'deployment', of: deployment, weiPerDay: '1' })
  expect(budgets).toMatchObject([
    { kind: 'deployment', of: deployment, name: expect.any(String), weiPerDay: '1' },
    { of: null },
    { of: addressOf(owner.key) },
  ])
  const skipped = await runOnce(deployment)
  expect(skipped).toMatchObject({ status: 'skipped', reason: expect.stringMatching(/this deployment 0\.000000000000000001 .* 00:00 UTC/) })
  expect(await served().whyNoBudget({ chain, owner: owner.key, deployment })).toMatchObject({ code: 'budget_spent' })
  expect(source.asked.length).toBe(asked)
  const graph = feedGraph(source.origin)
  const body = {
    graph,
    targets: { write: [{ chain, contract: 'feed' }] },
    committee: { n: 4, minConfidence: 5 },
    chains: secondGeneration([], { group: true }).chains,
    owner: owner.key,
    deployment,
  }
  expect((await ask<Quote>(quote, { method: 'POST', body })).body.warnings).toMatchObject([{ code: 'budget_spent' }])
  await put({ kind: 'deployment', weiPerDay: '1' })
  expect((await ask<Quote>(quote, { method: 'POST', body: { ...body, deployment: undefined } })).body.warnings).toContainEqual(
    expect.objectContaining({ code: 'budget_spent', message: expect.stringContaining('The first write') }),
  )

  await ask(remove, { method: 'DELETE', params, query: '?kind=deployment' })
  await ask(remove, { method: 'DELETE', params, query: `?kind=deployment&of=${deployment}` })
  expect((await runOnce(deployment)).status).toBe('settled')
})

test('a budget that fits nobody is refused', async () => {
  expect(await put({ kind: 'deployment', of: `0x${'9'.repeat(64)}`, weiPerDay: '1' })).toMatchObject({ code: 'deployment_unknown' })
  expect(await put({ kind: 'owner', of: 'bob', weiPerDay: '1' })).toMatchObject({ code: 'bad_address' })
  expect(await put({ kind: 'all', of: 'bob', weiPerDay: '1' })).toMatchObject({ code: 'bad_request' })
  expect(await put({ kind: 'all', weiPerDay: '0.1' })).toMatchObject({ code: 'bad_request' })
  expect((await ask<Problem>(view, { params: { chain: 'eip155:5' } })).body.code).toBe('chain_unknown')
})
