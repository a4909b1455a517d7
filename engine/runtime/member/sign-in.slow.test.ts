import { createHmac } from 'node:crypto'
import { TLSSocket } from 'node:tls'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import graphql from '../../../bricks/graphql'
import httpFetch from '../../../bricks/http-fetch'
import httpSend from '../../../bricks/http-send'
import manual from '../../../bricks/manual'
import notify from '../../../bricks/notify'
import sourcesExample from '../../../bricks/sources/example.json'
import { createHttp } from '../../adapters/http'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { issueCertificates, startMutualTls } from '../../adapters/http/mutual-tls.fixture'
import { createProvider, OAUTH_CLIENT, startOauthServer } from '../../adapters/http/oauth-server.fixture'
import { tryBrick } from '../../analysis/dry-run/try-brick'
import { compile, graphSchema, makeBundle, secretNeeds } from '../../core'
import { decryptWith } from '../../host/node/sealing'
import type { Http } from '../../interfaces'
import { replayExchanges } from '../../protocol/observe/exchanges'
import { observe } from '../../protocol/observe/observe'
import { withSecrets } from '../../protocol/observe/secrets'
import { checkSealedRequests } from '../../protocol/sealing/check-seals'
import { deriveSealingKeyPair } from '../../protocol/sealing/hpke'
import { sealValues } from '../../protocol/sealing/seal-values'
import { catalogue, nodeDeps, word } from './fake-deps.fixture'
import { openNodeSecrets, tokensOf } from './open-secrets'
import { taskOf, termsOf } from './task.fixture'

const { root, middle, ann, bob } = issueCertificates()
const ANN = (root.cert + middle.cert + ann.cert + ann.key).replaceAll('\n', '\r\n')
const nowMs = () => 1_800_000_000_000
const refusedPorts = new Set<number>()
const http = createHttp({ clock: { nowMs }, allow: (_, port) => !refusedPorts.has(port) })
afterAll(() => http.close())

const fetchWith = (config: Record<string, string>) =>
  tryBrick({ brick: httpFetch, config: { expect: 'text', retries: 0, timeoutMs: 30_000, ...config }, inputs: {}, nowMs: nowMs(), http })

function bundleOf(requests: object[]) {
  const confirmed = { value: { path: '$.nav', as: 'decimal' } }
  const sources = requests.map((request, index) => ({ name: `Source ${index}`, request: { timeoutMs: 10_000, ...request }, confirmed }))
  const nodes = sourcesExample.nodes.map((node) =>
    node.brick === 'sources' ? { ...node, config: { sources, minSources: sources.length } } : node,
  )
  const { compiled, diagnostics } = compile(graphSchema.parse({ ...sourcesExample, nodes }), catalogue)
  if (!compiled) throw new Error(JSON.stringify(diagnostics))
  return makeBundle(compiled)
}

test('a node signs in with OAuth2, a certificate and an HMAC from sealed secrets, and a replay needs none of them', async () => {
  const values = { CERT: ANN, CLIENT: OAUTH_CLIENT.clientSecret, SIGNING: 'the-signing-key' }
  const provider = createProvider()
  const tokens: string[] = []
  provider.on('client_credentials.saved', ({ jti }) => tokens.push(jti))
  const origin = await startMutualTls(root, async (request, response) => {
    const { url, headers } = request
    if (url === '/token') return void provider.callback()(request, response)
    const isValid =
      url === '/oauth'
        ? await provider.ClientCredentials.find(headers.authorization?.slice(7) ?? '')
        : headers.sign === createHmac('sha256', values.SIGNING).update(`${headers.time}GET${url}`).digest('hex')
    response.writeHead(isValid ? 200 : 401).end(JSON.stringify({ nav: 10.5, echo: url === '/oauth' ? tokens.join() : '' }))
  })
  const clientCertificate = '{secret:CERT}'
  const oauth = { url: `${origin}/oauth`, auth: 'oauth2', tokenUrl: `${origin}/token`, clientId: 'fund', authValue: '{secret:CLIENT}' }
  const hmac = { auth: 'hmac', hmacText: '{timestamp}{method}{path}', hmacHeaders: { sign: '{signature}', time: '{timestamp}' } }
  const bundle = bundleOf([
    { ...oauth, clientCertificate },
    { url: `${origin}/hmac`, ...hmac, authValue: '{secret:SIGNING}', clientCertificate },
  ])

  const task = taskOf('named')
  const deps = nodeDeps()
  const keyPair = await deriveSealingKeyPair(word('sealing key'))
  const node = { ...deps.node, decrypt: decryptWith(keyPair, {}), secretsOf: () => [] }
  const terms = { ...termsOf(task), sealed: secretNeeds(bundle.content, catalogue).map((need) => ({ ...need, hash: word('none') })) }
  const recipient = { name: 'Node', address: node.signer.address, sealingKey: keyPair.publicKey }
  const { sealed, ciphertexts } = await sealValues(new Map(Object.entries(values)), { deployment: task.deployment.id, terms }, [recipient])
  const secrets = await openNodeSecrets({ ...task, ciphertexts }, { bundle, catalogue, terms: { ...terms, sealed } }, { node })
  const input = {
    bundle,
    catalogue,
    run: task.run.id,
    worker: task.worker.address,
    trigger: manual.trigger?.input(nowMs()) ?? null,
    settled: {},
    nowMs: nowMs(),
  }
  const run = (client: Http = withSecrets(http, secrets, nowMs).using(tokensOf(task, deps))) =>
    observe({ ...input, state: { version: 0, values: {} }, http: client })

  await run()
  await run()
  expect(tokens).toHaveLength(1)
  await (await provider.ClientCredentials.find(tokens[0] ?? ''))?.destroy()
  const observed = await run()
  expect(tokens).toHaveLength(2)
  expect(Object.values(observed.body.values)).toEqual([{ value: '10.5' }])
  for (const hidden of [...tokens, values.CLIENT, values.SIGNING, 'PRIVATE KEY']) expect(JSON.stringify(observed)).not.toContain(hidden)
  expect((await run(replayExchanges(observed.exchanges))).body).toEqual(observed.body)

  const exposed = bundleOf([{ ...oauth, tokenUrl: 'http://auth.example.com/' }, { url: 'https://other.example.com/' }]).content
  expect(secretNeeds(exposed, catalogue)).toEqual([{ name: 'CLIENT', hosts: [new URL(origin).host, 'auth.example.com'] }])
  expect(() => checkSealedRequests(exposed, sealed, catalogue)).toThrow('over plain http')
})

test('every brick with Authentication gets a token from oidc-provider', async () => {
  const { origin: url, tokenUrl, clientId, clientSecret, close } = await startOauthServer(() => ({ data: { nav: 'ok' } }))
  onTestFinished(close)
  const config = { url, auth: 'oauth2', tokenUrl, clientId, authValue: clientSecret, scope: 'prices' }
  expect(await fetchWith({ ...config, clientAuth: 'body' })).toMatchObject({ ok: true })
  expect(await fetchWith({ ...config, authValue: 'wrong' })).toMatchObject({ fault: { code: 'oauth_refused', retry: false } })
  expect(await tryBrick({ brick: graphql, config: { ...config, query: '{ nav }' }, inputs: {}, nowMs: 0, http })).toMatchObject({
    ok: true,
  })
  const host = { http: withSecrets(http, [], nowMs) }
  const context = { host, inputs: {}, inputTypes: {}, deployment: '0x1', run: '0x2', idempotencyKey: 'key', nowMs: 0 }
  for (const brick of [httpSend, notify])
    expect(await brick.effect?.perform({ ...context, config: brick.config.parse({ ...config, message: 'Hello' }) })).toContain('Sent to')
})

test.each(['TLSv1.2', 'TLSv1.3'] as const)(
  'with %s, a request has only its own certificate, and a missing one is named',
  async (maxVersion) => {
    const url = await startMutualTls({ ...root, maxVersion }, ({ socket }, response) => {
      response.end(socket instanceof TLSSocket ? socket.getPeerCertificate().subject.CN : '')
    })
    const pasted = { clientCertificate: (bob.cert + middle.cert).replaceAll('\n', ' '), clientKey: bob.key.replaceAll('\n', '\\n') }
    expect(ANN.length).toBeGreaterThan(4096)
    expect(await fetchWith({ url, clientCertificate: ANN })).toMatchObject({ outputs: { text: 'ann' } })
    expect(await fetchWith({ url, ...pasted })).toMatchObject({ outputs: { text: 'bob' } })
    expect(await fetchWith({ url })).toMatchObject({ fault: { message: expect.stringContaining('“Client certificate”') } })
    expect(await fetchWith({ url, clientCertificate: bob.cert + ann.key })).toMatchObject({ fault: { code: 'http_client_certificate' } })
    expect(JSON.stringify(await fetchWith({ url, clientCertificate: bob.cert + bob.key }))).toContain('“Client certificate”')
    const released = http.request({ method: 'GET', url, headers: {}, timeoutMs: 30_000, maxBytes: 100 })
    await expect(released).rejects.toMatchObject({ code: 'http_unreachable', remedy: expect.stringContaining('“Client certificate”') })
  },
)

test('a redirect to another host needs approval, and must pass the SSRF guard', async () => {
  const files = await startLoopback(({ headers }, response) => response.end(headers.authorization ?? '10.5'))
  const sheet = await startLoopback((_, response) => response.writeHead(307, { location: `${files.origin}/export` }).end())
  for (const { close } of [files, sheet]) onTestFinished(close)
  const config = { url: sheet.origin, auth: 'bearer', authValue: 'a-key' }
  const settings = { redirectHosts: files.host }
  expect(await fetchWith(config)).toMatchObject({ fault: { code: 'http_redirect', fixes: [{ settings }] } })
  expect(await fetchWith({ ...config, ...settings, method: 'POST' })).toMatchObject({ fault: { code: 'http_redirect' } })
  refusedPorts.add(files.port)
  expect(await fetchWith({ ...config, ...settings })).toMatchObject({ fault: { code: 'http_refused_address' } })
  expect(files.asked).toEqual([])
  refusedPorts.clear()
  expect(await fetchWith({ ...config, ...settings })).toMatchObject({ outputs: { text: '10.5' } })
})
