import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Deployment } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { bricks } from '@/bricks'
import type { Hex } from '@/bricks/kit'
import { createStore, type Store } from '@/engine/adapters/prisma/store'
import { verifyEvidence } from '@/engine/analysis/dry-run/verify-evidence'
import { catalogueOf } from '@/engine/core'
import {
  bundleOf,
  deployGraph,
  feedGraph,
  type Installation,
  pressRun,
  termsOf,
  untilEnded,
} from '@/engine/runtime/testing/installation.fixture'
import { messageGraph, signedMessage } from '@/engine/runtime/testing/webhook.fixture'
import { ask } from '../test-api'
import { serveInstallation } from '../testing/installed.fixture'

const {
  resumeDeployment: resumeAsOwner,
  getDeployment,
  closeAsOperator: close,
  pauseAsOperator: pause,
  resumeAsOperator: resume,
} = handlers

// No engine runs until the last test.
let installation: Installation
let store: Store

beforeAll(async () => {
  installation = await serveInstallation({ isRunning: false })
  store = createStore(installation.settings.databaseUrl)
}, 60_000)
afterAll(async () => {
  await store.close()
  await installation.close()
})

const reason = 'Its owner’s key is lost.'
const order = (handler: typeof pause, id: string, body: object = { reason }) => ask(handler, { method: 'POST', params: { id }, body })
const deployed = (trigger?: Parameters<typeof feedGraph>[1]) => deployGraph(installation, feedGraph(installation.source.origin, trigger), 4)
const sign = (action: 'pause' | 'resume' | 'close', id: Hex) => installation.engine.act(installation.owner.act(action, id))
const shown = async (id: Hex) => (await ask<Deployment>(getDeployment, { params: { id } })).body
const account = () => store.owner(installation.owner.key)

function upgrade(id: Hex) {
  const bundle = bundleOf(feedGraph(installation.source.origin))
  const signed = installation.owner.upgrade(id, { ...termsOf(bundle, 4), stakePha: 150 })
  return installation.engine.deploy({ signed, bundleText: bundle.text, name: 'A feed' })
}

test('an admin stops a schedule without the owner’s key, forges no act, and the stake is the owner’s', async () => {
  const id = await deployed({ brick: 'cron', config: {} })
  const [before, act] = [await account(), await store.newestAct(id)]
  const due = async () => (await store.due(Date.now() + 86_400_000, 10)).cursors.length
  expect(await due()).toBe(1)

  expect(await order(pause, id)).toMatchObject({ status: 200, body: { status: 'paused' } })
  expect(await shown(id)).toMatchObject({ status: 'paused', nextDueMs: null, operatorStop: { status: 'paused', reason } })
  expect([await due(), await account()]).toEqual([0, before])
  await order(resume, id)
  expect(await shown(id)).toMatchObject({ status: 'running', nextDueMs: expect.any(Number), operatorStop: null })
  expect(await due()).toBe(1)

  await order(close, id)
  for (const again of [close, pause, resume]) expect(await order(again, id)).toMatchObject({ status: 409, body: { code: 'not_running' } })
  expect(await shown(id)).toMatchObject({ status: 'closed', operatorStop: { status: 'closed', reason } })
  expect(await account()).toEqual({ ...before, balancePha: before.balancePha + 100, lockedPha: before.lockedPha - 100 })
  expect([await due(), await store.newestAct(id)]).toEqual([0, act])
})

test('nothing that an owner signs undoes an admin’s pause, and the owner may still close', async () => {
  const id = await deployed()
  const run = await pressRun(installation, id)
  await order(pause, id)
  const refusal = { code: 'operator_stopped', message: expect.stringContaining(reason) }
  const signed = installation.owner.act('resume', id)
  expect(await order(resumeAsOwner, id, { signed })).toMatchObject({ status: 409, body: { code: refusal.code } })
  await expect(pressRun(installation, id)).rejects.toMatchObject(refusal)
  await expect(installation.engine.resendReports(installation.owner.key, run)).rejects.toMatchObject(refusal)
  await upgrade(id)
  await sign('pause', id)
  await expect(sign('resume', id)).rejects.toMatchObject(refusal)
  expect(await shown(id)).toMatchObject({ status: 'paused', version: 2, operatorStop: { reason } })
  await sign('close', id)
  expect(await shown(id)).toMatchObject({ status: 'closed', operatorStop: { status: 'paused', reason } })
  await expect(installation.engine.resendReports(installation.owner.key, run)).rejects.toMatchObject(refusal)
})

test.each(['before', 'during', 'at the same moment as'])(
  'an admin never starts what its owner paused %s the admin’s pause',
  async (when) => {
    const id = await deployed()
    if (when === 'before') await sign('pause', id).then(() => order(pause, id))
    else if (when === 'during') await order(pause, id).then(() => sign('pause', id))
    else await Promise.all([sign('pause', id), order(pause, id)])
    // The newest act is then no pause any more.
    await upgrade(id)
    expect((await order(resume, id)).body).toMatchObject({ status: 'paused', operatorStop: null })
    expect(await order(resume, id)).toMatchObject({ status: 409, body: { detail: 'Its owner has paused the deployment.' } })
    await sign('resume', id)
    expect((await shown(id)).status).toBe('running')
  },
)

test('runs that are not signed are cancelled, also those that start in the same moment', async () => {
  const id = await deployed()
  const runs: Hex[] = []
  for (const to of ['due', 'observing', 'attesting', 'settling'] as const) {
    const run = await pressRun(installation, id)
    await store.advance({ run, from: ['due'], to, atMs: Date.now() })
    runs.push(run)
  }
  const racing = Promise.allSettled(Array.from({ length: 6 }, () => pressRun(installation, id)))
  const { body } = await order(pause, id)
  expect(body.cancelledRuns).toBe(3 + (await racing).filter(({ status }) => status === 'fulfilled').length)
  const all = await store.runs({ deployment: id, limit: 50 })
  expect(all.filter(({ status }) => status !== 'cancelled')).toMatchObject([{ id: runs[3], status: 'settling' }])
  expect(all.find((run) => run.id === runs[0])).toMatchObject({ wakeMs: null, reason: expect.stringContaining(reason) })
})

test('messages are refused, also by a process that remembers the deployment, and their sender is not told the reason', async () => {
  const id = await deployGraph(installation, messageGraph(), 4)
  const send = (price: string) => installation.engine.deliver(id, signedMessage(JSON.stringify({ price })))
  await send('1')
  await order(pause, id)
  await expect(send('2')).rejects.toMatchObject({ code: 'not_running', message: 'The deployment is paused.' })
  expect((await shown(id)).health.openItems, 'the accepted message').toMatchObject({ count: 1 })
})

test('a stake comes back once, whoever closes or changes it at the same moment', async () => {
  const { balancePha } = await account()
  for (let round = 0; round < 12; round++) {
    const id = await deployed()
    const asOperator = () => installation.engine.applyAdminOrder(id, { action: 'close', reason })
    const asOwner = () => sign('close', id)
    const closers =
      [
        [asOperator, asOwner],
        [asOwner, asOwner],
        [asOperator, asOperator],
      ][round % 3] ?? []
    const changing = Promise.allSettled(round < 6 ? [] : [upgrade(id)])
    const closes = await Promise.allSettled(closers.map((closer) => closer()))
    await changing
    expect(closes.filter(({ status }) => status === 'fulfilled')).toHaveLength(1)
    expect([(await store.deployment(id))?.status, (await account()).balancePha]).toEqual(['closed', balancePha])
  }
})

test('an order without a readable reason, or for nothing, changes nothing', async () => {
  const id = await deployed()
  for (const wrong of [undefined, '  ', 7, 'x'.repeat(501), 'a\u0000b', 'half \ud83d'])
    expect(await order(close, id, { reason: wrong })).toMatchObject({ status: 400, body: { detail: expect.stringMatching(/^reason: /) } })
  expect(await order(pause, `0x${'1'.repeat(64)}`)).toMatchObject({ status: 404, body: { code: 'deployment_unknown' } })
  expect((await shown(id)).status).toBe('running')
})

test('workers run what an admin resumed, and its evidence holds after an admin closed it', async () => {
  const { engine } = installation
  const id = await deployed()
  await engine.start()
  await pressRun(installation, id)
  await order(pause, id)
  await order(resume, id)
  const run = await pressRun(installation, id)
  expect((await untilEnded(engine, run, 100_000)).run.status).toBe('settled')
  await order(close, id)
  expect(await verifyEvidence(await engine.getEvidence(run), catalogueOf(bricks))).toMatchObject({ ok: true })
}, 120_000)
