import type { Diagnostic } from '../../graph/diagnostic'
import type { ResolvedNode } from '../resolve'

const LOOPBACK = /^(?:(?:.+\.)?localhost\.?|127(?:\.\d+){3}|\[::1\])$/

/** Finds the setting that makes a brick request one of its `hosts` over plain http. */
export function findPlainHttpSetting(config: object, hosts: readonly string[]): { path: string; url: URL } | undefined {
  for (const [path, text] of Object.entries(config)) {
    const url = typeof text === 'string' && URL.canParse(text) ? new URL(text) : undefined
    if (url?.protocol === 'http:' && hosts.includes(url.host)) return { path, url }
  }
  return undefined
}

/** Warns of secrets that leave the worker’s machine unencrypted. Code: `secret_over_http`. */
export const checkPlainHttp = (nodes: readonly ResolvedNode[]): Diagnostic[] =>
  nodes.flatMap(({ node, brick, config }): Diagnostic[] => {
    const { hosts = [], secrets = [] } = (config && brick.permissions?.(config)) ?? {}
    const found = config && secrets.length > 0 ? findPlainHttpSetting(config, hosts) : undefined
    if (!found || LOOPBACK.test(found.url.hostname)) return []
    return [...new Set(secrets)].map((name) => ({
      severity: 'warning',
      code: 'secret_over_http',
      node: node.id,
      path: found.path,
      message: `The secret ${name} is used in a request to ${found.url.host} over plain http, which anyone on the network path can read. Use https, and replace the key if it has been sent.`,
    }))
  })
