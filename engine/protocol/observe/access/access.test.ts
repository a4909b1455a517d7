import { describe, expect, it } from 'vitest'
import type { HttpReply, HttpRequest } from '../../../../bricks/kit'
import { errorRulesOf, receiptRulesOf } from '../../../../bricks/kit/access/error-rules'
import type { AccessSettings } from '../../../../bricks/kit/access/settings'
import { withAccess } from '../../../../bricks/kit/access/with-access'
import { formsOf } from '../mask-secrets'
import { permitOnly } from '../permit'
import { withSecrets } from '../secrets'
import { createTokenCache } from './token-cache'

const API = 'https://api.example.com'
const HOSTS = ['api.example.com', 'auth.example.com']
const OAUTH = { auth: 'oauth2', tokenUrl: 'https://auth.example.com/token', clientId: 'fund', authValue: '{secret:KEY}' } as const
const GET: HttpRequest = { method: 'GET', url: API, headers: {}, timeoutMs: 5000, maxBytes: 1000 }
const tokenAt = (n: number) => `q7Zk${n}Xp2+Lm9/Vb4${n}Rt6==`

type Answer = (request: HttpRequest) => Partial<HttpReply>

function setUp(settings: Partial<AccessSettings>, { value = 'the+client/secret', hosts = HOSTS, nowMs = 0 } = {}) {
  const sent: HttpRequest[] = []
  const server: { nowMs: number; issued: number; api: Answer; token: Answer } = {
    nowMs,
    issued: 0,
    api: () => ({}),
    token: () => ({ body: JSON.stringify({ access_token: tokenAt(++server.issued), expires_in: '600' }) }),
  }
  async function request(one: HttpRequest) {
    sent.push(one)
    return { status: 200, headers: {}, body: '', receivedAtMs: 0, ...(one.url === OAUTH.tokenUrl ? server.token : server.api)(one) }
  }
  const http = withSecrets({ request }, [{ name: 'KEY', value, hosts }], () => server.nowMs)
  const tokensOf = createTokenCache(2)
  const get = (more: Partial<HttpRequest> = {}, worker = 'a', own = settings) =>
    withAccess(http.using(tokensOf(worker)), { url: API, ...own }).request({ ...GET, ...more })
  return { server, sent, get, http }
}

describe('OAuth2', () => {
  it('shares one token between concurrent and later requests, until it expires', async () => {
    const { server, get } = setUp(OAUTH)
    await Promise.all([get(), get(), get()])
    server.nowMs = 569_999
    await get()
    expect(server.issued).toBe(1)
    server.nowMs++
    await get()
    expect(server.issued).toBe(2)
  })

  it('shares no token between holders or credentials', async () => {
    const { server, get } = setUp(OAUTH)
    for (const worker of ['a', 'b', 'c', 'a']) await get({}, worker)
    await get({}, 'a', { ...OAUTH, scope: 'other' })
    expect(server.issued).toBe(4)
  })

  it('renews once after a 401, also for concurrent requests', async () => {
    const { server, get } = setUp(OAUTH)
    server.api = () => ({ status: 401 })
    expect(await Promise.all([get(), get()])).toMatchObject([{ status: 401 }, { status: 401 }])
    expect(server.issued).toBe(2)
  })

  it.each([400, 401, 403, 404, 498])('replaces a token that is refused with %i, however often that helps', async (status) => {
    const { server, get } = setUp(OAUTH)
    for (let revoked = 1; revoked <= 3; revoked++) {
      server.api = ({ headers }) => (headers.authorization === `Bearer ${tokenAt(revoked)}` ? { status } : {})
      expect(await get({ url: `${API}/${revoked}` })).toMatchObject({ status: 200 })
    }
    expect(server.issued).toBe(4)
  })

  describe('with a brick’s error rules', () => {
    const ERROR = '{"ok":false,"error":"token_expired"}'
    const MESSAGE = { method: 'POST', statusOnly: true } as const

    it.each<[string, Partial<HttpReply>, Partial<HttpRequest>, number, number]>([
      ['an error in a 200', { body: ERROR }, { errorRules: errorRulesOf() }, 2, 2],
      ['a login page', { body: '<html>Log in</html>' }, { errorRules: errorRulesOf() }, 2, 2],
      ['a 408', { status: 408 }, { errorRules: errorRulesOf() }, 2, 2],
      ['a value at the error path', { body: '{"a":{"b":"ended"}}' }, { errorRules: errorRulesOf({ errorField: '$.a.b' }) }, 2, 2],
      ['an error in the receipt of a message', { body: ERROR }, { ...MESSAGE, errorRules: receiptRulesOf(false) }, 2, 1],
      ['one that the brick ignores', { body: ERROR }, { ...MESSAGE, errorRules: receiptRulesOf(true) }, 1, 1],
      ['an error that is used as data', { body: ERROR }, { errorRules: errorRulesOf({ errorBody: 'accept' }) }, 1, 1],
      ['an empty error field', { body: '{"errors":{"token":[]},"nav":1}' }, { errorRules: errorRulesOf() }, 1, 1],
      ['a text that was expected', { body: 'a,b' }, { errorRules: errorRulesOf({ expect: 'text' }) }, 1, 1],
      ['a text in answer to a POST', { body: 'done' }, { method: 'POST', errorRules: errorRulesOf() }, 1, 1],
      ['a rate limit', { status: 429, body: ERROR }, { errorRules: errorRulesOf() }, 1, 1],
      ['a server error', { status: 503, body: ERROR }, { errorRules: errorRulesOf() }, 1, 1],
      ['an error in a 200, for a version without rules', { body: ERROR }, {}, 1, 1],
    ])('counts tokens and requests after %s', async (_, reply, request, tokens, requests) => {
      const { server, sent, get } = setUp(OAUTH)
      server.api = ({ headers }) => (headers.authorization === `Bearer ${tokenAt(1)}` ? reply : { body: '{}' })
      await get(request)
      expect([server.issued, sent.filter(({ url }) => url === API).length]).toEqual([tokens, requests])
    })

    it('backs off from a lasting error in a 200', async () => {
      const { server, get } = setUp(OAUTH)
      server.api = () => ({ body: ERROR })
      for (; server.nowMs < 240_000; server.nowMs += 10_000) await get({ errorRules: errorRulesOf() })
      expect(server.issued).toBe(2)
    })
  })

  it.each([408, 429, 500, 503])('keeps the token after a %i', async (status) => {
    const { server, sent, get } = setUp(OAUTH)
    server.api = () => ({ status })
    await get()
    expect([server.issued, sent.length]).toEqual([1, 2])
  })

  it.each([
    [401, [200, 200], 3],
    [403, [403, 200], 2],
  ])('sends a message again only after a 401, and the next one with a new token: %i', async (status, statuses, count) => {
    const { server, sent, get } = setUp(OAUTH)
    server.api = ({ headers }) => (headers.authorization === `Bearer ${tokenAt(1)}` ? { status } : {})
    const send = async () => (await get({ method: 'POST', statusOnly: true })).status
    expect([await send(), await send()]).toEqual(statuses)
    expect(sent.filter(({ url }) => url === API)).toHaveLength(count)
  })

  it.each([401, 403])('backs off from a lasting %i, without delaying the renewal that another URL needs', async (status) => {
    const { server, get } = setUp(OAUTH)
    const renewedMin: number[] = []
    server.token = () => {
      renewedMin.push(server.nowMs / 60_000)
      return { body: JSON.stringify({ access_token: tokenAt(++server.issued), expires_in: 86_400 }) }
    }
    let revoked = ''
    server.api = ({ url, headers }) => (url !== API || headers.authorization === `Bearer ${revoked}` ? { status } : {})
    for (; server.nowMs < 800 * 60_000; server.nowMs += 300_000 / 2) {
      await get({ url: `${API}/forbidden` })
      await get()
    }
    expect(renewedMin).toEqual([0, 0, 5, 15, 35, 75, 155, 315, 555, 795])
    revoked = tokenAt(server.issued)
    expect(await get()).toMatchObject({ status: 200 })
  })

  it('limits the renewals for an API that refuses every other message', async () => {
    const { server, get } = setUp(OAUTH)
    let messages = 0
    server.token = () => ({ body: JSON.stringify({ access_token: tokenAt(++server.issued), expires_in: 86_400 }) })
    server.api = () => (messages++ % 2 ? { status: 409 } : {})
    for (; server.nowMs < 30 * 60_000; server.nowMs += 30_000) await get({ method: 'POST', statusOnly: true })
    expect(server.issued).toBe(6)
  })

  it('backs off while the token URL fails', async () => {
    const { server, sent, get } = setUp(OAUTH)
    await get()
    server.token = () => ({ status: 429 })
    server.api = () => ({ status: 401 })
    for (; server.nowMs < 9 * 60_000; server.nowMs += 10_000) await get().catch(() => {})
    expect(sent.filter(({ url }) => url !== API)).toHaveLength(7)
  })

  it('returns the API’s answer and keeps the token if a renewal after a 404 fails', async () => {
    const { server, get } = setUp(OAUTH)
    await get()
    server.token = () => ({ status: 503 })
    server.api = ({ url }) => (url === API ? {} : { status: 404 })
    expect([await get({ url: `${API}/missing` }), await get()]).toMatchObject([{ status: 404 }, { status: 200 }])
  })

  it('masks an earlier token in every encoding, also for a request that does not sign in', async () => {
    const { server, get } = setUp(OAUTH)
    await get()
    server.nowMs = 600_000
    await get()
    for (const form of [...formsOf(tokenAt(1)), tokenAt(1).replace('+', '\\u002B'), tokenAt(2).replaceAll('=', '\\u003d')]) {
      server.api = () => ({ body: form, headers: { link: form } })
      expect(await get({}, 'a', {})).toMatchObject({ body: '{secret:_TOKEN}', headers: { link: '{secret:_TOKEN}' } })
    }
    server.api = ({ headers }) => {
      throw new Error(headers.authorization)
    }
    await expect(get()).rejects.toThrow('Bearer {secret:_TOKEN}')
  })

  it('masks part of a token only for a request that sent one, so that another source cannot test guesses', async () => {
    const { server, get } = setUp(OAUTH)
    server.api = () => ({ body: 'q7Zk1Xp2…' })
    expect(await get()).toMatchObject({ body: '{secret:_TOKEN}…' })
    expect(await get({}, 'a', {})).toMatchObject({ body: 'q7Zk1Xp2…' })
  })

  it.each(HOSTS)('sends nothing if the secret is allowed only for %s', async (host) => {
    const { sent, get } = setUp(OAUTH, { hosts: [host] })
    await expect(get()).rejects.toMatchObject({ code: 'secret_host' })
    expect(sent).toEqual([])
  })

  it('quotes a refusal without the credentials, and does not cache it', async () => {
    const { server, get } = setUp(OAUTH)
    const { token } = server
    server.token = ({ headers }) => ({ status: 401, body: `{"error":"invalid_client","error_description":"${headers.authorization}"}` })
    await expect(get()).rejects.toThrow('The token URL at auth.example.com answered 401: “invalid_client: Basic …”.')
    server.token = token
    expect(await get()).toMatchObject({ status: 200 })
  })

  it('sends extra fields and credentials in the body, within the request’s own timeout and backoff', async () => {
    const { server, sent, get } = setUp({ ...OAUTH, clientAuth: 'body', scope: 'a b', tokenFields: { audience: 'nav' } })
    server.token = () => {
      server.nowMs += 3250
      return { body: 'access_token=a-token-in-a-form' }
    }
    await get({ delayMs: 250 })
    expect(sent).toMatchObject([
      { delayMs: 250, body: 'grant_type=client_credentials&scope=a+b&audience=nav&client_id=fund&client_secret=the%2Bclient%2Fsecret' },
      { delayMs: 0, timeoutMs: 2000, headers: { authorization: 'Bearer a-token-in-a-form' } },
    ])
  })
})

it.each([OAUTH, { redirectHosts: '*.example.com' }])('a host that the owner has not signed for is refused: %j', async (settings) => {
  const permissions = { hosts: ['api.example.com'], chainsRead: [], gatewayTrust: false }
  const http = permitOnly(setUp({}).http, { permissions, limits: { requests: 1, bytes: 1, timeMs: 1 } })
  await expect(withAccess(http, { url: API, ...settings }).request(GET)).rejects.toMatchObject({ code: 'host_not_permitted' })
})

describe('HMAC', () => {
  const HMAC = { auth: 'hmac', authValue: '{secret:KEY}', hmacHeaders: { Sign: '{signature}' } } as const

  it('gives the example in Gate’s documentation', async () => {
    const hmacText = '{method}\\n{path}\\n{query}\\n{bodyHash}\\n{timestamp}'
    const { sent, get } = setUp({ ...HMAC, hmacText, hmacHash: 'sha512' }, { value: 'secret', nowMs: 1_541_993_715_000 })
    const body = '{"contract":"BTC_USD","type":"limit","size":100,"price":6800,"time_in_force":"gtc"}'
    await get({ method: 'POST', url: `${API}/api/v4/futures/orders`, body })
    expect(sent[0]?.headers.sign).toBe(
      'eae42da914a590ddf727473aff25fc87d50b64783941061f47a3fdb92742541fc4c2c14017581b4199a1418d54471c269c03a38d788d802e2c306c37636389f0',
    )
  })

  it.each(['hex', 'base64'] as const)('gives the example in BitMEX’s documentation, with key and signature in %s', async (encoding) => {
    const value = Buffer.from('chNOOS4KvNXR_Xq4k4c9qsfoKWvnDecLATCRlcBwyKDYnWgO').toString(encoding)
    const settings = { ...HMAC, hmacText: '{method}{pathAndQuery}{expires}{body}', hmacKeyEncoding: encoding, hmacEncoding: encoding }
    const { sent, get } = setUp(settings, { value, nowMs: 1_518_064_207_000 })
    await get({ url: `${API}/api/v1/instrument?filter=%7B%22symbol%22%3A+%22XBTM15%22%7D` })
    expect(Buffer.from(sent[0]?.headers.sign ?? '', encoding).toString('hex')).toBe(
      'e2f422547eecb5b3cb29ade2127e21b858b235b386bfa45e1c1756eb3383919f',
    )
  })

  it('gives the example in Binance’s documentation, which signs its own timestamp in the query', async () => {
    const value = 'NhqPtmdSJYdKjVHjA7PZj4Mge3R5YNiP1e3UZjInClVN65XAbvqqM6A7H5fATj0j'
    const settings = { ...HMAC, hmacText: '{query}{body}', hmacQuery: 'timestamp={timestampMs}&signature={signature}' }
    const { sent, get } = setUp(settings, { value, nowMs: 1_499_827_319_559 })
    const url = `${API}/?symbol=LTCBTC&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=0.1&recvWindow=5000`
    await get({ url })
    expect(sent[0]?.url).toBe(`${url}&timestamp=1499827319559&signature=c8db56825ae71d6d79447849e617115f4a920fa2acdcab2b053c4b2838bd6b71`)
  })

  it('replaces the timestamp and signature that the link to a next page repeats', async () => {
    const { sent, get } = setUp({ ...HMAC, hmacText: '{query}', hmacQuery: 'time={timestamp}&sign={signature}' })
    await get({ url: `${API}/?page=2` })
    await get({ url: `${API}/?time=1&page=2&sign={secret:_TOKEN}` })
    expect(sent[1]?.url).toBe(sent[0]?.url)
  })

  it('signs no millisecond twice, and lets only the brick repeat a request with a nonce', async () => {
    const { sent, get } = setUp({ ...HMAC, hmacText: '{timestampMs}', hmacHeaders: { nonce: '{timestampMs}' } }, { nowMs: 1000 })
    await Promise.all([get({ delayMs: 500 }), get(), get({}, 'b'), get({}, 'c')])
    expect(sent.map(({ headers }) => headers.nonce).toSorted()).toEqual(['1000', '1001', '1002', '1500'])
    expect(sent.every(({ sendOnce }) => sendOnce)).toBe(true)
  })

  it('fills no secret into a wired body, and uses a nonce once', async () => {
    const { sent, get } = setUp({ ...HMAC, hmacText: '{nonce}', hmacHeaders: { body: '{body}', nonce: '{nonce}' } })
    await get({ body: '{secret:KEY}', rawBody: true })
    await get()
    expect(sent[0]?.headers.body).toBe('{secret:KEY}')
    expect(sent[0]?.headers.nonce).not.toBe(sent[1]?.headers.nonce)
  })
})

describe('an approved redirect', () => {
  const settings = { ...OAUTH, clientCertificate: '{secret:KEY}', redirectHosts: 'files.example.com' }

  it('carries no key, token, certificate or body', async () => {
    const { server, sent, get } = setUp(settings)
    server.api = ({ url }) => (url === API ? { status: 303, headers: { location: 'https://files.example.com/1' } } : {})
    await get({ method: 'POST', body: '{secret:KEY}', headers: { accept: 'text/csv', cookie: 'a=b', 'user-agent': '{secret:KEY}' } })
    expect(sent.at(-1)?.headers).toEqual({ accept: 'text/csv' })
    expect(JSON.stringify(sent.at(-1))).not.toMatch(/secret|POST/)
  })

  it.each([
    [encodeURIComponent(tokenAt(1)), 'contains a secret'],
    ['the%252Bclient%252Fsecret', 'contains a secret'],
    ['loop', 'more than 3 times'],
  ])('to a URL with %s is refused', async (text, message) => {
    const { server, get } = setUp(settings)
    server.api = () => ({ status: 302, headers: { location: `https://files.example.com/?q=${text}` } })
    await expect(get()).rejects.toThrow(message)
  })
})
