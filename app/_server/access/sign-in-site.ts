import { Fault } from '@/bricks/kit'
import { isSameSite, siteOf } from '@/engine/core'
import { database } from '../database'
import { isLoopbackName } from '../http/origin'
import { installation } from '../installation'
import { isTlsRequest } from './cookies'

/** The site of a request whose `Host` header is invalid. */
const FALLBACK_SITE = 'http://localhost'

type Addressed = Pick<Request, 'url' | 'headers'>

const hostOf = ({ url, headers }: Addressed): string => headers.get('host') ?? new URL(url).host

/** Returns the site that a request says it was sent to. The sender chooses it, unless a proxy serves only known names. */
export function requestedSite(request: Addressed): string {
  const scheme = isTlsRequest(request) ? 'https' : 'http'
  return siteOf(`${scheme}://${hostOf(request)}`) ?? FALLBACK_SITE
}

/**
 * Returns the site that a sign-in names: the public URL’s, or the request’s if there is none or the request is for a loopback name.
 *
 * The loopback exception keeps wallets from warning on an SSH tunnel. It needs no proof that the request is local, which a proxy or a
 * container would hide anyway: whoever forges `Host: localhost` gets a text that names localhost, and no look-alike site matches that.
 */
export function chooseSignInSite(request: Addressed, publicSite: string | undefined): string {
  const requested = requestedSite(request)
  const host = hostOf(request)
  const isHostRewritten = (request.headers.get('x-forwarded-host') ?? host) !== host
  const isLoopback = isLoopbackName(host) && !isHostRewritten
  return publicSite === undefined || isLoopback ? requested : publicSite
}

/** Returns the site of `PHAT_PUBLIC_URL`. If the web app lacks that variable, it uses the value that an engine has stored. */
async function findPublicSite(): Promise<string | undefined> {
  const url = installation().settings.publicUrl ?? (await database().instance.findFirst({ select: { publicUrl: true } }))?.publicUrl
  return siteOf(url ?? '')
}

/** Returns the site that a sign-in names at the address of this request. */
export const signInSite = async (request: Addressed): Promise<string> => chooseSignInSite(request, await findPublicSite())

/** Checks the site that an owner’s text names. The public URL is valid at every address. @throws {Fault} `act_foreign`. */
export async function requireOwnSite(named: string, request: Addressed): Promise<void> {
  const publicSite = await findPublicSite()
  const site = chooseSignInSite(request, publicSite)
  if (isSameSite(named, site) || isSameSite(named, publicSite ?? site)) return
  throw new Fault('act_foreign', `This sign-in was signed for ${named}, and this installation is at ${site}.`, {
    remedy: `Sign in again at ${site}. If that URL is wrong, ask an admin to set PHAT_PUBLIC_URL to the right one.`,
  })
}
