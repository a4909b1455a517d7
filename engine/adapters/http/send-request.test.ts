import type { IncomingMessage, ServerResponse } from 'node:http'
import { Agent } from 'undici'
import { expect, onTestFinished, test } from 'vitest'
import { startLoopback } from './loopback.fixture'
import { sendRequest } from './send-request'

async function open(answer: (request: IncomingMessage, response: ServerResponse) => void) {
  const source = await startLoopback(answer)
  const agent = new Agent({ connections: 1 })
  onTestFinished(async () => void (await Promise.all([agent.destroy(), source.close()])))
  return { source, send: (path: string) => sendRequest(agent, { origin: source.origin, path, method: 'GET' }) }
}

test('skips early hints, and joins repeated headers', async () => {
  const { send } = await open((_, response) => {
    response.writeEarlyHints({ link: '</a.css>; rel=preload' })
    response.writeHead(200, { 'X-A': ['1', '2'] }).end('whole')
  })
  const sent = send('/')
  expect(await sent.head()).toMatchObject({ status: 200, headers: { 'x-a': '1, 2' } })
  expect(String(await sent.body(5))).toBe('whole')
})

test('never sends a request that was aborted while it waited for a connection', async () => {
  const { source, send } = await open((_, response) => response.end())
  const aborted = send('/aborted')
  aborted.abort()
  await expect(aborted.head()).rejects.toThrow('The request was aborted.')
  await send('/next').head()
  expect(source.asked).toEqual(['/next'])
})

test('keeps the connection after a complete response, and replaces it after one that is too large', async () => {
  const ports: (number | undefined)[] = []
  const { send } = await open(({ url, socket }, response) => {
    ports.push(socket.remotePort)
    if (url === '/endless') response.write('too large')
    else response.end('small')
  })
  const bodies: (string | undefined)[] = []
  for (const path of ['/small', '/endless', '/small']) {
    const sent = send(path)
    await sent.head()
    bodies.push((await sent.body(5))?.toString())
    sent.abort()
  }
  expect(bodies).toEqual(['small', undefined, 'small'])
  expect(ports.map((port) => port === ports[0])).toEqual([true, true, false])
})
