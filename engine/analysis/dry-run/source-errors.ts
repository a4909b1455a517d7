import { Fault, type HttpRequest, hostOf, isPrivateHost } from '../../../bricks/kit'
import { isDemoUrl } from '../../../bricks/kit/http/demo-host'
import { tryParseUrl } from '../../../bricks/kit/standards/url/url'
import { chainOfUrl } from '../../protocol/observe/chain-reads'
import type { DryRunInput } from './dry-input'
import { describeRequest, hasSample } from './sample/sample-data'

/** The requests of a dry run that failed at every worker. */
export interface SourceErrors {
  /** The machine that sends the requests has no internet connection. */
  offline: boolean
  /** One entry per cause, with the hosts or chains that it affects. */
  causes: { cause: string; sources: string[] }[]
  /** Sample data has a response to at least one of the failed requests. */
  hasSample: boolean
}

interface Failure {
  request: HttpRequest
  cause: string
}

const HOST_NOT_FOUND = 'Host not found'
const DNS_FAILED = 'DNS lookup failed'
const NO_ROUTE = 'No network route'
const NO_SAMPLE = 'No sample data'

/** `http_unreachable` quotes the system error in its message. */
const CAUSES_BY_SYSTEM_ERROR: Readonly<Record<string, string>> = {
  ENOTFOUND: HOST_NOT_FOUND,
  EAI_AGAIN: DNS_FAILED,
  ENETUNREACH: NO_ROUTE,
  ENETDOWN: NO_ROUTE,
  ECONNREFUSED: 'Connection refused',
}

const CAUSES_BY_CODE: Readonly<Record<string, string>> = {
  http_unreachable: 'Connection failed',
  http_timeout: 'Timed out',
  http_refused_address: 'Private address not allowed',
  chain_unreachable: 'RPC node unreachable',
  node_behind: 'RPC node behind',
  chain_unknown: 'No RPC node configured',
  secret_missing: 'Secret missing',
}

function causeOf({ code, message }: Fault): string {
  // This parses another program’s error: the message quotes that of Node.js.
  const [systemError = ''] = (code === 'http_unreachable' && /\bE[A-Z_]{4,}\b/.exec(message)) || []
  return CAUSES_BY_SYSTEM_ERROR[systemError] ?? CAUSES_BY_CODE[code] ?? `Request failed (${code})`
}

const sourceOf = ({ url }: HttpRequest): string => chainOfUrl(url) ?? tryParseUrl(url)?.host ?? url

/**
 * Decides whether failures mean that the machine is offline, without sending a probe. Each failed domain scores one point if it is known to
 * exist (a template uses it), and one if the resolver or the route failed instead of the name. Two points in all are needed, so that
 * mistyped hosts or one source that has shut down do not count as being offline.
 */
function meansOffline(failures: readonly Failure[]): boolean {
  const signsByDomain = new Map<string, number>()
  for (const { request, cause } of failures) {
    if (![HOST_NOT_FOUND, DNS_FAILED, NO_ROUTE].includes(cause)) continue
    const domain = sourceOf(request).split('.').slice(-2).join('.')
    const signs = Number(hasSample(request)) + Number(cause !== HOST_NOT_FOUND)
    signsByDomain.set(domain, Math.max(signs, signsByDomain.get(domain) ?? 0))
  }
  return [...signsByDomain.values()].reduce((sum, signs) => sum + signs, 0) >= 2
}

/** Wraps the workers’ HTTP clients to collect the requests that never succeeded. Injected source faults do not pass through it. */
export function watchSources({ httpOf, sample }: Pick<DryRunInput, 'httpOf' | 'sample'>) {
  const failed = new Map<string, Failure>()
  const succeeded = new Set<string>()
  let isOnline = false
  const watchedHttpOf: DryRunInput['httpOf'] = (worker) => {
    const http = httpOf(worker)
    return {
      async request(request) {
        const { method, url, body } = request
        const key = JSON.stringify([method, url, body])
        try {
          const reply = await http.request(request)
          isOnline ||= isInternetUrl(url)
          if (reply.status < 400) succeeded.add(key)
          else failed.set(key, { request, cause: `HTTP ${reply.status}` })
          return reply
        } catch (error) {
          const fault = Fault.from(error)
          failed.set(key, { request, cause: sample && fault.code === 'not_recorded' ? NO_SAMPLE : causeOf(fault) })
          throw error
        }
      },
    }
  }
  function errors(): SourceErrors | undefined {
    const failures = [...failed].flatMap(([key, failure]) => (succeeded.has(key) ? [] : [failure]))
    if (failures.length === 0) return undefined
    const nameOf = sample ? describeRequest : sourceOf
    const sourcesWith = (cause: string) => new Set(failures.flatMap((one) => (one.cause === cause ? [nameOf(one.request)] : [])))
    return {
      offline: !isOnline && meansOffline(failures),
      causes: [...new Set(failures.map(({ cause }) => cause))].sort().map((cause) => ({ cause, sources: [...sourcesWith(cause)].sort() })),
      hasSample: failures.some(({ request }) => hasSample(request)),
    }
  }
  return { httpOf: watchedHttpOf, errors }
}

/** The demo market, a chain’s RPC node and a private host can all respond without an internet connection. */
const isInternetUrl = (url: string): boolean => /^https?:/.test(url) && !isDemoUrl(url) && !isPrivateHost(hostOf(url))
