import { Agent, buildConnector, setGlobalDispatcher } from 'undici'
import { proxyFromEnv } from './proxy-settings'
import { throughProxy } from './proxy-tunnel'

/**
 * Sends this thread’s global `fetch` through the outgoing proxy, if one is set. It serves only URLs that an admin or operator has configured,
 * so the proxy gets their names unchecked. Every program and thread that uses `fetch` calls this first. @throws {Fault} `settings_invalid`.
 */
export function applyProxyToFetch(): void {
  const proxy = proxyFromEnv()
  if (proxy) setGlobalDispatcher(new Agent({ connect: throughProxy(proxy, buildConnector({})) }))
}

const MAX_IDLE_MS = 10_000

/**
 * Like `applyProxyToFetch`, but it also closes idle connections early, whatever a server offers. When a server’s machine vanishes, its idle
 * connections are dead too, and each would cost a later request its whole timeout. @throws {Fault} `settings_invalid`.
 */
export function limitIdleConnections(): void {
  const proxy = proxyFromEnv()
  setGlobalDispatcher(new Agent({ keepAliveMaxTimeout: MAX_IDLE_MS, ...(proxy && { connect: throughProxy(proxy, buildConnector({})) }) }))
}
