import { unstable_doesMiddlewareMatch as passes } from 'next/experimental/testing/server'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { DAY_MS } from '@/bricks/kit/time/day'
import { main } from '@/engine/cli/main'
import { signInMessage } from '@/engine/core'
import { config } from '@/proxy'
import { createAuthBackoff } from '../access/auth-backoff'
import { database } from '../database'
import { testKey } from '../testing/installed.fixture'
import { browserName } from './browser-name'
import { member, proofBy, requireToken, root, serveTeam, TOKEN, Visitor } from './team.fixture'

let team: Awaited<ReturnType<typeof serveTeam>>
beforeAll(async () => {
  team = await serveTeam({ isRunning: false })
})
beforeEach(requireToken)
afterEach(() => void vi.useRealTimers().restoreAllMocks())
afterAll(() => team.close())

const later = (ms: number) => vi.setSystemTime(Date.now() + ms)
const joins = ({ secret }: { secret: string }, name?: string) => new Visitor().tries('join', { body: { secret, name } })
const sessionsOf = async (visitor: Visitor) => (await visitor.does('listPasses', { query: { kind: 'session' } })).passes

describe('the access token', () => {
  test('is asked for by every page and route but the ways in', async () => {
    const stranger = new Visitor()
    expect(await stranger.visits('/w/abc?tab=2')).toBe('/login?next=%2Fw%2Fabc%3Ftab%3D2')
    const hook = `/api/v1/deployments/0x${'ab'.repeat(32)}/hook`
    for (const path of ['/api/v1/workflows', '/api/v1/openapi.json', '/metrics', `${hook}/x`]) expect(await stranger.visits(path)).toBe(401)
    for (const path of ['/login', '/join', '/link', '/healthz', '/readyz', hook]) expect(await stranger.visits(path)).toBe('ok')
    expect(await root.visits('/metrics')).toBe('ok')
  })

  test('gives a cookie that scripts cannot read; a wrong one gives none, and is logged', async () => {
    const browser = new Visitor()
    expect(await browser.tries('openSession', { body: { token: `${TOKEN}!` } })).toBe('token_wrong')
    expect(browser.cookies.size).toBe(0)
    const { headers } = await browser.send('openSession', { body: { token: TOKEN } })
    expect(headers.get('set-cookie')).toMatch(/^phat_session=[0-9a-f]{64}; Path=\/; HttpOnly; SameSite=Lax; Max-Age=\d+$/)
    expect(await browser.visits('/w/abc')).toBe('ok')
    expect((await root.does('listAudit', { query: { limit: 2 } })).entries).toMatchObject([
      { who: 'Access token', refusal: null },
      { who: 'A stranger', refusal: 'token_wrong' },
    ])
  })

  test('ends its own sessions and invitations when it is changed, and no member’s', async () => {
    const [browser, ann] = [new Visitor(), await member('Ann', 'viewer')]
    await browser.does('openSession', { body: { token: TOKEN } })
    const kept = await root.does('invite', { body: { name: 'Later', role: 'admin' } })
    vi.stubEnv('PHAT_ACCESS_TOKEN', 'another-long-enough-token')
    expect(await joins(kept)).toBe('link_over')
    expect([await browser.tries('listRuns'), await ann.tries('listRuns')]).toEqual(['token_wrong', 'ok'])
  })

  test('leaves no session or invitation in the lists when it is changed', async () => {
    const [browser, otherBrowser, ben] = [new Visitor(), new Visitor(), await member('Ben', 'viewer')]
    await otherBrowser.does('openSession', { body: { token: TOKEN } })
    await browser.does('openSession', { body: { token: TOKEN } })
    await root.does('invite', { body: { name: 'Too late', role: 'admin' } })
    const listed = async (admin: Visitor, kind: string) => (await admin.does('listPasses', { query: { kind, all: true } })).passes
    const before = await listed(root, 'session')
    expect(before.filter(({ holder }) => holder === null).length).toBeGreaterThanOrEqual(2)
    vi.stubEnv('PHAT_ACCESS_TOKEN', 'another-long-enough-token')
    const next = new Visitor('another-long-enough-token')
    expect(await listed(next, 'session')).toEqual(before.filter(({ holder }) => holder !== null))
    expect([await listed(next, 'invitation'), (await sessionsOf(ben)).length]).toEqual([[], 1])
  })

  test('may have any letters, however a client sends them', async () => {
    const token = 'schlüssel-für-alle-voilà'
    vi.stubEnv('PHAT_ACCESS_TOKEN', token)
    for (const sent of [token, Buffer.from(token).toString('latin1'), encodeURIComponent(token.normalize('NFD'))])
      expect(await new Visitor(sent).tries('listRuns')).toBe('ok')
  })

  test('is what brings accounts: a person alone is asked nothing, and nothing is logged', async () => {
    vi.stubEnv('PHAT_ACCESS_TOKEN', '')
    const [alone, before] = [new Visitor(), await database().auditEntry.count()]
    expect(await alone.does('createWorkflow', { body: {} })).not.toHaveProperty('role')
    expect(await alone.tries('invite', { body: { name: 'Bo', role: 'viewer' } })).toBe('no_team')
    expect(await database().auditEntry.count()).toBe(before)
  })
})

test('wrong tries wait longer and longer, until a minute passes without one', () =>
  expect([0, 1, 2, 3, 4, 5, 70_000].map(createAuthBackoff())).toEqual([250, 500, 1_000, 2_000, 4_000, 4_000, 250]))

describe('an invitation', () => {
  const invite = (name: string, by = root) => by.does('invite', { body: { name, role: 'admin' } })

  test('is not used up by a look or a taken name, and makes one account of many at once', async () => {
    const made = await invite('Cy')
    expect(await new Visitor().does('readInvitation', { body: made })).toEqual({ name: 'Cy', role: 'admin', maker: null, isNew: true })
    expect(await joins(made, 'access  TOKEN')).toBe('name_taken')
    const all = await Promise.all(['Cy 1', 'Cy 2', 'Cy 3'].map((name) => joins(made, name)))
    expect(all.sort()).toEqual(['link_over', 'link_over', 'ok'])
  })

  test('ends with its time, when revoked, and when its maker is an admin no more', async () => {
    const dee = await member('Dee', 'admin')
    const [old, revoked, hers] = [await invite('A'), await invite('B'), await invite('C', dee)]
    await root.does('endPass', { params: revoked })
    await root.does('changeMember', { params: { id: dee.id }, body: { role: 'editor' } })
    expect([await joins(revoked), await joins(hers)]).toEqual(['link_over', 'link_over'])
    later(8 * DAY_MS)
    expect(await joins(old)).toBe('link_over')
  })

  test('is no session', async () => {
    const browser = new Visitor()
    browser.cookies.set('phat_session', (await invite('D')).secret)
    expect(await browser.tries('listRuns')).toBe('token_wrong')
  })
})

test('a wallet signs in once it is linked: once for each text, in time, and by its own key', async () => {
  const [eve, key, other] = [await member('Eve', 'editor'), await testKey('//Eve'), await testKey('//Other')]
  const browser = new Visitor()
  expect(await browser.tries('signInByWallet', await proofBy(key))).toBe('wallet_unknown')
  await eve.does('linkWallet', await proofBy(key))
  expect(await (await member('Eva', 'viewer')).tries('linkWallet', await proofBy(key))).toBe('wallet_taken')
  expect(await browser.tries('signInByWallet', await proofBy({ ...other, address: key.address }))).toBe('act_altered')
  const [proof, late] = [await proofBy(key), await proofBy(key)]
  expect(await browser.tries('signInByWallet', { body: { ...proof.body, text: 'Hi', signature: key.signText('Hi') } })).toBe('act_expired')
  await browser.does('signInByWallet', proof)
  expect(await browser.does('getSession')).toMatchObject({ role: 'editor', member: { name: 'Eve' } })
  expect(await new Visitor().tries('signInByWallet', proof)).toBe('act_replayed')
  later(11 * 60_000)
  expect(await new Visitor().tries('signInByWallet', late)).toBe('act_expired')
})

describe('a session', () => {
  test('opens nothing after signing out, whoever kept its cookie', async () => {
    const fay = await member('Fay', 'editor')
    const kept = fay.copy()
    await fay.does('closeSession')
    expect([await kept.tries('listWorkflows'), await kept.visits('/runs')]).toEqual(['token_wrong', '/login?next=%2Fruns'])
  })

  test('ends the owner’s session of its browser too', async () => {
    const [flo, key] = [await member('Flo', 'editor'), await testKey('//Flo')]
    const signIn = { instance: (await team.engine.instance()).id, owner: key.owner, expiryMs: Date.now() + 3_600_000 }
    await flo.does('openOwnerSession', { body: { signIn, signature: key.signText(signInMessage(signIn)) } })
    const script = Object.assign(new Visitor(TOKEN), { cookies: flo.copy().cookies })
    expect(await script.tries('listSecrets')).toBe('ok')
    await flo.does('closeSession')
    expect(await script.tries('listSecrets')).toBe('owner_session_missing')
  })

  test('is ended from another device, and by no other member', async () => {
    const [gus, phone, hal] = [await member('Gus', 'viewer'), new Visitor(), await member('Hal', 'editor')]
    await phone.does('join', { body: await gus.does('makeDeviceLink') })
    const sessions = await sessionsOf(gus)
    expect(sessions).toMatchObject([{ current: false }, { current: true }])
    expect(await hal.tries('endPass', { params: sessions[0] })).toBe('role_missing')
    expect(await hal.tries('listPasses', { query: { kind: 'session', all: true } })).toBe('role_missing')
    await gus.does('endOtherSessions')
    expect([await phone.tries('listRuns'), await gus.tries('listRuns')]).toEqual(['token_wrong', 'ok'])
  })

  test('counts behind a proxy that adds a JWT, and not beside a wrong token', async () => {
    const { cookies } = await member('Sso', 'viewer')
    const beside = (bearer: string) => Object.assign(new Visitor(bearer), { cookies }).tries('listRuns')
    expect([await beside('eyJhbGciOiJSUzI1NiJ9.e30.c2ln'), await beside('guessed')]).toEqual(['ok', 'token_wrong'])
  })

  test('lasts while it is used', async () => {
    const ida = await member('Ida', 'viewer')
    const rested = (days: number) => later(days * DAY_MS) && ida.tries('listRuns')
    expect([await rested(20), await rested(20), await rested(31)]).toEqual(['ok', 'ok', 'token_wrong'])
  })

  test('that ends while a body is on its way changes nothing', async () => {
    const jo = await member('Jo', 'editor')
    async function pull(controller: ReadableStreamDefaultController) {
      await root.does('removeMember', { params: { id: jo.id } })
      controller.enqueue(Buffer.from('{}'))
      controller.close()
    }
    expect(await jo.tries('createWorkflow', { body: new ReadableStream({ pull }, { highWaterMark: 0 }) })).toBe('token_wrong')
  })
})

test('an API token acts as its member does now, makes no successor, and is stored as a hash', async () => {
  const kim = await member('Kim', 'admin')
  const made = await kim.does('makeToken', { body: { name: 'CI' } })
  const script = new Visitor(made.secret)
  const reader = new Visitor((await kim.does('makeToken', { body: { name: 'Charts', readOnly: true } })).secret)
  const { id } = await script.does('createWorkflow', { body: { name: 'By script' } })
  expect((await root.does('listAudit', { query: { subject: `workflow:${id}` } })).entries).toMatchObject([
    { who: 'Kim', via: 'API token “CI”' },
  ])
  expect(await reader.tries('getWorkflow', { params: { id } })).toBe('ok')
  expect(await reader.tries('deleteWorkflow', { params: { id } })).toBe('role_missing')
  expect(await reader.tries('endPass', { params: made })).toBe('role_missing')
  expect(await script.tries('makeToken', { body: { name: 'Next' } })).toBe('account_missing')
  expect(await script.tries('makeSignInLink', { params: { id: kim.id }, body: {} })).toBe('account_missing')
  await root.does('changeMember', { params: { id: kim.id }, body: { role: 'viewer' } })
  expect(await script.tries('deleteWorkflow', { params: { id } })).toBe('role_missing')
  await kim.does('endPass', { params: made })
  expect(await script.tries('listRuns')).toBe('token_wrong')
  const stored = await database().$queryRaw`select p::text from pass p union all select a::text from audit_entry a`
  expect(JSON.stringify(stored)).not.toContain(made.secret.slice(5))
})

test('of two admins who remove each other one stays, and cannot step down', async () => {
  await database().member.deleteMany({ where: { role: 'admin' } })
  const [a, b] = [await member('Lee', 'admin'), await member('Max', 'admin')]
  const both = await Promise.all([a.tries('removeMember', { params: { id: b.id } }), b.tries('removeMember', { params: { id: a.id } })])
  expect(both.toSorted()).toEqual(['ok', 'token_wrong'])
  const last = both[0] === 'ok' ? a : b
  expect(await last.tries('changeMember', { params: { id: last.id }, body: { role: 'editor' } })).toBe('last_admin')
})

describe('a lost key', () => {
  async function byCommand(name: string) {
    const log = vi.spyOn(console, 'log').mockImplementation(() => {})
    expect(await main(['admin', 'Nobody', '--reset', '--json'])).toBe(3)
    expect(await main(['admin', name.toLowerCase(), '--reset', '--json'])).toBe(0)
    return { secret: JSON.parse(log.mock.lastCall?.[0]).link.split('#')[1] }
  }
  const byAdmin = (_: string, id: string) => root.does('makeSignInLink', { params: { id }, body: { reset: true } })

  test.each([
    ['an admin', 'Ned', byAdmin, 'editor'],
    ['the machine itself', 'Ola', byCommand, 'admin'],
  ])('opens nothing once %s has given a link to the same account', async (_, name, give, role) => {
    const [before, key, after] = [await member(name, 'editor'), await testKey(`//${name}`), new Visitor()]
    await before.does('linkWallet', await proofBy(key))
    await after.does('join', { body: await give(name, before.id) })
    expect(await after.does('getSession')).toMatchObject({ role, member: { id: before.id, address: null } })
    expect(await before.tries('listRuns')).toBe('token_wrong')
    expect(await new Visitor().tries('signInByWallet', await proofBy(key))).toBe('wallet_unknown')
  })
})

test.each([
  ['Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 Chrome/120.0.0.0 Safari/537.36 Edg/120.0.0.0', 'Edge on Windows'],
  ['Mozilla/5.0 (iPhone; CPU iPhone OS 17_2 like Mac OS X) AppleWebKit/605.1.15 Version/17.2 Safari/604.1', 'Safari on iOS'],
  ['curl/8.5.0', 'curl'],
  ['', 'A program'],
])('the session of %j is called %s', (agent, name) => expect(browserName(agent)).toBe(name))

test('everything passes the guard but what is public, and messages, whose route has its own', () => {
  const hook = `/api/v1/deployments/0x${'ab'.repeat(32)}/hook`
  const isGuarded = (url: string) => passes({ config, url })
  for (const path of [hook, `${hook}?again=1`, '/_next/static/chunk.js']) expect([path, isGuarded(path)]).toEqual([path, false])
  const near = [`${hook}s`, `${hook}/more`, `/x${hook}`, hook.replace('ab', ''), hook.slice(0, -5), '/api/v1/deployments/hook']
  for (const path of ['/', '/w/abc', '/api/v1/runs', ...near]) expect([path, isGuarded(path)]).toEqual([path, true])
})
