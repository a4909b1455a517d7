import { Fault, type HttpReply, type HttpRequest, namesSecret } from '../../../../bricks/kit'
import { type ChainFamily, familyOf } from '../../../../bricks/kit/chains/chain-id'
import { formatQuery, parseQuery } from '../../../../bricks/kit/standards/url/query'
import { parseUrl, tryParseUrl } from '../../../../bricks/kit/standards/url/url'
import { chainOfUrl } from '../../../protocol/observe/chain-reads'
import { answerDemo, DEFAULT_DEMO_SEED, isDemoUrl } from '../../../simulator/market'
import type { DryRunInput } from '../dry-input'
import { gasPrices, profiles, responses, SAMPLE_NOW_MS } from './responses'
import { sampleChainResult } from './sample-chain'
import { sampleRound } from './sample-draw'
import { sampleSubstrateResult } from './sample-substrate'

/** Normalises a URL for lookup. The order of its query does not change the response, and neither does an API key that is given as a secret. */
function keyOf(address: string): string {
  const url = parseUrl(address)
  const query = parseQuery(url.search).filter(([, value]) => !namesSecret(value))
  query.sort(([a], [b]) => Number(a > b) - Number(a < b))
  return `${url.origin}${url.pathname}?${formatQuery(query)}`
}

const byUrl = (bodies: Readonly<Record<string, unknown>>) =>
  new Map(Object.entries(bodies).map(([address, body]) => [keyOf(`https://${address}`), body]))
const getResponses = byUrl(responses)
const gasPricePosts = byUrl(gasPrices)
const profilePosts = byUrl(profiles)

const sampleChains: Record<ChainFamily, (body: string | undefined, chain: string) => unknown> = {
  evm: sampleChainResult,
  substrate: sampleSubstrateResult,
}

function sampleBody({ method, url, body }: HttpRequest): unknown {
  const chain = chainOfUrl(url)
  if (chain !== undefined) {
    const result = sampleChains[familyOf(chain)](body, chain)
    return result === undefined ? undefined : { result }
  }
  if (!tryParseUrl(url)) return undefined
  if (method === 'GET') return getResponses.get(keyOf(url)) ?? sampleRound(url)
  if (method !== 'POST') return undefined
  if (body?.includes('"eth_gasPrice"')) return gasPricePosts.get(keyOf(url))
  return body?.includes('profile(') ? profilePosts.get(keyOf(url)) : undefined
}

/** Whether sample data has a response to this request. */
export const hasSample = (request: HttpRequest): boolean => sampleBody(request) !== undefined

/** Names what a request reads, without its query: `api.example.com/v1/price`, or `eth_call on eip155:1`. */
export function describeRequest({ url, body }: HttpRequest): string {
  const chain = chainOfUrl(url)
  if (chain !== undefined) return `${JSON.parse(body ?? '{}').method} on ${chain}`
  return url.replace(/^https?:\/\/|\/?(?:[?#].*)?$/g, '')
}

async function request(httpRequest: HttpRequest): Promise<HttpReply> {
  if (isDemoUrl(httpRequest.url)) return answerDemo(httpRequest, DEFAULT_DEMO_SEED, SAMPLE_NOW_MS)
  const body = sampleBody(httpRequest)
  if (body === undefined)
    throw new Fault('not_recorded', `There is no sample data for ${describeRequest(httpRequest)}.`, {
      remedy: 'Sample data covers only the requests of the templates. Pin mock data to this brick, or run with live sources.',
    })
  return { status: 200, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body), receivedAtMs: SAMPLE_NOW_MS }
}

/**
 * Makes a dry run use model-written sample responses instead of the network. It needs no secrets. Its clock is fixed at the time of the
 * samples, so that age checks pass.
 *
 * @example
 * const result = await dryRun({ ...input, ...sampleData })
 * result.sample // => true
 */
export const sampleData: Pick<DryRunInput, 'sample' | 'httpOf' | 'clock'> = {
  sample: true,
  httpOf: () => ({ request }),
  clock: { nowMs: () => SAMPLE_NOW_MS },
}
