import { type ConfigIssue, checkUrl, Fault, hostOf } from '../kit'
import type { StorageReadConfig } from './config'

/** Public gateways that have served only browsers since 21 September 2026. */
const RETIRED_HOSTS: ReadonlySet<string> = new Set(['ipfs.io', 'gateway.ipfs.io', 'dweb.link'])

const CHOOSE_GATEWAY = 'Enter the gateway of your pinning service or of your own IPFS node.'

/** Reports a gateway that is missing, retired, or not a usable URL. A retired one is only a warning, so that existing graphs compile. */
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

/** Describes the risk of versions 1 to 3 for a graph that relies on their default gateway. `settings` are the graph’s raw settings. */
export const defaultGatewayRisk = ({ from }: StorageReadConfig, settings: Readonly<Record<string, unknown>>): string | undefined =>
  from === 'ipfs' && settings.gateway === undefined
    ? 'This version reads through ipfs.io, which is retired, unless a gateway is set; the newest version requires a gateway.'
    : undefined
