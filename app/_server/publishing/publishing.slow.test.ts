import type { Hex } from 'viem'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { signInMessage } from '@/engine/core'
import { PINATA_JWT, startPinningService } from '@/engine/runtime/publishing/pinning-service.fixture'
import { createOwner, deployGraph, feedGraph, pressRun, type TestOwner, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { database } from '../database'
import { member, requireToken, root, serveTeam, Visitor } from '../team/team.fixture'

const GATEWAY = 'https://ipfs.example.com'
const POLL = { timeout: 15_000 }

let service: Awaited<ReturnType<typeof startPinningService>>
let team: Awaited<ReturnType<typeof serveTeam>>
let ada: Visitor
let deployment: { params: { id: Hex } }
let run: { params: { id: Hex } }

async function signedIn(name: string, owner: TestOwner, version = 4): Promise<Visitor> {
  const visitor = await member(name, 'editor')
  const signIn = { instance: (await team.engine.instance()).id, owner: owner.key, expiryMs: Date.now() + 3_600_000 }
  const wanted = { ...signIn, text: { version, address: owner.key } }
  await visitor.does('openOwnerSession', { body: { signIn: wanted, signature: owner.signText(signInMessage(wanted)) } })
  return visitor
}

async function endedRun() {
  const id = await pressRun(team, deployment.params.id)
  await untilEnded(team.engine, id)
  return { params: { id } }
}

const publicationsOf = async (input: typeof run, visitor = ada) => (await visitor.does('listRunPublications', input)).publications

beforeAll(async () => {
  service = await startPinningService()
  team = await serveTeam({ allow: [service.host], isRunning: false })
  team.settings.allow.push(service.host)
  await team.engine.start()
  ada = await signedIn('Ada', team.owner)
  deployment = { params: { id: await deployGraph(team, feedGraph(team.source.origin), 4) } }
  run = await endedRun()
}, 90_000)
beforeEach(async () => {
  requireToken()
  service.behave('stores')
  await ada.does('deletePublishingStore')
  await ada.does('putPublishingStore', { body: { ...service.config, gateway: GATEWAY } })
  await database().publication.deleteMany()
})
afterAll(() => team.close().finally(service.close))

test('the reply to a store that is reached over plain HTTP has a warning', async () => {
  // Saving a store sends no request, and nothing is queued for it.
  const warningOf = async (body: object) => (await ada.does('putPublishingStore', { body })).warning
  expect(await warningOf({ to: 'ipfs', nodeUrl: 'http://store.invalid' })).toContain('path to store.invalid')
  expect(await warningOf(service.config)).toBeUndefined()
})

test('a store’s key is in no reply, audit entry or list of secrets, and a wrong store is refused', async () => {
  const replies = [await ada.does('getPublishingStore'), await ada.does('listSecrets'), await root.does('listAudit')]
  expect(replies[0].store).toEqual({ to: 'ipfs', service: 'pinata', host: service.host, gateway: GATEWAY, updatedMs: expect.any(Number) })
  expect(replies[1].secrets).toEqual([])
  expect(replies[2].entries).toContainEqual(expect.objectContaining({ action: 'putPublishingStore', detail: `ipfs, at ${service.host}` }))
  expect(JSON.stringify(replies)).not.toContain(PINATA_JWT)
  expect(await ada.tries('putPublishingStore', { body: { to: 'filecoin' } })).toBe('publishing_store_invalid')
  expect(await ada.tries('putPublishingStore', { body: { to: 'arweave', walletKey: 'twelve words of a seed' } })).toBe('bad_wallet_key')
  expect(await ada.tries('deleteSecret', { params: { name: '@publishing' } })).toBe('bad_request')
  expect(await ada.does('deletePublishingStore')).toEqual({ deleted: true })
  expect(await ada.tries('publishEvidence', run)).toBe('publishing_store_missing')
  expect(await ada.tries('setAutoPublish', { ...deployment, body: { everyRun: true } })).toBe('publishing_store_missing')
})

test('only a session of the owner that covers publishing publishes', async () => {
  const callers = {
    owner_session_missing: await signedIn('Old', team.owner, 3),
    act_foreign: await signedIn('Eve', createOwner((await team.engine.instance()).id, 'other')),
  }
  for (const [code, caller] of Object.entries(callers))
    expect([
      await caller.tries('publishEvidence', run),
      await caller.tries('publishBundle', { ...deployment, body: {} }),
      await caller.tries('setAutoPublish', { ...deployment, body: { everyRun: true } }),
      await caller.tries('retryPublications', deployment),
      await caller.tries('discardPublications', deployment),
    ]).toEqual(Array(5).fill(code))
  expect(await callers.owner_session_missing.tries('putPublishingStore', { body: service.config })).toBe('owner_session_missing')
  expect(await database().publication.count()).toBe(0)
})

test('a bundle is published under its id, with one of the owner’s secrets as the key', async () => {
  await ada.does('putSecret', { params: { name: 'JWT' }, body: { value: 'from-a-secret', hosts: [service.host] } })
  onTestFinished(async () => void (await team.engine.deleteSecret(team.owner.key, 'JWT')))
  await ada.does('putPublishingStore', { body: { ...service.config, pinataJwt: '{secret:JWT}', gateway: GATEWAY } })
  expect(await ada.tries('publishBundle', { ...deployment, body: { version: 2 } })).toBe('deployment_unknown')
  await ada.does('publishBundle', { ...deployment, body: {} })
  const { bundleId, bundle } = await ada.does('getDeployment', deployment)
  await expect
    .poll(async () => (await ada.does('getPublishing', deployment)).bundles, POLL)
    .toMatchObject([{ status: 'published', version: 1, uri: `ipfs://${bundleId}`, link: `${GATEWAY}/ipfs/${bundleId}`, isOutdated: false }])
  expect(service.uploads.at(-1)).toEqual({ text: bundle, authorization: 'Bearer from-a-secret' })
})

test('the switch publishes later runs, and the deployment shows a failure until it is retried', async () => {
  service.behave(401)
  await ada.does('setAutoPublish', { ...deployment, body: { everyRun: true } })
  const later = await endedRun()
  await expect
    .poll(() => ada.does('getPublishing', deployment), POLL)
    .toMatchObject({ everyRun: true, failed: 1, pending: 0, lastProblem: { code: 'http_unauthorised', run: later.params } })
  expect(JSON.stringify(await publicationsOf(later))).not.toContain(PINATA_JWT)
  const guest = new Visitor((await root.does('makeLink', { body: { subject: `deployment:${deployment.params.id}` } })).secret)
  expect(await publicationsOf(later, guest)).toEqual([])

  service.behave('stores')
  expect(await ada.does('retryPublications', deployment)).toEqual({ count: 1 })
  await expect.poll(() => publicationsOf(later, guest), POLL).toMatchObject([{ status: 'published', isOutdated: false }])
  expect(await ada.does('getPublishing', deployment)).toMatchObject({ failed: 0, lastProblem: null })
  expect(await publicationsOf(run)).toEqual([])
  await database().run.update({ where: later.params, data: { endedMs: { increment: 1 } } })
  expect(await publicationsOf(later)).toMatchObject([{ isOutdated: true }])
})

test('the switch skips a run that ends without evidence', async () => {
  await ada.does('setAutoPublish', { ...deployment, body: { everyRun: true } })
  const id: Hex = `0x${'7'.repeat(64)}`
  const facts = { number: 99, deploymentId: deployment.params.id, version: 1, triggerKey: 'none', input: {}, epoch: 1 }
  await database().run.create({ data: { id, ...facts, status: 'due', dueMs: Date.now(), createdMs: Date.now() } })
  expect(await (await ada.send('publishEvidence', { params: { id } })).json()).toMatchObject({ code: 'no_evidence', retry: true })
  await ada.does('cancelRun', { params: { id } })
  expect(await (await ada.send('publishEvidence', { params: { id } })).json()).toMatchObject({ code: 'no_evidence', retry: false })
  expect(await database().publication.count()).toBe(0)
})

test('a private address that no admin has allowed gets no request', async () => {
  const inner = await startPinningService()
  onTestFinished(inner.close)
  await ada.does('putPublishingStore', { body: inner.config })
  await ada.does('publishEvidence', run)
  await expect.poll(() => publicationsOf(run), POLL).toMatchObject([{ status: 'failed', problem: { code: 'http_refused_address' } }])
  expect(inner.asked).toEqual([])
})

test('nothing is uploaded or queued while an admin has stopped the deployment', async () => {
  service.behave(401)
  await ada.does('publishEvidence', run)
  await expect.poll(() => publicationsOf(run), POLL).toMatchObject([{ status: 'failed' }])
  service.behave('stores')
  const uploads = service.uploads.length
  await root.does('pauseAsOperator', { ...deployment, body: { reason: 'Abuse' } })
  expect([
    await ada.tries('publishEvidence', run),
    await ada.tries('publishBundle', { ...deployment, body: {} }),
    await ada.tries('retryPublications', deployment),
  ]).toEqual(Array(3).fill('operator_stopped'))
  // The database queues the runs that end after the stop.
  await database().$queryRaw`select queue_publication(deployment_id, subject, kind, owner, version, true, 0) from publication`
  await expect.poll(() => publicationsOf(run), POLL).toMatchObject([{ status: 'failed', problem: { code: 'operator_stopped' } }])
  expect(service.uploads).toHaveLength(uploads)

  await root.does('resumeAsOperator', deployment)
  await ada.does('retryPublications', deployment)
  await expect.poll(() => publicationsOf(run), POLL).toMatchObject([{ status: 'published' }])
})
