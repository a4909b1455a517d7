import type { IncomingMessage, ServerResponse } from 'node:http'
import { json } from 'node:stream/consumers'
import { expect, onTestFinished, test, vi } from 'vitest'
import { createManualClock } from '../../runtime/testing/test-clock.fixture'
import { startLoopback } from '../http/loopback.fixture'
import { signerOf } from '../vault/keys'
import { connectNode, type NodeConnection, type NodeStatus } from './client'
import { MAX_TASK_BYTES, type Poll } from './protocol'

const signer = signerOf(`0x${'01'.repeat(32)}`)
const idOf = (at: number) => `${String(at).padStart(40, '0')}.00000000`
const reply = (tasks: unknown[] = [], instance = 'phat-1') => JSON.stringify({ instance, nowMs: 0, tasks })
const signedAct = {
  act: { action: 'run', instance: 'phat-1', owner: signer.address, nonce: 0, expiryMs: 0, deployment: `0x${'11'.repeat(32)}` },
  signature: `0x${'22'.repeat(65)}`,
}
const handover = {
  deployment: { id: signedAct.act.deployment, owner: signer.address, nonce: 0 },
  signedAct,
  chain: 'eip155:1',
  outgoing: { version: 0, addresses: [] },
  acceptances: [],
  deadlineMs: 0,
  worker: { index: -1, address: signer.address },
}
const taskOf = (at: number) => ({ id: idOf(at), method: 'signHandover', args: [handover] })
const until = (condition: () => unknown) => vi.waitUntil(condition, 20_000)

async function connectTo(respond: (request: IncomingMessage, response: ServerResponse) => unknown, change: Partial<NodeConnection> = {}) {
  const server = await startLoopback(respond)
  const clock = createManualClock(1_000)
  const statuses: NodeStatus[] = []
  const node = connectNode({
    at: `${server.origin}/phat/`,
    instance: 'phat-1',
    signer,
    clock,
    about: () => ({ program: '1', bricks: {}, chains: [], secrets: [], owners: [] }),
    handle: async () => ({ result: '0x' }),
    onStatus: (status) => statuses.push(status),
    ...change,
  })
  onTestFinished(() => node.stop().then(server.close))
  return { server, clock, statuses, node }
}

test.each<[string, (response: ServerResponse) => unknown, string]>([
  ['a redirect', (response) => response.writeHead(307, { location: '/elsewhere' }).end(), 'follows no redirects'],
  ['a web page', (response) => response.end('<html>'), 'is not JSON'],
  ['another schema', (response) => response.end('{"tasks":1}'), 'is malformed'],
  ['an endless body', (response) => response.write(Buffer.alloc(MAX_TASK_BYTES + 100_000, ' ')), 'is larger than'],
  ['another installation’s reply', (response) => response.end(reply([taskOf(1)], 'phat-2')), 'not from phat-1'],
])('%s is refused by name', async (_, respond, text) => {
  const handle = vi.fn()
  const { server, statuses } = await connectTo((_, response) => respond(response), { handle })
  expect(await until(() => statuses[0])).toMatchObject({
    isConnected: false,
    fault: { code: 'installation_reply_invalid', message: expect.stringContaining(text) },
  })
  expect(server.asked).toEqual(['/phat/api/v1/nodes/poll'])
  expect(handle).not.toHaveBeenCalled()
})

test('the node asks for the id of another installation at its URL, and a refresh ends its open poll', async () => {
  const polls: Poll[] = []
  const { clock, node, statuses } = await connectTo(async (request, response) => {
    const poll = (await json(request)) as Poll
    polls.push(poll)
    const mismatch = { code: 'node_instance_mismatch', detail: 'Another.', remedy: 'Check.', retry: false }
    if (poll.instance === 'phat-1') response.writeHead(409).end(JSON.stringify(mismatch))
    else if (!poll.wait) response.end(reply([], 'phat-2'))
  })
  await until(() => statuses[0])
  await clock.advance(250)
  await until(() => polls.length === 4)
  node.refresh()
  await until(() => polls.length === 5)
  expect(polls.map(({ instance }) => instance)).toEqual(['phat-1', null, 'phat-2', 'phat-2', 'phat-2'])
  expect(statuses).toMatchObject([{ isConnected: false }, { isConnected: true, instance: 'phat-2' }])
})

test('failed polls are retried with exponential backoff, up to 8 s', async () => {
  const { clock, statuses } = await connectTo((_, response) => response.writeHead(502).end())
  const sleep = vi.spyOn(clock, 'sleep').mockResolvedValue()
  await until(() => statuses.length > 8)
  expect(statuses[0]).toMatchObject({ fault: { code: 'installation_unreachable', retry: true } })
  for (const [at, maxMs] of [250, 500, 1_000, 2_000, 4_000, 8_000, 8_000].entries()) {
    expect(sleep.mock.calls[at]?.[0]).toBeLessThanOrEqual(maxMs)
    expect(sleep.mock.calls[at]?.[0]).toBeGreaterThanOrEqual(0.75 * maxMs)
  }
})

test('at most 64 tasks run at once, each runs once, and an answer is retried', async () => {
  const tasks = Array.from({ length: 80 }, (_, at) => taskOf(at))
  const answered: string[] = []
  let isDelivered = false
  let failures = 1
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  const handle = vi.fn(() => released.then(() => ({ result: '0x' })))
  const { clock } = await connectTo(
    async (request, response) => {
      const { have, limit, id } = (await json(request)) as Poll & { id?: string }
      if (id && failures-- > 0) return response.writeHead(503).end()
      if (id) return answered.push(id) && response.end('{}')
      const open = tasks.filter((task) => !have.includes(task.id)).slice(0, limit)
      isDelivered = open.length === 0
      return isDelivered || response.end(reply(open))
    },
    { handle },
  )
  vi.spyOn(clock, 'sleep').mockResolvedValue()
  await until(() => isDelivered)
    .then(() => expect(handle).toHaveBeenCalledTimes(64))
    .finally(release)
  await until(() => answered.length === 80)
  expect(handle).toHaveBeenCalledTimes(80)
})

test('an answer that hangs is sent again once the node has reconnected', async () => {
  const polls: ServerResponse[] = []
  const answers: ServerResponse[] = []
  const { clock, statuses } = await connectTo(({ url }, response) => (url?.endsWith('/poll') ? polls : answers).push(response))
  await until(() => polls.length === 1)
  polls[0]?.end(reply([taskOf(1)]))
  await until(() => answers.length === 1 && polls.length === 2)
  polls[1]?.destroy()
  await until(() => statuses.at(-1)?.isConnected === false)
  await clock.advance(1_000)
  await until(() => polls.length === 3)
  polls[2]?.end(reply())
  await until(() => answers[0]?.closed)
  await clock.advance(1_000)
  await expect.poll(() => answers.length).toBe(2)
})
