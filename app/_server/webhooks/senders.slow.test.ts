import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { Problem, ReceivedMessage } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import type { Delivery } from '@/bricks/kit'
import { deployGraph, type Installation, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { KNOWN_SENDERS, messageOf, senderSecret } from '@/engine/runtime/testing/sender-messages.fixture'
import { messageGraph, signedMessage } from '@/engine/runtime/testing/webhook.fixture'
import { ask } from '../test-api'
import { serveInstallation, testKey } from '../testing/installed.fixture'
import { signInAs } from '../testing/sign-in.fixture'

const { sendMessage: send, listMessages: list, sendTestMessage: sendTest, getDeployment } = handlers

let installation: Installation
beforeAll(async () => {
  installation = await serveInstallation()
  const { engine, owner } = installation
  await engine.putSecret({ owner: owner.key, name: 'WEBHOOK', value: senderSecret, hosts: [] })
}, 60_000)
afterAll(() => installation.close())

/** A workflow that writes the price in a message of a sender. */
const deployFor = (sender: string) => {
  const graph = messageGraph({ auth: 'hmac', publicKey: '', sender, trustGateway: true })
  return deployGraph(
    installation,
    { ...graph, nodes: graph.nodes.map((node) => (node.brick === 'webhook' ? { ...node, version: 2 } : node)) },
    4,
  )
}

async function post(id: string, { headers, query = {}, body }: Delivery) {
  const url = new URL(`http://127.0.0.1:3000/api/v1/deployments/${id}/hook`)
  for (const [name, value] of Object.entries(query)) url.searchParams.set(name, value)
  const request = new Request(url, { method: 'POST', headers: { host: '127.0.0.1:3000', ...headers }, body })
  const response = await send(request)
  const text = await response.text()
  return { status: response.status, headers: response.headers, text, body: text.startsWith('{') ? JSON.parse(text) : null }
}
const messagesOf = async (id: string) => (await ask<{ messages: ReceivedMessage[] }>(list, { params: { id } })).body.messages

test.each(KNOWN_SENDERS)('a message of %s starts a run that settles, and one with another byte does not', async (sender) => {
  const id = await deployFor(sender)
  // TradingView’s duplicates are detected within a calendar minute.
  if (sender === 'tradingview') await expect.poll(() => new Date().getSeconds(), { timeout: 15_000 }).toBeLessThan(50)
  const message = messageOf(sender, '{"id":"evt_1","price":"31.5"}')
  const first = await post(id, message)
  expect(first).toMatchObject({ status: 200, body: { repeated: false } })
  expect(await post(id, message)).toMatchObject({ status: 200, body: { repeated: true, runId: first.body.runId } })
  expect((await untilEnded(installation.engine, first.body.runId)).run).toMatchObject({ status: 'settled' })
  const refused =
    sender === 'tradingview' ? { ...message, query: { secret: 'guess' } } : { ...message, body: message.body.replace('31.5', '31.6') }
  expect(await post(id, refused)).toMatchObject({ status: 401, body: { code: 'webhook_signature' } })

  const messages = await messagesOf(id)
  expect(messages.map(({ outcome, times }) => `${outcome} ${times}`).sort()).toEqual(['refused 1', 'repeated 1', 'started 1'])
  expect(messages.find(({ outcome }) => outcome === 'refused')).toMatchObject({ code: 'webhook_signature', runId: null, isTest: false })
  expect(JSON.stringify(messages)).not.toMatch(/31\.[56]|whsec_|MfKQ9r8G/)
})

test('Slack gets its challenge in the reply, and an empty one for a slash command', async () => {
  const id = await deployFor('slack')
  const asked = messageOf('slack', '{"token":"Jhj5dZrVaK7ZwHHjRyZWjbDl","challenge":"3eZbrw1aBm2r","type":"url_verification"}')
  const answer = await post(id, asked)
  expect(answer).toMatchObject({ status: 200, text: '3eZbrw1aBm2r' })
  expect(answer.headers.get('content-type')).toContain('text/plain')
  const command = messageOf('slack', 'command=%2Fprice&text=31.5&price=31.5')
  const headers = { ...command.headers, 'content-type': 'application/x-www-form-urlencoded' }
  expect(await post(id, { ...command, headers })).toMatchObject({ status: 200, text: '' })
  expect((await messagesOf(id)).map(({ outcome }) => outcome).sort()).toEqual(['greeted', 'started'])
})

describe('a test message', () => {
  const press = (id: string, cookie?: string) =>
    ask<Problem & { runId: `0x${string}`; repeated: boolean }>(sendTest, { method: 'POST', params: { id }, ...(cookie ? { cookie } : {}) })

  test('arrives at the same endpoint, signed as the sender signs, and each starts a run', async () => {
    const cookie = await signInAs(installation, installation.owner)
    const id = await deployFor('shopify')
    const [first, second] = [await press(id, cookie), await press(id, cookie)]
    expect([first, second]).toMatchObject([
      { status: 202, body: { repeated: false } },
      { status: 202, body: { repeated: false } },
    ])
    expect((await untilEnded(installation.engine, first.body.runId)).run).toMatchObject({ status: 'settled' })
    expect(await messagesOf(id)).toMatchObject([{ isTest: true }, { isTest: true }])
  })
  test('is its owner’s alone', async () => {
    const id = await deployFor('github')
    expect(await press(id)).toMatchObject({ status: 401, body: { code: 'owner_session_missing' } })
    const bob = await testKey('//Bob')
    expect(await press(id, await signInAs(installation, { ...bob, key: bob.owner }))).toMatchObject({
      status: 403,
      body: { code: 'act_foreign' },
    })
    expect(await messagesOf(id)).toEqual([])
  })
  test('cannot be signed where only the sender has the key', async () => {
    const id = await deployGraph(installation, messageGraph(), 4)
    const cookie = await signInAs(installation, installation.owner)
    expect(await press(id, cookie)).toMatchObject({ status: 409, body: { code: 'sender_signs' } })
    expect((await post(id, signedMessage('{"price":"1"}'))).status).toBe(202)
  })
})

test('the deployment says who sends, how the address is entered there, and what stands behind it', async () => {
  const id = await deployFor('tradingview')
  const { body } = await ask<{ hook: object }>(getDeployment, { params: { id } })
  expect(body.hook).toMatchObject({ sender: { name: 'TradingView', suffix: '?secret=WORD' }, testable: true })
})
