import { setMaxListeners } from 'node:events'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { bricks } from '@/bricks'
import { startLoopback } from '@/engine/adapters/http/loopback.fixture'
import { catalogueOf } from '@/engine/core'
import { createSketch } from '@/engine/importers/sketch'
import { startEngineInProcess } from '@/engine/runtime/testing/in-process-workers.fixture'
import { deployGraph, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { ACCEPTING, placeReceiver, revertingWith } from '@/engine/runtime/testing/receivers.fixture'
import { openTestEngine } from '@/engine/runtime/testing/test-engine.fixture'
import { senderKey, signedMessage } from '@/engine/runtime/testing/webhook.fixture'
import { toResponse } from '../http/problem'
import { acquireSlot } from '../jobs/lanes'
import { serveInstallation } from '../testing/installed.fixture'
import { receiveMessage } from './messages'

const post = (id: string, message: ReturnType<typeof signedMessage>) =>
  receiveMessage({
    method: 'POST',
    url: new URL(`http://127.0.0.1/api/v1/deployments/${id}/hook`),
    headers: { ...message.headers, host: '127.0.0.1' },
    async *chunks() {
      yield Buffer.from(message.body)
    },
  }).then(toResponse)

test('a caller gets the agreed document, which is also sent on, once; without an answer it gets the run', async () => {
  const got: string[] = []
  const receiver = await startLoopback(async (request, response) => {
    got.push(`${request.method} ${await text(request)}`)
    response.writeHead(got.length > 1 ? 301 : 200, { location: '/login' }).end()
  })
  const installation = await serveInstallation({ isRunning: false })
  const { settings, source } = installation
  const engine = openTestEngine({ ...settings, allow: [source.host, receiver.host] }, { run: startEngineInProcess })
  onTestFinished(async () => {
    await engine.close()
    await Promise.all([installation.close(), receiver.close()])
  })
  await engine.start()

  const sketch = createSketch(catalogueOf(bricks))
  const hook = sketch.add('webhook', { auth: 'ed25519', publicKey: senderKey })
  const fetched = sketch.add('http-fetch', { url: `${source.origin}/price` }, { run: hook.port('run') })
  const body = sketch.add('document', {}, { value: fetched.port('body') }).port('value')
  sketch.add('respond', { status: 201, withinMs: 50_000 }, { body })
  sketch.add('http-send', { method: 'PUT', url: receiver.origin }, { body })
  const id = await deployGraph({ ...installation, engine }, sketch.finish('Answers'), 4)
  const send = (message: ReturnType<typeof signedMessage>) => post(id, message)

  const message = signedMessage('{"n":1}')
  for (const reply of [await send(message), await send(message)])
    expect([reply.status, await reply.text(), reply.headers.get('x-phat-run')?.length]).toEqual([201, '{"price":"1999.25"}', 66])
  await expect.poll(() => got, { timeout: 30_000 }).toEqual(['PUT {"price":"1999.25"}'])

  // An error would make the sender repeat a message that has already started its run.
  const waiting = new AbortController()
  setMaxListeners(0, waiting.signal)
  const slots = Array.from({ length: 258 }, () => acquireSlot('interactive', waiting.signal).catch(() => () => {}))
  const busy = await send(message).finally(async () => {
    waiting.abort()
    for (const release of await Promise.all(slots)) release()
  })
  expect([busy.status, await busy.json()]).toMatchObject([200, { id, repeated: true }])

  // A receiver that only points elsewhere has done nothing, and the answer does not make up for that.
  const redirected = (await send(signedMessage('{"n":3}'))).headers.get('x-phat-run') as `0x${string}`
  expect((await untilEnded(engine, redirected)).run).toMatchObject({ status: 'failed', reason: expect.stringContaining('301') })

  installation.setPrice('x'.repeat(100_000))
  const unanswered = await send(signedMessage('{"n":2}'))
  expect([unanswered.status, await unanswered.json()]).toMatchObject([202, { id }])
}, 180_000)

test('a caller who waits for a write gets its transaction, or else where the write is, which never reads as a success', async () => {
  const installation = await serveInstallation()
  onTestFinished(installation.close)
  async function deployPaying(code: `0x${string}`, withinMs: number) {
    const sketch = createSketch(catalogueOf(bricks))
    const hook = sketch.add('webhook', { auth: 'ed25519', publicKey: senderKey })
    const write = sketch.add('contract-write', { signature: 'pay()' }, { run: hook.port('run') })
    sketch.add('respond', { withinMs }, { body: write.port('transaction') })
    const targets = { 'contract-write': [{ chain: 'eip155:31337', contract: (await placeReceiver(installation, code)).address }] }
    return deployGraph(installation, sketch.finish('Pays'), 4, { targets })
  }
  const message = signedMessage('{"n":1}')

  const paid = await post(await deployPaying(ACCEPTING, 55_000), message)
  const { settlements } = await installation.engine.getRun(paid.headers.get('x-phat-run') as `0x${string}`)
  expect([paid.status, await paid.text()]).toEqual([200, settlements[0].txHash])

  const locked = await deployPaying(revertingWith('vault is locked'), 1_000)
  const first = await post(locked, message)
  await untilEnded(installation.engine, (await first.json()).runId)
  const repeated = await post(locked, message)
  expect([first.status, repeated.status, await repeated.json()]).toMatchObject([
    202,
    202,
    { repeated: true, write: { state: 'reverting', reason: expect.stringContaining('vault is locked') } },
  ])
}, 180_000)
