import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { Budgets, Problem, Quote } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { systemClock } from '@/engine/adapters/clock/system-clock'
import { createStore } from '@/engine/adapters/prisma/store'
import { addressOf } from '@/engine/core'
import { findLowFunds } from '@/engine/runtime/alerts/low-funds'
import { deployGraph, feedGraph, type Installation, pressRun, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { secondGeneration } from '@/engine/runtime/testing/second-generation.fixture'
import { budgetCases } from '@/engine/runtime/use-cases/budgets'
import { database } from '../database'
import { readGasRunway } from '../estimates/runway/read-runway'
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

test('a relayer’s balance gives its days of gas, and on a public chain an alert and a proposed budget', async () => {
  const store = createStore(installation.settings.databaseUrl, { connections: 1 })
  onTestFinished(() => store.close())
  await database().gasBudget.deleteMany()
  await database().deployment.updateMany({ data: { status: 'paused' } })
  const hourly = feedGraph(installation.source.origin, { brick: 'cron', config: { expression: '0 * * * *', timeZone: 'UTC' } })
  const deploymentId = await deployGraph(installation, hourly, 4, secondGeneration())
  expect((await readGasRunway(chain))?.perDay).toBeGreaterThan(0n)
  const [today, wei] = [Math.floor(Date.now() / 86_400_000), 10n ** 18n]
  await database().deploymentVersion.updateMany({ where: { deploymentId }, data: { createdMs: (today - 3) * 86_400_000 } })
  await database().spentDay.create({ data: { chain, day: today - 1, deploymentId, wei: String(wei) } })
  const runway = await readGasRunway(chain)
  expect(runway).toMatchObject({ perDay: wei, daysLeft: Number(runway?.balance) / 1e18 })

  const depsWith = (balanceWei: () => Promise<bigint>) => ({
    ...{ store, clock: systemClock, substrateChains: new Map() },
    chains: new Map([...served().chains].map(([id, one]) => [id, { ...one, balanceWei, settings: { ...one.settings, local: false } }])),
  })
  const holding = (balance: bigint) => depsWith(async () => balance)
  expect((await budgetCases(holding(wei)).viewBudgets(chain)).proposedWei).toBe((31n * wei) / 10n)
  expect(await findLowFunds(holding(wei), [])).toEqual([])
  const low = await findLowFunds(holding(wei - 1n), [])
  expect(low).toMatchObject([{ deploymentId, remedy: expect.stringMatching(new RegExp(`31 ETH to the relayer ${runway?.address}`, 'i')) }])
  const told = low.map((incident) => ({ ...incident, state: 'told' }))
  const later = [depsWith(() => Promise.reject(new Error('down'))), holding(wei), holding(31n * wei)]
  expect(await Promise.all(later.map(async (deps) => (await findLowFunds(deps, told)).length))).toEqual([1, 1, 0])

  // The balance must also cover the gas limit of a large call.
  await database().$executeRaw`update settlement set report = jsonb_set(report, '{deliveryGas}', '1000000000000000000')`
  expect(await findLowFunds(holding(wei), [])).toMatchObject([{ deploymentId }])
})
