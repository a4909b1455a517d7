import { Fault } from '../../bricks/kit'
import { DEFAULT_ARWEAVE_GATEWAY, parseArweaveId, parseIpfsAddress } from '../../bricks/kit/storage/read-address'
import { MAX_GATEWAYS, readDocument, type VerifiedDocument } from '../../bricks/kit/storage/read-document'
import { systemClock } from '../adapters/clock/system-clock'
import { createHttp } from '../adapters/http'
import { ssrfExemptionFor } from '../host/start/allowed-addresses'
import { UsageError } from './command'

/** The size limit of a file that is fetched from IPFS or Arweave. */
export const MAX_FETCHED_BYTES = 32 * 1024 * 1024
const RETRY_POLICY = { retries: 1, backoffMs: 250 }

/**
 * Fetches `ipfs://…` or `ar://…`, and verifies the content against that address. `gateways` are those of the command line.
 * @throws {UsageError} for an invalid address or gateway. @throws {Fault} as `readDocument`.
 */
export async function fetchStored(uri: string, gateways: readonly string[], timeoutMs: number): Promise<VerifiedDocument> {
  const isArweave = /^ar:/i.test(uri)
  checkAddress(uri, isArweave)
  const fromEnvironment = (isArweave ? process.env.PHAT_ARWEAVE_GATEWAY : process.env.PHAT_IPFS_GATEWAY) ?? ''
  const gatewayUrls = gateways.length > 0 ? gateways : fromEnvironment.split(/[\s,]+/).filter(Boolean)
  if (gatewayUrls.length === 0 && !isArweave)
    throw new UsageError('IPFS has no default gateway. Add --gateway URL with your pinning service or node, or set PHAT_IPFS_GATEWAY.')
  if (gatewayUrls.length > MAX_GATEWAYS) throw new UsageError(`Specify at most ${MAX_GATEWAYS} gateways, not ${gatewayUrls.length}.`)
  // The SSRF guard protects a network from workflows. These gateways are the user’s own choice, so they may be private.
  const allow = ssrfExemptionFor(gatewayUrls.map(socketAddressOf))
  const limits = { maxBytes: MAX_FETCHED_BYTES, timeoutMs }
  const http = createHttp({ clock: systemClock, allow, limits, demoMarket: true })
  try {
    return await readDocument(http, uri, {
      gateways: gatewayUrls.length > 0 ? gatewayUrls : [DEFAULT_ARWEAVE_GATEWAY],
      ...limits,
      ...RETRY_POLICY,
    })
  } catch (cause) {
    const { code, message, remedy, retry } = Fault.from(cause)
    throw new Fault(code, message, { remedy: REMEDIES[code] ?? remedy, retry, cause })
  } finally {
    await http.close()
  }
}

/** Replacements for remedies that name a brick’s settings. */
const REMEDIES: Readonly<Record<string, string>> = {
  http_too_large: 'Download the file with another tool, such as “ipfs get”, and verify that file.',
  http_timeout: 'Raise --timeout, or use a gateway of the service that stores the content.',
  http_rate_limited: 'Try again later, or add another --gateway.',
  http_server: 'Try again later, or use a gateway of the service that stores the content.',
}

function checkAddress(uri: string, isArweave: boolean): void {
  try {
    if (isArweave) parseArweaveId(uri)
    else parseIpfsAddress(uri)
  } catch (error) {
    const { message, remedy } = Fault.from(error)
    throw new UsageError(`${message} ${remedy}`)
  }
}

/** Returns a gateway’s `host:port`, as the SSRF guard compares it. */
function socketAddressOf(gateway: string): string {
  const url = URL.canParse(gateway) ? new URL(gateway) : undefined
  if (!url || !/^https?:$/.test(url.protocol))
    throw new UsageError(`A gateway must be a full URL, such as http://127.0.0.1:8080, not “${gateway}”.`)
  if (url.username !== '' || url.password !== '') throw new UsageError(`The URL of ${url.host} must not contain a user name or password.`)
  return `${url.hostname.replace(/^\[|\]$/g, '')}:${url.port || (url.protocol === 'https:' ? 443 : 80)}`
}
