import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { ApiError, createClient } from '.'

async function serve(handle: (request: IncomingMessage, response: ServerResponse, count: number) => void) {
  const requests: IncomingMessage[] = []
  const server = createServer((request, response) => handle(request, response, requests.push(request)))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close().closeAllConnections())
  const address = server.address()
  return { url: `http://127.0.0.1:${typeof address === 'object' && address?.port}`, requests }
}

const problem = (code: string) => JSON.stringify({ code, detail: 'It failed.', remedy: 'Fix it.', retry: false, errors: [] })

test.each(['/phat', '/phat/', '/phat/api/v1/'])('the base path %s, the token, parameters and the query reach the server', async (base) => {
  const { url, requests } = await serve((_, response) => response.end('{}'))
  await createClient({ url: url + base, token: 'pässword\n' }).getRun({ params: { id: 'a/b?c' }, query: { traces: 'false' } })
  expect(requests[0]?.url).toBe('/phat/api/v1/runs/a%2Fb%3Fc?traces=false')
  expect(requests[0]?.headers.authorization).toBe('Bearer p%C3%A4ssword')
})

test('an invalid URL is not quoted, and a parameter cannot select another route', async () => {
  for (const url of ['phat.invalid:3000', 'http://me:hunter2@phat.invalid', 'http://phat.invalid/?hunter2'])
    expect(() => createClient({ url })).toThrow(/^(?!.*hunter2)The installation’s URL/)
  const { url, requests } = await serve((_, response) => response.end('{}'))
  for (const id of ['', '..']) await expect(createClient({ url }).getRun({ params: { id } })).rejects.toThrow('params.id')
  expect(requests).toEqual([])
})

test('a problem reply becomes an ApiError', async () => {
  const { url } = await serve((_, response) => response.writeHead(404).end(problem('run_unknown')))
  const error = await createClient({ url })
    .listRuns()
    .catch((thrown: unknown) => thrown)
  expect(error).toBeInstanceOf(ApiError)
  expect(error).toMatchObject({ code: 'run_unknown', message: 'It failed.', remedy: 'Fix it.', status: 404, problem: { errors: [] } })
})

test.each([
  [200, false],
  [502, true],
])('a proxy’s page with status %i is an error', async (status, retry) => {
  const { url } = await serve((_, response) => response.writeHead(status, { 'content-type': 'text/html' }).end('<h1>Proxy</h1>'))
  await expect(createClient({ url }).getHealth()).rejects.toMatchObject({ code: 'reply_unexpected', status, retry })
})

test('a redirect is followed only within the origin, and only if it keeps the method', async () => {
  const other = await serve((_, response) => response.end('{}'))
  const locations: Record<string, string> = { '/api/v1/health': '/moved', '/api/v1/runs': other.url, '/api/v1/workflows': '/moved' }
  const { url } = await serve(({ url = '' }, response) =>
    url === '/moved' ? response.end('{"state":"up"}') : response.writeHead(302, { location: locations[url] ?? url }).end(),
  )
  const client = createClient({ url, token: 'token' })
  expect(await client.getHealth()).toEqual({ state: 'up' })
  for (const call of [() => client.listRuns(), () => client.createWorkflow({ body: {} }), () => client.listChains()])
    await expect(call()).rejects.toMatchObject({ code: 'server_redirect' })
  expect(other.requests).toEqual([])
})

test('429 is retried twice, but not after a long Retry-After', async () => {
  const { url, requests } = await serve((request, response, count) =>
    count === 2 ? response.end('{}') : response.writeHead(429, { 'retry-after': request.url?.endsWith('runs') ? '600' : '0' }).end(),
  )
  const client = createClient({ url })
  await client.getHealth()
  await expect(client.getHealth()).rejects.toMatchObject({ status: 429 })
  await expect(client.listRuns()).rejects.toMatchObject({ status: 429, retryAfterMs: 600_000 })
  expect(requests).toHaveLength(2 + 3 + 1)
})

test('a stalled body times out, a cut connection fails, and an abort rejects with its reason', async () => {
  const controller = new AbortController()
  const { url } = await serve((request, response) => {
    if (request.url?.endsWith('runs')) request.socket.destroy()
    else if (request.url?.endsWith('chains')) controller.abort('enough')
    else response.write('{')
  })
  const client = createClient({ url })
  await expect(client.getHealth({}, { timeoutMs: 50 })).rejects.toMatchObject({ code: 'server_timeout', retry: true })
  await expect(client.listRuns()).rejects.toMatchObject({ code: 'server_unreachable', retry: true })
  await expect(client.listChains({}, { signal: controller.signal })).rejects.toBe('enough')
})

test('paginate passes the cursor on, and stops if a page repeats', async () => {
  const { url, requests } = await serve((_, response, count) =>
    response.end(JSON.stringify({ runs: [{ number: count }], cursor: count === 2 ? null : 'next' })),
  )
  const collect = async () => {
    const numbers = []
    for await (const { number } of createClient({ url }).paginate('listRuns', { query: { limit: 1 } })) numbers.push(number)
    return numbers
  }
  expect(await collect()).toEqual([1, 2])
  expect(requests[1]?.url).toBe('/api/v1/runs?limit=1&before=next')
  await expect(collect()).rejects.toMatchObject({ code: 'reply_unexpected' })
})

test('the cookie of an owner session is sent with later calls', async () => {
  const { url, requests } = await serve((_, response) => response.setHeader('set-cookie', 'phat_owner=abc; HttpOnly').end('{}'))
  const client = createClient({ url })
  await client.getHealth()
  await client.listSecrets()
  expect(requests.map(({ headers }) => headers.cookie)).toEqual([undefined, 'phat_owner=abc'])
})

test.each([
  ['reports the client’s site', (host: string) => `http://${host}`, true],
  ['reports another site', () => 'https://oracle.example', false],
  ['is of 0.5.0, and reports no site', () => undefined, false],
])('an owner’s text names only the client’s own site, if any, when the installation %s', async (_, siteFor, isNamed) => {
  const [address, signed, bodies] = [`0x${'ab'.repeat(20)}`, [] as string[], [] as string[]]
  const { url } = await serve(async (request, response) => {
    if (request.method === 'POST') bodies.push(await text(request))
    response.end(JSON.stringify({ instance: 'here', key: address, nowMs: Date.now(), signInSite: siteFor(request.headers.host ?? '') }))
  })
  const sign = (bytes: Uint8Array) => `0x0${signed.push(new TextDecoder().decode(bytes))}`
  await createClient({ url: `${url}/phat`, owner: { address, sign } }).listSecrets()
  const site = isNamed ? { origin: url, issuedMs: expect.any(Number) } : undefined
  expect(bodies.map((body) => JSON.parse(body).signIn.text)).toEqual([{ version: 2, address, site }])
  expect(signed.map((one) => one.includes(`URI: ${url}\n`))).toEqual([isNamed])
  expect(signed.join()).not.toContain('oracle.example')
})
