import { Fault, type Host, type HttpReply, type HttpRequest, namesSecret, replaceSecrets } from '../../../bricks/kit'
import { tryParseUrl } from '../../../bricks/kit/standards/url/url'
import { createTokenCache, type Tokens } from './access/token-cache'
import { base64 } from './base64'
import { maskerOf, maskReply, tokenSecrets } from './mask-reply'
import { maskWith } from './mask-secrets'
import { signRequest } from './sign-request'

/** A decrypted secret, which a worker’s host holds while it makes requests. */
export interface OpenSecret {
  name: string
  value: string
  /** Where it may be sent: host names, with `:port` when it is not the scheme’s own. */
  hosts: readonly string[]
  /** Set for a sealed secret, which no request may carry unencrypted. */
  httpsOnly?: true
}

interface HttpLike {
  request(request: HttpRequest): Promise<HttpReply>
}

/** A client that uses an owner’s secrets. It keeps its own access tokens, and `using` returns one that keeps them in `tokens`. */
export interface HttpWithSecrets extends HttpLike {
  using(tokens: Tokens): HttpLike
}

/** Masks a reply in another process. It returns undefined to leave that to the caller. */
type MaskElsewhere = (reply: HttpReply, request: HttpRequest, secrets: OpenSecret[]) => Promise<HttpReply> | undefined

/** Escapes a value for the place where it is inserted. */
type Escaper = (value: string) => string

const noEscape: Escaper = (value) => value
const inQuery: Escaper = encodeURIComponent
// Characters that are valid in a path stay unescaped, because a webhook’s path is often one secret that contains slashes.
const inPath: Escaper = (value) => encodeURIComponent(value).replace(/%(?:2F|3A|40)/g, decodeURIComponent)
const inJson: Escaper = (value) => JSON.stringify(value).slice(1, -1)

/**
 * Returns a function that replaces secret placeholders with their values, for one destination host. @throws {Fault} `secret_missing`,
 * `secret_host`.
 */
function createSecretFiller(
  getHost: () => string,
  secrets: readonly OpenSecret[],
  isHttps = false,
): (text: string, escaper?: Escaper) => string {
  return (text, escaper = noEscape) =>
    replaceSecrets(text, (name) => {
      const secret = secrets.findLast((one) => one.name === name)
      if (!secret) throw secretMissing(name)
      const host = getHost()
      if (!secret.hosts.includes(host)) throw secretHost(name, host)
      if (secret.httpsOnly && !isHttps)
        throw new Fault('secret_host', `The sealed secret ${name} may be sent only over https.`, { remedy: 'Change the URL to https.' })
      return escaper(secret.value)
    })
}

/**
 * Fills secrets into a worker’s outgoing requests, and masks them in the replies. It sits between the recorder and the network, so that
 * evidence, logs and bricks see only the secrets’ names, and no access token.
 * @throws {Fault} `secret_missing` when the owner has none of that name, `secret_host` when it is not bound to the request’s host.
 */
export function withSecrets(
  http: HttpLike,
  secrets: readonly OpenSecret[],
  nowMs: () => number,
  maskElsewhere?: MaskElsewhere,
): HttpWithSecrets {
  const maskStored = maskWith(secrets)
  const using = (tokens: Tokens): HttpLike => ({
    async request(request) {
      const { dataItem, ...filled } = fillRequest(request, secrets, nowMs)
      const item = dataItem && (await wrapInDataItem(filled, dataItem))
      const concealed: string[] = []
      // The list is read when a reply has arrived, because this or a concurrent request may have obtained a token meanwhile.
      const allSecrets = () => [...secrets, ...tokenSecrets([...concealed, ...tokens.issued()])]
      const masker = (all = allSecrets()) => maskerOf(request, all, all.length === secrets.length ? maskStored : maskWith(all))
      async function send() {
        if (!filled.oauth && !filled.hmac && !filled.redirectHosts) return http.request(item?.request ?? filled)
        const { sendWithAccess } = await import('./access/send-with-access')
        return sendWithAccess(filled, {
          send: (each) => http.request(each),
          tokens,
          nowMs,
          conceal: (value) => concealed.push(value),
          mask: (text) => masker()(text),
          fill: fillerFor(request.url, secrets).fill,
        })
      }
      try {
        const reply = { ...(await send()), ...(item && { itemId: item.id }) }
        return maskElsewhere?.(reply, request, allSecrets()) ?? maskReply(reply, request, masker())
      } catch (error) {
        throw maskFault(error, masker())
      }
    },
  })
  return { ...using(createTokenCache(1)('')), using }
}

/**
 * Like {@link withSecrets}, for mail. User and password may hold secrets that are bound to the server. The message gets none, because it
 * contains untrusted values.
 */
export function mailWithSecrets(mail: Host['mail'], secrets: readonly OpenSecret[]): Host['mail'] {
  const mask = maskWith(secrets)
  return {
    async send(message) {
      const fill = createSecretFiller(() => message.server, secrets)
      const filled = { ...message, user: fill(message.user), password: fill(message.password) }
      try {
        const { accepted, rejected } = await mail.send(filled)
        return { accepted, rejected: rejected.map((one) => ({ ...one, reply: mask(one.reply, JSON.stringify(message)) })) }
      } catch (error) {
        throw maskFault(error, (text) => mask(text, JSON.stringify(message)))
      }
    },
  }
}

/** Masks the secrets in a fault. Its `cause` is dropped, because it is not searched for secrets. */
function maskFault(error: unknown, mask: (text: string) => string): Fault {
  const { code, message, remedy, retry } = Fault.from(error)
  return new Fault(code, mask(message), { remedy: mask(remedy), retry })
}

/** Returns the functions that fill in the secrets of a request to `url`: in any text, and in the URL itself. */
function fillerFor(url: string, secrets: readonly OpenSecret[]) {
  const [whole, authority = '', path = '', rest = ''] = /^([^/?#]*\/\/[^/?#]*)?([^?#]*)(.*)$/s.exec(url) ?? []
  if (namesSecret(authority) || whole === undefined)
    throw new Fault('secret_host', 'A secret cannot be part of a host name: it decides where the request goes.', {
      remedy: 'Write the host out, and put the secret into the path, a header or the body.',
    })
  const fill = createSecretFiller(() => tryParseUrl(url)?.host ?? '', secrets, /^https:/i.test(authority))
  return { fill, fillUrl: () => `${authority}${fill(path, inPath)}${fill(rest, inQuery)}` }
}

/** A token is worth as much as the secrets that obtain it, so each of them must be allowed for the token URL and for the request’s URL. */
function fillOauth(oauth: NonNullable<HttpRequest['oauth']>, { url, certificate = '' }: HttpRequest, secrets: readonly OpenSecret[]) {
  for (const target of [oauth.tokenUrl, url]) fillerFor(target, secrets).fill(JSON.stringify([oauth, certificate]))
  const { fill, fillUrl } = fillerFor(oauth.tokenUrl, secrets)
  const fields = Object.fromEntries(Object.entries(oauth.fields).map(([name, value]) => [name, fill(value)]))
  return { ...oauth, tokenUrl: fillUrl(), clientId: fill(oauth.clientId), clientSecret: fill(oauth.clientSecret), fields }
}

function fillRequest({ sign, ...request }: HttpRequest, secrets: readonly OpenSecret[], nowMs: () => number): HttpRequest {
  const { fill, fillUrl } = fillerFor(request.url, secrets)
  const headers = Object.fromEntries(Object.entries(request.headers).map(([name, value]) => [name, fill(value)]))
  const type = Object.entries(headers).find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? ''
  const escaper = /json/i.test(type) ? inJson : /x-www-form-urlencoded/i.test(type) ? inQuery : noEscape
  const filled: HttpRequest = {
    ...request,
    url: fillUrl(),
    headers,
    ...(request.body === undefined || request.rawBody ? {} : { body: fill(request.body, escaper) }),
    ...(request.certificate !== undefined && { certificate: fill(request.certificate) }),
    ...(request.oauth && { oauth: fillOauth(request.oauth, request, secrets) }),
    ...(request.dataItem && { dataItem: { ...request.dataItem, key: fill(request.dataItem.key) } }),
  }
  return sign ? signRequest(filled, fillSignature(sign, fill), nowMs()) : filled
}

/** Replaces a request’s body with a signed Arweave data item that contains it. */
async function wrapInDataItem(request: HttpRequest, { key, tags }: NonNullable<HttpRequest['dataItem']>) {
  const { signDataItem } = await import('./sign-data-item')
  const { id, bytes } = await signDataItem(new TextEncoder().encode(request.body), tags, key)
  return { id, request: { ...request, body: base64(bytes), bodyEncoding: 'base64' } satisfies HttpRequest }
}

function fillSignature(sign: NonNullable<HttpRequest['sign']>, fill: (text: string) => string): NonNullable<HttpRequest['sign']> {
  switch (sign.kind) {
    case 'basic':
      return { ...sign, user: fill(sign.user), password: fill(sign.password) }
    case 'aws4':
      return { ...sign, accessKey: fill(sign.accessKey), secretKey: fill(sign.secretKey) }
    case 'exchange':
      return { ...sign, key: fill(sign.key), secret: fill(sign.secret), passphrase: fill(sign.passphrase) }
  }
}

/** The fault for a secret name that the owner does not have. */
export const secretMissing = (name: string): Fault =>
  new Fault('secret_missing', `There is no secret ${name}.`, {
    remedy: `As the owner, add it under Settings, Secrets, or with “phat secrets set ${name} --host HOST”. A dry run on the command line reads the environment variable PHAT_SECRET_${name} instead. Test a sealed secret that way, and never store it.`,
  })

/** The fault for a host that a secret is not bound to. */
export const secretHost = (name: string, host: string): Fault =>
  new Fault('secret_host', `The secret ${name} may not be sent to ${host || 'this address'}.`, {
    remedy: `Add the host to the secret under Settings, Secrets, or with “phat secrets set ${name}” and one --host for each host. Or send another secret there.`,
  })
