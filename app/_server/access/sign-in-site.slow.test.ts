import { privateKeyToAccount } from 'viem/accounts'
import { parseSiweMessage } from 'viem/siwe'
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import { ownerKeyOf, type SignIn, signInMessage } from '@/engine/core'
import { database } from '../database'
import { closeInstallation } from '../installation'
import { member, requireToken, root, serveTeam, Visitor } from '../team/team.fixture'
import { testKey } from '../testing/installed.fixture'

const OWN = 'oracle.example'
const OTHER = 'oracle-login.example'
const account = privateKeyToAccount(`0x${'e1'.repeat(32)}`)
const ethereum = { address: account.address.toLowerCase(), signText: (message: string) => account.signMessage({ message }) }
const polkadot = await testKey('//Site')
const WALLETS = Object.entries({ ethereum, polkadot })
type Wallet = (typeof WALLETS)[number][1]

let team: Awaited<ReturnType<typeof serveTeam>>
beforeAll(async () => {
  team = await serveTeam({ isRunning: false })
  for (const [name, wallet] of WALLETS) await (await member(name, 'editor')).does('linkWallet', await proofAt(OWN, wallet))
})
beforeEach(async () => {
  requireToken()
  await setPublicUrl(`https://${OWN}/phat`)
})
afterAll(() => team.close())

/** Sets the web app’s variable, and what an engine has stored. */
async function setPublicUrl(ofWebApp: string, ofEngine: string | null = null) {
  vi.stubEnv('PHAT_PUBLIC_URL', ofWebApp)
  await closeInstallation()
  await database().instance.updateMany({ data: { publicUrl: ofEngine } })
}

async function proofAt(host: string, { address, signText }: Wallet, more = {}) {
  const challenge = await new Visitor().does('makeChallenge', { body: { address, ...more }, headers: { host } })
  return { body: { ...challenge, signature: await signText(challenge.text) }, headers: { host } }
}

const hostIn = (text: string) => parseSiweMessage(text).domain ?? /^Sign this only at: https?:\/\/(.*)$/m.exec(text)?.[1]

async function ownerSignsIn({ address, signText }: Wallet, origin: string | undefined, host: string, sentOrigin = origin) {
  const common = { instance: (await team.engine.instance()).id, owner: ownerKeyOf(address), expiryMs: Date.now() + 60_000 }
  const naming = (site?: string): SignIn => ({
    ...common,
    text: { version: 5, address, ...(site && { site: { origin: site, issuedMs: 1 } }) },
  })
  const body = { signIn: naming(sentOrigin), signature: await signText(signInMessage(naming(origin))) }
  return root.copy().tries('openOwnerSession', { body, headers: { ...root.headers, host } })
}

test.each(WALLETS)('a member’s %s wallet signs in at every name, with a text that names the public URL or loopback', async (_, wallet) => {
  for (const [host, named] of [
    [OWN, OWN],
    [OTHER, OWN],
    ['localhost:8080', 'localhost:8080'],
    ['[::1]:8080', '[::1]:8080'],
  ] as const) {
    const proof = await proofAt(host, wallet)
    expect(proof.body.text).toMatch(wallet === ethereum ? `${named} wants you to sign in` : `://${named}\n`)
    expect(proof.body.text).not.toContain(OTHER)
    expect(await new Visitor().tries('signInByWallet', proof)).toBe('ok')
  }
})

test('a text that names another site neither signs in nor links a wallet', async () => {
  await setPublicUrl('')
  const [proof, editor] = [await proofAt(OTHER, ethereum), await member('Linda', 'editor')]
  expect(hostIn(proof.body.text)).toBe(OTHER)
  expect(await new Visitor().tries('signInByWallet', { ...proof, headers: { host: OWN } })).toBe('act_expired')
  await setPublicUrl(`https://${OWN}`)
  expect(await new Visitor().tries('signInByWallet', proof)).toBe('act_expired')
  expect(await editor.tries('linkWallet', proof)).toBe('act_expired')
  expect(await new Visitor().tries('signInByWallet', { ...(await proofAt('localhost', ethereum)), headers: { host: OWN } })).toBe(
    'act_expired',
  )
})

test('the engine’s public URL counts unless the web app has its own, and one that no text can name counts as none', async () => {
  const named = async () => hostIn((await proofAt(OTHER, polkadot)).body.text)
  await setPublicUrl('', 'https://engine.example/phat')
  expect(await named()).toBe('engine.example')
  await setPublicUrl(`https://${OWN}`, 'https://engine.example')
  expect(await named()).toBe(OWN)
  await setPublicUrl('https://{domain}')
  expect(await named()).toBe(OTHER)
})

test('an Ethereum challenge names the wallet’s chain and the checksummed address', async () => {
  const { text } = (await proofAt(OWN, ethereum, { chainId: 8453 })).body
  expect(parseSiweMessage(text)).toMatchObject({ domain: OWN, uri: `https://${OWN}`, chainId: 8453, address: account.address })
})

test.each(WALLETS)('an owner’s %s text must name the public URL, the loopback address in use, or no site', async (_, wallet) => {
  for (const [origin, host, expected] of [
    [`https://${OWN}`, OWN, 'ok'],
    [`http://${OWN}`, `${OWN}:443`, 'ok'],
    [`https://${OWN}`, OTHER, 'ok'],
    [`https://${OWN}`, 'localhost:8080', 'ok'],
    ['http://localhost:8080', 'localhost:8080', 'ok'],
    [undefined, OTHER, 'ok'],
    [`https://${OTHER}`, OWN, 'act_foreign'],
    [`https://${OTHER}`, OTHER, 'act_foreign'],
    [`https://${OTHER}`, 'localhost:8080', 'act_foreign'],
    [`https://${OWN}:8443`, `${OWN}:8443`, 'act_foreign'],
    ['http://localhost:8080', OWN, 'act_foreign'],
  ] as const)
    expect(await ownerSignsIn(wallet, origin, host), `${origin} at ${host}`).toBe(expected)
  for (const sent of [`https://${OWN}`, '']) expect(await ownerSignsIn(wallet, `https://${OTHER}`, OWN, sent)).toBe('act_altered')
  const { signInSite } = await root.does('getOwner', { params: { key: wallet.address }, headers: { host: OTHER } })
  expect(signInSite).toBe(`https://${OWN}`)
})
