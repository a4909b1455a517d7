import { DEMO_API_KEY } from '../../../bricks/kit/http/demo-host'
import { exchangeReply } from './exchanges'
import { forecastReply } from './forecast'
import { arweaveDataReply, gatewayReply, objectReply } from './objects'
import { poolsReply } from './pools'
import { demoPrice, digitsFor } from './price'
import { type RawReply, stationReply, weatherReply } from './weather'

/** The default seed of the demo market. */
export const DEFAULT_DEMO_SEED = 'phat'

type RequestHeaders = Readonly<Record<string, string>>

/** A reply of the demo market. */
export interface DemoReply {
  status: number
  headers: Record<string, string>
  body: string
  /** A binary body, in base64. */
  bytes?: string
}

/** What the demo market answers: a pure function of seed, time (Unix ms), URL, body and headers. All of it is made up. */
export function demoReply(seed: string, timeMs: number, url: string, requestBody?: string, headers: RequestHeaders = {}): DemoReply {
  const { pathname, searchParams } = new URL(url)
  const [, route = '', ...path] = pathname.split('/')
  const reply =
    routeReply(route, path[0] ?? '', searchParams, { seed, timeMs, requestBody, headers }) ??
    exchangeReply(seed, timeMs, route, path, searchParams)
  return {
    status: reply?.status ?? 404,
    headers: { 'content-type': reply?.type ?? 'application/json', 'x-demo': 'made-up data' },
    body: reply?.text ?? JSON.stringify(reply?.body ?? { message: `The demo market has nothing at ${pathname}.` }),
    ...(reply?.bytes === undefined ? {} : { bytes: reply.bytes }),
  }
}

/** Serves the demo routes other than exchanges. */
function routeReply(
  route: string,
  name: string,
  query: URLSearchParams,
  { seed, timeMs, requestBody, headers }: { seed: string; timeMs: number; requestBody: string | undefined; headers: RequestHeaders },
): RawReply | undefined {
  switch (route) {
    case 'weather':
      return name === '' ? stationReply(seed, timeMs) : weatherReply(seed, timeMs, name)
    case 'open-meteo':
      return forecastReply(seed, timeMs, query)
    case 'csv':
      return priceFileReply(seed, timeMs, name)
    case 'private':
      return privatePriceReply(seed, timeMs, name, headers)
    case 'inbox':
      return { status: 200, body: { ok: true } }
    case 'objects':
      return objectReply(name)
    case 'ipfs':
      return gatewayReply(name, query)
    case 'raw':
      return arweaveDataReply(name)
    case 'graphql':
      return poolsReply(seed, timeMs, requestBody)
  }
  return undefined
}

/** A CSV file with a header and one row: the current second and the ETH/USD price at that time. Undefined for an unknown file. */
function priceFileReply(seed: string, timeMs: number, name: string): RawReply | undefined {
  if (name !== 'eth-usd.csv') return undefined
  const atMs = Math.floor(timeMs / 1000) * 1000
  const price = demoPrice(seed, 'csv', 'ETH', 'USD', atMs, digitsFor('ETH'))
  return { status: 200, type: 'text/csv', text: `Date,Price\n${new Date(atMs).toISOString()},${price}\n` }
}

/** The ETH/USD price for a request with the demo key. An offline dry run has no secrets, so a secret’s placeholder is accepted too. */
function privatePriceReply(seed: string, timeMs: number, name: string, headers: RequestHeaders): RawReply | undefined {
  if (name !== 'eth-usd') return undefined
  const [, authorization = ''] = Object.entries(headers).find(([header]) => header.toLowerCase() === 'authorization') ?? []
  if (authorization !== `Bearer ${DEMO_API_KEY}` && !/^Bearer \{secret:\w+\}$/.test(authorization))
    return { status: 401, body: { message: `Send the bearer token ${DEMO_API_KEY}.` } }
  return { status: 200, body: { price: demoPrice(seed, 'private', 'ETH', 'USD', timeMs, digitsFor('ETH')) } }
}
