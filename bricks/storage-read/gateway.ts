import { type ConfigIssue, checkUrl, Fault, hostOf } from '../kit'
import type { StorageReadConfig } from './config'

/** Public gateways that have served only browsers since 21 September 2026. */
const RETIRED_HOSTS: ReadonlySet<string> = new Set(['ipfs.io', 'gateway.ipfs.io', 'dweb.link'])

const CHOOSE_GATEWAY = 'Enter the gateway of your pinning service or of your own IPFS node.'

/** Reports a gateway that is missing, retired, or not a usable URL. A retired one is only a warning, so that a deployment is not held for it. */
export function checkGateway(gateway: string | undefined, path = 'gateway'): ConfigIssue[] {
  if (gateway === undefined) return [{ code: 'gateway_missing', path, message: `No gateway is set. ${CHOOSE_GATEWAY}` }]
  const issues = checkUrl(gateway, path)
  if (!RETIRED_HOSTS.has(hostOf(gateway))) return issues
  const message = `${hostOf(gateway)} now serves only browsers, so every read fails. ${CHOOSE_GATEWAY}`
  return [...issues, { code: 'gateway_retired', severity: 'warning', path, message }]
}

/** @throws {Fault} `gateway_missing`. */
export function requireGateway({ gateway }: Pick<StorageReadConfig, 'gateway'>): string {
  if (gateway === undefined) throw new Fault('gateway_missing', 'No gateway is set.', { remedy: CHOOSE_GATEWAY })
  return gateway
}
