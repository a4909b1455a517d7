import { hmac } from '@noble/hashes/hmac.js'
import { sha256, sha512 } from '@noble/hashes/sha2.js'
import { bytesToHex, concatBytes, utf8ToBytes } from '@noble/hashes/utils.js'
import { Fault, type HttpRequest } from '../../../bricks/kit'
import { parseUrl } from '../../../bricks/kit/standards/url/url'
import { base64, bytesOfBase64 } from './base64'

type ExchangeSignature = Extract<NonNullable<HttpRequest['sign']>, { kind: 'exchange' }>

/** How far a request’s timestamp may be behind the exchange’s clock, ms. This is Bybit’s default. */
const BYBIT_WINDOW = '5000'

const mac = (secret: string | Uint8Array, text: string): Uint8Array =>
  hmac(sha256, typeof secret === 'string' ? utf8ToBytes(secret) : secret, utf8ToBytes(text))

/** Each exchange’s signing scheme, from its documentation: what is signed, and how and where key and signature are sent. */
const SIGNING_SCHEMES: Record<
  ExchangeSignature['exchange'],
  (request: HttpRequest, sign: ExchangeSignature, nowMs: number) => HttpRequest
> = {
  // developers.binance.com/docs/binance-spot-api-docs/rest-api/request-security
  binance(request, { key, secret }, nowMs) {
    const url = parseUrl(request.url)
    const query = `${url.search === '' ? '' : `${url.search.slice(1)}&`}timestamp=${nowMs}`
    const signature = bytesToHex(mac(secret, query + (request.body ?? '')))
    return withHeaders({ ...request, url: `${url.origin}${url.pathname}?${query}&signature=${signature}` }, { 'x-mbx-apikey': key })
  },
  // bybit-exchange.github.io/docs/v5/guide
  bybit(request, { key, secret }, nowMs) {
    const payload = request.method === 'GET' ? parseUrl(request.url).search.slice(1) : (request.body ?? '')
    return withHeaders(request, {
      'x-bapi-api-key': key,
      'x-bapi-timestamp': String(nowMs),
      'x-bapi-recv-window': BYBIT_WINDOW,
      'x-bapi-sign': bytesToHex(mac(secret, `${nowMs}${key}${BYBIT_WINDOW}${payload}`)),
    })
  },
  // docs.cdp.coinbase.com/exchange/rest-api/authentication
  coinbase(request, { key, secret, passphrase }, nowMs) {
    const time = String(Math.floor(nowMs / 1000))
    return withHeaders(request, {
      'cb-access-key': key,
      'cb-access-passphrase': passphrase,
      'cb-access-timestamp': time,
      'cb-access-sign': base64(mac(decodeSecret(secret, 'Coinbase Exchange'), time + signedPayloadOf(request))),
    })
  },
  // docs.kraken.com/exchange/guides/rest/authentication
  kraken(request, { key, secret }, nowMs) {
    const nonce = nextNonce(nowMs)
    const body = `nonce=${nonce}${request.body ? `&${request.body}` : ''}`
    const signature = signKraken(secret, { path: parseUrl(request.url).pathname, nonce, body })
    return withHeaders({ ...request, body }, { 'content-type': 'application/x-www-form-urlencoded', 'api-key': key, 'api-sign': signature })
  },
  // www.okx.com/docs-v5/en/#overview-rest-authentication
  okx(request, { key, secret, passphrase }, nowMs) {
    const time = new Date(nowMs).toISOString()
    return withHeaders(request, {
      'ok-access-key': key,
      'ok-access-passphrase': passphrase,
      'ok-access-timestamp': time,
      'ok-access-sign': base64(mac(secret, time + signedPayloadOf(request))),
    })
  },
}

/** Adds an exchange’s authentication to a request. @throws {Fault} `bad_input` if the secret does not have that exchange’s format. */
export const signForExchange = (request: HttpRequest, sign: ExchangeSignature, nowMs: number): HttpRequest =>
  SIGNING_SCHEMES[sign.exchange](request, sign, nowMs)

const withHeaders = (request: HttpRequest, headers: Record<string, string>): HttpRequest => ({
  ...request,
  headers: { ...request.headers, ...headers },
})

/** Returns the part of a request that is signed: its method, its path with the query, and its body. */
function signedPayloadOf({ method, url, body = '' }: HttpRequest): string {
  const { pathname, search } = parseUrl(url)
  return `${method}${pathname}${search}${body}`
}

/** Kraken’s signature over a form that begins with its nonce. @throws {Fault} `bad_input`. */
export function signKraken(secret: string, { path, nonce, body }: { path: string; nonce: string; body: string }): string {
  const message = concatBytes(utf8ToBytes(path), sha256(utf8ToBytes(nonce + body)))
  return base64(hmac(sha512, decodeSecret(secret, 'Kraken'), message))
}

function decodeSecret(secret: string, exchange: string): Uint8Array {
  const bytes = bytesOfBase64(secret)
  if (bytes) return bytes
  throw new Fault('bad_input', `The secret is none of ${exchange}, which gives them out in base64.`, {
    remedy: 'Copy the secret again from the exchange, and store it under Settings, Secrets.',
  })
}

let lastNonce = 0

/** Returns an increasing nonce. Its last digits are random, so that workers which send at the same moment get different nonces. */
function nextNonce(nowMs: number): string {
  lastNonce = Math.max(lastNonce + 1, nowMs * 1000 + Math.floor(Math.random() * 1000))
  return String(lastNonce)
}
