import { afterAll, beforeAll, expect, test } from 'vitest'
import type { DryRunResponse, Problem, Quote, SecretInfo } from '@/app/_schemas'
import { handlers } from '@/app/_server/api/handlers'
import { secretCopyMessage, signInMessage } from '@/engine/core'
import { feedGraph, type Installation } from '@/engine/runtime/testing/installation.fixture'
import { closeDatabase } from '../database'
import { withRelayedSecrets } from '../dry-runs/relay-secrets'
import { closeInstallation } from '../installation'
import { serveInstallation, type TestKey, testKey } from '../testing/installed.fixture'

const {
  tryBrick: tryIt,
  deploy,
  dryRun,
  openOwnerSession: signIn,
  closeOwnerSession: signOut,
  quote,
  putSecret: put,
  deleteSecret: remove,
  listSecrets: list,
} = handlers

const VALUE = 'sk-4f9a7c21d8'

let installation: Installation
let alice: TestKey
let bob: TestKey

beforeAll(async () => {
  installation = await serveInstallation()
  ;[alice, bob] = await Promise.all([testKey('//Alice'), testKey('//Bob')])
})
afterAll(() => installation.close())

interface Said<Body> {
  status: number
  text: string
  body: Body
  cookie: string
}

async function send<Body = Problem>(
  handler: (request: Request, context: { params: Promise<unknown> }) => Response | Promise<Response>,
  { method = 'GET', name = '', body, cookie = '' }: { method?: string; name?: string; body?: unknown; cookie?: string } = {},
): Promise<Said<Body>> {
  const request = new Request('http://127.0.0.1:3000/api/v1/x', {
    method,
    headers: { cookie, ...(body === undefined ? {} : { 'content-type': 'application/json' }) },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  })
  const response = await handler(request, { params: Promise.resolve({ name }) })
  const text = await response.text()
  const set = response.headers.get('set-cookie') ?? ''
  return { status: response.status, text, body: JSON.parse(text), cookie: set.split(';')[0] ?? '' }
}

async function session(key: TestKey, change: { expiryMs?: number; instance?: string; owner?: TestKey['owner'] } = {}, cookie = '') {
  const { id } = await installation.engine.instance()
  const wanted = { instance: id, owner: key.owner, expiryMs: Date.now() + 3_600_000, ...change }
  return send<Problem>(signIn, { method: 'POST', cookie, body: { signIn: wanted, signature: key.signText(signInMessage(wanted)) } })
}

test('secrets are copied only with their owner’s signature, to the receiver that it names, and overwrite nothing', async () => {
  const [giver, receiver, stranger] = await Promise.all(['//Giver', '//Receiver', '//Stranger'].map((uri) => testKey(uri)))
  const { engine } = installation
  for (const name of ['NEW', 'OWN', 'UNNAMED']) await engine.putSecret({ owner: giver.owner, name, value: VALUE, hosts: ['a.example.com'] })
  await engine.putSecret({ owner: receiver.owner, name: 'OWN', value: 'the receiver’s', hosts: [] })
  const names = ['NEW', 'OWN', 'ABSENT']
  const consent = {
    instance: (await engine.instance()).id,
    owner: giver.owner,
    receiver: receiver.owner,
    names,
    expiryMs: Date.now() + 600_000,
  }
  const own = (await session(receiver)).cookie
  async function copyWith({ signed = {}, sent = {}, signer = giver, cookie = own }) {
    const copy = { ...consent, ...signed }
    const body = { copy: { ...copy, ...sent }, signature: signer.signText(secretCopyMessage(copy)) }
    return (await send(handlers.copySecrets, { method: 'POST', cookie, body })).body
  }
  const strangers = (await session(stranger)).cookie
  const refusals = [
    [{ cookie: '' }, 'owner_session_missing'],
    [{ cookie: strangers }, 'act_foreign'],
    [{ cookie: strangers, sent: { receiver: stranger.owner } }, 'act_altered'],
    [{ signer: receiver }, 'act_altered'],
    [{ sent: { names: ['UNNAMED'] } }, 'act_altered'],
    [{ sent: { expiryMs: consent.expiryMs + 60_000 } }, 'act_altered'],
    [{ signed: { instance: 'another' } }, 'act_foreign'],
    [{ signed: { expiryMs: Date.now() - 1 } }, 'act_expired'],
    [{ signed: { names: ['@publishing'] } }, 'bad_request'],
  ] as const
  for (const [change, code] of refusals) expect(await copyWith(change)).toMatchObject({ code })
  expect(await copyWith({})).toEqual({ copied: ['NEW'] })
  expect(await copyWith({})).toEqual({ copied: [] })
  expect(await engine.openSecrets(receiver.owner, [...names, 'UNNAMED'])).toEqual([
    { name: 'NEW', value: VALUE, hosts: ['a.example.com'] },
    { name: 'OWN', value: 'the receiver’s', hosts: [] },
  ])
})

test('secrets are their owner’s: added, listed without values, replaced and deleted by who signed in', async () => {
  const { cookie } = await session(alice)
  const added = await send<SecretInfo>(put, {
    method: 'PUT',
    name: 'API_KEY',
    cookie,
    body: { value: VALUE, hosts: ['api.example.com', 'API.example.com'] },
  })
  expect(added).toMatchObject({ status: 200, body: { name: 'API_KEY', hosts: ['api.example.com'], lastUsedMs: null } })
  const listed = await send<{ secrets: SecretInfo[] }>(list, { cookie })
  expect(listed.body.secrets).toHaveLength(1)
  expect(added.text + listed.text).not.toContain(VALUE)
  expect(Object.keys(listed.body.secrets[0] ?? {}).sort()).toEqual(['createdMs', 'hosts', 'lastUsedMs', 'name', 'updatedMs', 'usedBy'])

  const other = (await session(bob)).cookie
  expect((await send<{ secrets: SecretInfo[] }>(list, { cookie: other })).body.secrets).toEqual([])
  expect(await send(remove, { method: 'DELETE', name: 'API_KEY', cookie: other })).toMatchObject({
    status: 422,
    body: { code: 'secret_missing' },
  })

  await send(put, { method: 'PUT', name: 'API_KEY', cookie, body: { value: 'another value', hosts: ['b.example.com'] } })
  const [opened] = await installation.engine.openSecrets(alice.owner, ['API_KEY'])
  expect(opened).toEqual({ name: 'API_KEY', hosts: ['b.example.com'], value: 'another value' })
  expect((await send(remove, { method: 'DELETE', name: 'API_KEY', cookie })).status).toBe(200)
  expect((await send<{ secrets: SecretInfo[] }>(list, { cookie })).body.secrets).toEqual([])
})

test('nobody acts as an owner without that owner’s own fresh signature for this installation', async () => {
  const { cookie } = await session(alice)
  const forged = [
    '',
    'phat_owner=x',
    cookie.replace(alice.owner, bob.owner),
    cookie.replace(/\.(\d+)\./, (_, ms: string) => `.${Number(ms) + 1}.`),
    cookie.replace(/.$/, (last) => (last === '0' ? '1' : '0')),
    (await send(signOut, { method: 'DELETE' })).cookie,
  ]
  for (const attempt of forged)
    expect(await send(list, { cookie: attempt })).toMatchObject({ status: 401, body: { code: 'owner_session_missing' } })
  expect((await session(alice, { instance: 'phat-elsewhere' })).body.code).toBe('act_foreign')
  expect((await session(alice, { expiryMs: Date.now() - 1 })).body.code).toBe('act_expired')
  expect((await session(alice, { expiryMs: Date.now() + 48 * 3_600_000 })).body.code).toBe('act_expired')
  expect((await session(alice, { owner: bob.owner })).body.code).toBe('act_altered')
})

const statusesOf = (...cookies: string[]) => Promise.all(cookies.map(async (cookie) => (await send(list, { cookie })).status))

test('a sign-out ends every copy of that browser’s cookies, also after a restart, and no other session', async () => {
  const expiryMs = Date.now() + 3_600_000
  const [replaced, elsewhere] = [(await session(alice, { expiryMs })).cookie, (await session(alice, { expiryMs })).cookie]
  const { cookie } = await session(alice, { expiryMs: expiryMs + 1 }, replaced)
  for (const _ of ['once', 'again']) expect((await send(signOut, { method: 'DELETE', cookie })).status).toBe(200)
  await closeInstallation().then(closeDatabase)
  const again = await session(alice, { expiryMs }, cookie)
  expect(await statusesOf(cookie, replaced, elsewhere, again.cookie)).toEqual([401, 401, 200, 200])
})

test('what cannot be sealed or masked is refused, and the refusal does not repeat it', async () => {
  const { cookie } = await session(alice)
  for (const body of [
    { value: 'short', hosts: ['a.example.com'] },
    { value: `${VALUE}\nx`, hosts: ['a.example.com'] },
    { value: VALUE, hosts: ['https://a.example.com/'] },
  ]) {
    const refused = await send(put, { method: 'PUT', name: 'API_KEY', cookie, body })
    expect(refused).toMatchObject({ status: 400, body: { code: 'bad_request' } })
    expect(refused.text).not.toContain(VALUE)
  }
  expect((await send(put, { method: 'PUT', name: 'api-key', cookie, body: { value: VALUE, hosts: ['a.example.com'] } })).status).toBe(400)
})

test('a secret that only checks messages needs no host', async () => {
  const { cookie } = await session(alice)
  expect(await send(put, { method: 'PUT', name: 'HOOK_KEY', cookie, body: { value: VALUE, hosts: [] } })).toMatchObject({ status: 200 })
})

test('a deployment is told which secrets it lacks before it is signed, is refused without them, and a dry run uses those of who signed in', async () => {
  const plain = feedGraph(installation.source.origin)
  const nodes = plain.nodes.map((node) =>
    node.id === 'fetch' ? { ...node, config: { ...node.config, headers: { 'x-key': '{secret:FEED_KEY}' } } } : node,
  )
  const graph = { ...plain, nodes }
  const targets = { write: [{ chain: 'eip155:31337', contract: 'feed' as const }] }
  const committee = { n: 4, minConfidence: 5 }
  const { host } = installation.source
  const { cookie } = await session(bob)
  const keep = (hosts: string[]) => send(put, { method: 'PUT', name: 'FEED_KEY', cookie, body: { value: VALUE, hosts } })
  const offerFor = async (owner?: string, as = cookie) =>
    (await send<Quote>(quote, { method: 'POST', cookie: as, body: { graph, targets, committee, ...(owner ? { owner } : {}) } })).body
  const runDry = async (as: string) =>
    (await send<DryRunResponse>(dryRun, { method: 'POST', cookie: as, body: { graph, committee: 1 } })).text

  expect((await offerFor()).secrets).toEqual([{ name: 'FEED_KEY', hosts: [host], state: 'unknown' }])
  const offer = await offerFor(bob.owner)
  expect(offer.secrets).toMatchObject([{ state: 'missing' }])
  const signed = bob.sign({
    action: 'deploy',
    instance: offer.instance,
    owner: bob.owner,
    nonce: offer.owner?.nextNonce ?? 0,
    expiryMs: Date.now() + 600_000,
    terms: { bundleId: offer.bundleId, targets, committee, stakePha: 1000, validityMs: 120_000 },
  })
  const deployIt = () => send(deploy, { method: 'POST', body: { graph, signed } })
  expect(await deployIt()).toMatchObject({ status: 422, body: { code: 'secret_missing' } })
  await keep(['elsewhere.example.com'])
  expect((await offerFor(bob.owner)).secrets).toMatchObject([{ state: 'host' }])
  expect(await deployIt()).toMatchObject({ status: 422, body: { code: 'secret_host' } })
  expect(await runDry(cookie)).toContain('may not be sent to')
  await keep([host])
  expect((await offerFor(bob.owner)).secrets).toMatchObject([{ state: 'ready' }])
  for (const stranger of ['', (await session(alice)).cookie])
    expect((await offerFor(bob.owner, stranger)).secrets).toEqual([{ name: 'FEED_KEY', hosts: [host], state: 'unknown' }])

  expect(await runDry('')).toContain('There is no secret FEED_KEY.')
  const used = await runDry(cookie)
  expect(JSON.parse(used)).toMatchObject({ ok: true })
  expect(used).not.toContain(VALUE)
  // What the installation does not allow is reached by no dry run of the app.
  const elsewhere = {
    ...plain,
    nodes: plain.nodes.map((node) => (node.id === 'fetch' ? { ...node, config: { url: 'http://127.0.0.1:9/' } } : node)),
  }
  const refused = await send<DryRunResponse>(dryRun, { method: 'POST', cookie, body: { graph: elsewhere, committee: 1 } })
  expect(refused.text).toContain('not on the public internet')
  expect((await deployIt()).status).toBe(201)

  const usedBy = [{ id: offer.deployment, name: graph.name, isPaused: false }]
  expect((await send(list, { cookie })).body).toMatchObject({ secrets: [{ name: 'FEED_KEY', usedBy }], hosts: [{ host, usedBy }] })
  expect((await send(list, { cookie: (await session(alice)).cookie })).body).toMatchObject({ hosts: [] })
})

test('a brick that is tried by itself uses the secrets of who signed in, and no name goes out in place of a value', async () => {
  const { cookie } = await session(bob)
  await send(put, { method: 'PUT', name: 'TRY_KEY', cookie, body: { value: VALUE, hosts: ['127.0.0.1:9'] } })
  const body = { config: { url: 'http://127.0.0.1:9/', auth: 'bearer', authValue: '{secret:TRY_KEY}', retries: 0 } }
  const attempt = async (as: string) => {
    const request = new Request('http://127.0.0.1:3000/api/v1/bricks/http-fetch/try', {
      method: 'POST',
      headers: { cookie: as, 'content-type': 'application/json' },
      body: JSON.stringify(body),
    })
    return (await tryIt(request, { params: Promise.resolve({ id: 'http-fetch' }) })).text()
  }
  expect(await attempt('')).toContain('There is no secret TRY_KEY.')
  expect(await attempt(cookie)).toContain('not on the public internet')
})

test('a secret is masked in a large reply to a dry run in the browser', async () => {
  const padding = ' '.repeat(200_000)
  const secrets = [{ name: 'FEED_KEY', value: VALUE, hosts: ['source.example'] }]
  const echo = { request: async ({ url }: { url: string }) => ({ status: 200, headers: { url }, body: padding + url, receivedAtMs: 1 }) }
  const url = 'https://source.example/?key={secret:FEED_KEY}'
  const http = withRelayedSecrets(echo, secrets, Date.now, new AbortController().signal)
  const reply = await http.request({ method: 'GET', url, headers: {}, timeoutMs: 1000, maxBytes: 300_000 })
  expect(reply).toEqual({ status: 200, headers: { url }, body: padding + url, receivedAtMs: 1 })
})

test('a certificate chain is stored with its line breaks', async () => {
  const { cookie } = await session(alice)
  const value = `-----BEGIN CERTIFICATE-----\r\n${`${'A'.repeat(64)}\r\n`.repeat(200)}-----END CERTIFICATE-----\r\n`
  expect(await send(put, { method: 'PUT', name: 'CERT', cookie, body: { value, hosts: [] } })).toMatchObject({ status: 200 })
  expect(await installation.engine.openSecrets(alice.owner, ['CERT'])).toMatchObject([{ value }])
})
