import { createWalletClient, type Hex, http, parseEther, publicActions } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, expect, test, vi } from 'vitest'
import { verifyStatus } from '@/app/_features/status/verify/verify-status'
import type { Deployment, RouteReply, routes } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { openVault } from '@/engine/adapters/vault'
import { withBigints } from '@/engine/protocol/attest/families'
import { encodeSettle } from '@/engine/protocol/settle/encode'
import { deployGraph, feedGraph, pressRun, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { chainKeys, minerOf } from '@/engine/runtime/testing/saved-chain.fixture'
import { secondGeneration } from '@/engine/runtime/testing/second-generation.fixture'
import { database } from '../database'
import { loadStatus } from '../status/load-status'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const installation = await serveInstallation()
afterAll(() => installation.close())
const { engine, anvil, settings } = installation
const miner = minerOf(anvil.url)
const relayer = privateKeyToAccount(openVault(settings.phatDir).relayerKey()).address
const outsider = createWalletClient({ account: privateKeyToAccount(chainKeys.deployer), transport: http(anvil.url) }).extend(publicActions)

/** Starts a run, and returns it with a function that submits its signed report as an outsider. */
async function sign(id: Hex, price: string) {
  installation.setPrice(price)
  const run = await pressRun(installation, id)
  await vi.waitFor(async () => expect((await engine.getRun(run)).run.status).toBe('settling'), { timeout: 40_000 })
  const { reports, attestations, committee } = await engine.getEvidence(run)
  const [{ anchor, slot, report, payload }] = reports
  const signatures = attestations.filter((one) => one.slot === slot).map(({ worker, signature }) => ({ signer: worker, signature }))
  const signers = committee.members.map(({ address }) => address)
  const data = encodeSettle({ report: withBigints(report), payload, signers, signatures })
  return { run, submit: () => outsider.sendTransactionSync({ to: anchor, data, chain: null }) }
}

test('the chart, the current value and the status page show what an outsider delivered, unless the feed ignored it', async () => {
  const id = await deployGraph(installation, feedGraph(installation.source.origin), 4, secondGeneration())
  installation.setPrice('100')
  await untilEnded(engine, await pressRun(installation, id))
  await miner.setBalance({ address: relayer, value: 0n })
  const older = await sign(id, '200')
  const newer = await sign(id, '300')
  for (const { submit } of [newer, older]) await submit()
  await miner.mine({ blocks: 2, interval: 0 })
  for (const { run } of [newer, older]) expect((await untilEnded(engine, run)).run.status).toBe('settled')
  await miner.setBalance({ address: relayer, value: parseEther('1') })
  expect(await database().settlement.count({ where: { runId: newer.run } })).toBe(0)

  const { body } = await ask<RouteReply<typeof routes.getFeedValues>>(handlers.getFeedValues, { params: { id } })
  expect(body.feeds[0].lines[0].values.map(({ amount }) => Number(amount))).toEqual([100, 300])
  expect((await ask<Deployment>(handlers.getDeployment, { params: { id } })).body.feedValue).toMatchObject({ runId: newer.run })
  const statusOf = async () => (await loadStatus({ deploymentId: id, evidenceVersion: null, slug: '' })).status
  const status = await statusOf()
  expect(status.feeds).toMatchObject([{ proof: { runNumber: 3 } }])
  expect(await verifyStatus(status, () => Promise.reject(new Error('There is no evidence.')))).toMatchObject({ verdict: 'signed' })

  // The engine lacks the signatures if a member withheld its own, and delivered the report through a contract.
  await database().attestation.deleteMany({ where: { runId: newer.run } })
  expect((await statusOf()).feeds).toMatchObject([{ proof: null }])
})
