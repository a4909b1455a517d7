import type { Permissions, SecretUse } from '../definition/permissions'
import { Fault, type SettingsFix } from '../fault'
import type { Host, HttpRequest } from '../host'
import { hostOf } from '../http/host-of'
import { secretNames } from '../http/secret'
import { tryParseUrl } from '../standards/url/url'
import { certificateFault } from './certificate-fault'
import { hostToApprove, isHostPattern, parseRedirectHosts } from './redirect-hosts'
import type { AccessSettings } from './settings'

/** nginx completes the handshake without a valid certificate, and answers with one of these pages. */
const CERTIFICATE_PAGE = /No required SSL certificate was sent|The SSL certificate error/

/** Returns the fields that tell the worker how to get access. They hold references to secrets, and are never recorded. */
function accessOf(settings: AccessSettings): Pick<HttpRequest, 'oauth' | 'hmac' | 'certificate' | 'redirectHosts'> {
  const { auth, authValue = '', tokenUrl = '', clientId = '', scope, clientCertificate, clientKey = '' } = settings
  const redirectHosts = parseRedirectHosts(settings.redirectHosts).filter(isHostPattern)
  const fields = { ...(scope ? { scope } : {}), ...settings.tokenFields }
  return {
    ...(auth === 'oauth2' && { oauth: { tokenUrl, clientId, clientSecret: authValue, fields, inBody: settings.clientAuth === 'body' } }),
    ...(auth === 'hmac' && {
      hmac: {
        key: authValue,
        text: settings.hmacText ?? '',
        headers: settings.hmacHeaders ?? {},
        query: settings.hmacQuery ?? '',
        hash: settings.hmacHash ?? 'sha256',
        keyEncoding: settings.hmacKeyEncoding ?? 'text',
        encoding: settings.hmacEncoding ?? 'hex',
      },
    }),
    ...(clientCertificate ? { certificate: `${clientCertificate}\n${clientKey}` } : {}),
    ...(redirectHosts.length > 0 && { redirectHosts }),
  }
}

interface ClientOptions {
  /** Gives a foreign redirect a fix that approves its host. */
  offersRedirects?: boolean
  /** How the brick recognises an error in a response’s body, after which an OAuth2 token is replaced. */
  errorRules?: HttpRequest['errorRules']
}

/** Returns a client whose requests use the access settings. */
export function withAccess(
  http: Host['http'],
  settings: AccessSettings,
  { offersRedirects, errorRules }: ClientOptions = {},
): Host['http'] {
  const access = { ...accessOf(settings), ...(errorRules && settings.auth === 'oauth2' && { errorRules }) }
  const approved = access.redirectHosts ?? []
  return {
    async request(request) {
      const reply = await http.request({ ...request, ...access, detectMutualTls: true }).catch((error: unknown) => {
        const fault = Fault.from(error)
        const host = offersRedirects && hostToApprove(fault, approved)
        if (!host) throw error
        const fix: SettingsFix = { title: `Allow redirects to ${host}`, settings: { redirectHosts: [...approved, host].join(', ') } }
        const remedy = `If you trust ${host}, add it to “Redirect hosts”. It gets no key, token or certificate.`
        throw new Fault(fault.code, fault.message, { remedy, fixes: [fix] })
      })
      const page = reply.status === 400 && CERTIFICATE_PAGE.exec(reply.body)
      if (page) throw certificateFault(hostOf(request.url), access.certificate !== undefined, page[0])
      return reply
    },
  }
}

/**
 * Adds what the access settings need to the permissions of a request. A secret that obtains a token must be allowed for the API’s host
 * too, because the token goes there. `parent` is the path of nested settings, with its final dot.
 */
export function accessPermissions(own: Permissions, settings: AccessSettings, parent = ''): Permissions {
  const { oauth, hmac, certificate, redirectHosts = [] } = accessOf(settings)
  const tokenUrl = oauth && tryParseUrl(oauth.tokenUrl)
  const otherHosts = [...(tokenUrl ? [tokenUrl.host] : []), ...redirectHosts]
  const forToken = secretNames([JSON.stringify([oauth, certificate])])
  const secrets = [...new Set([...(own.secrets ?? []), ...forToken, ...secretNames([JSON.stringify([hmac])])])].sort()
  const secretUses: SecretUse[] = [
    ...secrets.map((name) => ({ name, url: settings.url, path: `${parent}url` })),
    ...(tokenUrl ? forToken.map((name) => ({ name, url: tokenUrl.href, path: `${parent}tokenUrl` })) : []),
  ]
  return {
    ...own,
    ...(otherHosts.length > 0 && { otherHosts }),
    ...(secrets.length > 0 && { secrets, ...(tokenUrl || parent ? { secretUses } : {}) }),
  }
}
