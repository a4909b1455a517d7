import { Fault, type Host, type HttpReply, type HttpRequest, namesSecret, replaceSecrets } from '../../../bricks/kit'
import { tryParseUrl } from '../../../bricks/kit/standards/url/url'
import { base64 } from './base64'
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
 * evidence, logs and bricks see only the secrets’ names.
 * @throws {Fault} `secret_missing` when the owner has none of that name, `secret_host` when it is not bound to the request’s host.
 */
export function withSecrets(http: HttpLike, secrets: readonly OpenSecret[], nowMs: () => number): HttpLike {
  const maskAll = maskWith(secrets)
  return {
    async request(request) {
      const { dataItem, ...filled } = fillRequest(request, secrets, nowMs)
      const item = dataItem && (await wrapInDataItem(filled, dataItem))
      const serializedRequest = secrets.length === 0 ? '' : JSON.stringify(request)
      const mask = (text: string) => maskAll(text, serializedRequest)
      try {
        const { headers, body, bytes, ...rest } = await http.request(item?.request ?? filled)
        const masked = Object.fromEntries(Object.entries(headers).map(([name, value]) => [mask(name), mask(value)]))
        const text = mask(body)
        if (request.bytesOnly && bytes !== undefined && mask(atob(bytes)) !== atob(bytes))
          throw new Fault('http_encoding', 'The reply contains a secret, so its bytes cannot be recorded.', {
            remedy: 'Check that the URL leads to the file, and not to a page that repeats the request.',
          })
        // The original bytes of a body that holds a secret would reveal the secret.
        return {
          ...rest,
          ...(item && { itemId: item.id }),
          headers: masked,
          body: text,
          ...(bytes !== undefined && text === body ? { bytes } : {}),
        }
      } catch (error) {
        throw maskFault(error, mask)
      }
    },
  }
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

function fillRequest({ sign, ...request }: HttpRequest, secrets: readonly OpenSecret[], nowMs: () => number): HttpRequest {
  const [whole, authority = '', path = '', rest = ''] = /^([^/?#]*\/\/[^/?#]*)?([^?#]*)(.*)$/s.exec(request.url) ?? []
  if (namesSecret(authority) || whole === undefined)
    throw new Fault('secret_host', 'A secret cannot be part of a host name: it decides where the request goes.', {
      remedy: 'Write the host out, and put the secret into the path, a header or the body.',
    })
  const fill = createSecretFiller(() => tryParseUrl(request.url)?.host ?? '', secrets, /^https:/i.test(authority))
  const headers = Object.fromEntries(Object.entries(request.headers).map(([name, value]) => [name, fill(value)]))
  const type = Object.entries(headers).find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? ''
  const escaper = /json/i.test(type) ? inJson : /x-www-form-urlencoded/i.test(type) ? inQuery : noEscape
  const filled: HttpRequest = {
    ...request,
    url: `${authority}${fill(path, inPath)}${fill(rest, inQuery)}`,
    headers,
    ...(request.body === undefined || request.rawBody ? {} : { body: fill(request.body, escaper) }),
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
