import { createHmac, generateKeyPairSync, sign } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { type SignIn, signInMessage, textBytes } from '@/engine/core'
import { serveInstallation } from '../testing/installed.fixture'
import { outcomeOf } from './callers.fixture'
import {
  endOwnerSession,
  findSignedInOwner,
  openOwnerSession,
  requireOwner,
  requireOwnerOfPublishing,
  requireOwnerOfRuns,
  requireOwnerOfStatusPages,
} from './owner-session'

const NOW_MS = 1_800_000_000_000
const EXPIRY_MS = NOW_MS + 60_999
const ID = 'session123456789'
const [KEY, EARLIER_KEY, FOREIGN_KEY] = ['11'.repeat(32), '22'.repeat(32), '33'.repeat(32)]
const { publicKey, privateKey } = generateKeyPairSync('ed25519')
const OWNER = `0x${publicKey.export({ type: 'spki', format: 'der' }).subarray(-32).toString('hex')}` as const
const OTHER_OWNER = `0x${'0b'.repeat(20)}` as const
const FIELDS = `${OWNER}.${EXPIRY_MS}.${ID}`

let served: Awaited<ReturnType<typeof serveInstallation>>
let instance: string
beforeAll(async () => {
  served = await serveInstallation({ isRunning: false })
  instance = (await served.engine.instance()).id
  const file = path.join(served.settings.phatDir, 'keys.json')
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), secretsKeys: [`0x${KEY}`, `0x${EARLIER_KEY}`] }))
})
afterAll(() => served?.close())
beforeEach(() => void vi.spyOn(Date, 'now').mockReturnValue(NOW_MS))

const hmacOf = (text: string, key = KEY) =>
  createHmac('sha256', Buffer.from(key, 'hex')).update(`phat.owner-session/1\n${text}`).digest('hex')
const cookieOf = (fields: string, key = KEY) => `${fields}.${hmacOf(fields, key)}`
const requestWith = (cookie?: string) => new Request('http://127.0.0.1/', { headers: cookie ? { cookie: `phat_owner=${cookie}` } : {} })

/** Signs in with `fields`, and applies `tampered` after signing. */
async function signInWith(fields: Partial<SignIn>, request = requestWith(), tampered: Partial<SignIn> = {}) {
  const signIn = { instance, owner: OWNER, expiryMs: EXPIRY_MS, ...fields }
  const signature = `0x${sign(null, textBytes(signInMessage(signIn)), privateKey).toString('hex')}`
  const headers = new Headers()
  const reply = await openOwnerSession({ body: { signIn: { ...signIn, ...tampered }, signature } }, request, headers)
  const header = headers.get('set-cookie') ?? ''
  const cookie = /^phat_owner=([^;]+)/.exec(header)?.[1] ?? ''
  return { reply, header, cookie, id: cookie.split('.')[2] }
}

test.each([
  ['an authentic cookie', cookieOf(FIELDS), OWNER],
  ['a 20-byte owner', cookieOf(`${OTHER_OWNER}.${EXPIRY_MS}.${ID}`), OTHER_OWNER],
  ['a cookie of an earlier key', cookieOf(FIELDS, EARLIER_KEY), OWNER],
  ['a cookie that expires in 1 ms', cookieOf(`${OWNER}.${NOW_MS + 1}.${ID}`), OWNER],
])('the owner is signed in with %s', async (_, cookie, owner) => {
  expect(await findSignedInOwner(requestWith(cookie))).toBe(owner)
})

const CHECKS = [requireOwner, requireOwnerOfRuns, requireOwnerOfPublishing, requireOwnerOfStatusPages]
const MISSING = 'owner_session_missing'
const ownersOrCodes = (cookie?: string) => Promise.all(CHECKS.map((check) => check(requestWith(cookie)).catch(({ code }) => code)))

test.each([
  ['no cookie', undefined],
  ['a cookie without a session id', cookieOf(`${OWNER}.${EXPIRY_MS}`)],
  ['a cookie that expires now', cookieOf(`${OWNER}.${NOW_MS}.${ID}`)],
  ['a cookie that has expired', cookieOf(`${OWNER}.${NOW_MS - 1}.${ID}`)],
  ['another installation’s cookie', cookieOf(FIELDS, FOREIGN_KEY)],
  ['a changed owner', cookieOf(FIELDS).replace(OWNER, OTHER_OWNER)],
  ['a changed expiry', cookieOf(FIELDS).replace(`.${EXPIRY_MS}.`, `.${EXPIRY_MS + 1}.`)],
  ['a changed session id', cookieOf(FIELDS).replace(ID, 'another123456789')],
  ['a removed session id', cookieOf(FIELDS).replace(`.${ID}`, '')],
  ['an unknown scope', `${FIELDS}.${hmacOf(`${FIELDS}.everything`)}`],
  ['no HMAC', FIELDS],
  ['a shortened HMAC', cookieOf(FIELDS).slice(0, -2)],
  ['text before the cookie', `x${cookieOf(FIELDS)}`],
  ['text after the cookie', `${cookieOf(FIELDS)}00`],
])('nobody is signed in with %s', async (_, cookie) => {
  expect(await findSignedInOwner(requestWith(cookie))).toBeNull()
  expect(await ownersOrCodes(cookie)).toEqual([MISSING, MISSING, MISSING, MISSING])
})

test.each([
  [1, '', [OWNER, MISSING, MISSING, MISSING]],
  [2, '', [OWNER, MISSING, MISSING, MISSING]],
  [3, '.runs', [OWNER, OWNER, MISSING, MISSING]],
  [4, '.publishing', [OWNER, OWNER, OWNER, MISSING]],
  [5, '.status_pages', [OWNER, OWNER, OWNER, OWNER]],
] as const)('version %i of the sign-in text gives a cookie for its scope and no more', async (version, signedScope, expected) => {
  const { reply, header, cookie, id } = await signInWith(version === 1 ? {} : { text: { version, address: OWNER } })
  const fields = `${OWNER}.${EXPIRY_MS}.${id}`
  expect(reply).toEqual({ owner: OWNER, expiryMs: EXPIRY_MS })
  expect(header).toBe(`phat_owner=${fields}.${hmacOf(fields + signedScope)}; Path=/; HttpOnly; SameSite=Strict; Max-Age=60`)
  expect(await ownersOrCodes(cookie)).toEqual(expected)
})

test.each([
  ['for another installation', 'act_foreign', { instance: 'elsewhere' }, {}],
  ['that expires now', 'act_expired', { expiryMs: NOW_MS }, {}],
  ['that expires in 1 ms', 'allowed', { expiryMs: NOW_MS + 1 }, {}],
  ['that lasts a day', 'allowed', { expiryMs: NOW_MS + 86_400_000 }, {}],
  ['that lasts longer than a day', 'act_expired', { expiryMs: NOW_MS + 86_400_001 }, {}],
  ['that another key signed', 'act_altered', { owner: OTHER_OWNER }, {}],
  ['whose expiry was changed', 'act_altered', {}, { expiryMs: EXPIRY_MS + 60_000 }],
  ['whose scope was widened', 'act_altered', { text: { version: 2, address: OWNER } }, { text: { version: 5, address: OWNER } }],
] as const)('a sign-in %s gets: %s', async (_, expected, fields, tampered) => {
  expect(await outcomeOf(signInWith(fields, requestWith(), tampered))).toBe(expected)
})

test('a browser that signs in again keeps its session id, and any other gets a new one', async () => {
  const idAfter = async (cookie?: string) => (await signInWith({}, requestWith(cookie))).id
  expect(await idAfter(cookieOf(FIELDS))).toBe(ID)
  expect(await idAfter(cookieOf(FIELDS, FOREIGN_KEY))).not.toBe(ID)
  expect(await idAfter()).not.toBe(await idAfter())
})

test('a session that was signed out passes no check, and its id is not reused by the next sign-in', async () => {
  const id = 'signedout1234567'
  const fields = `${OWNER}.${EXPIRY_MS}.${id}`
  const cookie = `${fields}.${hmacOf(`${fields}.status_pages`)}`
  expect(await ownersOrCodes(cookie)).toEqual([OWNER, OWNER, OWNER, OWNER])
  await endOwnerSession(requestWith(cookie), new Headers())
  expect(await ownersOrCodes(cookie)).toEqual([MISSING, MISSING, MISSING, MISSING])
  expect((await signInWith({}, requestWith(cookie))).id).not.toBe(id)
})
