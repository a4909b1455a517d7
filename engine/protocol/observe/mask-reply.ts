import { Fault, type HttpReply, type HttpRequest, secretReference } from '../../../bricks/kit'
import { maskWith } from './mask-secrets'

/** The name under which access tokens and signatures are masked. No stored secret can have it, so no request can reference it. */
const TOKEN_NAME = '_TOKEN'

/** The characters of a token that .NET, Gson and Go write as Unicode escapes in JSON. */
const JSON_ESCAPED = [/[+&<>']/g, /[=&<>']/g, /[&<>]/g]

/** Returns tokens as secrets that may be sent nowhere. */
export function tokenSecrets(tokens: readonly string[]): { name: string; value: string; hosts: string[] }[] {
  const escapes = (token: string) => JSON_ESCAPED.map((signs) => token.replace(signs, (sign) => `\\u00${sign.charCodeAt(0).toString(16)}`))
  return [...new Set(tokens.flatMap((token) => [token, ...escapes(token)]))].map((value) => ({ name: TOKEN_NAME, value, hosts: [] }))
}

/** Returns the function that masks the reply to a request, which must still hold references instead of values. */
export function maskerOf(request: HttpRequest, secrets: Parameters<typeof maskWith>[0], maskAll = maskWith(secrets)) {
  // Fragments are masked only for what the request sends. Otherwise, any source could test guesses of a token, one character at a time.
  const token = request.oauth || request.hmac ? secretReference(TOKEN_NAME) : ''
  // A certificate’s key is never sent, so a reply is not searched for fragments of it.
  const requestText = secrets.length === 0 ? '' : JSON.stringify({ ...request, certificate: undefined }) + token
  return (text: string): string => maskAll(text, requestText)
}

/** Masks a reply’s headers and body. @throws {Fault} `http_encoding` if only its bytes are wanted, and they hold a secret. */
export function maskReply({ headers, body, bytes, ...rest }: HttpReply, request: HttpRequest, mask: (text: string) => string): HttpReply {
  const masked = Object.fromEntries(Object.entries(headers).map(([name, value]) => [mask(name), mask(value)]))
  const text = mask(body)
  if (request.bytesOnly && bytes !== undefined && mask(atob(bytes)) !== atob(bytes))
    throw new Fault('http_encoding', 'The reply contains a secret, so its bytes cannot be recorded.', {
      remedy: 'Check that the URL leads to the file, and not to a page that repeats the request.',
    })
  // The original bytes of a body that holds a secret would reveal the secret.
  return { ...rest, headers: masked, body: text, ...(bytes !== undefined && text === body ? { bytes } : {}) }
}
