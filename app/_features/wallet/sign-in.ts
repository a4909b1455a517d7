import { callApi, routes } from '@/app/_client/api'
import { refreshQueries } from '@/app/_client/use-query'
import { Fault } from '@/bricks/kit'
import { isSameSite, type SignIn, signInMessage } from '@/engine/core'
import { signText, type WalletAccount } from '.'
import { signInChain, warnOfOtherSite } from './prepare-sign-in'

const SESSION_TTL_MS = 12 * 3_600_000
const MINUTE_MS = 60_000

/**
 * Opens an owner session in this browser, which manages the account’s secrets, runs and publishing. @throws {Fault} of the wallet, or a
 * problem of the API.
 */
export async function signIn(account: WalletAccount): Promise<void> {
  const { owner, address } = account
  const [{ instance, nowMs }, { signInSite = location.origin }, chain] = await Promise.all([
    callApi(routes.getHealth, {}),
    callApi(routes.getOwner, { params: { key: owner } }),
    signInChain(account),
  ])
  if (instance === null)
    throw new Fault('engine_down', 'The engine has not been started yet.', {
      remedy: 'Start it with npx --no-install phat start.',
      retry: true,
    })
  const expiryMs = Math.ceil((nowMs + SESSION_TTL_MS) / MINUTE_MS) * MINUTE_MS
  warnOfOtherSite(signInSite)
  // Behind a proxy, only the page may know its scheme.
  const origin = isSameSite(signInSite, location.origin) ? location.origin : signInSite
  const signInRequest: SignIn = { instance, owner, expiryMs, text: { version: 5, address, site: { origin, issuedMs: nowMs, ...chain } } }
  await callApi(routes.openOwnerSession, {
    body: { signIn: signInRequest, signature: await signText(owner, signInMessage(signInRequest)) },
  })
  await refreshQueries('secrets')
}
