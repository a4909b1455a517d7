import { isPrivateHost } from '../../../../bricks/kit'
import { reachedHosts } from '../../../../bricks/kit/definition/permissions'
import { tryParseUrl } from '../../../../bricks/kit/standards/url/url'
import type { Diagnostic } from '../../graph/diagnostic'
import { requestsIn } from '../../graph/requests'
import type { ResolvedNode } from '../resolve'

/** The placeholder host in a drafted workflow for a URL that the user has not given yet. */
export const OPEN_HOST = 'unanswered.invalid'

/**
 * Warns of private hosts, which the workers’ SSRF guard blocks unless an admin lists them in `allowedHosts`. It is a warning, because
 * the workflow may be deployed to another installation. Codes: `inner_host`, `address_open`.
 */
export const checkHosts = (nodes: readonly ResolvedNode[], allowedHosts: readonly string[]): Diagnostic[] =>
  nodes.flatMap(({ node, brick, config }): Diagnostic[] => {
    const hosts = reachedHosts(config && brick.permissions?.(config))
    if (hosts.includes(OPEN_HOST))
      return [
        {
          severity: 'warning',
          code: 'address_open',
          node: node.id,
          message: 'This URL is a placeholder, because the imported job does not contain the real one. Enter the real URL.',
        },
      ]
    return [...new Set(hosts)]
      .filter((host) => isPrivateHost(host) && !isHostAllowed(host, allowedHosts))
      .map((host) => {
        const [path] = requestsIn(config ?? {}).flatMap(({ prefix, settings }) =>
          Object.entries(settings).flatMap(([name, value]) =>
            typeof value === 'string' && containsHost(value, host) ? prefix + name : [],
          ),
        )
        return {
          severity: 'warning',
          code: 'inner_host',
          node: node.id,
          ...(path === undefined ? {} : { path }),
          host,
          message: `${host} is a private address. Use a public URL, or ask an admin (for nodes, their operators) to add it to PHAT_ALLOW_HOSTS.`,
        }
      })
  })

/** Whether a private host is allowed. A host without a port is allowed if port 80 or 443 is. */
export function isHostAllowed(host: string, allowedHosts: readonly string[]): boolean {
  const [, name = '', port] = /^\[?(.*?)\]?(?::(\d+))?$/.exec(host.toLowerCase()) ?? []
  return (port === undefined ? [80, 443] : [port]).some((one) => allowedHosts.includes(`${name}:${one}`))
}

/** Whether a setting contains a host. A URL may spell it differently, such as 127.1 for 127.0.0.1. */
const containsHost = (setting: string, host: string): boolean => setting.includes(host) || tryParseUrl(setting)?.host === host
